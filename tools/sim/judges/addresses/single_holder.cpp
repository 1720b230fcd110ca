// I3: no address is served on two machines at one instant. The manual has two exceptions:
//
// - A machine whose clock stopped during a pause answers for the rest of its lease.
// - With fencing = "off", a lost node's addresses are freed without waiting. That ends when the node has probed them.
//
// The expiry of a lease counts as a second holder, because the address may start elsewhere from then on.
//
// An address that fails over in a plain pair has the exceptions of pair_overlaps.hpp instead of the first one.
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/addresses/pair_overlaps.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace single_holder_judge {

class holder_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const auto node = name_of(event.machine);
    if (event.kind == truth_kind::paused && event.cause == truth_cause::clock_stops) late_until_[node] = instant::max();
    if (event.kind == truth_kind::resumed && late_until_[node] == instant::max())
      late_until_[node] = event.at + longest_lease_ + longest_lease_ / 20; // its clock may be slow
    if (event.kind == truth_kind::power_off) late_until_.erase(node);
    if (event.kind == truth_kind::service_stopped && !overlaps_.end(event.slice))
      report(event.at, "I3", fmt::format("the address {} was served on both nodes for too long", event.slice));
    if (event.kind != truth_kind::service_started || !is_address(world_, event.slice)) return;
    count_case();
    judge(event.at, event.slice);
  }

  // An exception may have ended.
  void each_second(instant at) override {
    for (const auto& r : world_.config().resources)
      if (config::is_address(r)) judge(at, r.name.text);
  }

private:
  void reached(machine_index who, log_index index) override { overlaps_.reached(name_of(who), index); }

  void fact(instant at, const command::command& what, const cluster::state&) override {
    overlaps_.follow_log();
    const auto& c = world_.config();
    longest_lease_ = std::max(longest_lease_, c.tolerate);
    const auto* proof = std::get_if<command::fence_proof>(&what.what);
    if (proof != nullptr && proof->kind == config::proof_kind::assumed && c.fencing == config::fencing_policy::off)
      for (const auto& r : c.resources) assumed_off_.emplace(r.name.text, proof->target);
    if (const auto* r = std::get_if<command::report>(&what.what))
      for (const auto& item : r->items)
        if (const auto* probe = std::get_if<command::probed>(&item))
          assumed_off_.erase({probe->resource.text, r->node});
    const auto* said = std::get_if<command::address_report>(&what.what);
    if (const auto* lapse = said != nullptr ? std::get_if<address::lease_lapsed>(&said->what) : nullptr)
      judge_expiry(at, lapse->holder);
    leases_ = world_.log().all<cluster::address_lease_key>();
  }

  void judge_expiry(instant at, const node_name& holder) {
    const auto before = leases_.find({holder});
    const auto* lease = world_.log().find(cluster::address_lease_key{holder});
    if (before == leases_.end() || before->second.value.expired || lease == nullptr || !lease->expired) return;
    for (const auto& held : before->second.value.addresses)
      if (held.how == address::protection::guarded && world_.find(held.resource.text, holder) != nullptr &&
          at >= late_until_[holder] && !fails_over_in_pair(world_, held.resource.text))
        report(at, "I3", fmt::format("{} serves {} after the expiry of its lease", holder.text, held.resource.text));
  }

  void judge(instant at, const std::string& resource) {
    const bool in_pair = fails_over_in_pair(world_, resource);
    std::vector<std::string> holders;
    for (const auto& [node, instance] : world_.instances(resource))
      if ((in_pair || at >= late_until_[node]) && !assumed_off_.contains({resource, node}))
        holders.push_back(node.text);
    if (holders.size() > 1 && !(in_pair && overlaps_.is_excused(resource)))
      report(at, "I3", fmt::format("the address {} is served on {}", resource, fmt::join(holders, " and ")));
  }

  cluster::table<cluster::address_lease_key> leases_; // before the latest command
  pair_overlaps overlaps_{world_};
  duration longest_lease_{};
  std::map<node_name, instant> late_until_;
  std::set<std::pair<std::string, node_name>> assumed_off_;
};

} // namespace single_holder_judge

std::unique_ptr<observer> addresses_have_one_holder(const situation& w) {
  return std::make_unique<single_holder_judge::holder_observer>(w);
}

} // namespace troupe::sim
