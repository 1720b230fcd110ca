// Directives of operators, which stand beside the configuration until they are lifted or expire: standby, unstandby,
// maintenance, start, stop, move, unmove, ban, unban. Each has an owner and a reason, and shows in `troupe status`.
#include "actors/env/posix_basics.hpp"
#include "tools/client/settle/ending.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/client/views/progress_text.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/commands/move_warnings.hpp"
#include "tools/troupe/directive_options.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/shown_plan.hpp"

#include <algorithm>

namespace troupe::cli {

namespace directive_detail {

using command::directive_kind;

struct options : talk_options {
  command::directive what; // without its subject
  std::vector<std::string> subjects{""};
  std::string on_off;
  std::string role;   // empty: as far as it goes
  duration expires{}; // from now; 0: never
};
using options_ptr = std::shared_ptr<options>;
using requests = std::vector<named_order>;

// The options that all of these have, and what is done when this one was chosen.
template <class Run>
void finish(CLI::App& sub, const options_ptr& o, work& chosen, Run run) {
  add_reason_option(sub, o->what.note);
  if (!o->what.lifted)
    add_duration_option(sub, "--expires", o->expires, "Cancel automatically after this time, such as 30m or 1d",
                        {.least = std::chrono::milliseconds{1}, .bare_seconds = false});
  add_request_options(sub, *o);
  sub.callback([o, &chosen, run] {
    chosen = [o, run] {
      if (o->expires > duration{})
        o->what.expires = env::posix_calendar{}.now() + std::chrono::ceil<std::chrono::milliseconds>(o->expires);
      return run(*o);
    };
  });
}

const command::directive& directive_in(const named_order& request) {
  return std::get<command::directive>(request.what);
}

// One request for each subject. `complete` may change the directive, and returns the text of its success.
template <class Complete>
requests for_subjects(const options& given, Complete complete) {
  requests all;
  for (const auto& subject : given.subjects) {
    auto d = given.what;
    d.subject = subject;
    auto done = complete(d);
    all.push_back({subject, std::move(d), std::move(done)});
  }
  return all;
}

// It, or a member of the group.
bool is_promotable(const console::node_status& s, const std::string& subject) {
  return s.cluster && std::any_of(s.cluster->services.begin(), s.cluster->services.end(), [&](auto& line) {
           return line.promotable && (line.resource.text == subject || line.group == subject);
         });
}

// The request stands even if the status does not arrive.
std::optional<console::cluster_status> status_after(const options& given) {
  constexpr unsigned status_wait = 3; // seconds
  auto heard = ask({given.socket, std::min(given.wait, status_wait)}, console::ask_status{});
  auto* now = std::get_if<console::node_status>(std::get_if<console::answer>(&heard));
  return now != nullptr ? std::move(now->cluster) : std::nullopt;
}

// A lift does not end the claims of all origins, so the result names those that remain.
int lift(const options& given, const named_order& request) {
  const console::request order = console::order{request.what};
  return ask_for<console::ordered>(given, order, [&](const console::ordered& answer) {
    const auto now = status_after(given);
    const auto remaining = now ? claims_after(*now, directive_in(request)) : std::vector<console::directive_line>{};
    const auto say = [&] {
      return say_outcome(given, order, answer, remaining.empty() ? request.done : "One request cancelled");
    };
    if (!given.json) {
      const auto status = say();
      for (const auto& claim : remaining) std::puts(remaining_claim_text(claim).c_str());
      return status;
    }
    nlohmann::ordered_json result;
    const auto status = with_json_held(result, say);
    auto& list = result["remaining_claims"] = nlohmann::ordered_json::array();
    for (const auto& claim : remaining) list.push_back(claim_json(claim));
    print(result);
    return status;
  });
}

int lift_all(const options& given, const requests& all) {
  if (all.size() > 1)
    if (const int status = check_orders(given, all); status != good) return status;
  show_plan_if_verbose(given, requests_in(all));
  return for_each_name(given, given.subjects, [&](std::size_t i) { return lift(given, all[i]); });
}

int record(const options& given, const requests& all) {
  settle::goal wanted;
  if (given.what.kind != directive_kind::maintenance || given.what.lifted) { // a broken resource may stay so
    for (const auto& each : all) wanted.requests.push_back(directive_in(each));
    wanted.repairs_all = all.front().name.empty();
  }
  return with_settle(given, wanted, [&] {
    return given.what.lifted && !given.dry_run ? lift_all(given, all) : give_orders(given, all);
  });
}

// The cluster only records a request, so the result also says what remains to be done and what blocks it.
int request(const options& given, const requests& all) {
  auto status = record(given, all);
  if (status != good || given.json || waits_for_result(given) || given.dry_run) return status;
  if (settle::ends_something(directive_in(all.front())) && waits_until_ended(given)) return status;
  const auto now = status_after(given);
  if (!now) return std::puts(follow_progress), status;
  for (const auto& each : all) std::puts(progress_text(*now, directive_in(each)).c_str());
  return status;
}

// `promotes` is asked for each subject.
template <class Promotes>
requests starts(const options& given, Promotes promotes) {
  return for_subjects(given, [&](command::directive& d) {
    d.role = promotes(d.subject) ? config::role::promoted : config::role::started;
    if (d.lifted) return "Start or stop request for " + d.subject + " cancelled";
    return (given.role == "promoted" ? "Promotion of " : "Start of ") + d.subject + " requested";
  });
}

int start(const options& given) {
  if (given.role.empty() && !given.what.lifted)
    return ask_for<console::node_status>(given, console::ask_status{}, [&](const auto& s) {
      return request(given, starts(given, [&](const auto& name) { return is_promotable(s, name); }));
    });
  const auto all = starts(given, [&](const std::string&) { return given.role == "promoted"; });
  return given.what.lifted ? record(given, all) : request(given, all);
}

int stop(const options& given) {
  return request(given, for_subjects(given, [](const auto& d) { return "Stop of " + d.subject + " requested"; }));
}

// On a terminal, a request that has a cost must be confirmed.
int request_if_confirmed(const options& given, const requests& all) {
  if (warn_before_confirmation(given, requests_in(all)) && !confirmed(given, "Type yes to continue: "))
    return fail_unconfirmed(given);
  return request(given, all);
}

console::refusal_cause immovable(const console::cluster_status& c, const command::directive& d) {
  bool known = std::ranges::any_of(c.services, [&](auto& line) { return settle::is_named(line, d.subject); });
  return because(known ? refusal_kind::cannot_move : refusal_kind::unknown_resource, {{"resource", d.subject}, {"node", d.to.text}});
}

int ban(const options& given, const console::node_status& s, bool names_node) {
  if (!s.cluster) return fail(given, because(refusal_kind::no_cluster), why_no_cluster(s));
  if (names_node && given.what.node.empty()) return fail(given, "NODE must not be empty", usage);
  if (given.what.lifted)
    return record(given, for_subjects(given, [&](const command::directive& d) {
                    return d.subject + " is no longer banned from " + (names_node ? d.node.text : "any node");
                  }));
  const bool promoted = given.what.role == config::role::promoted;
  requests all;
  for (const auto& subject : given.subjects) {
    auto d = given.what;
    d.subject = subject;
    const auto here = current_node(*s.cluster, subject, promoted);
    if (!names_node && !here) return fail(given, immovable(*s.cluster, d), here.error().text);
    if (!names_node) d.node = *here;
    all.push_back(
        {subject, d, "Ban of " + subject + (promoted ? " from promotion on " : " from ") + d.node.text + " requested"});
  }
  return request_if_confirmed(given, all);
}

int move_all(const options& given, const console::node_status& s, bool names_node) {
  requests all;
  std::vector<command::directive> moves;
  for (const auto& subject : given.subjects) {
    auto d = given.what;
    d.subject = subject;
    if (!names_node && s.cluster) {
      const auto best = best_other_node(given, *s.cluster, subject);
      if (!best) return fail(given, immovable(*s.cluster, d), best.error().text);
      d.to = *best;
    }
    if (const auto why = s.cluster ? nothing_to_move(*s.cluster, d) : std::string(); !why.empty())
      return fail(given, immovable(*s.cluster, d), "refused: " + why);
    all.push_back({subject, d, "Move of " + subject + " to " + d.to.text + " requested"});
    moves.push_back(std::move(d));
  }
  return with_move_warnings(given, s, moves, [&] { return request(given, all); });
}

void finish_ban(CLI::App& sub, const options_ptr& o, work& chosen, const std::string& about_node) {
  o->what.kind = directive_kind::ban;
  add_name_list(sub, "RESOURCE", o->subjects, "The resource or group")->required();
  auto* node = sub.add_option("NODE,--node", o->what.node.text, about_node)->type_name("NODE");
  finish(sub, o, chosen, [node](const options& given) {
    return ask_for<console::node_status>(given, console::ask_status{},
                                         [&](const auto& s) { return ban(given, s, node->count() > 0); });
  });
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
  directive_detail::finish(sub, o, chosen, [](const auto& given) {
    return request_if_confirmed(
        given, for_subjects(given, [](const auto& d) { return "Standby requested for " + d.subject; }));
  });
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
  directive_detail::finish(sub, o, chosen, [](const auto& given) {
    return record(given, for_subjects(given, [](const auto& d) { return d.subject + " is no longer in standby"; }));
  });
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
  directive_detail::finish(sub, o, chosen, [](auto given) {
    given.what.lifted = given.on_off == "off";
    return record(given, for_subjects(given, [&](const auto& d) {
                    return "Maintenance is " + given.on_off + " for " +
                           (d.subject.empty() ? "the whole cluster" : d.subject);
                  }));
  });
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
  auto* role = sub.add_option("--role", o->role, "Target role (default for promotable resources: promoted)")
                   ->check(CLI::IsMember({"started", "promoted"}));
  sub.add_flag("--as-configured", o->what.lifted, "Cancel earlier start and stop requests")->excludes(role);
  directive_detail::finish(sub, o, chosen, directive_detail::start);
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
  directive_detail::finish(sub, o, chosen, directive_detail::stop);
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
  auto* node = sub.add_option("NODE,--to", o->what.to.text, "The destination (default: the best other node)");
  node->type_name("NODE");
  directive_detail::finish(sub, o, chosen, [node](const auto& given) {
    return ask_for<console::node_status>(given, console::ask_status{}, [&](const console::node_status& s) {
      return directive_detail::move_all(given, s, node->count() > 0);
    });
  });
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
  directive_detail::finish(sub, o, chosen, [](const auto& given) {
    return record(given,
                  for_subjects(given, [](const auto& d) { return "Move request for " + d.subject + " cancelled"; }));
  });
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
