#include "tools/troupe/compat/level_9/restart.hpp"

#include "actors/console/health/finders.hpp"
#include "actors/console/health/status_rows.hpp"
#include "messages/findings/queries.hpp"
#include "messages/types/for_people.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli::compat {

// The healthy instances of a clone may be all that still serves clients.
static std::string failing_instance(const console::cluster_status& c, const std::string& subject) {
  console::finding_list found;
  add_resource_findings(c, found);
  for (const auto& s : c.services)
    for (const auto& f : found)
      if (s.cloned && settle::is_named(s, subject) && f.resource == s.resource && is_failed_start(f.kind))
        return f.resource.text + " cannot start on " + f.node.text +
               ". Fix that first, or restart one instance with --node.";
  return {};
}

// A cancelled restart has no record, like one that has succeeded.
static settle::verdict check_not_cancelled(const talk_options& o, const command::directive& what, log_index since) {
  const auto list = settle::query<console::event_list>(o, console::ask_history{console::max_history, {{what.subject}}});
  if (!list) return list.error();
  for (const auto& e : list->events)
    if (e.index > since && e.data.kind == console::event_kind::restart_cancelled && e.refused == refusal::none)
      return {settle::result_kind::blocked,
              "the restart of " + what.subject + " was cancelled by " + user_text(e.user)};
  return {};
}

int restart_by_directive(const talk_options& o, const command::directive& what, const console::node_status& s) {
  if (auto why = what.node.empty() ? failing_instance(*s.cluster, what.subject) : ""; !why.empty())
    return fail(o, "refused: " + why);
  return with_wait(
      o, [&] { return give_order(o, what, "Restart of " + what.subject + " requested"); },
      [&] {
        auto v = settle::wait_for(o, {.requests = {what}, .before = s.cluster}, progress_printer(o));
        return v.reached() ? check_not_cancelled(o, what, s.cluster->index) : v;
      });
}

} // namespace troupe::cli::compat
