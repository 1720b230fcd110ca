// Two nodes share the input as their keepalived.conf, and each include yields the input again.
#include "conf/toml/tree.hpp"
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"
#include "tools/keepalived/report.hpp"

namespace troupe::fuzz {

bool any_keepalived(std::string_view input) {
  const keepalived::file_access files{[&](const std::string&) { return std::string(input); },
                                      [](const std::string& pattern) { return std::vector{pattern}; }};
  const auto converted = keepalived::convert({{"n1", "n1.conf", "n1"}, {"n2", "n2.conf", "n2"}}, files);
  if (!keepalived::error_lines(converted).empty()) return false;
  conf::diagnostics found;
  TROUPE_ASSERT(conf::parse(keepalived::result_text(converted), found), "the result is not TOML");
  return true;
}

} // namespace troupe::fuzz
