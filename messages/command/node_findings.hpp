// Findings that a daemon publishes, so that every node shows them and alerts report them.
// They contain no sentences: the reader describes them with its own catalog (messages/findings).
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <string>
#include <tuple>
#include <vector>

namespace troupe::command {

inline constexpr std::size_t max_published_findings = 256; // of one node and source
inline constexpr std::size_t max_published_subjects = 64;  // nodes, and resources, of one finding

// Each source has one writer.
enum class finding_source : std::uint8_t {
  host,
  devices, // fence devices that the node cannot use
  links,   // other voters that the node cannot reach
  alerts,  // alerts that the node cannot deliver
  cluster, // the leader's warnings about the whole state; they exist only to be sent as alerts
};

enum class finding_level : std::uint8_t { notice, warning, critical };

struct published_finding {
  std::string kind{}; // the name in the catalog
  node_name node{};
  resource_name resource{};
  device_name device{};
  std::string name{};
  finding_level level{};
  std::vector<node_name> nodes{};
  std::vector<resource_name> resources{};
  std::uint32_t more_resources = 0;
  std::uint32_t count = 0;
  std::uint32_t votes_needed = 0, votes_total = 0;
  std::string action{}; // its name
  std::string result{};
  std::string cause{};

  // A finding remains the same one when its other members change.
  [[nodiscard]] auto identity() const { return std::tie(kind, node, resource, device, name); }
  bool operator==(const published_finding&) const = default;
};

struct findings_changed {
  node_name node{}; // the author
  session_id session{};
  finding_source source{};
  std::vector<published_finding> raised{}; // new or changed
  std::vector<published_finding> cleared{};
  bool operator==(const findings_changed&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

// A node's records are removed together with its attributes of lifetime `reboot`.
struct findings_key {
  node_name node{}; // empty for finding_source::cluster, so that a new leader continues the list
  command::finding_source source{};
  auto operator<=>(const findings_key&) const = default;
};
struct findings_record {
  std::vector<command::published_finding> items{}; // sorted by identity, not empty
  bool operator==(const findings_record&) const = default;
};

// See actors/cluster/reports/former_findings.hpp.
struct former_findings_key {
  node_name node{};
  command::finding_source source{};
  auto operator<=>(const former_findings_key&) const = default;
};
struct former_findings {
  std::vector<command::published_finding> items{}; // not empty
  stamp due{};                                     // 0: the node is offline
  bool operator==(const former_findings&) const = default;
};

// See actors/cluster/reports/folded_findings.hpp.
struct incident_key {
  auto operator<=>(const incident_key&) const = default;
};
struct incident {
  std::vector<node_name> nodes{};                  // sorted
  std::vector<command::findings_changed> folded{}; // by author and source; only `raised`, which is not empty
  stamp due{};
  bool is_over = false; // all of the nodes are online
  bool operator==(const incident&) const = default;
};

inline findings_key findings_key_of(const node_name& author, command::finding_source source) {
  return {source == command::finding_source::cluster ? node_name{} : author, source};
}

} // namespace troupe::cluster
