// The resources as Pacemaker sees them: clones contain instances, groups contain members, and fence devices are
// resources too.
#pragma once

#include "tools/agent_commands/session.hpp"

namespace troupe::agent_commands {

enum class resource_kind : std::uint8_t { primitive, group, clone };

struct resource_view {
  resource_kind kind{};
  std::string id{};
  std::string name{}; // Troupe's name, which for a clone is that of the resource or group inside
  bool managed = true, disabled = false, promotable = false, unique = false;
  std::vector<resource_view> children{};
  // Of a primitive:
  config::agent_ref agent{};
  std::vector<console::holder_line> holders{}; // more than one if it runs twice
  std::string target_role{};                   // empty unless it is requested, or differs from the default
  bool orphaned = false;
  bool unconfirmed = false; // its node is lost, or its state is unknown

  [[nodiscard]] bool is_active() const;
  [[nodiscard]] bool is_failed() const;
  [[nodiscard]] bool is_blocked() const;
  [[nodiscard]] std::string role() const;
  [[nodiscard]] std::string pending() const;             // "Starting", "Promoting" ...
  [[nodiscard]] bool is_on(const node_name& node) const; // with its children; an empty name matches every node
};
using resource_tree = std::vector<resource_view>;

resource_tree resources_of(session& s);
std::vector<const resource_view*> primitives_of(const resource_view& r);
std::vector<const resource_view*> primitives_of(const resource_tree& tree);
// The part of the tree with this ID or name, inside its group and clone.
resource_tree select_resource(resource_tree tree, const std::string& id);

// What a Pacemaker ID means in the configuration.
struct resource_target {
  std::string name{};                             // of a resource, a group or a fence device
  std::vector<const config::resource*> members{}; // the resource itself, or the group's members
  const config::fence_device* device = nullptr;
  [[nodiscard]] bool is_promotable() const;
};
resource_target target_named(session& s, const std::string& id);
const config::resource* find_resource(const config::cluster& c, const std::string& name);
const config::group* group_of(const config::cluster& c, const std::string& member);
// The ID of the clone around this resource or group; otherwise the name itself.
std::string outer_id(const config::cluster& c, const std::string& name);
// In Pacemaker, "Started" allows promotion.
std::string target_role_text(config::role wanted, bool promotable);

} // namespace troupe::agent_commands
