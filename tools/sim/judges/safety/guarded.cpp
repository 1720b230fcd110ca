// I4 as well: what may start elsewhere on the word of a watchdog has one that counts. Where all is well, its node has a
// lease in the log, of this life of its daemon, which answers for it.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr duration well_and_guarded = std::chrono::seconds{15};
constexpr duration looks_for_leases = std::chrono::seconds{1};
constexpr duration guarded_within = std::chrono::seconds{8};

class guard_observer final : public weather_observer {
  // A driver without magic close cannot guard anything. A simulated machine has one only until it first loses power.
  void logged(const log_line& line) override {
    if (line.where == "watchdog" && line.level == env::log_level::error) bad_driver_.try_emplace(line.machine, true);
  }
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) bad_driver_[event.machine] = false;
  }
  [[nodiscard]] bool has_bad_driver(machine_index m) const { return bad_driver_.contains(m) && bad_driver_.at(m); }

  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (at < next_look_) return;
    next_look_ = at + looks_for_leases;
    if (!all_well(at, well_and_guarded)) return bare_since_.clear();
    std::erase_if(bare_since_, [&](auto& b) { return after.find(b.first) == nullptr; });
    for (auto& [key, h] : after.all<cluster::holder_key>()) {
      bool trusts = trusts_watchdogs(after, key, h.value) && !has_bad_driver(machine_of(key.node));
      if (trusts) count_case();
      if (!trusts || is_guarded(after, key, h.version)) {
        bare_since_.erase(key);
        continue;
      }
      auto& since = bare_since_.try_emplace(key, at).first->second;
      if (since + guarded_within > at) continue;
      report(at, "I4",
             fmt::format("{} takes a watchdog's word, and nothing guards it on {}", key.resource.text, key.node.text));
      since = at;
    }
  }

  static bool trusts_watchdogs(const cluster::state& s, const cluster::holder_key& key, const cluster::holder& h) {
    auto* m = s.find(cluster::member_key{key.node});
    auto* d = cluster::definition_of(s, key.resource, h.definition);
    return m && m->value.boot == key.boot && std::holds_alternative<cluster::joined>(m->value.here) &&
           std::holds_alternative<cluster::running>(h.now) && !h.open && d &&
           d->accepts.contains(config::proof_kind::watchdog);
  }
  static bool is_guarded(const cluster::state& s, const cluster::holder_key& key, log_index version) {
    auto* l = s.find(cluster::lease_key{key.node});
    // The manual has a node withdraw its lease if there is no quorum without it, and when the cluster shuts down.
    auto& voters = s.constitution().voters;
    bool withdraws = (voters.size() <= 2 && std::ranges::count(voters, key.node, &voter::node) > 0) ||
                     cluster::is_told_to_go(s, *cluster::member_of(s, key.node));
    if (withdraws && l && l->value.seen == log_index{}) return true;
    return l && l->value.session == s.find(cluster::member_key{key.node})->value.session && version <= l->value.seen &&
           s.now() < l->value.renewed + l->value.lasts;
  }

  instant next_look_{};
  std::map<machine_index, bool> bad_driver_;
  std::map<cluster::holder_key, instant> bare_since_;
};

} // namespace

std::unique_ptr<observer> guarded() {
  return std::make_unique<guard_observer>();
}

} // namespace troupe::sim
