// The input of a placement check: a small configuration and a sequence of events.
#pragma once

#include "messages/config/config.hpp"

#include <bit>
#include <string>
#include <vector>

namespace troupe::supervisor::brute_force {

using node_set = unsigned; // bit i stands for the node at position i of the configuration

constexpr node_set only(std::size_t node) {
  return 1U << node;
}
constexpr bool is_subset(node_set part, node_set whole) {
  return (part & ~whole) == 0;
}
constexpr unsigned size_of(node_set nodes) {
  return static_cast<unsigned>(std::popcount(nodes));
}

struct instances {
  node_set active = 0;
  node_set promoted = 0; // a subset of `active`
  [[nodiscard]] bool includes(instances other) const {
    return is_subset(other.active, active) && is_subset(other.promoted, promoted);
  }
  instances operator|(instances other) const { return {active | other.active, promoted | other.promoted}; }
  instances operator&(instances other) const { return {active & other.active, promoted & other.promoted}; }
  [[nodiscard]] instances on(node_set nodes) const { return {active & nodes, promoted & nodes}; }
  bool operator==(const instances&) const = default;
};
using layout = std::vector<instances>; // by the position of the resource in the configuration

enum class event_kind : std::uint8_t {
  standby,
  node_loss, // with fencing
  node_maintenance,
  stop,
  maintenance,
  ban,
  move,
  revoked_ticket,
  negative_promotion_score,
  monitor_failure,
  failing_start, // a running instance fails too
};
inline constexpr std::size_t event_kinds = 11;

struct event {
  event_kind kind{};
  std::string subject{}; // a resource, group or ticket
  node_set nodes = 0;    // of a failure: 0 stands for the node of the primary, or of the first instance
  bool ends = false;     // it undoes the earlier event; failures are fixed and cleaned up
  score reported{};      // a negative promotion score
  [[nodiscard]] bool is_failure() const { return kind >= event_kind::monitor_failure; }
};

struct scenario {
  config::cluster configuration;
  std::vector<event> events;
  bool cold = false;      // the first event precedes the first placement
  bool staggered = false; // actions end one at a time, with a placement after each
};

node_set all_nodes(const config::cluster& c);
const config::group* group_named(const config::cluster& c, const std::string& name);
const config::group* group_of(const config::cluster& c, std::size_t resource);
// The positions of the members of a group, of the instances of a numbered clone, or of one resource.
std::vector<std::size_t> members_of(const config::cluster& c, const std::string& name);
// The resource's own options, or those of its group. Nothing for a numbered clone.
std::optional<config::clone_options> clone_of(const config::cluster& c, std::size_t resource);
bool is_promotable(const config::cluster& c, const std::string& name);

std::string_view name_of(event_kind kind);
std::string text_of(const config::cluster& c, const event& e);
std::string text_of(const config::cluster& c, const layout& l); // "a=n1 b=n1,n2* c=-", with * for a primary
std::string text_of(const config::cluster& c);                  // as cluster.toml, without keys and addresses

} // namespace troupe::supervisor::brute_force
