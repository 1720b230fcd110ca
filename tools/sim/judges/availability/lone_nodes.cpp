// I15: with no-quorum = "stop", who is left without a majority of the voters begins to stop what it runs within
// no-contact-stop and a moment; with "freeze" it never does. Judged by the machines alone: while so many voters are
// off, paused, without a daemon or cut off from it, it can hear no leader. Exactly half of the voters stop only what
// the other half can start without powering them off, and what depends on that.
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/holdings.hpp"
#include "conf/timers.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/addresses/pair_rules.hpp"
#include "tools/sim/judges/excuses.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

constexpr duration stop_begins_within = std::chrono::seconds{5};
constexpr duration settled_in = std::chrono::seconds{20};                 // a daemon that has joined and looked
constexpr duration serves_after_failed_fencing = std::chrono::minutes{5}; // docs/guide/quorum.md#run-two-nodes
constexpr duration launch_retried_for = std::chrono::seconds{30};

class lone_node_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    healed_at_ = instant{s.faults_for};
    for (std::uint32_t i = 0; i < s.machines.size(); ++i) machines_[machine_index{i}];
  }
  void struck(instant at, const fault& f) override {
    const auto ends = f.lasts == duration{} ? healed_at_ : std::min(at + f.lasts, healed_at_);
    if (const auto* host = std::get_if<faults::launch_fails>(&f.what)) {
      judge(at); // the fault does not excuse a stop that is already late
      for (auto& [who, m] : machines_)
        if (includes(host->on, name_of(who))) m.launches_from = std::max(m.launches_from, ends);
    }
    auto* cut = std::get_if<faults::partition>(&f.what);
    if (!cut || cut->one_way) return;
    judge(at);
    cuts_.emplace_back(*cut, ends);
    count_voters(at);
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_started) machines_[event.machine].runs.insert(event.slice);
    if (event.kind == truth_kind::service_stopped) machines_[event.machine].runs.erase(event.slice);
    if (event.kind <= truth_kind::resumed) note(event);
    judge(event.at);
  }

  void operation(const operation_event& op) override {
    auto& m = machines_[op.machine];
    if (op.began() && op.scope.starts_with("alone-") && must_stop(m)) count_case();
    if (op.began() && op.action == "stop") m.stopped_at = op.at;
    if (act_number(op) || op.scope.starts_with("alone-")) {
      m.acts += op.began() ? 1 : m.acts > 0 ? -1 : 0;
      if (!op.began()) return; // what waited for it begins in this same moment
    }
    judge(op.at);
  }

  // A required track may have failed.
  [[nodiscard]] bool may_be_forbidden(const std::string& slice) const {
    auto* r = configured_resource(*configuration(), slice);
    return r && std::ranges::any_of(r->tracks, &config::track::required);
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::joined) machines_[line.machine].has_joined = true;
    if (line.signal.kind == env::log_kind::disk_failed) machines_[line.machine].leaves = true;
    // Half of the voters may go on as soon as the others are proved dead: until that has failed for long, all is kept.
    if (line.signal.kind == env::log_kind::even_split)
      machines_[line.machine].seeks = true, machines_[line.machine].fencing_failed.reset();
    else if (line.signal.kind == env::log_kind::split_fencing_failed)
      machines_[line.machine].fencing_failed = line.at;
    if (line.signal.kind == env::log_kind::self_stop_failed) // without its agent no call begins
      machines_[line.machine].stopped_at = line.at;
    if (line.signal.kind != env::log_kind::stopping_without_quorum || !configuration()) return;
    if (const auto& m = machines_[line.machine];
        is_pair(*configuration()) && m.has_joined && !m.leaves && !m.runs.empty() &&
        configured_since() + settled_in < line.at &&
        std::ranges::all_of(m.runs, [&](auto& r) { return m.outlasts_quorum.contains(r) && !may_be_forbidden(r); }))
      report(line.at, "I15",
             fmt::format("n{} stops its addresses although it is one of a pair", line.machine.value + 1));
    if (must_keep_serving(machines_[line.machine], line.at))
      report(line.at, "I15",
             fmt::format("n{} stops its resources although its only peer cannot start them", line.machine.value + 1));
    if (configuration()->no_quorum == config::no_quorum_policy::freeze && configured_since() + settled_in < line.at)
      report(line.at, "I15",
             fmt::format("n{} stops its resources although no-quorum is freeze", line.machine.value + 1));
  }

