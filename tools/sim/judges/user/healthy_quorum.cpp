#include "tools/sim/judges/user/healthy_quorum.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::sim {

namespace quorum_detail {

using namespace std::chrono_literals;
using side = std::set<node_name>;

// After a fault has ended: TCP retransmits, the node reconnects, a leader is elected, and the node joins.
duration rejoin_time(const config::cluster& c) {
  return 5s + 3 * c.tolerate;
}

// A half may have to wait for three turns before it fences. A turn has room for an `off` of each voter in a half.
duration turn_time(const config::cluster& c, std::size_t half) {
  duration off = 10s;
  for (const auto& d : c.devices)
    if (d.params.contains("takes")) off = std::max<duration>(off, 1ms * std::stoll(d.params.at("takes")) + 2s);
  return 3 * (static_cast<int>(half) * off + c.tolerate / 2);
}

struct survey {
  const config::cluster& c;
  const world_health& health;
  instant since;

  [[nodiscard]] bool fits(const side& s, const node_name& node) const {
    return health.machine_ok(node, since) &&
           std::ranges::all_of(s, [&](const auto& other) { return health.link_ok(node, other, since); });
  }
  [[nodiscard]] bool can_fence(const side& s, const node_name& target) const {
    return std::ranges::any_of(c.devices, [&](const auto& d) { return config::switches_power_of(d, target); }) &&
           std::ranges::any_of(s, [&](const auto& n) {
             return n != target && !config::is_witness(c, n) && health.can_fence(n, target, since);
           });
  }
  // Every set of voters that reach each other, the largest first.
  [[nodiscard]] std::vector<side> sides(const std::vector<voter>& voters) const {
    std::vector<side> all(1);
    for (const auto& v : voters)
      for (auto s : std::vector(all))
        if (config::find_node(c, v.node) != nullptr && fits(s, v.node)) s.insert(v.node), all.push_back(std::move(s));
    std::ranges::stable_sort(all, std::greater<>{}, &side::size);
    return all;
  }
};

} // namespace quorum_detail

duration detection_time(const config::cluster& c) {
  return 3 * c.tolerate + c.restart_grace;
}

// The disk of the only other voter has hung since well before the reboot, so that voter cannot have continued alone.
bool healthy_quorum::rebooted_beside_stall(const node_name& node, instant now, const log_view& log,
                                           const world_health& health) const {
  using namespace quorum_detail;
  const auto& voters = log.voters();
  if (voters.size() != 2 || !joined_until_.contains(node)) return false;
  const auto& peer = voters[voters[0].node == node ? 1 : 0].node;
  if (!joined_since_boot_.contains(peer) || health.is_paused(peer)) return false;
  return std::ranges::any_of(health.periods(), [&](const auto& p) {
    const auto* hung = std::get_if<faults::disk_hangs>(&p.what);
    const auto before = p.from - rejoin_time(log.config());
    return hung != nullptr && hung->node == peer && p.until > now &&
           p.from + 3s + log.config().tolerate < joined_until_.at(node) && health.has_daemon(peer) &&
           !health.daemon_started(peer, before) && health.link_ok(node, peer, before);
  });
}

void healthy_quorum::update(instant now, const log_view& log, const world_health& health,
                            const std::vector<voter>& with_journals) {
  using namespace quorum_detail;
  const auto& c = log.config();
  const survey world{c, health, now - rejoin_time(c)};
  const auto total = log.voters().size();
  for (const auto& node : joined_since_boot_) joined_until_[node] = now;
  const auto sides = world.sides(with_journals);
  const auto chosen = std::ranges::find_if(sides, [&](const side& s) {
    auto allows = [&](const voter& v) {
      if (!s.contains(v.node)) return world.can_fence(s, v.node);
      return joined_since_boot_.contains(v.node) || rebooted_beside_stall(v.node, now, log, health);
    };
    // Half of the old voters can commit a change alone, so the majority of the new ones may not have heard of it.
    const auto is_behind = [&](const node_name& n) { return applied_.contains(n) && applied_.at(n) < voters_since_; };
    if (std::ranges::all_of(s, is_behind)) return false;
    return 2 * s.size() > total || (2 * s.size() == total && std::ranges::all_of(log.voters(), allows));
  });
  voters_ = chosen == sides.end() ? side{} : *chosen;
  half_since_ = 2 * voters_.size() == total ? std::optional(half_since_.value_or(now)) : std::nullopt;
  has_spare_vote_ = 2 * voters_.size() > total + 2;
  members_.clear();
  fenceable_.clear();
  grey_ = degraded_ = may_wait_ = false;
  if (voters_.empty()) return;

  const auto before = std::exchange(seen_at_, now) - rejoin_time(c);
  if (std::ranges::all_of(voters_, [&](const auto& n) {
        return health.daemon_started(n, std::min(before, world.since - c.boot_grace));
      }))
    boot_grace_ends_ = std::max(boot_grace_ends_, before + 1s < world.since ? now + c.boot_grace : now);
  for (const auto& n : c.nodes) {
    if (c.fencing == config::fencing_policy::off || world.can_fence(voters_, n.name)) fenceable_.insert(n.name);
    if (world.fits(voters_, n.name)) {
      members_.insert(n.name);
      continue;
    }
    may_wait_ = now <= boot_grace_ends_;
    const bool gone = !health.has_power(n.name) || health.is_paused(n.name) ||
                      std::ranges::all_of(voters_, [&](const auto& v) { return health.is_cut(n.name, v, now); });
    if (gone || !log.is<cluster::joined>(n.name)) continue;
    grey_ = true;
    degraded_ = degraded_ || health.was_degraded(n.name, world.since) ||
                std::ranges::any_of(voters_, [&](const auto& v) { return !health.link_ok(n.name, v, world.since); });
  }
  // No turn is needed to read that a machine is off. The outlets of a machine with two supplies stay on.
  const auto reads_on = [&](const voter& v) { return !voters_.contains(v.node) && health.has_power(v.node); };
  const bool takes_turns = std::ranges::any_of(log.voters(), reads_on) ||
                           std::ranges::any_of(c.devices, [](const auto& d) { return d.params.contains("supplies"); });
  if (half_since_ && takes_turns && now < *half_since_ + detection_time(c) + turn_time(c, voters_.size()))
    may_wait_ = true;
}

} // namespace troupe::sim
