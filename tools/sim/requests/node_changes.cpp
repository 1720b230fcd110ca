#include "tools/sim/requests/node_changes.hpp"

#include "actors/console/enrollment/admission.hpp"
#include "conf/membership/without_node.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/sim/machines/sim_network.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/client/views/status/leave_check.hpp"
#include "tools/troupe/compat/level_9/removal_steps.hpp"

#include <algorithm>

namespace troupe::sim {

using namespace std::chrono_literals;

static std::optional<cli::setup::removal_step> removal_step_in(const exchange& done, const node_name& node) {
  const auto* status = std::get_if<console::node_status>(&done.answer);
  if (status == nullptr || !status->cluster) return {};
  auto step = cli::setup::next_removal_step(*status, node);
  return step ? std::optional(*step) : std::nullopt;
}

static bool keeps_every_service(const console::plan_answer& plan, const log_view& log) {
  return std::ranges::all_of(log.all<cluster::holder_key>(), [&](const auto& h) {
    return std::ranges::any_of(plan.after, [&](const console::running_line& line) {
      return line.resource == h.first.resource &&
             (line.role == config::role::promoted || h.second.value.role != config::role::promoted);
    });
  });
}

void node_changes::leave(machine_index where) {
  at_.ask({where, console::ask_status{}}, [this, where](const exchange& done) {
    const auto* status = std::get_if<console::node_status>(&done.answer);
    if (status != nullptr && status->cluster && cli::why_not_leave(*status).empty())
      at_.ask({where, console::leave{true}}, {});
  });
}

// That client does not check the plan, so the operator first runs `troupe plan --standby`, with all nodes that are
// being removed (docs/guide/nodes.md).
void node_changes::remove(machine_index where, const node_name& node) {
  auto begin = [this, where, node](const exchange& done) {
    if (!removal_step_in(done, node)) return void(removing_.extract(node));
    expect_removal();
    continue_removal(where, node);
  };
  console::ask_plan question{.standby = {node}};
  for (const auto& other : log_.config().nodes)
    if (other.name != node && removing_.contains(other.name)) question.standby.push_back(other.name);
  removing_.insert(node);
  at_.ask({where, std::move(question)}, [this, where, node, begin](const exchange& done) {
    const auto* plan = std::get_if<console::plan_answer>(&done.answer);
    if (plan == nullptr || !keeps_every_service(*plan, log_)) return void(removing_.extract(node));
    at_.ask({where, console::ask_status{}}, begin);
  });
}

void node_changes::expect_removal() {
  if (!complete_) complete_ = log_.config();
}

void node_changes::continue_removal(machine_index where, const node_name& node) {
  if (at_.k.now() + 15s >= instant{at_.plan.faults_for} || config::find_node(log_.config(), node) == nullptr)
    return void(removing_.extract(node));
  at_.ask({where, console::ask_status{}}, [this, node](const exchange& done) { take_removal_step(done, node); });
  at_.k.after(2s, at_.k.world(), [this, where, name = node] { continue_removal(where, name); });
}

void node_changes::take_removal_step(const exchange& status, const node_name& node) {
  using enum cli::setup::removal_step;
  const auto step = removal_step_in(status, node);
  if (!step || config::find_node(log_.config(), node) == nullptr) return;
  auto order = [&](command::body what) {
    at_.ask({.where = status.call.where, .what = console::order{std::move(what)}, .removes = node}, {});
  };
  auto next = log_.config();
  switch (*step) {
  case standby: return order(command::directive{command::directive_kind::standby, node.text});
  case drain: return;
  case shut_down: return order(command::node_removal{node, log_.find(cluster::member_key{node})->session});
  case transfer_vote: std::ranges::find(next.nodes, node, &config::node::name)->voter = false; break;
  case unconfigure:
    for (const auto& [key, d] : log_.all<cluster::directive_key>())
      if (key.subject == node.text || d.value.to == node)
        return order(command::directive{.kind = key.kind, .subject = key.subject, .lifted = true});
    next = conf::without_node(next, node).configuration;
  }
  order(command::config_set{log_.config_version(), std::move(next)});
}

bool node_changes::restore(machine_index where, random_source& random) {
  if (complete_ == log_.config()) complete_.reset();
  if (!complete_) return false;
  for (const auto& n : complete_->nodes) {
    if (config::find_node(log_.config(), n.name) != nullptr) continue;
    if (wiped_.insert(n.name).second) at_.inject({at_.k.now().time_since_epoch(), 1s, faults::disk_replaced{n.name}});
    auto request = draw_request(console::order{command::token_created{}}, log_, n.name, random);
    std::get<command::token_created>(std::get<console::order>(request).what).grant.node = n.name;
    at_.ask({where, std::move(request)}, {});
    return true;
  }
  at_.ask({where, console::order{command::config_set{log_.config_version(), *complete_}}}, {});
  return true;
}

// The node uses its token at once. The signed exchange with the sponsor is not simulated.
void node_changes::applied(const node::applied_command& what) {
  const auto* token = what.what != nullptr ? std::get_if<command::token_created>(&what.what->what) : nullptr;
  const auto* n = token != nullptr && complete_ ? config::find_node(*complete_, token->grant.node) : nullptr;
  if (n == nullptr) return;
  using enum command::node_role;
  const auto address = address_of(at_.k.find(n->name));
  const auto& sponsor = what.what->from.by.node;
  auto decision = console::decide_admission(*what.after, what.after->now(), sponsor,
                                            {{},
                                             address,
                                             token->key,
                                             {{n->name, n->key, {address}},
                                              n->witness ? witness
                                              : n->light ? light
                                                         : full,
                                              n->site,
                                              known_level}});
  if (auto* change = std::get_if<command::config_set>(&decision)) {
    auto call = std::make_shared<console_call>(console_call{at_.k.find(sponsor), console::order{std::move(*change)}});
    at_.k.after({}, at_.k.world(), [this, call] { at_.ask(*call, {}); });
  }
}

} // namespace troupe::sim
