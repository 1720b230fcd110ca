// I1, I2, I3 and I7 after a restored snapshot, a recovery or a second founding, and beside a removed node.
//
// Logs may differ and db may run twice only in the interval that the manual allows: from the moment a restored quorum
// may start alone until shortly after the network has returned. Logs are never merged, also not in that interval.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "tools/sim/scenarios/restores.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

class restored_logs_observer final : public observer {
public:
  void begins(const scenario& s) override {
    names_ = s.machines;
    for (const auto& f : s.plan) {
      if (const auto* r = std::get_if<faults::disk_restored>(&f.what)) {
        restored_.insert(static_cast<std::uint32_t>(std::ranges::find(s.machines, r->node) - s.machines.begin()));
        restored_at_ = instant{f.at};
      }
      recovers_ = recovers_ || std::holds_alternative<faults::recovered>(f.what);
      if (std::holds_alternative<faults::partition>(f.what))
        connected_at_ = std::max(connected_at_, instant{f.lasts == duration{} ? s.faults_for : f.at + f.lasts});
    }
    allow_fork_after(restored_.size() == 1 ? duration{restore_boot_grace} : duration{});
  }

  void struck(instant, const fault& f) override {
    // A node that is restored to a state without peers waits for nobody.
    if (std::holds_alternative<faults::disk_snapshot>(f.what) && configured_nodes_ == 1) allow_fork_after({});
    // Neither does one whose peer is off.
    const auto* off = std::get_if<faults::power_loss>(&f.what);
    if (off != nullptr && off->stays_off && instant{f.at} == restored_at_ && names_.size() == 2) allow_fork_after({});
    if (const auto* wiped = std::get_if<faults::disk_replaced>(&f.what))
      lineage_of_.erase(
          machine_index{static_cast<std::uint32_t>(std::ranges::find(names_, wiped->node) - names_.begin())});
  }

  void see(const truth_event& e) override {
    if (e.kind == truth_kind::service_started) running_[e.slice].insert(e.machine);
    if (e.kind == truth_kind::service_stopped) running_[e.slice].erase(e.machine);
    check_instances(e.at);
  }

  void applied(instant at, machine_index who, const node::applied_command& what) override {
    last_applied_[who] = at;
    check_founding(at, who, what.lineage);
    if (what.after != nullptr) note_state(who, *what.after);
    if (what.after != nullptr) check_removals(at, who, what.index, what.after->config().value);
    auto& versions = log_[{what.lineage, what.index}];
    auto& ours = versions.try_emplace(what.command, version{what.state}).first->second;
    ours.counts = ours.counts || at >= fork_until_;
    ours.nodes.insert(who);
    auto fail = [&](const char* invariant, const char* text) {
      report(at, invariant, fmt::format("at index {} n{} {}", what.index.value, who.value + 1, text));
    };
    if (at >= fork_from_ && ours.nodes.size() > 1) count_case();
    if (ours.state != what.state) fail("I1", "appended a command of another log to its own");
    for (const auto& [command, other] : versions) {
      if (command == what.command) continue;
      if (at < fork_from_ || (ours.counts && other.counts)) fail("I1", "applied a different command than another node");
      if (restored_.size() == 1 && !restored_.contains(who.value) && other.nodes.contains(who))
        fail("I2", "gave up its log, although it was not restored");
    }
    check_instances(at);
  }

  void at_end(instant end) override {
    for (const auto& [resource, nodes] : running_)
      if (nodes.empty()) report(end, "I7", resource + " does not run");
    for (std::uint32_t i = 0; i < names_.size(); ++i)
      if (last_applied_[machine_index{i}] + time_to_resolve < end && !removed_at_.contains(machine_index{i}))
        report(end, "I7", fmt::format("n{} does not follow the log", i + 1));
    for (const auto& [who, has_it] : has_change_)
      if (was_changed_ && !has_it) report(end, "I2", fmt::format("n{} lacks an operator's change", who.value + 1));
  }

private:
  static constexpr duration time_to_resolve = std::chrono::seconds{20};

  void allow_fork_after(duration wait) {
    fork_from_ = restored_at_ + wait;
    if (!restored_.empty() && connected_at_ >= fork_from_) fork_until_ = connected_at_ + time_to_resolve;
  }

  // Only `troupe recover` may begin a cluster while one of its nodes still belongs to another.
  void check_founding(instant at, machine_index who, const lineage_id& lineage) {
    lineage_of_[who] = lineage;
    for (const auto& [other, theirs] : lineage_of_)
      if (theirs != lineage && !recovers_)
        report(at, "I1", fmt::format("n{} and n{} belong to different clusters", who.value + 1, other.value + 1));
  }

  // A node that was offline during its removal never applies that entry, or a later one.
  void check_removals(instant at, machine_index who, log_index index, const config::cluster& c) {
    if (!restored_.empty() || recovers_) return; // then a configuration may lack a node that was not removed
    for (std::uint32_t i = 0; i < names_.size(); ++i)
      if (config::find_node(c, names_[i]) == nullptr && removed_at_.emplace(machine_index{i}, index).second)
        count_case();
    if (const auto removed = removed_at_.find(who); removed != removed_at_.end() && index >= removed->second)
      report(at, "I1", fmt::format("n{} was removed, and has received index {}", who.value + 1, index.value));
  }

  void note_state(machine_index who, const cluster::state& s) {
    configured_nodes_ = s.config().value.nodes.size();
    has_change_[who] = std::ranges::any_of(s.all<cluster::attribute_key>(),
                                           [](const auto& a) { return a.first.name == change_after_snapshot; });
    was_changed_ = was_changed_ || has_change_[who];
  }

  void check_instances(instant at) {
    if (at >= fork_from_ && at < fork_until_) return;
    for (const auto& [resource, nodes] : running_)
      if (nodes.size() > 1) report(at, "I3", fmt::format("{} runs on {} nodes", resource, nodes.size()));
  }

  struct version { // of one index
    digest state;
    bool counts = false; // it was applied when no fork was allowed any more
    std::set<machine_index> nodes{};
  };
  std::set<std::uint32_t> restored_;
  std::vector<node_name> names_;
  bool recovers_ = false;
  instant restored_at_{}, connected_at_{}, fork_from_{}, fork_until_{};
  std::size_t configured_nodes_ = 0;
  std::map<machine_index, lineage_id> lineage_of_;
  std::map<machine_index, log_index> removed_at_;
  std::map<machine_index, bool> has_change_; // in its latest state
  bool was_changed_ = false;
  std::map<std::pair<lineage_id, log_index>, std::map<digest, version>> log_;
  std::map<std::string, std::set<machine_index>> running_;
  std::map<machine_index, instant> last_applied_;
};

} // namespace

invariant_registry invariants_for_restores() {
  invariant_registry all;
  all.add("I1", "a forked log is prevented or resolved, and never merged",
          [] { return std::make_unique<restored_logs_observer>(); });
  all.add("I7", "what is asked when all is well is answered", progress);
  all.add("I10", "mailboxes and numbers of actors stay bounded", bounds);
  all.add("I11", "nothing halts a replica or breaks an assertion", no_poison);
  return all;
}

} // namespace troupe::sim
