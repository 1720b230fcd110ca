#include "tools/troupe/rolling/earlier_update.hpp"

#include "messages/console/procedure_text.hpp"
#include "messages/console/status_rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <csignal>

namespace troupe::cli::rolling {

std::optional<command::rolling_progress> stored_progress(const console::cluster_status& c) {
  const auto* d = find_directive(c, command::directive_kind::rolling, "");
  return d != nullptr ? d->rolling : std::nullopt;
}

// False only if its process has certainly ended.
static bool may_be_running(const console::node_status& s, const command::rolling_progress& p) {
  const auto& members = s.cluster->members;
  const auto m = std::ranges::find(members, p.runner, &console::member_line::node);
  if (m == members.end() || !m->configured || m->boot != p.runner_boot || m->boot_is_dead) return false;
  return p.runner != s.node || ::kill(static_cast<pid_t>(p.runner_pid), 0) == 0 || errno != ESRCH;
}

std::string conflict(const options& o, const console::node_status& s, const command::rolling_progress& p) {
  if (may_be_running(s, p) && !o.force)
    return fmt::format(
        "another rolling update is running on {} as process {}: {}. If that process has ended, add --resume --force.",
        p.runner.text, p.runner_pid, console::rolling_text(p));
  if (o.resume) return {};
  return "an earlier rolling update is not complete: " + console::rolling_text(p) +
         ". Add --resume, or run `troupe rolling --cancel`.";
}

} // namespace troupe::cli::rolling
