// Directives of operators, which stand beside the configuration until they are lifted or expire: standby, unstandby,
// maintenance, start, stop, move, unmove, ban, unban. Each has an owner and a reason, and shows in `troupe status`.
#include "actors/env/posix_basics.hpp"
#include "tools/client/settle/ending.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace directive_detail {

using command::directive_kind;

struct options : talk_options {
  command::directive what; // without its subject
  std::vector<std::string> subjects{""};
  std::string on_off;
  std::string role;   // empty: as far as it goes
  duration expires{}; // from now; 0: never
  CLI::Option* choice = nullptr; // if this is not given, the daemon chooses its value
};
using options_ptr = std::shared_ptr<options>;

std::string done_text(const options& given, const command::directive& d) {
  const auto& name = d.subject;
  switch (d.kind) {
  case directive_kind::standby: return d.lifted ? name + " is no longer in standby" : "Standby requested for " + name;
  case directive_kind::target_role:
    if (d.lifted) return "Start or stop request for " + name + " cancelled";
    if (d.role == config::role::stopped) return "Stop of " + name + " requested";
    return (given.role == "promoted" ? "Promotion of " : "Start of ") + name + " requested";
  case directive_kind::move:
    return d.lifted ? "Move request for " + name + " cancelled" : "Move of " + name + " to " + d.to.text + " requested";
  case directive_kind::ban:
    if (d.lifted) return name + " is no longer banned from " + (d.node.empty() ? "any node" : d.node.text);
    return fmt::format("Ban of {} from {}{} requested", name, d.role == config::role::promoted ? "promotion on " : "",
                       d.node.text);
  default: return "Maintenance is " + given.on_off + " for " + (name.empty() ? "the whole cluster" : name);
  }
}

// A lift does not end the claims of all origins, so the result names those that remain.
int say_lifted(const options& given, const console::order& request, const console::ordered& answer) {
  const auto& d = std::get<command::directive>(request.what);
  constexpr unsigned status_wait = 3; // seconds; the request stands even if the status does not arrive
  const auto now =
      answer_to<console::node_status>({given.socket, std::min(given.wait, status_wait)}, console::ask_status{});
  const auto remaining = now && now->cluster ? claims_after(*now->cluster, d) : std::vector<console::directive_line>{};
  nlohmann::ordered_json result;
  const auto status = with_json_held(result, [&] {
    return say_outcome(given, request, answer, remaining.empty() ? done_text(given, d) : "One request cancelled");
  });
  auto& list = result["remaining_claims"] = nlohmann::ordered_json::array();
  for (const auto& claim : remaining) {
    list.push_back(claim_json(claim));
    if (!given.json) std::puts(remaining_claim_text(claim).c_str());
  }
  if (given.json) print(result);
  return status;
}

int say(const options& given, const console::order& request, const console::ordered& answer) {
  const auto& d = std::get<command::directive>(request.what);
  if (d.lifted) return say_lifted(given, request, answer);
  const auto status = say_outcome(given, request, answer, done_text(given, d));
  if (status == good && d.kind == directive_kind::move && !given.json && !d.expires)
    fail(fmt::format("note: {0} is pinned to {1} until you run `troupe unmove {0}`. `troupe switchover` moves it "
                     "without a pin.",
                     d.subject, d.to.text));
  return status;
}

// Sends the requests as they were typed.
int run(const options& given) {
  const auto& what = given.what;
  const bool is_maintenance = what.kind == directive_kind::maintenance;
  const console::review_terms terms{.is_incomplete = !what.lifted && given.choice != nullptr && given.choice->empty(),
                                    .with_baseline = !is_maintenance && waits_for_result(given)};
  std::vector<named_order> all;
  settle::goal lifts{.repairs_all = what.lifted && given.subjects.front().empty()};
  for (auto d = what; const auto& subject : given.subjects) {
    d.subject = subject;
    all.push_back({subject, {.what = d, .review = terms}});
    if (d.lifted) lifts.requests.push_back(d);
  }
  accepted_requests made;
  const auto report = [&](const named_order& each, const console::ordered& answer) {
    made.add(std::get<command::directive>(each.request.what), answer);
    return say(given, each.request, answer);
  };
  const bool confirms = !what.lifted && (what.kind == directive_kind::standby || what.kind == directive_kind::ban);
  const auto send = [&] { return give_orders(given, all, report, confirms); };
  // A broken resource may stay so in maintenance. The wait for its end needs to know which instances had failed.
  if (is_maintenance) return with_settle(given, lifts, send);
  const bool ends = settle::ends_something(what);
  const auto status = with_wait_for(given, made, ends, send);
  const bool has_waited = waits_for_result(given) || (ends && waits_until_ended(given));
  if (status == good && !what.lifted && !given.json && !given.dry_run && !has_waited)
    std::puts("Run `troupe status` to follow the progress.");
  return status;
}

