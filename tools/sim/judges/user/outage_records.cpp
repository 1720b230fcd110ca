// I16: the records of outages agree with what really ran (docs/reference/outages.md).
//
// A gap lasts from the end of a service's last instance until the cluster has started or promoted one again. When the
// log knows that instance, the resource's recorded downtime must have grown by the length of the gap. A record may be
// longer, because it begins at the last sign of health and ends with the health check.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace outage_judge {

using namespace std::chrono_literals;

// Clocks drift, and a date is corrected only when it is off by a second.
duration precision(duration gap) {
  return 1500ms + gap / 20;
}

bool is_confirmed(const cluster::holder& h, const service& s) {
  const auto* up = std::get_if<cluster::running>(&h.now);
  return up != nullptr && up->healthy && !up->unready && !h.open && (!s.promoted || h.role == config::role::promoted);
}

class outage_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& e) override {
    if (e.kind == truth_kind::daemon_down || e.kind == truth_kind::paused)
      for (auto& [name, w] : watched_)
        if (w.open && (w.open->node == name_of(e.machine) || e.kind == truth_kind::paused)) w.open->lost_witness = true;
    const auto found = watched_.find(e.slice);
    if (found == watched_.end()) return;
    auto& w = found->second;
    const bool runs = really_runs(w.what);
    if (!runs && !w.open) w.open = {e.at, name_of(e.machine), e.cause, total_of(e.slice)};
    if (!w.open) return;
    if (!runs && w.open->ended)
      watched_.erase(found); // two gaps have become one record
    else if (e.cause == truth_cause::system_start)
      watched_.erase(found); // no monitor need have seen the gap
    else if (runs && !w.open->ended)
      w.open->ended = e.at;
  }

  void each_second(instant at) override {
    if (!has(world_.log().level(), feature::outages)) return;
    std::erase_if(watched_, [&](const auto& w) { return !counts(w.second.what); });
    const bool has_quorum = world_.quorum().exists() && !world_.quorum().is_half();
    for (auto& [name, w] : watched_)
      if (w.open && !has_quorum) w.open->without_quorum += 1s;
    for (const auto& s : services_of(world_.config())) {
      if (!counts(s) || !is_known_to_serve(s)) continue;
      if (is_recorded_as_down(s.resource))
        report(at, "I16", fmt::format("{} serves, and its outage was never closed", s.name()));
      auto& w = watched_.try_emplace(s.resource, watch{s}).first->second;
      if (w.open && w.open->ended) judge(at, s, *std::exchange(w.open, std::nullopt));
    }
  }

