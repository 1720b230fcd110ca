// troupe node remove NODE
#include "conf/membership/without_node.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/units.hpp"
#include "conf/validate/validate.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/client/rules/removal_steps.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/setup/options.hpp"
#include "tools/troupe/setup/queries.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace setup::node_command {

constexpr std::chrono::seconds repeat_shutdown_after{10};
constexpr std::chrono::seconds max_wait_for_exit{5};
constexpr std::chrono::seconds max_wait_for_election{10};

struct options : talk_options {
  std::string action;
  node_name node;
  duration timeout = std::chrono::minutes{10};
  bool yes = false;
};

// False: another change came first, and the step must be decided again.
result<bool> submit(const options& o, command::body what) {
  auto done = query<console::ordered>(o, console::order{std::move(what)});
  if (!done) return tl::unexpected(done.error());
  auto refused = done->what.refused;
  if (refused == refusal::none) return true;
  if (refused == refusal::stale_config || refused == refusal::stale_if || refused == refusal::no_directive)
    return false;
  return failure("refused: " + std::string(plain_text(refused)));
}

result<bool> transfer_vote(const options& o) {
  return query_config(o).and_then([&](console::config_answer active) -> result<bool> {
    auto& nodes = active.configuration.nodes;
    auto leaving = std::ranges::find(nodes, o.node, &config::node::name);
    if (leaving == nodes.end() || std::exchange(leaving->voter, false) == false) return true;
    return submit(o,
                  command::config_set{active.version, active.configuration, "prepare to remove node " + o.node.text});
  });
}

result<bool> unconfigure(const options& o, const console::cluster_status& c) {
  // A daemon that is cut off before it learns that it has left would not disarm its watchdog.
  poll_until(max_wait_for_exit, [&] {
    auto s = query_status(o);
    return s && std::ranges::none_of(s->links, [&](auto& link) { return link.peer == o.node && link.stream; });
  });
  for (const auto& d : c.directives) {
    if (d.kind != command::directive_kind::move || d.to != o.node) continue;
    if (auto done = submit(o, command::directive{.kind = d.kind, .subject = d.subject, .lifted = true}); !done)
      return done;
  }
  return query_config(o).and_then([&](const console::config_answer& active) {
    auto next = conf::without_node(active.configuration, o.node).configuration;
    return submit(o, command::config_set{active.version, std::move(next), "remove node " + o.node.text});
  });
}

result<bool> carry_out(const options& o, removal_step step, const console::cluster_status& c, instant& shutdown_due) {
  switch (step) {
  case removal_step::standby:
    return submit(o, command::directive{.kind = command::directive_kind::standby,
                                        .subject = o.node.text,
                                        .note = "troupe node remove"});
  case removal_step::drain: break;
  case removal_step::transfer_vote: return transfer_vote(o);
  case removal_step::shut_down:
    if (env::posix_now() < shutdown_due) break;
    shutdown_due = env::posix_now() + repeat_shutdown_after;
    return submit(
        o, command::node_removal{o.node, std::ranges::find(c.members, o.node, &console::member_line::node)->session});
  case removal_step::unconfigure: return unconfigure(o, c);
  }
  return false;
}

std::string progress_of(removal_step step, const std::string& node) {
  switch (step) {
  case removal_step::standby:
  case removal_step::drain: return "Moving resources off " + node;
  case removal_step::transfer_vote: return "Transferring the vote of " + node;
  case removal_step::shut_down: return "Stopping trouped on " + node;
  case removal_step::unconfigure: break;
  }
  return "Removing " + node + " from the configuration";
}

// An obstacle that appears on the way, such as an election or fencing, may pass. So only the timeout ends the wait.
result<void> remove_node(const options& o) {
  std::string progress;
  instant shutdown_due{};
  result<bool> done = false;
  bool ended = poll_until(o.timeout, [&] {
    auto status = query_status(o);
    if (!status || !status->cluster) {
      done = failure(status ? "this node is not in a cluster" : status.error().text);
      return true;
    }
    if (std::ranges::count(status->cluster->members, o.node, &console::member_line::node) == 0) return true;
    auto step = next_removal_step(*status, o.node);
    auto text =
        step ? progress_of(*step, o.node.text) : "Waiting: " + (status->unled ? "no leader" : step.error().text);
    if (std::exchange(progress, text) != text && !o.json) fmt::print(stderr, "{}\n", text);
    if (step) done = carry_out(o, *step, *status->cluster, shutdown_due);
    return !done || (step == removal_step::unconfigure && *done);
  });
  if (!ended) return failure("timed out after " + conf::text_of(o.timeout) + ". Last step: " + progress);
  return done.map([](bool) {});
}

