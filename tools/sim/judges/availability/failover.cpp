// I8 as well: who falls silent while all others are well is given up in time. What is disturbed meanwhile is judged no
// more. And I9: while all are well, who leads goes on to lead.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration long_calm = std::chrono::seconds{35}; // longer than the brake and the gate after a fencing look back
constexpr duration calm_to_notice = std::chrono::seconds{12}; // whoever leads knows the others by then
constexpr duration heard_within = std::chrono::seconds{2};
constexpr duration noticed_within = std::chrono::milliseconds{500}; // beyond twice what is tolerated
constexpr duration proved_within = std::chrono::seconds{15};        // where half of the voters is left
constexpr duration turns_before = std::chrono::seconds{36}; // and the other half has its power, so may shoot first

class failover_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    weather_.begins(s);
    healed_at_ = instant{s.faults_for};
  }
  void struck(instant at, const fault& f) override {
    weather_.struck(at, f);
    std::visit(
        [&](const auto& kind) {
          if constexpr (requires { kind.replaceable; })
            if (kind.replaceable || !kind.asked_by.empty()) return void(first_fails_ = true); // another way is tried
          if constexpr (requires { kind.target; })
            devices_until_ = std::max(devices_until_, f.lasts == duration{} ? healed_at_ : at + f.lasts);
        },
        f.what);
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::disk_failed) without_vote_.insert(line.machine);
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up) without_vote_.erase(event.machine);
    if (event.kind == truth_kind::paused) has_power_.insert(event.machine);
    if (event.kind == truth_kind::power_off) has_power_.erase(event.machine);
    // Who has not been heard since all were off has `boot-grace`.
    bool calm = may_notice(event.machine, event.at) && weather_.troubled(event.at, heard_within).empty();
    weather_.see(event);
    judge_due(event.at);
    if ((event.kind == truth_kind::power_off || event.kind == truth_kind::paused) && calm && !stuck(event.machine) &&
        voters_left(event.machine) && members_.contains(event.machine))
      silent_[event.machine] = {event.at, event.at + given_up_within(event.machine)};
    if (event.kind == truth_kind::resumed || event.kind == truth_kind::power_on) silent_.erase(event.machine);
  }

  void at_end(instant end) override { judge_due(end); }

private:
  struct silence {
    instant at, due;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (auto* lost = std::get_if<command::node_lost>(&what.what); lost && silent_.erase(machine_of(lost->node)) != 0)
      count_case();
    if (auto* dead = std::get_if<command::fence_proof>(&what.what)) silent_.erase(machine_of(dead->target));
    if (auto* left = std::get_if<command::node_left>(&what.what))
      silent_.erase(machine_of(left->node)); // its last word
    fencing_rests_ = cluster::fencing_rests(after, after.now());
    auto before = std::exchange(voters_, {});
    for (auto& v : after.constitution().voters) voters_.insert(machine_of(v.node));
    if (voters_ != before) { // who is elected as he falls silent may need a proof from now on
      for (auto& [m, silent] : silent_)
        if (is_half(m)) silent.due = at + given_up_within(m);
    }
    members_.clear();
    for (auto& [key, m] : after.all<cluster::member_key>())
      if (std::holds_alternative<cluster::joined>(m.value.here)) members_.insert(machine_of(key.node));
    judge_due(at);
  }

  [[nodiscard]] bool voters_left(machine_index but) const { return voters_.size() > (voters_.contains(but) ? 1U : 0U); }
  [[nodiscard]] bool is_half(machine_index m) const { return voters_.size() == 2 && voters_.contains(m); }
  // Who is half of the voters, and cannot or may not ask his device, has to wait for the other one.
  [[nodiscard]] bool stuck(machine_index lost) const { return is_half(lost) && (first_fails_ || fencing_rests_); }
  [[nodiscard]] duration given_up_within(machine_index lost) const {
    bool reads_on = has_power_.contains(lost) || std::ranges::any_of(configuration()->devices, [](auto& d) {
                      return d.params.contains("supplies"); // the outlet of a dead machine is on
                    });
    auto proof = proved_within + (reads_on ? turns_before : duration{});
    return 2 * configuration()->tolerate + noticed_within + (is_half(lost) ? proof : duration{});
  }
  [[nodiscard]] bool may_notice(machine_index but, instant now) const {
    return configuration() && configured_since() + calm_to_notice <= now && without_vote_.empty() &&
           weather_.network_calm(now, calm_to_notice) && weather_.disks_calm(now, calm_to_notice) &&
           weather_.others_well(but, now, calm_to_notice);
  }

  void judge_due(instant now) {
    std::erase_if(silent_, [&](auto& s) {
      if (!may_notice(s.first, now) || stuck(s.first) || (is_half(s.first) && devices_until_ > s.second.at))
        return true;
      if (now < s.second.due) return false;
      report(
          now, "I8",
          fmt::format("n{} is silent since {}, and nobody has given it up", s.first.value + 1, show_time(s.second.at)));
      return true;
    });
  }

  weather weather_;
  std::set<machine_index> without_vote_; // its disk has failed: until it has left, however long that takes
  std::set<machine_index> has_power_;    // though it is silent
  instant devices_until_{}, healed_at_{};
  bool first_fails_ = false;   // until the end of the faults
  bool fencing_rests_ = false; // the whole cluster is in maintenance
  std::set<machine_index> members_, voters_;
  std::map<machine_index, silence> silent_;
};

class steady_leader_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override {
    weather_.struck(at, f);
    // Datagrams move to the other network only after link-silent, which is also when an election begins. The move
    // and the election each take less than tolerate. Blocked TCP is no excuse.
    auto* failed = std::get_if<faults::network_fails>(&f.what);
    if (failed && !failed->only_tcp && configuration()) moved_by_ = at + 2 * configuration()->tolerate;
  }
  void see(const truth_event& event) override { weather_.see(event); }
  void logged(const log_line& line) override {
    if (line.signal.kind != env::log_kind::became_leader) return;
    auto before = std::exchange(leads_, line.machine);
    if (!before || !is_calm(line.at)) return;
    report(
        line.at, "I9",
        fmt::format("n{} leads after n{}, and all machines have been well", line.machine.value + 1, before->value + 1));
  }
  void each_second(instant at) override {
    if (leads_ && is_calm(at)) count_case();
  }

private:
  [[nodiscard]] bool is_calm(instant at) const {
    return weather_.network_calm(at, long_calm) && weather_.disks_calm(at, long_calm) &&
           weather_.others_well(std::nullopt, at, long_calm) && elected_ + long_calm <= at && moved_by_ <= at;
  }
  void fact(instant at, const command::command& what, const cluster::state&) override {
    bool others_vote = std::holds_alternative<command::voters_elected>(what.what);
    if (others_vote || std::holds_alternative<command::config_set>(what.what)) elected_ = at;
  }
  weather weather_;
  instant elected_{}, moved_by_{};
  std::optional<machine_index> leads_;
};

} // namespace

std::unique_ptr<observer> failover() {
  return std::make_unique<failover_observer>();
}
std::unique_ptr<observer> steady_leader() {
  return std::make_unique<steady_leader_observer>();
}

} // namespace troupe::sim
