// Values in answers about what would happen: the steps of a plan, and what prevents a failover.
// Enumerations travel as the words of name_of(), which JSON shows too. A word from a newer daemon reads as `unknown`.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <vector>

namespace troupe::console {

enum class step_kind : std::uint8_t { look, place, fence, act, withdraw, release, unknown };
enum class step_action : std::uint8_t { start, stop, promote, demote, migrate_to, migrate_from, unknown };
std::string_view name_of(step_kind kind);
std::string_view name_of(step_action action);
step_action step_action_of(config::action action);

enum class obstacle_kind : std::uint8_t {
  resources_down,       // before any loss
  no_quorum,            // `node`: an offline node, if there is one
  single_voter,         // `node` has the only vote
  stalled_voter,        // quorum would need the vote of `node`
  cut_link,             // `node` would not reach the other voters
  mass_loss,            // the mass-loss brake would keep `node` from being fenced
  no_fence_device,      // for `node`
  fence_device_failing, // `device` cannot fence `node`
  fence_device_lost,    // `device` would fail with its site, and so cannot fence `node`
  proof_not_accepted,   // the resources do not accept the way in which `node` would be fenced
  maintenance,          // of `directive_subject`; empty: of the cluster
  unmanaged,            // a resource has managed = false
  standby,              // of `node`
  no_node,              // no remaining node may run the resources
  start_failed,         // the resources would go to `node`, where they could not start
  not_promotable,       // no remaining instance may be promoted
  blocked,              // the plan has the reason
  not_checked,          // the limit on work was reached
  shared_plug,          // `device` would power off another node together with `node`
  unfit_node,           // an address would go to `node`, where a track has failed or the interface has no carrier
  replica_behind,       // the replica on `node` would be promoted, although it lags
  late_fencing,         // `node` runs no action while an earlier fence action may still take effect
  unknown,
};
std::string_view name_of(obstacle_kind kind);

inline constexpr std::size_t max_obstacle_resources = 8;

// Why resources would stay down after the loss of some nodes.
struct failover_obstacle {
  obstacle_kind kind{};
  node_name node{};
  device_name device{};
  std::string directive_subject{};
  std::vector<node_name> lost{};
  std::vector<resource_name> resources{}; // empty if quorum would be lost
  std::uint32_t more = 0;                 // resources beyond max_obstacle_resources
  std::vector<std::string> lost_sites{};  // if `lost` consists of whole sites
  bool operator==(const failover_obstacle&) const = default;
};

struct site_survival {
  std::string site{};
  std::optional<failover_obstacle> obstacle{}; // unset: all resources recover from the loss of the site
  bool operator==(const site_survival&) const = default;
};

struct survival {
  std::uint32_t tolerated_losses = 0;          // all resources recover if any set of up to this many nodes fails
  std::optional<failover_obstacle> obstacle{}; // why the number is not higher
  std::vector<site_survival> sites{};          // of the sites that have an online node
  std::vector<node_name> unmeasured{};         // voters of an even split whose power-off time is not known
  std::vector<resource_name> pair_addresses{}; // those that survive the loss of either node by `pair-failover`
  duration unmeasured_turn{};                  // the resulting wait for a hung node; 0: the turns are too short instead
  bool operator==(const survival&) const = default;
};

// An address at which the answering node cannot reach an online peer.
struct dead_address {
  node_name node{};
  std::uint32_t network = 0; // position among the addresses of that peer
  bool operator==(const dead_address&) const = default;
};

} // namespace troupe::console
