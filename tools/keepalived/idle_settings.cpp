#include "tools/keepalived/idle_settings.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace troupe::keepalived {

namespace idle_settings {

using test = std::function<bool(const statement&)>;

// NOLINTNEXTLINE(misc-no-recursion): the depth is at most max_block_depth
bool has(const std::vector<statement>& block, const test& matches) {
  for (const auto& s : block)
    if (matches(s) || has(s.block, matches)) return true;
  return false;
}

// Only these blocks have settings. In the others, a line begins with a name or an address.
bool has_settings(const statement& s) {
  return s.keyword == "global_defs" || s.keyword == "vrrp_instance" || s.keyword == "vrrp_sync_group";
}

void remove(std::vector<statement>& file, const test& is_idle, const char* why, notes& found) {
  const auto reports = [&](const statement& s) {
    if (is_idle(s)) found.add(note_kind::remark, s.at, s.keyword, why);
    return is_idle(s);
  };
  std::erase_if(file, reports);
  for (auto& s : file)
    if (has_settings(s)) std::erase_if(s.block, reports);
}

bool is_about_mail(const statement& s) {
  return s.keyword.starts_with("notification_email") || s.keyword.starts_with("smtp_") ||
         s.keyword == "no_email_faults";
}

bool sends_mail(const std::vector<statement>& file) {
  const auto turns_it_on = [](const statement& s) {
    constexpr std::array off{"false", "off", "no"};
    return s.keyword.starts_with("smtp_alert") &&
           (s.arguments.empty() || !std::ranges::contains(off, s.arguments.front()));
  };
  return has(file, turns_it_on) && has(file, [](const statement& s) { return s.keyword == "smtp_server"; }) &&
         has(file, [](const statement& s) { return s.keyword == "notification_email"; });
}

} // namespace idle_settings

bool has_virtual_servers(const std::vector<statement>& file) {
  return std::ranges::contains(file, "virtual_server", &statement::keyword);
}

void remove_idle_settings(std::vector<statement>& file, notes& found) {
  using namespace idle_settings;
  if (!sends_mail(file))
    remove(file, is_about_mail,
           "ignored, as in Keepalived, which sends no mail without smtp_alert, smtp_server and notification_email",
           found);
  if (!has_virtual_servers(file))
    remove(
        file,
        [](const statement& s) {
          // These two also act on services that another program has set up.
          return s.keyword.starts_with("lvs_") && s.keyword != "lvs_sync_daemon" && s.keyword != "lvs_timeouts";
        },
        "ignored, because there is no virtual_server", found);
}

} // namespace troupe::keepalived
