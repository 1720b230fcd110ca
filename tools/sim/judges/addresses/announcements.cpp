// I8: neighbours learn where an address is. A new holder announces it, and announces it again after a partition between
// the holder and a voter has healed.
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace announcement_judge {

using namespace std::chrono_literals;

constexpr duration announced_within = 1s;

class announcement_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const place where{event.slice, name_of(event.machine)};
    if (event.kind == truth_kind::announced) announced_at_[where] = event.at;
    if (event.kind == truth_kind::service_stopped) arrived_at_.erase(where);
    if (event.kind != truth_kind::service_started || !is_address(world_, event.slice)) return;
    if (std::exchange(last_holder_[event.slice], where.second) != where.second) arrived_at_[where] = event.at;
  }

  void struck(instant at, const fault& f) override {
    const auto* cut = std::get_if<faults::partition>(&f.what);
    if (cut == nullptr || cut->one_way) return;
    const auto until = world_.health().periods().back().until;
    if (at + world_.config().tolerate <= until) cuts_.push_back({*cut, at, until});
  }

  void each_second(instant at) override {
    std::erase_if(arrived_at_, [&](const auto& each) {
      if (at < each.second + announced_within) return false;
      if (world_.health().machine_ok(each.first.second, each.second - 1ms))
        expect(each.first, each.second, "it has moved there");
      return true;
    });
    // By then the two nodes have reconnected.
    std::erase_if(cuts_, [&](const partition_period& cut) {
      if (at < cut.until + 6s + 3 * world_.config().tolerate + announced_within) return false;
      judge_healed(cut);
      return true;
    });
  }

private:
  using place = std::pair<std::string, node_name>;
  struct partition_period {
    faults::partition sides;
    instant from, until;
  };

  void judge_healed(const partition_period& cut) {
    const auto& log = world_.log();
    if (terms_changed_at_ >= cut.from - world_.config().tolerate) return;
    for (const auto& [resource, holder] : last_holder_) {
      const auto* served = world_.find(resource, holder);
      if (served == nullptr || served->since >= cut.from - 1s || !world_.quorum().contains(holder) ||
          !world_.health().machine_ok(holder, served->since))
        continue;
      auto is_back = [&, &node = holder](const voter& v) {
        const bool was_cut = (includes(cut.sides.from, node) && includes(cut.sides.to, v.node)) ||
                             (includes(cut.sides.from, v.node) && includes(cut.sides.to, node));
        return v.node != node && was_cut && world_.quorum().contains(v.node) && log.is<cluster::joined>(v.node) &&
               world_.health().machine_ok(v.node, served->since) && world_.health().link_ok(node, v.node, cut.until);
      };
      if (std::ranges::any_of(log.voters(), is_back)) expect({resource, holder}, cut.until, "a partition has healed");
    }
  }

  void expect(const place& where, instant since, std::string_view occasion) {
    count_case();
    if (announced_at_[where] >= since) return;
    report(world_.now(), "I8",
           fmt::format("{} has not announced the address {}, although {} at {}", where.second.text, where.first,
                       occasion, show_time(since)));
  }

  // A holder cannot miss a voter that has never answered it.
  void fact(instant at, const command::command&, const cluster::state&) override {
    if (configured_since() == at || voters_ != world_.log().voters()) terms_changed_at_ = at;
    voters_ = world_.log().voters();
  }

  std::map<std::string, node_name> last_holder_;
  std::map<place, instant> announced_at_, arrived_at_;
  std::vector<partition_period> cuts_; // that are not judged yet
  std::vector<voter> voters_;
  instant terms_changed_at_{};
};

} // namespace announcement_judge

std::unique_ptr<observer> addresses_are_announced(const situation& w) {
  return std::make_unique<announcement_judge::announcement_observer>(w);
}

} // namespace troupe::sim
