// I9 as well: however many machines fall silent at once, no more are given up than the brake lets [K8], unless the
// configuration or an operator says so. Told by the losses in the log and the time that stands there. Guests are
// counted apart, and not at all when their machine runs nowhere. The nodes of one site are one loss. A node beyond the
// brake is not fenced, even after its watchdog lease has freed its resources.
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <map>
#include <set>
#include <vector>

namespace troupe::sim {

namespace {

constexpr duration reading_is_told_within = std::chrono::minutes{1};

class brake_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) on_since_.erase(event.machine);
    if (event.kind == truth_kind::power_on) on_since_[event.machine] = event.at;
  }

private:
  [[nodiscard]] bool can_have_been_read_as_off(const node_name& node, instant at) const {
    auto on = on_since_.find(machine_of(node));
    return on == on_since_.end() || at < on->second + reading_is_told_within;
  }

  static std::string loss_of(const config::cluster& c, const node_name& node) {
    auto n = std::ranges::find(c.nodes, node, &config::node::name);
    return n == c.nodes.end() || n->site.empty() ? node.text : "site " + n->site;
  }

  void judge_attempt(instant at, const command::command& what, const cluster::state& after) {
    auto* attempt = std::get_if<command::fence_attempt>(&what.what);
    if (!attempt || !spared_.contains(attempt->target)) return;
    auto& m = *cluster::member_of(after, attempt->target);
    bool allowed = what.from.by.user || cluster::fencing_ordered(after, attempt->target) ||
                   configuration()->mass_loss == config::mass_loss_policy::fence;
    if (!allowed && m.session == spared_.at(attempt->target) && !cluster::is_trusted(m))
      report(at, "I9", attempt->target.text + " is fenced although it was lost beyond the mass-loss brake");
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    judge_attempt(at, what, after);
    if (std::holds_alternative<command::suspected>(what.what)) count_case(); // the leader has applied the brake
    auto* lost = std::get_if<command::node_lost>(&what.what);
    auto* m = lost ? after.find(cluster::member_key{lost->node}) : nullptr;
    if (!m) return;
    if (!std::holds_alternative<cluster::lost>(m->value.here)) {
      count_case(); // the brake has held
      spared_[lost->node] = lost->session;
      return;
    }
    spared_.erase(lost->node);
    auto& c = *configuration();
    if (config::is_witness(c, lost->node) || cluster::machine_is_off(after, lost->node)) return; // nothing was there
    std::erase_if(losses_, [&](auto& l) { return l.second + 10 * c.tolerate < after.now(); });
    std::set<std::string> others;
    for (auto& [node, when] : losses_) {
      const auto* other = cluster::member_of(after, node);
      bool is_new = other != nullptr && other->session == session_id{};
      if (is_new && lost->session != session_id{}) continue; // it must not delay the failover of a member
      if (node != lost->node && cluster::is_guest(after, node) == cluster::is_guest(after, lost->node))
        others.insert(loss_of(c, node));
    }
    others.erase(loss_of(c, lost->node));
    losses_.emplace_back(lost->node, after.now());
    auto most = std::max<std::size_t>(2, c.nodes.size() / 4);
    const bool was_read = what.from.why == reason::result || lost->off_plugs != 0;
    bool known_dead = what.from.by.user || (was_read && can_have_been_read_as_off(lost->node, at));
    if (others.size() < most || known_dead || c.mass_loss == config::mass_loss_policy::fence) return;
    count_case();
    report(at, "I9",
           fmt::format("{} is given up, and {} others were within {}: that many are more likely a fault of the network",
                       lost->node.text, others.size(), show(10 * c.tolerate)));
  }

  std::vector<std::pair<node_name, stamp>> losses_;
  std::map<node_name, session_id> spared_;
  std::map<machine_index, instant> on_since_;
};

} // namespace

std::unique_ptr<observer> loss_brake() {
  return std::make_unique<brake_observer>();
}

} // namespace troupe::sim
