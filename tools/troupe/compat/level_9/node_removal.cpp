#include "tools/troupe/compat/level_9/node_removal.hpp"

#include "conf/membership/without_node.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/compat/level_9/removal_steps.hpp"
#include "tools/troupe/setup/queries.hpp"

#include <fmt/format.h>

namespace troupe::cli::setup::client_removal {

constexpr std::chrono::seconds repeat_shutdown_after{10};
constexpr std::chrono::seconds max_wait_for_exit{5};
constexpr std::chrono::seconds max_wait_for_election{10};

using options = removal_options;

// False: another change came first, and the step must be decided again.
result<bool> submit(const options& o, command::body what) {
  auto done = query<console::ordered>(o, console::order{std::move(what)});
  if (!done) return std::unexpected(done.error());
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
  return done.transform([](bool) {});
}

result<console::plan_answer> preview(const options& o, const console::node_status& status) {
  auto step = next_removal_step(status, o.node);
  if (!step) return failure("refused: " + step.error().text);
  if (auto level = check_enrollment_level(status); !level && *step != removal_step::unconfigure)
    return failure(level.error().text + " Or run `troupe leave` on " + o.node.text + " first.");
  console::ask_plan question;
  question.standby = {o.node};
  auto plan = query<console::plan_answer>(o, question);
  if (!plan) return plan;
  if (auto stays = std::ranges::find(plan->after, o.node, &console::running_line::node);
      stays != plan->after.end() && !plan->cut)
    return failure(
        fmt::format("{0} cannot be moved off {1}: it is in maintenance, unmanaged or blocked. Run `troupe why {0}`.",
                    stays->resource.text, o.node.text));
  return plan;
}

result<void> remove(const options& o) {
  if (auto done = remove_node(o); !done)
    return failure(fmt::format("{} is not removed: {}\nCheck `troupe status`, then run this command again to continue.",
                               o.node.text, done.error().text));
  poll_until(max_wait_for_election, [&] {
    auto s = query_status(o);
    return is_online(s) && std::ranges::count(s->cluster->voters, o.node, &console::voter_line::node) == 0;
  });
  return {};
}

} // namespace troupe::cli::setup::client_removal
