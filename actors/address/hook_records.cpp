#include "actors/address/hook_records.hpp"

#include "messages/config/virtual_ip.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/bytes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace troupe::address {

namespace hook_record_detail {

constexpr std::array<std::string_view, 4> state_names{"active", "backup", "fault", "stopped"};

std::string first_line(const boot_id& boot) {
  return "hooks-1 " + to_hex(byte_view(boot.bytes));
}

} // namespace hook_record_detail

std::string_view name_of(hook_state state) {
  return hook_record_detail::state_names.at(static_cast<std::size_t>(state));
}

std::string write_hook_records(const hook_records& records, const boot_id& boot) {
  auto out = hook_record_detail::first_line(boot) + "\n";
  for (const auto& [name, r] : records) {
    out += fmt::format("{} {} {}", name.text, name_of(r.state), r.is_complete ? "complete" : "open");
    if (r.failure) {
      TROUPE_ASSERT(r.failure->cause.find('\n') == std::string::npos, "the cause of a failure is one line");
      out += fmt::format(" {} {}", r.failure->position, r.failure->cause);
    }
    out += "\n";
  }
  return out;
}

hook_records read_hook_records(const std::string& text, const boot_id& boot) {
  using hook_record_detail::state_names;
  std::istringstream lines(text);
  std::string line;
  if (!std::getline(lines, line) || line != hook_record_detail::first_line(boot)) return {};
  hook_records out;
  while (out.size() < config::max_virtual_ips * 2 && std::getline(lines, line)) { // with those that were just removed
    std::istringstream words(line);
    std::string name, state, progress;
    words >> name >> state >> progress;
    const auto* known = std::ranges::find(state_names, state);
    if (known == state_names.end()) continue;
    hook_record r{static_cast<hook_state>(known - state_names.begin()), progress == "complete"};
    if (failed_hook f; words >> f.position && std::getline(words >> std::ws, f.cause)) r.failure = std::move(f);
    out[resource_name{name}] = std::move(r);
  }
  return out;
}

} // namespace troupe::address
