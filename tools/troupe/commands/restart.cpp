// troupe restart: the cluster carries the restart out (actors/cluster/restarts.hpp), and this command follows it.
#include "actors/console/health/finders.hpp"
#include "actors/console/health/status_rows.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/directive_options.hpp"

namespace troupe::cli {

namespace restart_command {

struct options : talk_options {
  command::directive what{.kind = command::directive_kind::restart};
};

// The healthy instances of a clone may be all that still serves clients.
std::string failing_instance(const console::cluster_status& c, const std::string& subject) {
  console::finding_list found;
  add_resource_findings(c, found);
  for (const auto& s : c.services)
    for (const auto& f : found)
      if (s.cloned && settle::is_named(s, subject) && f.resource == s.resource &&
          f.kind == console::finding_kind::start_failed)
        return f.resource.text + " cannot start on " + f.node.text +
               ". Fix that first, or restart one instance with --node.";
  return {};
}

// A cancelled restart has no record, like one that has succeeded.
settle::verdict check_not_cancelled(const options& o, log_index since) {
  const auto list =
      settle::query<console::event_list>(o, console::ask_history{console::max_history, {{o.what.subject}}});
  if (!list) return list.error();
  for (const auto& e : list->events)
    if (e.index > since && e.data.kind == console::event_kind::restart_cancelled && e.refused == refusal::none)
      return {settle::result_kind::blocked, "the restart of " + o.what.subject + " was cancelled by " + e.user};
  return {};
}

int run(const options& o, const console::node_status& s) {
  if (auto why = why_unsupported(s, o.what.kind); !why.empty()) return fail(o, why);
  if (o.what.lifted) return give_order(o, o.what, "Restart of " + o.what.subject + " cancelled");
  if (auto why = o.what.node.empty() ? failing_instance(*s.cluster, o.what.subject) : ""; !why.empty())
    return fail(o, "refused: " + why);
  return with_wait(
      o, [&] { return give_order(o, o.what, "Restart of " + o.what.subject + " requested"); },
      [&] {
        auto v = settle::wait_for(o, {.requests = {o.what}, .before = s.cluster}, progress_printer(o));
        return v.reached() ? check_not_cancelled(o, s.cluster->index) : v;
      });
}

} // namespace restart_command

void add_restart(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "restart", "Restart a resource or group; a clone node by node",
                      "  troupe restart web\n"
                      "  troupe restart redis --reason 'new certificate'\n"
                      "  troupe restart redis --node n2\n\n"
                      "Resources that depend on it stop first and start again afterwards. A clone gets\n"
                      "a rolling restart, with the promoted instance last. The first failure aborts the\n"
                      "restart. The command waits for the result. If it is interrupted, the cluster\n"
                      "still completes the restart.");
  auto o = std::make_shared<restart_command::options>();
  o->settle = true;
  sub.add_option("RESOURCE", o->what.subject, "The resource or group")->required();
  auto* node = sub.add_option("--node", o->what.node.text, "Restart only the instance on this node")->type_name("NODE");
  node->check([](const std::string& text) { return text.empty() ? "must not be empty" : ""; });
  sub.add_flag("--cancel", o->what.lifted, "Restart no further instances")->excludes(node);
  add_reason_option(sub, o->what.note);
  auto* waits = sub.add_flag("--settle")->description("Return only when the restart is complete (default)");
  sub.add_flag_callback(
         "--no-settle", [o] { o->settle = false; }, "Return when the request is recorded")
      ->excludes(waits);
  add_duration_option(sub, "--timeout", o->settle_timeout, "Stop waiting after this time (default: 10m)");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::node_status>(*o, console::ask_status{},
                                           [&](const auto& s) { return restart_command::run(*o, s); });
    };
  });
}

} // namespace troupe::cli
