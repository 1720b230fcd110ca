// I17: the stored result of an operation is true. After `succeeded` it has happened on the machines, and after
// `refused` nothing has stopped for it. A node of a rolling update is done only if its patch is complete.
#include "messages/config/node_kinds.hpp"
#include "messages/operations/text.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace results_judge {

constexpr duration exits_within = std::chrono::seconds{20}; // after the daemon's last command

using instance_key = std::pair<std::string, node_name>;
using objection = std::optional<std::string>;

// What the machines have done since an operation was requested.
struct course {
  std::map<instance_key, instant> instances{}; // at the request, as far as the cluster knew of them; their starts
  std::set<std::tuple<truth_kind, std::string, node_name>> events{};
  std::set<node_name> left{}; // their daemons have exited on request
  node_name resumed_at{};     // an earlier rolling update may have patched it
  bool admitted = false;
  objection stopped{}; // the first resource or daemon that the cluster has stopped since the admission

  [[nodiscard]] bool had(truth_kind kind, const node_name& node, const std::string& resource = {}) const {
    return events.contains({kind, resource, node});
  }
};

// Why the operation cannot have succeeded.
struct success_check {
  const situation& w;
  const course& seen;

  // An instance from before the request that still runs.
  template <class Which>
  [[nodiscard]] objection survivor(Which which) const {
    for (const auto& [at, since] : seen.instances)
      if (const auto* now = w.find(at.first, at.second);
          now != nullptr && now->since == since && w.log().resource(at.first) != nullptr && which(at.first, at.second))
        return fmt::format("{} has never stopped on {}", at.first, at.second.text);
    return {};
  }
  // It may have been taken for dead without fencing, or be frozen with its watchdog.
  [[nodiscard]] bool may_be_overlooked(const node_name& node) const {
    return w.health().is_paused(node) ||
           (w.config().fencing == config::fencing_policy::off && !w.quorum().contains(node));
  }

  objection operator()(const operations::leave& what, const operations::leave_progress&) const {
    if (w.log().is<cluster::joined>(what.node)) return what.node.text + " is online";
    if (w.log().is<cluster::detached>(what.node)) return {}; // shutdown.cpp judges what may stay
    return survivor([&](const auto& r, const auto& node) { return node == what.node && !is_left_alone(w, r, node); });
  }
  objection operator()(const operations::remove_node& what, const operations::removal_progress&) const {
    if (config::find_node(w.config(), what.node) != nullptr) return what.node.text + " is configured";
    if (std::ranges::count(w.log().voters(), what.node, &voter::node) != 0) return what.node.text + " votes";
    return survivor([&](const auto&, const auto& node) { return node == what.node && !may_be_overlooked(node); });
  }
  objection operator()(const operations::restart& what, const operations::restart::progress&) const {
    const auto members = members_of(w.config(), what.subject);
    return survivor([&](const auto& r, const auto& node) {
      return std::ranges::count(members, r) != 0 && (what.node.empty() || node == what.node) &&
             !may_be_overlooked(node);
    });
  }
  objection operator()(const operations::switchover& what, const operations::switchover_progress& p) const {
    const auto& route = p.route;
    const auto& resource = route.resource.text;
    if ((!what.to.empty() && route.to != what.to) || (!what.from.empty() && route.from != what.from))
      return "it has taken another route";
    // The target may have been on its way already, and may have failed unnoticed by now.
    const auto* target = w.find(resource, route.to);
    if (!(target != nullptr && (target->promoted || !route.promoted)) &&
        !seen.had(route.promoted ? truth_kind::promoted : truth_kind::service_started, route.to, resource))
      return fmt::format("{} has never {} on {}", resource, route.promoted ? "been promoted" : "run", route.to.text);
    return survivor([&](const auto& r, const auto& node) {
      return r == resource && node == route.from && (!route.promoted || w.find(r, node)->promoted) &&
             !may_be_overlooked(node);
    });
  }
  objection operator()(const operations::revoke_ticket& what, const operations::revocation_progress&) const {
    auto demands_fencing = [&](const std::string& resource) {
      return std::ranges::any_of(w.config().tickets, [&](const config::ticket& t) {
        return t.name == what.ticket && t.on_loss == config::ticket_loss::fence && !t.promoted &&
               std::ranges::count(members_of(w.config(), t.what), resource) != 0;
      });
    };
    return survivor([&](const auto& r, const auto& node) { return demands_fencing(r) && !may_be_overlooked(node); });
  }
  objection operator()(const operations::rolling_update& what, const operations::rolling_update_progress& p) const {
    for (const auto& node : what.resumes ? std::vector<node_name>{} : what.nodes)
      if (std::ranges::count(p.done, node) == 0 && config::find_node(w.config(), node) != nullptr)
        return node.text + " was left out";
    return {};
  }
};