// The options that all of these have, and what is done when this one was chosen.
void finish(CLI::App& sub, const options_ptr& o, work& chosen) {
  add_reason_option(sub, o->what.note);
  if (!o->what.lifted)
    add_duration_option(sub, "--expires", o->expires, "Cancel automatically after this time, such as 30m or 1d",
                        {.least = std::chrono::milliseconds{1}, .bare_seconds = false});
  add_request_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      if (o->what.kind == directive_kind::ban && !o->choice->empty() && o->what.node.empty())
        return fail(*o, "NODE must not be empty", usage);
      if (o->on_off == "off") o->what.lifted = true;
      if (o->role == "promoted") o->what.role = config::role::promoted;
      if (o->expires > duration{})
        o->what.expires = env::posix_calendar{}.now() + std::chrono::ceil<std::chrono::milliseconds>(o->expires);
      return run(*o);
    };
  });
}

void finish_ban(CLI::App& sub, const options_ptr& o, work& chosen, const std::string& about_node) {
  o->what.kind = directive_kind::ban;
  add_name_list(sub, "RESOURCE", o->subjects, "The resource or group")->required();
  o->choice = sub.add_option("NODE,--node", o->what.node.text, about_node)->type_name("NODE");
  finish(sub, o, chosen);
}

} // namespace directive_detail

void add_standby(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "standby", "Drain a node: move its resources to other nodes",
                      "  troupe standby n2 --reason 'new disk' --settle\n\n"
                      "The node stays online and keeps its quorum vote. Resources that cannot run\n"
                      "elsewhere are stopped. The command returns when the node is empty, and with\n"
                      "--settle when its resources have moved. If a resource would stay down, it warns,\n"
                      "and asks on a terminal.");
  auto o = std::make_shared<directive_detail::options>();
  add_names(sub, "NODE", o->subjects, "The nodes or sites")->required();
  directive_detail::finish(sub, o, chosen);
}

void add_unstandby(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "unstandby", "Allow a node in standby to run resources again",
      "  troupe unstandby n2\n\n"
      "Resources move back (failback) only if their preference for the node outweighs\n"
      "their stickiness.\n\n"
      "If a node is in standby for several reasons, such as its own request and that of\n"
      "its site, the command ends one and lists the others.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.lifted = true;
  add_names(sub, "NODE", o->subjects, "The nodes or sites")->required();
  directive_detail::finish(sub, o, chosen);
}

void add_maintenance(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "maintenance", "Turn maintenance mode on or off",
                      "  troupe maintenance on --reason 'replacing a switch'\n"
                      "  troupe maintenance on db\n"
                      "  troupe maintenance off\n\n"
                      "In maintenance mode, resources keep running but are not started, stopped or\n"
                      "recovered. If you stop trouped in maintenance mode, it leaves its resources\n"
                      "running and may stay offline for 30 minutes. Start it again before you turn\n"
                      "maintenance off, or the node is fenced.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.kind = directive_detail::directive_kind::maintenance;
  sub.add_option("ON_OFF", o->on_off, "on or off")->required()->check(CLI::IsMember({"on", "off"}));
  add_names(sub, "WHAT", o->subjects, "Nodes, resources or groups (default: the whole cluster)")->type_name("SUBJECT");
  directive_detail::finish(sub, o, chosen);
}

