// I17: what the log has accepted happens on the machines. postconditions.cpp checks that a request is in the log, and
// serving.cpp that wanted resources start. This judge covers what must stop, move, restart or lose power.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace effects_judge {

using namespace std::chrono_literals;

constexpr std::string_view despite_fence_request = "despite a fence request";
constexpr duration longest_wait_for_actions = 30s;

using old_instance = std::tuple<std::string, node_name, instant>; // and when it started

class effect_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    auto before = std::exchange(open_, {});
    for (const auto& d : duties()) {
      auto& clock = open_.insert(*before.try_emplace(d, at).first).first->second;
      if (!world_.quorum().contains(d.node) || is_left_alone(world_, d.resource, d.node) ||
          is_blocked(world_, d.resource) || waits_for_blocked_stop(world_, d.resource) ||
          retry_waits_for_action(d, clock.since()) || is_written_off(d))
        continue;
      count_case();
      if (!is_in_progress(world_, d.resource) && clock.count(world_))
        report(at, "I17", fmt::format("{} runs on {} {}, {}", d.resource, d.node.text, d.despite, clock.text()));
    }
  }

private:
  struct duty { // this instance must end
    std::string resource;
    node_name node;
    std::string_view despite;
    auto operator<=>(const duty&) const = default;
  };

  [[nodiscard]] std::set<duty> duties() const {
    std::set<duty> all;
    for (const auto& r : world_.config().resources) {
      const auto& name = r.name.text;
      if (auto node = outdated_on(world_, r); !node.empty()) all.insert({name, node, "with old parameters"});
      for (const auto& [node, instance] : world_.instances(name)) {
        if (!is_requested(world_, {name, instance.promoted}) && !debugged_.contains(name))
          all.insert({name, node, "against its target role or ticket"});
        if (is_unfit(world_, r, node)) all.insert({name, node, "although the node's health is red"});
        if (const auto* f = world_.log().find(cluster::failure_key{r.name, node});
            f != nullptr && r.failure_threshold != 0 && f->count >= r.failure_threshold + f->lost_starts)
          all.insert({name, node, "beyond its failure-threshold"});
        for (const auto& [key, d] : world_.log().all<cluster::directive_key>())
          if (auto despite = conflict(key, d.value, name, node); !despite.empty()) all.insert({name, node, despite});
      }
    }
    return all;
  }

  // Empty if the instance may go on running.
  [[nodiscard]] std::string_view conflict(const cluster::directive_key& key, const cluster::directive& d,
                                          const std::string& resource, const node_name& node) const {
    using enum command::directive_kind;
    const bool on_node = key.subject == node.text;
    const bool of_resource = key.subject == resource || key.subject == world_.relations(resource).group;
    switch (key.kind) {
    case standby: return on_node ? "in standby" : "";
    case fence:
      return on_node && world_.quorum().can_fence(node) && !world_.quorum().depends_on(node) ? despite_fence_request
                                                                                             : "";
    case ban:
      return of_resource && key.node == node &&
                     (d.role != config::role::promoted || world_.find(resource, node)->promoted)
                 ? "despite a ban"
                 : "";
    case move: return of_resource && d.to != node && can_move(resource, d.to) ? "despite a move" : "";
    case restart: return of_resource && is_due(d, resource, node) ? "without its restart" : "";
    case target_role:    // see duties()
    case maintenance:    // see maintenance.cpp
    case shutdown:       // becomes a standby of each node
    case rolling: break; // only stores the client's progress
    }
    return {};
  }

  // After a failed stop, the node was fenced from storage, which the resource accepts as proof.
  [[nodiscard]] bool is_written_off(const duty& d) const {
    const auto* failed = world_.log().find(cluster::failure_key{resource_name{d.resource}, d.node});
    const auto is_its = [&](const auto& h) { return h.first.resource.text == d.resource && h.first.node == d.node; };
    return failed != nullptr && failed->operation == cluster::failed_operation::stop &&
           world_.log().lacks_storage(d.node) &&
           std::ranges::contains(world_.log().resource(d.resource)->accepts, config::proof_kind::storage) &&
           std::ranges::none_of(world_.log().all<cluster::holder_key>(), is_its);
  }

  // The retry of a failed fence request leaves room for the actions on its target (docs/reference/fencing.md).
  [[nodiscard]] bool retry_waits_for_action(const duty& d, instant since) const {
    if (d.despite != despite_fence_request || world_.log().find(cluster::attempt_key{d.node}) == nullptr) return false;
    return world_.now() < since + longest_wait_for_actions &&
           std::ranges::any_of(
               world_.calls(world_.now() - 1s),
               [&](const situation::call* c) { return c->kind == situation::call_kind::action && c->node == d.node; });
  }

  [[nodiscard]] bool can_move(const std::string& resource, const node_name& to) const {
    return stands_alone(world_.config(), resource) &&
           world_.log().find(cluster::failure_key{resource_name{resource}, to}) == nullptr &&
           std::ranges::count(hosts_for(world_, {resource}), to) != 0;
  }

  [[nodiscard]] bool is_due(const cluster::directive& d, const std::string& resource, const node_name& node) const {
    return d.restart && d.restart->state == command::restart_state::running && d.restart->node == node &&
           std::ranges::any_of(restarts_, [&](const auto& r) {
             return std::ranges::count(r.second, old_instance{resource, node, world_.find(resource, node)->since}) != 0;
           });
  }

  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* act = std::get_if<command::act>(&what.what))
      act->debug != command::debug_mode::none ? void(debugged_.insert(act->at.resource.text))
                                              : void(debugged_.erase(act->at.resource.text));
    if (std::holds_alternative<command::operation_cancelled>(what.what)) restarts_.clear();
    const auto* d = std::get_if<command::directive>(&what.what);
    if (d != nullptr && d->kind == command::directive_kind::restart)
      return d->lifted ? restarts_.clear() : note_restart(d->subject);
    std::erase_if(restarts_, [&](const auto& r) { return has_ended(at, r.first, r.second); });
  }

  void note_restart(const std::string& subject) {
    auto& old = restarts_[subject] = {};
    const auto members = members_of(world_.config(), subject);
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>()) {
      const auto* instance = world_.find(key.resource.text, key.node);
      if (instance != nullptr && std::ranges::count(members, key.resource.text) != 0 &&
          std::holds_alternative<cluster::running>(h.value.now) && world_.log().is<cluster::joined>(key.node))
        old.push_back({key.resource.text, key.node, instance->since});
    }
  }

  // A restart that has succeeded has no record.
  bool has_ended(instant at, const std::string& subject, const std::vector<old_instance>& old) {
    if (const auto* d = world_.log().directive(command::directive_kind::restart, subject))
      return d->restart.value().state != command::restart_state::running;
    for (const auto& [resource, node, since] : old)
      if (const auto* same = world_.find(resource, node);
          same != nullptr && same->since == since && world_.log().resource(resource) != nullptr)
        report(at, "I17",
               fmt::format("the restart of {} counts as done, but {} has run on {} since {}", subject, resource,
                           node.text, show_time(since)));
    return true;
  }

  std::map<duty, outage_clock> open_;
  std::map<std::string, std::vector<old_instance>> restarts_; // by subject
  resource_names debugged_;                                   // started by `debug-start`
};

} // namespace effects_judge

std::unique_ptr<observer> requests_take_effect(const situation& w) {
  return std::make_unique<effects_judge::effect_observer>(w);
}

} // namespace troupe::sim
