// I8: a healthy holder adds an address again that another program has removed, without a failure, and reports a second
// machine that answers for it.
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace meddling_judge {

using namespace std::chrono_literals;

constexpr duration returns_within = 500ms;
constexpr duration duplicate_reported_within = 8s;

class meddling_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const place where{event.slice, name_of(event.machine)};
    if (event.kind == truth_kind::service_started) removed_at_.erase(where);
    if (event.cause == truth_cause::address_removed && is_undisturbed(where, event.at)) {
      count_case();
      removed_at_[where] = event.at;
    }
  }

  void each_second(instant at) override {
    std::erase_if(removed_at_, [&](const auto& each) {
      if (at < each.second + returns_within) return false;
      if (is_undisturbed(each.first, each.second)) fail(each.first, "was removed, and has not returned");
      return true;
    });
    const auto since = at - duplicate_reported_within;
    for (const auto& p : world_.health().periods())
      if (std::holds_alternative<faults::addresses_duplicated>(p.what) && p.from <= since && at < p.until)
        expect_reports(since);
  }

private:
  using place = std::pair<std::string, node_name>;

  void expect_reports(instant since) {
    for (const auto& [key, lease] : world_.log().all<cluster::address_lease_key>())
      for (const auto& held : lease.value.addresses) {
        const place where{held.resource.text, key.node};
        if (!is_undisturbed(where, since)) continue;
        count_case();
        if (!reporting_.contains(key.node))
          fail(where, "has a second machine that answers for it, which is not reported");
      }
  }

  [[nodiscard]] bool is_undisturbed(const place& where, instant since) const {
    const auto& resource = where.first;
    const auto& node = where.second;
    const auto calm_since = since - 5s - 4 * world_.config().tolerate;
    const auto is_well = [&](const config::node& n) {
      return world_.health().machine_ok(n.name, calm_since) && world_.health().link_ok(node, n.name, calm_since) &&
             world_.quorum().contains(n.name);
    };
    return changed_at_ < since - 1s && is_address(world_, resource) && lease_can_expire(world_, resource, node) &&
           std::ranges::all_of(world_.config().nodes, is_well) &&
           !may_be_unfit(world_, *world_.log().resource(resource), node);
  }

  void fact(instant at, const command::command&, const cluster::state& after) override {
    const auto is_new = [&](const auto& row) { return row.second.version == after.index(); };
    const auto is_busy = [](const auto& row) { return row.second.value.open.has_value(); };
    if (std::ranges::any_of(after.all<cluster::holder_key>(), is_busy) ||
        std::ranges::any_of(after.all<cluster::address_lease_key>(), is_new))
      changed_at_ = at;
    reporting_.clear();
    for (const auto& [key, results] : after.all<cluster::tracking_key>())
      for (const auto& network : results.value.networks)
        if (!network.other_mac.empty()) reporting_.insert(key.node);
  }

  void fail(const place& where, std::string_view what) {
    report(world_.now(), "I8", fmt::format("the address {} on {} {}", where.first, where.second.text, what));
  }

  std::map<place, instant> removed_at_;
  std::set<node_name> reporting_; // a second machine
  instant changed_at_{};
};

} // namespace meddling_judge

std::unique_ptr<observer> addresses_resist_meddling(const situation& w) {
  return std::make_unique<meddling_judge::meddling_observer>(w);
}

} // namespace troupe::sim
