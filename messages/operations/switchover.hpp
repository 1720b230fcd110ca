// `troupe switchover`: moves a resource or its primary after checking the target.
#pragma once

#include "messages/operations/common.hpp"
#include "messages/types/time.hpp"

namespace troupe::operations {

inline constexpr std::size_t max_switchover_instances = 200; // that one switchover starts or promotes
inline constexpr std::size_t max_switchover_warnings = 8;

enum class switchover_phase : std::uint8_t {
  checking,   // nothing has changed
  moving,     // to the target
  confirming, // all is ready; the claims stay until the placement holds without them
  returning,  // to the source
};

// A resource that a switchover starts or promotes somewhere.
struct switched_resource {
  resource_name resource{};
  bool promoted = false;
  std::uint32_t count = 0;        // so many instances were ready in this role, and must be again
  std::vector<node_name> nodes{}; // where the plan starts or promotes it
  bool operator==(const switched_resource&) const = default;
};

struct switched_primary {
  resource_name resource{};
  node_name from{}, to{};                    // from: empty if no instance is demoted for it
  std::int32_t from_score = 0, to_score = 0; // before the demotion
  bool operator==(const switched_primary&) const = default;
};

// Where a switchover moves what.
struct switchover_route {
  std::string subject{};    // of the claims: the resource, or its group
  resource_name resource{}; // the member that stands for the subject
  bool promoted = false;    // only the promoted role moves
  bool several = false;     // other instances have the same role
  node_name from{}, to{};
  bool operator==(const switchover_route&) const = default;
};

enum class score_exchange : std::uint8_t { none, due, done };

struct switchover_progress {
  switchover_phase phase{};
  stamp since{}; // of the phase
  switchover_route route{};
  std::vector<switched_resource> resources{};
  std::vector<switched_primary> primaries{};
  std::vector<cause> warnings{};
  std::optional<stamp> down_since{};     // the first stop or demotion; the kernel sets it
  bool promotion_begun = false;          // the kernel sets it
  score_exchange scores{};               // the kernel does the exchange
  std::optional<duration> downtime{};    // set when all resources are ready again
  std::optional<final_result> setback{}; // why it returns
  bool returned = false;
  bool operator==(const switchover_progress&) const = default;
};

struct switchover {
  using progress = switchover_progress;
  static constexpr std::string_view kind = "switchover";
  static constexpr std::optional<config::right> needed_right = config::right::move;
  static constexpr bool has_findings = true;

  std::string subject{};  // a resource or group
  node_name from{}, to{}; // empty: the cluster chooses
  bool operator==(const switchover&) const = default;
};

description describe(const switchover& what, const switchover_progress& p);
std::string explain(const switchover& what, const cause& c);

} // namespace troupe::operations