class result_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const auto node = name_of(event.machine);
    if (event.kind == truth_kind::daemon_down) exits_due_.erase(node);
    if (event.kind == truth_kind::patch_began) judge_patch(event.at, node);
    const bool stops = event.kind == truth_kind::service_stopped || event.kind == truth_kind::demoted;
    for (auto& [id, seen] : open_) {
      seen.events.emplace(event.kind, event.slice, node);
      if (event.cause == truth_cause::left) seen.left.insert(node);
      if (seen.admitted && !seen.stopped && event.cause == (stops ? truth_cause::other : truth_cause::left))
        seen.stopped = fmt::format("{} has stopped on {}", stops ? event.slice : "the daemon", node.text);
    }
  }

  void each_second(instant at) override {
    std::erase_if(exits_due_, [&](const auto& due) {
      if (at < due.second + exits_within) return false;
      if (world_.quorum().contains(due.first) && world_.health().machine_ok(due.first, due.second))
        report(at, "I17", "the daemon of " + due.first.text + " still runs after a successful leave");
      return true;
    });
  }

private:
  void fact(instant at, const command::command&, const cluster::state& after) override {
    for (const auto& [key, found] : after.all<cluster::operation_key>()) {
      if (key.id == after.index()) open_[key.id] = at_request(found.value);
      const auto seen = open_.find(key.id);
      if (seen == open_.end() || found.version != after.index()) continue;
      seen->second.admitted = seen->second.admitted || found.value.admitted;
      auto why = unpatched_node(found.value, seen->second);
      if (!why && found.value.result) why = judge_result(at, found.value, seen->second);
      if (why) report(at, "I17", fmt::format("the {} {}", operations::describe(found.value.what).title, *why));
      if (why || found.value.result) open_.erase(seen);
    }
  }

  [[nodiscard]] course at_request(const operations::record& r) const {
    course seen;
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>())
      if (const auto* real = world_.find(key.resource.text, key.node);
          real != nullptr && std::holds_alternative<cluster::running>(h.value.now) &&
          world_.log().is<cluster::joined>(key.node) &&
          key.boot == world_.log().find(cluster::member_key{key.node})->boot)
        seen.instances[{key.resource.text, key.node}] = real->since;
    if (const auto* p = std::get_if<operations::rolling_update_progress>(&r.step); p != nullptr && p->touched)
      seen.resumed_at = p->remaining.at(0);
    return seen;
  }

  // The cluster cannot tell a graceful shutdown in the middle of the command from the command's own reboot.
  [[nodiscard]] static objection unpatched_node(const operations::record& r, const course& seen) {
    if (const auto* p = std::get_if<operations::rolling_update_progress>(&r.step))
      for (const auto& node : p->done)
        if (!seen.had(truth_kind::patch_done, node) && !seen.left.contains(node) && node != seen.resumed_at)
          return fmt::format("counts {} as done, but its patch is not complete", node.text);
    return {};
  }

  objection judge_result(instant at, const operations::record& r, const course& seen) {
    count_case();
    if (r.result->how == operations::ending::refused && seen.stopped) return "was refused, but " + *seen.stopped;
    if (r.result->how != operations::ending::succeeded) return {};
    const auto* leaves = std::get_if<operations::leave>(&r.what);
    if (leaves != nullptr && !seen.had(truth_kind::daemon_down, leaves->node)) exits_due_[leaves->node] = at;
    const auto why = operations::visit_kind(r, success_check{world_, seen});
    return why ? objection("has succeeded, but " + *why) : why;
  }

  void judge_patch(instant at, const node_name& patched) {
    for (const auto& [id, seen] : open_) {
      const auto& r = *world_.log().find(cluster::operation_key{id});
      const auto* p = std::get_if<operations::rolling_update_progress>(&r.step);
      if (p == nullptr || p->client != operations::command_state::running || p->remaining.at(0) != patched) continue;
      if (auto why =
              success_check{world_, seen}.survivor([&](const auto&, const auto& node) { return node == patched; }))
        report(at, "I17", fmt::format("{} is being patched, but {}", patched.text, *why));
    }
  }

  std::map<log_index, course> open_;
  std::map<node_name, instant> exits_due_; // since its leave has succeeded
};

} // namespace results_judge

std::unique_ptr<observer> operation_results_are_true(const situation& w) {
  return std::make_unique<results_judge::result_observer>(w);
}

} // namespace troupe::sim
