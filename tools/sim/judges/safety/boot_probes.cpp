// I3: after a reboot, a resource counts as probed on a node only when its agent has been called there. The judge
// objects to the skipped probe itself. It does not wait for the rare run in which the system has started the resource.
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::sim {

namespace probes_judge {

class probes_observer final : public log_observer {
public:
  void struck(instant at, const fault& f) override {
    if (const auto* host = std::get_if<faults::launch_fails>(&f.what))
      host_faults_.emplace_back(host->on, f.lasts == duration{} ? instant::max() : at + f.lasts);
    if (const auto* missing = std::get_if<faults::agent_missing>(&f.what))
      missing_.emplace_back(*missing, f.lasts == duration{} ? instant::max() : at + f.lasts);
  }

  void operation(const operation_event& op) override {
    if (op.began() && op.action == "monitor" && unprobed_.erase({op.machine, op.slice}) != 0) count_case();
  }

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) note_join(at, *join);
    std::erase_if(unprobed_, [&](const auto& each) {
      auto node = name_of(each.first.first);
      resource_name resource{each.first.second};
      if (cluster::not_inventoried(after, resource, node)) return false;
      if (needs_probe(after, resource, node) && !agent_was_missing(resource, node, each.second) &&
          !failed_to_launch(after, resource, node, each.second))
        report(at, "I3",
               fmt::format("{} counts as probed on {} after a reboot, but no probe ran", resource.text, node.text));
      return true;
    });
  }

  void note_join(instant at, const command::node_joined& join) {
    auto known = boots_.try_emplace(join.node, join.boot).first;
    if (std::exchange(known->second, join.boot) == join.boot) return;
    for (const auto& r : configuration()->resources)
      if (!config::is_address(r)) unprobed_[{machine_of(join.node), r.name.text}] = at; // its probe is no process
  }

  static bool needs_probe(const cluster::state& s, const resource_name& resource, const node_name& node) {
    const auto& c = s.config().value;
    auto turns_off = [&](const config::location& l) {
      return !l.look && (l.node.empty() || l.node == node) &&
             std::ranges::count(members_of(c, l.what), resource.text) != 0;
    };
    if (const auto* n = config::find_node(c, node); n != nullptr && config::unassigned_on(c, *n).contains(resource))
      return false;
    auto is_guest = [&](const config::node& n) { return n.name == node && !n.runs_in.empty(); };
    bool machine_in_guest =
        std::ranges::any_of(c.nodes, is_guest) && std::ranges::count(c.nodes, resource, &config::node::runs_in) != 0;
    return cluster::acting_session(s, node) && cluster::standing_of(s, resource) != nullptr &&
           !config::is_witness(c, node) && !machine_in_guest && std::ranges::none_of(c.locations, turns_off);
  }

  // The call of a missing agent starts no process.
  [[nodiscard]] bool agent_was_missing(const resource_name& resource, const node_name& node, instant since) const {
    return std::ranges::any_of(missing_, [&](const auto& each) {
      const auto& [agent, until] = each;
      return until >= since && (agent.slice.empty() || agent.slice == resource.text) &&
             (agent.on.empty() || std::ranges::count(agent.on, node) != 0);
    });
  }

  // Such a probe has failed, so the resource must still count as possibly active.
  [[nodiscard]] bool failed_to_launch(const cluster::state& s, const resource_name& resource, const node_name& node,
                                      instant since) const {
    return s.find(cluster::holder_key{resource, 0, node, cluster::member_of(s, node)->boot}) != nullptr &&
           std::ranges::any_of(host_faults_,
                               [&](const auto& f) { return f.second >= since && includes(f.first, node); });
  }

  std::vector<std::pair<nodes, instant>> host_faults_; // until when
  std::map<node_name, boot_id> boots_;
  std::map<std::pair<machine_index, std::string>, instant> unprobed_; // since the join
  std::vector<std::pair<faults::agent_missing, instant>> missing_;    // until when
};

} // namespace probes_judge

std::unique_ptr<observer> probed_after_reboot() {
  return std::make_unique<probes_judge::probes_observer>();
}

} // namespace troupe::sim