void add_start(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "start", "Start a resource or group",
                      "  troupe start db\n"
                      "  troupe start db --role started\n"
                      "  troupe start db --as-configured\n\n"
                      "This ends the stop requests of the resource, or of the group and its members, and\n"
                      "overrides `target` in the configuration. In a script, add --settle to wait until\n"
                      "the resource has started.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.kind = directive_detail::directive_kind::target_role;
  add_names(sub, "RESOURCE", o->subjects, "The resources or groups")->required();
  o->what.role = config::role::started;
  o->choice = sub.add_option("--role", o->role, "Target role (default for promotable resources: promoted)")
                  ->check(CLI::IsMember({"started", "promoted"}));
  sub.add_flag("--as-configured", o->what.lifted, "Cancel earlier start and stop requests")->excludes(o->choice);
  directive_detail::finish(sub, o, chosen);
}

void add_stop(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "stop", "Stop a resource or group",
                      "  troupe stop db --reason 'schema change'\n"
                      "  troupe stop app site --dry-run\n\n"
                      "The resource stays stopped until you run `troupe start`. The command returns\n"
                      "when the resource has stopped. To stop and start a resource, use\n"
                      "`troupe restart`.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.kind = directive_detail::directive_kind::target_role;
  add_names(sub, "RESOURCE", o->subjects, "The resources or groups")->required();
  directive_detail::finish(sub, o, chosen);
}

void add_move(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "move", "Move a resource or group to a node, and keep it there",
                      "  troupe move db n2 --reason 'new disk in n1'\n"
                      "  troupe move db n2 --expires 1h\n"
                      "  troupe move app,site n2\n"
                      "  troupe move db --settle\n\n"
                      "The request stays active until it expires or you run `troupe unmove db`. If n2\n"
                      "fails, db fails over to another node, and moves back when n2 returns.\n\n"
                      "For a promotable resource, the promoted role moves. A resource with `migrate`\n"
                      "moves by live migration. For a permanent node affinity, configure a\n"
                      "[[location]]. The command returns when the resource has left its node, and with\n"
                      "--settle when it has moved.\n\n"
                      "The command only warns if n2 fails a check or its replica has a low score. A\n"
                      "replica that is known to lag is promoted only after it has caught up. For a\n"
                      "planned move that refuses in these cases, use `troupe switchover`.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.kind = directive_detail::directive_kind::move;
  add_name_list(sub, "RESOURCE", o->subjects, "The resource or group")->required();
  o->choice = sub.add_option("NODE,--to", o->what.to.text, "The destination (default: the best other node)");
  o->choice->type_name("NODE");
  directive_detail::finish(sub, o, chosen);
}

void add_unmove(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "unmove", "Cancel a move request",
          "  troupe unmove db\n\n"
          "Constraints and stickiness decide the placement again, so the resource may stay\n"
          "where it is.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.kind = directive_detail::directive_kind::move;
  o->what.lifted = true;
  add_names(sub, "RESOURCE", o->subjects, "The resources or groups")->required();
  directive_detail::finish(sub, o, chosen);
}

void add_ban(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "ban", "Keep a resource or group off a node",
                      "  troupe ban db n1 --reason 'slow disk' --expires 2h\n"
                      "  troupe ban redis n3 --promoted\n\n"
                      "The resource does not run on that node, even if no other node is left, until the\n"
                      "ban expires or you run `troupe unban`. The command returns when the resource has\n"
                      "left the node. `troupe status` lists all bans.");
  auto o = std::make_shared<directive_detail::options>();
  sub.add_flag_callback(
      "--promoted", [o] { o->what.role = config::role::promoted; }, "Ban only the promoted role");
  directive_detail::finish_ban(sub, o, chosen, "The node (default: where it runs now)");
}

void add_unban(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "unban", "Cancel bans of a resource or group",
                      "  troupe unban db n1\n"
                      "  troupe unban db\n\n"
                      "Constraints and stickiness decide whether the resource moves back.");
  auto o = std::make_shared<directive_detail::options>();
  o->what.lifted = true;
  directive_detail::finish_ban(sub, o, chosen, "The node (default: all)");
}

} // namespace troupe::cli