private:
  struct gap {
    instant began;
    node_name node;
    truth_cause cause{};
    duration total_before{};
    std::optional<instant> ended{};
    duration without_quorum{};
    bool has_witness = false;  // its node has probed it since
    bool lost_witness = false; // that daemon has ended or was paused, or clocks disagree
  };
  struct watch { // of a service that has served since it became wanted
    service what;
    std::optional<gap> open{};
  };

  void note_witnesses(const command::command& c, const cluster::state& after) {
    const auto* clocks = after.find(cluster::calendars_key{});
    const auto* report = std::get_if<command::report>(&c.what);
    for (auto& [name, w] : watched_) {
      if (!w.open) continue;
      if (clocks != nullptr && !clocks->value.off.empty()) w.open->lost_witness = true;
      if (report == nullptr || report->node != w.open->node || w.open->ended) continue;
      for (const auto& item : report->items)
        if (const auto* p = std::get_if<command::probed>(&item); p != nullptr && p->resource.text == name)
          w.open->has_witness = true;
    }
  }

  void fact(instant at, const command::command& c, const cluster::state& after) override {
    records_ = after.all<cluster::availability_key>();
    note_witnesses(c, after);
    if (c.from.by.user || configured_since() == at) // a request may be withdrawn within the second
      std::erase_if(watched_, [&](const auto& w) { return !counts(w.second.what); });
    if (const auto* act = std::get_if<command::act>(&c.what); act != nullptr && act->migrate_to)
      watched_.erase(act->at.resource.text);
    std::map<std::uint64_t, std::uint32_t> down;
    for (const auto& [key, r] : records_) down[r.value.outage] += r.value.is == outages::service_state::down ? 1U : 0U;
    for (const auto& [key, o] : after.all<cluster::outage_key>())
      if (o.value.down != down[key.id])
        report(at, "I16",
               fmt::format("outage {} waits for {} resources, but {} are down", key.id, o.value.down, down[key.id]));
  }

  // Of a promotable resource only the primary counts, if one is requested.
  [[nodiscard]] bool counts(const service& s) const {
    const auto* r = world_.log().resource(s.resource);
    return r != nullptr && s.promoted == (r->promotable && is_requested(world_, {s.resource, true})) &&
           is_wanted(world_, s);
  }

  [[nodiscard]] bool really_runs(const service& s) const {
    return std::ranges::any_of(world_.instances(s.resource),
                               [&](const auto& i) { return i.second.promoted || !s.promoted; });
  }

  // A resource is down from the failure of the clone instance that it must run with.
  [[nodiscard]] bool has_its_clones(const service& s, const node_name& node) const {
    const auto& c = world_.config();
    const auto boot = world_.log().find(cluster::member_key{node})->boot;
    const auto is_well = [&](const std::string& other) {
      const auto* h = world_.log().find(cluster::holder_key{resource_name{other}, 0, node, boot});
      return !is_clone(c, other) || (h != nullptr && is_confirmed(*h, {other}));
    };
    return std::ranges::all_of(c.colocations, [&](const config::colocation& k) {
      return !k.weight.must() || std::ranges::count(members_of(c, k.what), s.resource) == 0 ||
             std::ranges::all_of(members_of(c, k.with), is_well);
    });
  }

  [[nodiscard]] bool is_known_to_serve(const service& s) const {
    const auto& log = world_.log();
    return std::ranges::any_of(serving_nodes(world_, s), [&](const node_name& node) {
      if (!log.is<cluster::joined>(node) || log.find(cluster::inventory_key{node}) != nullptr) return false;
      const auto* h =
          log.find(cluster::holder_key{resource_name{s.resource}, 0, node, log.find(cluster::member_key{node})->boot});
      return h != nullptr && is_confirmed(*h, s) && has_its_clones(s, node);
    });
  }

  [[nodiscard]] const outages::availability* record_of(const std::string& resource) const {
    const auto found = records_.find({resource_name{resource}});
    return found != records_.end() ? &found->second.value : nullptr;
  }
  [[nodiscard]] bool is_recorded_as_down(const std::string& resource) const {
    return record_of(resource) != nullptr && record_of(resource)->is == outages::service_state::down;
  }
  [[nodiscard]] duration total_of(const std::string& resource) const {
    const auto* r = record_of(resource);
    return r != nullptr ? r->planned.downtime + r->unplanned.downtime : outages::span{};
  }

  void judge(instant at, const service& s, const gap& g) {
    const auto& health = world_.health();
    // Dates cannot bridge a time without quorum if the clocks jump.
    const bool was_disturbed = !health.machine_ok(g.node, g.began) || world_.member_disturbed_at() >= g.began;
    if (was_disturbed && health.had<faults::calendar_jump>(instant{})) return;
    const auto length = *g.ended - g.began;
    auto allowed = precision(length);
    // The manual's limit: without quorum, only the resource's own daemon knows when the outage began.
    const bool is_witnessed =
        g.has_witness && !g.lost_witness && g.cause != truth_cause::power_off && g.cause != truth_cause::gate_closed;
    if (!is_witnessed) allowed += g.without_quorum;
    if (g.cause == truth_cause::crash || g.cause == truth_cause::by_hand || g.cause == truth_cause::by_itself) {
      // If the node is lost before a monitor has failed, the outage begins at the last contact.
      const auto unnoticed = time_to_notice(*world_.log().resource(s.resource));
      if (!unnoticed || is_left_alone(world_, s.resource)) return;
      if (was_disturbed) allowed += *unnoticed;
    }
    count_case();
    const auto recorded = total_of(s.resource) - g.total_before;
    if (recorded + allowed >= length) return;
    report(at, "I16",
           fmt::format("{} was down for {:.1f} s from {:.1f} s on, and {}", s.name(), seconds_of(length),
                       seconds_of(g.began.time_since_epoch()),
                       recorded == duration{} ? "no outage is recorded"
                                              : fmt::format("only {:.1f} s are recorded", seconds_of(recorded))));
  }

  static double seconds_of(duration d) { return std::chrono::duration<double>(d).count(); }

  std::map<std::string, watch> watched_;
  cluster::table<cluster::availability_key> records_;
};

} // namespace outage_judge

std::unique_ptr<observer> outages_are_recorded(const situation& w) {
  return std::make_unique<outage_judge::outage_observer>(w);
}

} // namespace troupe::sim
