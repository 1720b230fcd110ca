// libFuzzer's entry; see tools/fuzz. Two nodes share the input, and each include yields the input again.
#include "conf/toml/tree.hpp"
#include "tools/keepalived/report.hpp"

#include <cstdint>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace troupe;
  const keepalived::file_access files{[&](const std::string&) { return std::string(data, data + size); },
                                      [](const std::string& pattern) { return std::vector{pattern}; }};
  const auto converted = keepalived::convert({{"n1", "n1.conf", "n1"}, {"n2", "n2.conf", "n2"}}, files);
  conf::diagnostics found;
  if (keepalived::error_lines(converted).empty() && !conf::parse(keepalived::result_text(converted), found))
    std::abort();
  return 0;
}
