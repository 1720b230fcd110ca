#include "agents/output_tail.hpp"

#include "agents/ocf/operation.hpp"
#include "agents/text.hpp"
#include "conf/secrets.hpp"

namespace troupe::agents {

namespace tail_detail {

// Removes colors and cursor movements: ESC, '[', parameters, and a final byte from '@' to '~'.
std::string without_escapes(std::string_view line) {
  std::string out;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line.substr(i).starts_with("\x1b[")) {
      i += 2;
      while (i < line.size() && (line[i] < '@' || line[i] > '~')) ++i;
    } else {
      out += line[i];
    }
  }
  return out;
}

} // namespace tail_detail

std::string output_tail(const exited& ended) {
  static_assert(max_reason < max_tail_bytes, "one line always fits");
  auto all = ended.output + "\n" + ended.error_output;
  std::string out;
  std::size_t lines = 0;
  for (std::string_view rest = all; !rest.empty() && lines < max_tail_lines;) {
    auto start = rest.find_last_of("\r\n") + 1; // 0 if there is none
    auto raw = rest.substr(start);
    rest = rest.substr(0, start == 0 ? 0 : start - 1);
    if (raw.starts_with(ocf::exit_reason_prefix)) raw.remove_prefix(ocf::exit_reason_prefix.size());
    auto line = sentence(conf::secrets{}.masked(tail_detail::without_escapes(raw)));
    if (line.empty()) continue;
    if (out.size() + line.size() >= max_tail_bytes) break;
    out.insert(0, line + "\n");
    ++lines;
  }
  return out;
}

} // namespace troupe::agents
