// I9. A loss is needless if the machine answered within `tolerate` and its daemon was not away for longer than
// restart-grace; a fencing is needless if it rests on such a loss, or if nothing calls for it.
//
// Where half of the voters is left there is no log to open an attempt in: who is one of them may shoot one of the
// others, if his machine has joined since it booted. It is judged like the loss of that one. A rebooted
// node may also fence the other of two voters, if that voter has joined since it booted and is stalled.
//
// What the leader could know is judged only where the rest of the world is well: no fault of links or disks, no other
// machine away. A command takes a moment to be committed, so the last half of `tolerate` is not counted.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/user/health.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

constexpr duration taken_back_within = std::chrono::seconds{2};
constexpr duration most_at_once = std::chrono::milliseconds{500}; // between two commands
constexpr duration off_after_sync = std::chrono::seconds{5}; // also a repeated call
constexpr duration planned_absence = std::chrono::minutes{30};

class needless_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    weather_.begins(s);
    health_.begins(s);
  }
  void see(const truth_event& event) override {
    weather_.see(event);
    if (event.kind == truth_kind::daemon_up) started_[event.machine] = event.at;
    if (event.kind == truth_kind::daemon_down) requested_.erase(event.machine);
    if (event.kind == truth_kind::daemon_down) away_since_.try_emplace(event.machine, event.at);
    if (event.kind == truth_kind::power_off) joined_since_boot_.erase(event.machine);
  }
  void struck(instant at, const fault& f) override {
    weather_.struck(at, f);
    health_.struck(at, f);
  }

  // Without a leader, the request of one of two voters is not in the log (docs/internals/safety-consensus.md).
  void answered(instant, const exchange& done) override {
    const auto* request = std::get_if<console::fence>(&done.call.what);
    if (request != nullptr && !request->vouched && done.was_applied() && two_voters_)
      requested_[done.call.where] = request->target;
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::split_fencing_failed) requested_.erase(line.machine);
  }

  void operation(const operation_event& op) override {
    if (!op.began() || (op.action != "off" && op.action != "reboot") || op.target.empty()) return;
    auto reached = reached_[op.machine];
    for (auto& [id, a] : attempts_)
      if (a.executor == op.machine && a.target.text == op.target && (!a.closed || *a.closed > reached)) return;
    auto target = machine_of(node_name{op.target});
    if (halves_.contains({op.machine, target})) {
      if (!joined_since_boot_.contains(op.machine) && !has_met_stalled(op.machine, target))
        report(op.at, "I9",
               fmt::format("n{} switches {} off and has not joined since it booted", op.machine.value + 1, op.target));
      else if (two_voters_ && has_hung_disk(op.machine, op.at))
        report(op.at, "I9", fmt::format("n{} switches {} off and its own disk hangs", op.machine.value + 1, op.target));
      else if (requested_[op.machine].text != op.target && was_responsive(op.at, target))
        report(
            op.at, "I9",
            fmt::format("n{} switches {} off as half of the voters, and it answers", op.machine.value + 1, op.target));
      return;
    }
    report(op.at, "I9",
           fmt::format("n{} switches {} off and knows of no open attempt of its own", op.machine.value + 1, op.target));
  }

