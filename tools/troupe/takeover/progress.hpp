// The durable record of a takeover. It lives on the coordinator: the node where the takeover began. Each node has a
// file that names the coordinator, so there is only one record and one lock for the cluster.
#pragma once

#include "agents/runner/descriptor.hpp"
#include "tools/troupe/takeover/fail_counts.hpp"
#include "tools/troupe/takeover/host.hpp"

#include <optional>

namespace troupe::cli::takeover {

inline constexpr const char* state_directory = "/var/lib/troupe-takeover";
inline constexpr const char* coordinator_file = "/var/lib/troupe-takeover/coordinator"; // "NAME ADDRESS", or empty

// The numbers are stored.
enum class takeover_stage {
  preparing, // Pacemaker is in control
  pausing,   // Pacemaker may be in maintenance
  paused,    // it is in maintenance and may be stopped; its CIB is saved
  loaded,    // Troupe has the configuration and the runtime state
  complete,
};
enum class handback_stage {
  none,
  started,   // Pacemaker may run in maintenance; the handback can still be cancelled
  releasing, // Troupe may have released the resources
  released,
};

struct node_record {
  std::string name, address, destination; // see ssh_target::destination
  bool witness = false;
  std::string boot;                        // changes with each reboot
  std::string active_units, enabled_units; // of Pacemaker and Corosync before the takeover, separated by spaces
  std::string node_file;                   // node.toml before the takeover; empty: there was none
  std::string environment;                 // the output of environment_script()
  std::string ssh = default_ssh;           // --ssh of this run; not stored

  [[nodiscard]] host machine() const { return {name, {destination, ssh}}; }
};

struct progress {
  takeover_stage reached{};
  handback_stage handback{};
  bool keep_maintenance = false; // the operator had turned maintenance on
  std::vector<node_record> nodes;
  std::string configuration;     // cluster.toml
  std::string cib;               // from `paused` on
  std::string merged_cib;        // the base for the next merge of permanent attributes; empty before the first copy
  std::vector<failure_ban> bans; // in place of Pacemaker's fail counts

  // Whether Pacemaker or Troupe is responsible for the resources.
  [[nodiscard]] bool has_manager() const {
    return reached == takeover_stage::preparing ||
           (reached == takeover_stage::complete && handback == handback_stage::none);
  }
};

// Fails if another `troupe takeover` holds the lock.
agents::descriptor lock_progress();
std::optional<progress> load_progress();
void save_progress(const progress& p); // also tells the daemon whether there is a manager
void archive_progress();

// Unset: this node is the coordinator, or there is none.
std::optional<host> other_coordinator(const std::string& ssh);

} // namespace troupe::cli::takeover
