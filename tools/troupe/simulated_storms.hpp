// The storms of `troupe rehearse --simulate`. The simulator is large, and so a program of its own, which is called.
#pragma once

#include "messages/types/result.hpp"
#include "tools/client/views/forecast/agent_times.hpp"

namespace troupe::cli {

struct storms_told {
  std::string verdict; // text, or JSON
  bool weathered = false;
};

// Beside this program, or an error that says where to get it.
result<std::string> find_simulator();

// Blocks. What the simulator has to complain of goes to our standard error.
result<storms_told> simulate_storms(const std::string& simulator, const config::cluster& c, const agent_times& times,
                                    std::uint64_t count, bool json);

} // namespace troupe::cli
