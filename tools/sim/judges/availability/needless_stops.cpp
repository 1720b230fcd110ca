// I9. A node stops its services by itself, because no leader was heard for no-contact-stop, only if it was cut off for
// so long. Whatever befalls one machine, the others still have each other, and find a leader in time; and a machine
// that was silent for less hears one as soon as it is back.
//
// Judged only where there was a majority to hear: no link cut or lossy or very slow for longer than is tolerated, no
// other machine away, no disk in trouble, and none that had such trouble that the cluster may have lost a voter for
// good. A machine whose disk was full is as good as away until its daemon ends: it has no vote. Nor so soon after an
// operator changed `tolerate` that somebody may have waited by the one before.
#include "conf/timers.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace {

class needless_stops_observer final : public weather_observer {
public:
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down) voteless_.erase(event.machine);
  }
  void struck(instant at, const fault& f) override {
    using namespace faults;
    weather_observer::struck(at, f);
    auto until = f.lasts == duration{} ? at : at + f.lasts;
    std::visit(
        [&]<class K>(const K& kind) {
          voter_lost_ |= std::is_same_v<K, disk_sync_fails> || std::is_same_v<K, disk_bit_flip> ||
                         std::is_same_v<K, disk_replaced>;
          if constexpr (std::is_same_v<K, disk_full>) voteless_.insert(machine_of(kind.node));
          bool cuts = requires { kind.from; } && !std::is_same_v<K, duplication>;
          if constexpr (std::is_same_v<K, delay>) cuts = slow(kind.by);
          if constexpr (std::is_same_v<K, reordering>) cuts = slow(kind.up_to);
          // Of what was lost TCP makes good the last after as long again, and nothing says that it is stuck.
          if constexpr (std::is_same_v<K, loss>) until += f.lasts;
          if (cuts) cuts_.emplace_back(at, until);
        },
        f.what);
  }

  void logged(const log_line& line) override {
    if (line.signal.kind != env::log_kind::stopping_without_quorum || !configuration()) return;
    if (auto why = why_it_has_quorum(line.machine, line.at); !why.empty())
      report(line.at, "I9", fmt::format("n{} {}; {}", line.machine.value + 1, line.text, why));
  }
  void each_second(instant at) override {
    if (!configuration() || (outside().troubled(at, {}).empty() && outside().network_calm(at, {}))) return;
    if (!why_it_has_quorum(machine_index{0}, at).empty()) count_case();
  }

private:
  // Empty: the machine may have lost it.
  [[nodiscard]] std::string_view why_it_has_quorum(machine_index who, instant at) const {
    auto tolerate = configuration()->tolerate;
    auto stops_after = conf::derive({.tolerate = tolerate})->no_contact_stop;
    auto calm = stops_after + tolerate / 2;
    if (at < retimed_at_ + 2 * retimed_from_) return {};
    // The second of two voters may be elected some slots behind, and with small files that is a snapshot.
    if (voters_.size() > 1 && voters_.back().second.size() == 2 && at < voters_.back().first + calm) return {};
    auto cut = cut_within(at, calm);
    if (voter_lost_ || !outside().disks_calm(at, calm) || cut > tolerate) return {}; // the rest is for an election
    auto troubled = outside().troubled(at, calm);
    auto away = voteless_;
    away.insert(troubled.begin(), troubled.end());
    if (away.size() > (cut == duration{} ? 1 : 0)) return {};
    if (!quorum_without(away, at - calm)) return {};
    bool itself = troubled == std::vector{who};
    if (itself && (outside().changed(who) != outside().last_silence(who).second ||
                   outside().silent_within(who, at, calm) >= stops_after * 3 / 4))
      return {};
    if (itself) return "it was silent for less";
    return cut > duration{} ? "links were in trouble for less" : "all but one machine are well, and it is";
  }

  void fact(instant at, const command::command&, const cluster::state& after) override {
    std::set<machine_index> now;
    for (auto& v : after.constitution().voters) now.insert(machine_of(v.node));
    if (voters_.empty() || voters_.back().second != now) voters_.emplace_back(at, std::move(now));
    auto tolerate = after.config().value.tolerate;
    if (tolerate == tolerate_) return;
    retimed_at_ = at;
    retimed_from_ = std::exchange(tolerate_, tolerate);
  }

  // Among those who vote now, and among all who voted since then: half of the voters may have become all of them only now.
  [[nodiscard]] bool quorum_without(const std::set<machine_index>& away, instant since) const {
    for (auto v = voters_.rbegin(); v != voters_.rend(); ++v) {
      auto left = std::ranges::count_if(v->second, [&](auto& one) { return !away.contains(one); });
      if (2 * static_cast<std::size_t>(left) <= v->second.size()) return false;
      if (v->first <= since) break;
    }
    return true;
  }

  // Too slow for a leader to show that it can commit: a round trip takes longer than it may be idle.
  [[nodiscard]] bool slow(duration late) const { return !configuration() || late > configuration()->tolerate / 8; }

  // How long links were in trouble, all in all, in the last so long.
  [[nodiscard]] duration cut_within(instant now, duration since) const {
    duration sum{};
    for (auto& [from, to] : cuts_)
      if (to > now - since) sum += std::min(to, now) - std::max(from, now - since);
    return sum;
  }

  duration tolerate_{}; // as configured
  instant retimed_at_{};
  duration retimed_from_{};
  std::vector<std::pair<instant, instant>> cuts_;
  bool voter_lost_ = false;
  std::set<machine_index> voteless_;
  std::vector<std::pair<instant, std::set<machine_index>>> voters_; // since when
};

constexpr duration long_calm = std::chrono::seconds{35}; // longer than the brake and the gate after a fencing look back

// I9: the leader does not change while all nodes are healthy.
class steady_leader_observer final : public weather_observer {
public:
  void struck(instant at, const fault& f) override {
    weather_observer::struck(at, f);
    // Datagrams move to the other network only after link-silent, which is also when an election begins. The move
    // and the election each take less than tolerate. Blocked TCP is no excuse.
    auto* failed = std::get_if<faults::network_fails>(&f.what);
    if (failed && !failed->only_tcp && configuration()) moved_by_ = at + 2 * configuration()->tolerate;
  }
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
    return outside().network_calm(at, long_calm) && outside().disks_calm(at, long_calm) &&
           outside().others_well(std::nullopt, at, long_calm) && elected_ + long_calm <= at && moved_by_ <= at;
  }
  void fact(instant at, const command::command& what, const cluster::state&) override {
    bool others_vote = std::holds_alternative<command::voters_elected>(what.what);
    if (others_vote || std::holds_alternative<command::config_set>(what.what)) elected_ = at;
  }
  instant elected_{}, moved_by_{};
  std::optional<machine_index> leads_;
};

} // namespace

std::unique_ptr<observer> steady_leader() {
  return std::make_unique<steady_leader_observer>();
}
std::unique_ptr<observer> no_needless_stops() {
  return std::make_unique<needless_stops_observer>();
}

} // namespace troupe::sim
