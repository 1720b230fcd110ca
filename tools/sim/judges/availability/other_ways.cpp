// I8: fencing does not stay on one route, a pair of level and executor, while others exist. It tries them all, and does
// not wait out a device that has fallen silent.
#include "actors/cluster/plug_trust.hpp"
#include "agents/processes.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/config/trust.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/judges/weather.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

// A route is one try ahead within a round, and one more if a new leader has begun in the middle of a round.
constexpr unsigned max_tries_ahead = 2;
// docs/guide/fencing.md: 4 s for a fast device, and 10 s for one that has never answered. The rest is for the commit.
constexpr duration silence_ends_within = std::chrono::seconds{6};
constexpr duration first_silence_ends_within = std::chrono::seconds{12};

class other_ways_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override { weather_.struck(at, f); }
  void see(const truth_event& event) override {
    weather_.see(event);
    if (event.kind != truth_kind::daemon_up) return;
    std::erase_if(readings_, [&](const auto& r) { return r.first.first == event.machine; });
  }
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader) tries_.clear();
  }
  void operation(const operation_event& op) override {
    if (!op.slice.starts_with(agents::device_slices) || op.target.empty()) return;
    if (op.action == "off") unswitched_.erase(node_name{op.target});
    if (op.action != "status") return;
    auto& r = readings_[{op.machine, op.slice}];
    r.of = op.began() ? op.target : "";
    r.since = op.at;
    r.has_answered = r.has_answered || op.status == 0 || op.status == 2;
  }
  void each_second(instant now) override {
    std::erase_if(unswitched_, [&](const auto& each) { return waits_out_silence(now, each.second); });
  }

private:
  using route = std::pair<std::uint32_t, node_name>;
  struct tries {
    log_index boot;
    instant since{};
    std::map<route, unsigned> count{};
  };
  struct open_attempt {
    command::fence_attempt what;
    instant since{};
  };
  struct reading {
    std::string of; // the target of the call in progress
    instant since{};
    bool has_answered = false;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    note_who_could(at, after);
    if (configured_since() == at) tries_.clear();
    if (auto* l = std::get_if<command::node_lost>(&what.what)) tries_.erase(l->node);
    if (auto* j = std::get_if<command::node_joined>(&what.what)) tries_.erase(j->node);
    if (auto* d = std::get_if<command::directive>(&what.what)) tries_.erase(node_name{d->subject});
    if (auto* r = std::get_if<command::report>(&what.what); r != nullptr && has_failed(*r)) tries_.erase(r->node);
    if (auto* a = std::get_if<command::fence_attempt>(&what.what)) judge(at, *a, after);
    for (auto& [key, found] : after.all<cluster::attempt_key>()) {
      if (found.value.ended == cluster::attempt::end::open) continue;
      unswitched_.erase(key.target);
      if (found.value.ended != cluster::attempt::end::failed) tries_.erase(key.target); // no fault of a device
    }
  }

  // A new reason begins anew, with the first level.
  static bool has_failed(const command::report& r) {
    return std::ranges::any_of(r.items, [](auto& item) {
      auto* done = std::get_if<command::act_done>(&item);
      return done != nullptr && done->end != command::act_end::ok;
    });
  }

  void note_who_could(instant at, const cluster::state& s) {
    std::erase_if(able_since_, [&](auto& n) { return !s.find(cluster::member_key{n.first}); });
    for (auto& [key, m] : s.all<cluster::member_key>()) {
      auto* shot = s.find(cluster::attempt_key{key.node});
      bool could = std::holds_alternative<cluster::joined>(m.value.here) && m.value.acts_from <= s.now() &&
                   config::may_fence(s.config().value, key.node) &&
                   (shot == nullptr || shot->value.ended != cluster::attempt::end::open);
      could ? void(able_since_.try_emplace(key.node, at)) : void(able_since_.erase(key.node));
    }
  }

  // Those that have been available since that time.
  [[nodiscard]] std::set<route> routes_to(const node_name& target, instant since, const cluster::state& s) const {
    std::set<route> all;
    for (const auto& d : configuration()->devices) {
      if (!config::switches_power_of(d, target) || cluster::distrusted_since(s, target, d.level)) continue;
      for (const auto& [node, able_since] : able_since_)
        if (node != target && able_since <= since) all.emplace(d.level, node);
    }
    return all;
  }

  void judge(instant at, const command::fence_attempt& a, const cluster::state& s) {
    if (routes_to(a.target, at, s).size() > 1) unswitched_[a.target] = {a, at};
    auto& t = tries_.try_emplace(a.target, tries{a.boot, at}).first->second;
    if (t.boot != a.boot) t = {a.boot, at};
    if (!t.count.empty()) count_case();
    const auto own = ++t.count[{a.level, a.executor}];
    for (const auto& other : routes_to(a.target, t.since, s))
      if (own > t.count[other] + max_tries_ahead)
        return report(at, "I8",
                      fmt::format("{} has tried {} times to fence {} at level {}, and {} only {} times at level {}",
                                  a.executor.text, own, a.target.text, a.level, other.second.text, t.count[other],
                                  other.first));
  }

  bool waits_out_silence(instant now, const open_attempt& a) {
    for (const auto& d : configuration()->devices) {
      const auto r = readings_.find({machine_of(a.what.executor), std::string(agents::device_slices) + d.name.text});
      if (d.level != a.what.level || r == readings_.end() || r->second.of != a.what.target.text) continue;
      const auto limit = r->second.has_answered ? silence_ends_within : first_silence_ends_within;
      if (now < std::max(a.since, r->second.since) + limit || !weather_.network_calm(now, limit) ||
          !weather_.disks_calm(now, limit) || !weather_.others_well(machine_of(a.what.target), now, limit))
        continue;
      report(now, "I8",
             fmt::format("{} still waits for {} to read the power of {}, although there are other routes",
                         a.what.executor.text, d.name.text, a.what.target.text));
      return true;
    }
    return false;
  }

  weather weather_;
  std::map<node_name, tries> tries_;             // by target
  std::map<node_name, instant> able_since_;      // to fence others
  std::map<node_name, open_attempt> unswitched_; // by target: no `off` has been called, and there are other routes
  std::map<std::pair<machine_index, std::string>, reading> readings_; // by executor and device
};

} // namespace

std::unique_ptr<observer> other_ways() {
  return std::make_unique<other_ways_observer>();
}

} // namespace troupe::sim