private:
  struct machine {
    bool daemon = false, paused = false;
    instant since{}; // any of these
    instant stopped_at{};
    instant launches_from{}; // until then, the host cannot launch agents
    int acts = 0;            // under way: a stop may have to wait for them
    std::set<std::string> runs;
    std::map<std::string, log_index> kept_until; // in maintenance, unmanaged or released
    std::set<std::string> outlasts_quorum;       // addresses whose lease needs no other node
    bool has_joined = false;
    log_index read{};
    std::optional<instant> alone_since;
    bool leaves = false; // its disk has failed
    bool seeks = false;  // a proof
    std::optional<instant> fencing_failed;
    [[nodiscard]] bool speaks() const { return daemon && !paused; }
  };

  void note(const truth_event& event) {
    auto& m = machines_[event.machine];
    if (event.kind == truth_kind::daemon_up) m.daemon = true;
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off) m.daemon = m.paused = false;
    if (event.kind == truth_kind::power_off) m.acts = 0;
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off)
      m.seeks = m.leaves = m.has_joined = false;
    if (event.kind == truth_kind::paused) m.paused = true;
    if (event.kind == truth_kind::resumed) m.paused = false;
    m.since = event.at;
    count_voters(event.at);
  }
  [[nodiscard]] bool is_cut(machine_index a, machine_index b) const {
    return std::ranges::any_of(cuts_, [x = name_of(a), y = name_of(b)](auto& cut) {
      auto& p = cut.first;
      return (includes(p.from, x) && includes(p.to, y)) || (includes(p.from, y) && includes(p.to, x));
    });
  }
  // Also through other nodes.
  [[nodiscard]] std::ptrdiff_t voters_in_reach(machine_index from) const {
    std::vector<machine_index> side{from};
    for (std::size_t i = 0; i < side.size(); ++i)
      for (auto& [other, m] : machines_)
        if (m.speaks() && std::ranges::count(side, other) == 0 && !is_cut(side[i], other)) side.push_back(other);
    return std::ranges::count_if(side, [&](auto each) { return voters_.contains(each); });
  }
  void count_voters(instant at) {
    for (auto& [who, m] : machines_) {
      if (voters_.empty() || 2 * voters_in_reach(who) > std::ssize(voters_))
        m.alone_since.reset();
      else if (!m.alone_since)
        m.alone_since = at;
    }
  }
  void reached(machine_index who, log_index index) override { machines_[who].read = index; }

  // The manual's exceptions: these stop without quorum although an unmanaged resource depends on them.
  [[nodiscard]] bool stops_below_unmanaged(const std::string& name) const {
    auto& c = *configuration();
    auto r = std::ranges::find(c.resources, resource_name{name}, &config::resource::name);
    auto names_it = [&](const config::ticket& t) { return std::ranges::count(members_of(c, t.what), name) > 0; };
    return r != c.resources.end() &&
           (config::is_address(*r) || r->accepts.contains(config::proof_kind::watchdog) ||
            r->accepts.contains(config::proof_kind::assumed) || std::ranges::any_of(c.tickets, names_it));
  }

  void fact(instant at, const command::command&, const cluster::state& after) override {
    auto before = std::exchange(voters_, {});
    for (auto& v : after.constitution().voters) voters_.insert(machine_of(v.node));
    for (auto& [who, m] : machines_) {
      m.outlasts_quorum.clear();
      if (auto* lease = after.find(cluster::address_lease_key{name_of(who)})) {
        auto as_it_knows = lease->value; // a node that is cut off does not learn of its loss
        as_it_knows.revoked = false;
        for (auto& r : cluster::served_without_quorum(after.model(), name_of(who), as_it_knows))
          m.outlasts_quorum.insert(r.text);
      }
      for (auto& r : configuration()->resources) // judges/addresses/pair_takeover.cpp decides when these must stop
        if (r.pair_failover && is_plain_pair(*configuration(), voters_.size())) m.outlasts_quorum.insert(r.name.text);
      for (auto& [slice, until] : m.kept_until) until = std::min(until, newest());
      resource_names hands_off; // the stops of their dependencies wait for them
      auto active = m.runs;     // a start may end after the last entry that the node reads
      cluster::for_each_holder_on(after, name_of(who), [&](const cluster::holder_key& key, const cluster::holder& h) {
        if (h.open) active.insert(key.resource.text);
      });
      for (auto& slice : active)
        if (is_hands_off(after, slice, name_of(who))) hands_off.insert(slice);
      if (!hands_off.empty())
        for (auto& slice : ordered_before(*configuration(), hands_off))
          if (!stops_below_unmanaged(slice)) hands_off.insert(slice);
      for (auto& slice : active)
        if (hands_off.contains(slice) || is_released(slice)) m.kept_until[slice] = log_index{UINT64_MAX};
    }
    if (auto tolerate = configuration()->tolerate; tolerate != tolerate_) {
      tolerate_ = std::max(tolerate_, tolerate); // who waits by the longer one may
      stops_after_ = conf::derive({.tolerate = tolerate_})->no_contact_stop;
    }
    if (voters_ == before) return;
    voters_since_[after.index()] = voters_;
    count_voters(at);
  }

  [[nodiscard]] bool is_released(const std::string& slice) const {
    return configuration()->on_removal == config::removal_policy::release &&
           !configured_resource(*configuration(), slice);
  }

  [[nodiscard]] duration serves_for() const {
    return configuration()->fencing == config::fencing_policy::off ? duration{} : serves_after_failed_fencing;
  }

  // One of two voters has not heard its peer since before fencing failed.
  [[nodiscard]] bool must_keep_serving(const machine& m, instant now) const {
    return voters_.size() == 2 && m.seeks && !m.leaves && m.fencing_failed && m.alone_since &&
           *m.alone_since <= *m.fencing_failed && m.since < *m.alone_since &&
           (now < *m.fencing_failed + serves_for() ||
            std::ranges::none_of(configuration()->resources, [&](auto& r) { return half_stops(r.name.text); }));
  }

  [[nodiscard]] bool half_stops(const std::string& name) const {
    using enum config::proof_kind;
    const auto& c = *configuration();
    const auto* r = configured_resource(c, name);
    auto names_it = [&](const config::ticket& t) { return std::ranges::count(members_of(c, t.what), name) > 0; };
    return r != nullptr && (r->accepts.contains(watchdog) || r->accepts.contains(storage) ||
                            r->accepts.contains(assumed) || std::ranges::any_of(c.tickets, names_it));
  }

  // By the voters that the machine has read of.
  [[nodiscard]] bool is_half(machine_index who, const machine& m) const {
    const auto known = voters_since_.upper_bound(m.read);
    const auto& voters = known == voters_since_.begin() ? voters_ : std::prev(known)->second;
    return (voters.size() == 2 && voters.contains(who)) ||
           (voters_.contains(who) && 2 * voters_in_reach(who) == std::ssize(voters_));
  }

  [[nodiscard]] bool must_stop(const machine& m) const {
    return m.alone_since && m.speaks() && m.since + settled_in <= *m.alone_since && !m.seeks && !m.leaves &&
           m.stopped_at < *m.alone_since && configuration()->no_quorum == config::no_quorum_policy::stop;
  }

  void judge(instant now) {
    if (std::erase_if(cuts_, [&](auto& cut) { return cut.second <= now; }) != 0) count_voters(now);
    for (auto& [who, m] : machines_) {
      if (m.seeks && m.fencing_failed && now >= *m.fencing_failed + serves_for()) {
        m.seeks = false;
        m.since = now;
      }
      if (!must_stop(m)) continue;
      const auto due = *m.alone_since + stops_after_ * 5 / 4;
      if (now < std::clamp(m.launches_from, due, due + launch_retried_for) + stop_begins_within) continue;
      auto left = std::ranges::find_if(m.runs, [&, &it = m, half = is_half(who, m)](auto& slice) {
        return it.kept_until[slice] <= it.read && !it.outlasts_quorum.contains(slice) && (!half || half_stops(slice));
      });
      if (left == m.runs.end() || m.acts > 0) continue;
      report(now, "I15",
             fmt::format("n{} has been without a quorum since {} and goes on to run {}", who.value + 1,
                         show_time(*m.alone_since), *left));
      m.stopped_at = now; // once
    }
  }

  std::map<machine_index, machine> machines_;
  std::set<machine_index> voters_;
  std::map<log_index, std::set<machine_index>> voters_since_;
  std::vector<std::pair<faults::partition, instant>> cuts_; // until when
  instant healed_at_{};
  duration tolerate_{}, stops_after_{};
};

} // namespace

std::unique_ptr<observer> lone_nodes() {
  return std::make_unique<lone_node_observer>();
}

} // namespace troupe::sim