private:
  struct seen_attempt {
    node_name target;
    machine_index executor;
    std::optional<log_index> closed{};
  };

  bool has_hung_disk(machine_index voter, instant now) {
    return std::ranges::any_of(health_.periods(), [&](const auto& p) {
      const auto* hangs = std::get_if<faults::disk_hangs>(&p.what);
      return hangs != nullptr && hangs->node == name_of(voter) && p.from >= started_[voter] &&
             p.from + off_after_sync <= now && now < p.until;
    });
  }

  bool has_met_stalled(machine_index rebooted, machine_index peer) {
    const auto since = started_[rebooted];
    const auto is_peer = [&](const auto& f) { return f.node == name_of(peer); };
    const auto is_either = [&](const auto& f) { return is_peer(f) || f.node == name_of(rebooted); };
    return two_voters_ && joined_since_boot_.contains(peer) &&
           (health_.had<faults::disk_hangs>(since, is_peer) || health_.had<faults::disk_slow>(since, is_peer) ||
            health_.had<faults::tcp_blocked>(since, is_either));
  }

  void reached(machine_index who, log_index index) override {
    reached_[who] = index;
    requested_.erase(who);
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto patience = std::pair(configuration()->tolerate, configuration()->restart_grace);
    if (std::exchange(patience_, patience).value_or(patience) != patience) patient_since_ = at;
    if (auto* j = std::get_if<command::node_joined>(&what.what)) {
      away_since_.erase(machine_of(j->node));
      joined_since_boot_.insert(machine_of(j->node));
    }
    if (auto& voters = after.constitution().voters; voters.size() % 2 == 0)
      for (auto& one : voters)
        for (auto& other : voters) halves_.insert({machine_of(one.node), machine_of(other.node)});
    two_voters_ = after.constitution().voters.size() == 2;
    if (auto* d = std::get_if<command::detach>(&what.what)) detached_[d->node] = at;
    if (auto* j = std::get_if<command::node_joined>(&what.what)) detached_.erase(j->node);
    if (auto* lost = std::get_if<command::node_lost>(&what.what)) judge_loss(at, what, *lost, after);
    if (auto* shot = std::get_if<command::fence_attempt>(&what.what)) judge_attempt(at, what, *shot, after);
    judge_open(at, after);
    for (auto& [id, a] : attempts_) {
      auto* row = after.find(cluster::attempt_key{a.target});
      bool open = row && row->value.id == id && row->value.ended == cluster::attempt::end::open;
      if (!a.closed && !open) a.closed = newest();
    }
  }

  // An operator has ordered it, and taken that back. Counted while commands come, so that somebody could end it. One
  // that was needed after that goes on, also if the node is back by now: its call may be under way.
  void judge_open(instant at, const cluster::state& after) {
    auto passed = std::min<duration>(at - std::exchange(last_fact_, at), most_at_once);
    for (auto& [key, row] : after.all<cluster::attempt_key>()) {
      auto* m = after.find(cluster::member_key{key.target});
      bool ordered = after.find(cluster::directive_key{command::directive_kind::fence, key.target.text}) != nullptr;
      if (!ordered && cluster::needs_proof(after, key.target)) needed_.insert(row.value.id);
      bool unwanted = row.value.ended == cluster::attempt::end::open && row.origin.why == reason::operator_request &&
                      m != nullptr && std::holds_alternative<cluster::joined>(m->value.here) && !ordered &&
                      !needed_.contains(row.value.id);
      auto& since = unwanted_for_[key.target];
      since = unwanted ? since + passed : duration{};
      if (since < taken_back_within) continue;
      report(at, "I9", fmt::format("{} is still being fenced, and the order for that was taken back", key.target.text));
      since = {};
    }
  }

  void judge_loss(instant at, const command::command& what, const command::node_lost& lost,
                  const cluster::state& after) {
    if (lost.session.value == 0 || what.from.by.user) return;
    auto m = machine_of(lost.node);
    if (auto away = detached_.find(lost.node); away != detached_.end() && at < away->second + planned_absence &&
                                               cluster::holds_only_what_is_left_alone(after, lost.node))
      report(at, "I9",
             fmt::format("{} is declared lost, and is away for a planned restart since {}", lost.node.text,
                         show_time(away->second)));
    if (!was_responsive(at, m)) return;
    report(at, "I9",
           fmt::format("{} is declared lost and answers{}: {}", lost.node.text,
                       away_since_.contains(m) ? "; its daemon is away, within its grace" : "", lost.evidence));
  }

  // All else is well, and it was not silent for long enough.
  bool was_responsive(instant at, machine_index m) {
    if (!joined_since_boot_.contains(m)) return false; // what it was lost with its power
    auto& c = *configuration();
    auto calm = 2 * c.tolerate + c.restart_grace;
    if (patient_since_ && at < *patient_since_ + calm) return false; // it was decided by the times before
    if (!weather_.network_calm(at, calm) || !weather_.disks_calm(at, calm) || !weather_.others_well(m, at, calm))
      return false;
    auto [from, to] = weather_.last_silence(m);
    for (auto& p : health_.periods()) // the switch to a second network is part of the silence
      if (std::holds_alternative<faults::network_fails>(p.what) && p.from < from && from < p.from + c.tolerate) from = p.from;
    bool silent = to > at - 2 * c.tolerate && from <= at - 3 * c.tolerate / 4; // or is back just now
    auto away = away_since_.find(m);
    bool away_too_long = away != away_since_.end() && at - away->second > c.restart_grace - c.tolerate / 2;
    return !silent && !away_too_long;
  }

  void judge_attempt(instant at, const command::command& what, const command::fence_attempt& shot,
                     const cluster::state& after) {
    attempts_[newest()] = {shot.target, machine_of(shot.executor)};
    auto* target = after.find(cluster::member_key{shot.target});
    bool ordered = after.find(cluster::directive_key{command::directive_kind::fence, shot.target.text}) != nullptr;
    if (!target || what.from.by.user) return;
    count_case();
    auto& m = target->value;
    // An operator may ask for a power proof if a resource did not accept the first proof.
    bool second_proof = ordered && cluster::holds_anything(after, shot.target);
    if (m.boot != shot.boot || (m.dead_up_to && shot.boot <= *m.dead_up_to && !second_proof))
      report(at, "I9", fmt::format("an attempt on {} names a boot that is known to be dead", shot.target.text));
    bool stop_failed = false;
    for (auto& [key, h] : after.all<cluster::holder_key>())
      stop_failed |= key.node == shot.target && std::holds_alternative<cluster::stop_failed>(h.value.now) && !h.value.debug;
    bool left_over = false, drained = true; // a power cycle needs both
    for (auto& [key, h] : after.all<cluster::holder_key>()) {
      left_over |= key.node == shot.target && key.boot < m.boot;
      drained &= key.node != shot.target || key.boot < m.boot;
    }
    if (!stop_failed && !ordered && !(left_over && drained) && !std::holds_alternative<cluster::lost>(m.here))
      report(at, "I9", fmt::format("{} is fenced: it is not lost, and no stop failed there", shot.target.text));
  }

  std::map<machine_index, node_name> requested_; // by executor, until fencing fails, the log advances or the daemon ends
  weather weather_;
  world_health health_;
  std::map<machine_index, instant> started_; // its daemon
  bool two_voters_ = false;
  std::map<log_index, seen_attempt> attempts_;
  std::set<log_index> needed_; // attempts, though no order stands
  std::map<node_name, duration> unwanted_for_;
  instant last_fact_{};
  std::optional<std::pair<duration, duration>> patience_; // tolerate, restart-grace
  std::optional<instant> patient_since_;
  std::map<machine_index, log_index> reached_;
  std::map<machine_index, instant> away_since_; // without a daemon that joined
  std::map<node_name, instant> detached_;
  std::set<machine_index> joined_since_boot_;
  std::set<std::pair<machine_index, machine_index>> halves_; // were voters together, of an even number
};

} // namespace

std::unique_ptr<observer> no_needless_fencing() {
  return std::make_unique<needless_observer>();
}

} // namespace troupe::sim