// The plan for the operator, or why the node cannot be removed.
result<std::string> preview(const options& o, const config::cluster& present, const conf::reduced_cluster& next) {
  console::ask_plan question;
  question.standby = {o.node};
  auto plan = query<console::plan_answer>(o, question);
  if (!plan) return tl::unexpected(plan.error());
  if (auto stays = std::ranges::find(plan->after, o.node, &console::running_line::node);
      stays != plan->after.end() && !plan->cut)
    return failure(
        fmt::format("{0} cannot be moved off {1}: it is in maintenance, unmanaged or blocked. Run `troupe why {0}`.",
                    stays->resource.text, o.node.text));
  auto text = fmt::format("Node {} will be removed from cluster {}.\n", o.node.text, present.name);
  for (const auto& each : next.references) text += "Also removed: " + each + "\n";
  auto known = conf::validate(present);
  for (const auto& f : conf::validate(next.configuration)) {
    if (std::ranges::count(known, f.what, &conf::finding::what) > 0) continue;
    auto line = f.key.text() + ": " + f.what + "; " + f.fix;
    if (f.level == conf::severity::error)
      return failure("the configuration is invalid without " + o.node.text + ": " + line);
    text += "Warning: " + line + "\n";
  }
  return plan->steps.empty() ? text : text + "\n" + plan_text(*plan) + "\n";
}

result<void> check_removable(const options& o, const console::node_status& status, const config::cluster& c) {
  if (config::find_node(c, o.node) == nullptr) {
    std::vector<std::string> names;
    for (const auto& n : c.nodes) names.push_back(n.name.text);
    return failure("unknown node '" + o.node.text + "'; " + conf::suggestion(o.node.text, names, "nodes"));
  }
  auto step = next_removal_step(status, o.node);
  if (!step) return failure("refused: " + step.error().text);
  if (*step == removal_step::unconfigure) return {};
  return check_enrollment_level(status).map_error(
      [&](const error& e) { return error{e.text + " Or run `troupe leave` on " + o.node.text + " first."}; });
}

int run(const options& o, const console::node_status& status) {
  if (!status.cluster) return fail(o, "this node is not in a cluster. Run this command on a node of the cluster.");
  auto active = query_config(o);
  if (!active) return fail(o, active.error().text);
  const auto& present = active->configuration;
  auto next = conf::without_node(present, o.node);
  auto plan = check_removable(o, status, present).and_then([&] { return preview(o, present, next); });
  if (!plan) return fail(o, plan.error().text);
  fmt::print(o.json ? stderr : stdout, "{}", *plan);
  std::fflush(stdout);
  if (on_terminal() && !o.yes && !typed("Type yes to apply the change: ", "yes"))
    return fail(o, "not confirmed; nothing was done");
  if (auto done = remove_node(o); !done)
    return fail(o, fmt::format("{} is not removed: {}\nCheck `troupe status`, then run this command again to continue.",
                               o.node.text, done.error().text));
  poll_until(max_wait_for_election, [&] {
    auto s = query_status(o);
    return is_online(s) && std::ranges::count(s->cluster->voters, o.node, &console::voter_line::node) == 0;
  });
  bool was_online = next_removal_step(status, o.node) != removal_step::unconfigure;
  if (o.json)
    print({{"changed", true}, {"node", o.node.text}, {"removed_references", next.references}});
  else
    fmt::print("Node {} removed. {}\n", o.node.text,
               was_online ? "To add it again, run `troupe join` on it."
                          : "If the machine still exists, run `systemctl disable --now trouped` on it.");
  return good;
}

} // namespace setup::node_command

void add_node(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "node", "Remove a node from the cluster",
                      "  troupe node remove n3\n\n"
                      "Run this on another node. The command moves the node's resources and its vote,\n"
                      "stops its daemon, and removes it from the configuration with its locations and\n"
                      "fence targets. If the command is interrupted, run it again. A node that has\n"
                      "failed must be fenced first. To add a node, see `troupe join`.");
  auto o = std::make_shared<setup::node_command::options>();
  sub.add_option("ACTION", o->action, "remove")->required()->check(CLI::IsMember({"remove"}));
  sub.add_option("NODE", o->node.text, "The node to remove")->required();
  setup::add_time_option(sub, "--timeout", o->timeout, "How long the removal may take");
  sub.add_flag("--yes", o->yes, "Do not ask for confirmation");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::node_status>(*o, console::ask_status{}, [&](const console::node_status& status) {
        return setup::node_command::run(*o, status);
      });
    };
  });
}

} // namespace troupe::cli
