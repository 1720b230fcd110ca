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
  return 3 * (static_cast<int>(half) * 10s + c.tolerate / 2);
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

void healthy_quorum::update(instant now, const log_view& log, const world_health& health,
                            const std::vector<voter>& with_journals) {
  using namespace quorum_detail;
  const auto& c = log.config();
  const survey world{c, health, now - rejoin_time(c)};
  const auto total = log.voters().size();
  const auto sides = world.sides(with_journals);
  const auto chosen = std::ranges::find_if(sides, [&](const side& s) {
    auto allows = [&](const voter& v) {
      return s.contains(v.node) ? joined_since_boot_.contains(v.node) : world.can_fence(s, v.node);
    };
    return 2 * s.size() > total || (2 * s.size() == total && std::ranges::all_of(log.voters(), allows));
  });
  voters_ = chosen == sides.end() ? side{} : *chosen;
  half_since_ = 2 * voters_.size() == total ? std::optional(half_since_.value_or(now)) : std::nullopt;
  has_spare_vote_ = 2 * voters_.size() > total + 2;
  members_.clear();
  fenceable_.clear();
  grey_ = may_wait_ = false;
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
    grey_ = grey_ || (!gone && log.is<cluster::joined>(n.name));
  }
  may_wait_ = may_wait_ || (half_since_ && now < *half_since_ + detection_time(c) + turn_time(c, voters_.size()));
}

} // namespace troupe::sim
