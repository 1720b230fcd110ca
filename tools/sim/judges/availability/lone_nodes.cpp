// I15: with no-quorum = "stop", who is left without a majority of the voters begins to stop what it runs within
// no-contact-stop and a moment; with "freeze" it never does. Judged by the machines alone: while so many voters are
// off, paused or without a daemon, nobody can lead.
#include "conf/timers.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

constexpr duration stop_begins_within = std::chrono::seconds{5};
constexpr duration settled_in = std::chrono::seconds{20}; // a daemon that has joined and looked

class lone_node_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    for (std::uint32_t i = 0; i < s.machines.size(); ++i) machines_[machine_index{i}];
  }
  void struck(instant, const fault& f) override {
    using namespace faults;
    // A daemon whose disk is in trouble leaves: another story.
    disks_ |= std::holds_alternative<disk_full>(f.what) || std::holds_alternative<disk_sync_fails>(f.what);
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_started) machines_[event.machine].runs.insert(event.slice);
    if (event.kind == truth_kind::service_stopped) machines_[event.machine].runs.erase(event.slice);
    if (event.kind <= truth_kind::resumed) note(event);
    judge(event.at);
  }

  void operation(const operation_event& op) override {
    auto& m = machines_[op.machine];
    if (op.began() && op.action == "stop") m.stopped_at = op.at;
    if (act_number(op) || op.scope.starts_with("alone-")) {
      m.acts += op.began() ? 1 : m.acts > 0 ? -1 : 0;
      if (!op.began()) return; // what waited for it begins in this same moment
    }
    judge(op.at);
  }

  void logged(const log_line& line) override {
    // Half of the voters may go on as soon as the others are proved dead: until that has failed once, all is kept.
    if (line.signal.kind == env::log_kind::even_split)
      machines_[line.machine].seeks = true;
    else if (line.signal.kind == env::log_kind::split_fencing_failed)
      machines_[line.machine].seeks = false, machines_[line.machine].since = line.at;
    if (line.signal.kind == env::log_kind::self_stop_failed) // without its agent no call begins
      machines_[line.machine].stopped_at = line.at;
    if (line.signal.kind != env::log_kind::stopping_without_quorum || !configuration()) return;
    if (configuration()->no_quorum == config::no_quorum_policy::freeze && configured_since() + settled_in < line.at)
      report(line.at, "I15",
             fmt::format("n{} stops its resources although no-quorum is freeze", line.machine.value + 1));
  }

private:
  struct machine {
    bool daemon = false, paused = false;
    instant since{}; // any of these
    instant stopped_at{};
    int acts = 0; // under way: a stop may have to wait for them
    std::set<std::string> runs;
    std::set<std::string> kept; // of those: in maintenance, unmanaged or released
    bool seeks = false; // a proof
    [[nodiscard]] bool speaks() const { return daemon && !paused; }
  };

  void note(const truth_event& event) {
    auto& m = machines_[event.machine];
    if (event.kind == truth_kind::daemon_up) m.daemon = true;
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off) m.daemon = m.paused = false;
    if (event.kind == truth_kind::power_off) m.acts = 0;
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off) m.seeks = false;
    if (event.kind == truth_kind::paused) m.paused = true;
    if (event.kind == truth_kind::resumed) m.paused = false;
    m.since = event.at;
    count_voters(event.at);
  }
  void count_voters(instant at) {
    std::size_t speak = 0;
    for (auto& v : voters_) speak += machines_[v].speaks() ? 1 : 0;
    bool alone = !voters_.empty() && 2 * speak <= voters_.size();
    if (!alone)
      alone_since_.reset();
    else if (!alone_since_)
      alone_since_ = at;
  }

  void fact(instant at, const command::command&, const cluster::state& after) override {
    voters_.clear();
    for (auto& v : after.constitution().voters) voters_.insert(machine_of(v.node));
    for (auto& [who, m] : machines_) {
      m.kept.clear();
      for (auto& slice : m.runs)
        if (is_hands_off(after, slice, name_of(who)) || is_released(slice)) m.kept.insert(slice);
    }
    if (auto tolerate = configuration()->tolerate; tolerate != tolerate_) {
      tolerate_ = std::max(tolerate_, tolerate); // who waits by the longer one may
      stops_after_ = conf::derive({.tolerate = tolerate_})->no_contact_stop;
    }
    count_voters(at);
  }

  [[nodiscard]] bool is_released(const std::string& slice) const {
    return configuration()->on_removal == config::removal_policy::release &&
           !configured_resource(*configuration(), slice);
  }

  void judge(instant now) {
    if (!alone_since_ || disks_ || configuration()->no_quorum != config::no_quorum_policy::stop) return;
    auto due = *alone_since_ + stops_after_ * 5 / 4 + stop_begins_within;
    if (now < due) return;
    for (auto& [who, m] : machines_) {
      bool was_in = m.speaks() && m.since + settled_in <= *alone_since_;
      if (!was_in || m.seeks) continue;
      if (m.stopped_at >= *alone_since_) {
        count_case();
        continue;
      }
      auto left = std::ranges::find_if(m.runs, [&kept = m.kept](auto& slice) { return !kept.contains(slice); });
      if (left == m.runs.end() || m.acts > 0) continue;
      report(now, "I15",
             fmt::format("n{} has been without a quorum since {} and goes on to run {}", who.value + 1,
                         show_time(*alone_since_), *left),
             {symptom::other, *left, name_of(who), *alone_since_});
      m.stopped_at = now; // once
    }
  }

  std::map<machine_index, machine> machines_;
  std::set<machine_index> voters_;
  std::optional<instant> alone_since_;
  duration tolerate_{}, stops_after_{};
  bool disks_ = false;
};

} // namespace

std::unique_ptr<observer> lone_nodes() {
  return std::make_unique<lone_node_observer>();
}

} // namespace troupe::sim
