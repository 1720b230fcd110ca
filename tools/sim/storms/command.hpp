// troupe-sim storms FILE: what `troupe rehearse --simulate` calls. It needs no cluster.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace troupe::storms {

struct arguments {
  std::string file;
  std::uint64_t first = 1, count = 100;                      // seeds
  std::vector<std::pair<std::string, std::uint32_t>> starts; // resource, milliseconds
  std::uint32_t fencing = 0;                                 // milliseconds
  std::string trace_file;
  bool json = false;
};

// 0: all were weathered, 1: not, 2: the file cannot be used, 3: the simulator did not get through.
int run_storms(const arguments& a);

} // namespace troupe::storms
