#include "agents/systemd/resource_units.hpp"

#include "agents/systemd/boot_units.hpp"
#include "agents/systemd/unit.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::agents::systemd {

std::map<std::string, resource_name> exclusive_units(const config::cluster& c, const node_name& node) {
  const auto is_unit = [](const config::resource& r) { return r.agent.standard == "systemd"; };
  if (std::ranges::none_of(c.resources, is_unit)) return {};
  if (!node.empty() && (config::find_node(c, node) == nullptr || config::is_witness(c, node))) return {};
  auto exempt = node.empty() ? std::set<resource_name>{} : config::never_on(c, node);
  for (const auto& g : c.groups)
    if (g.clone) exempt.insert(g.members.begin(), g.members.end());
  std::map<std::string, resource_name> out;
  for (const auto& r : c.resources)
    if (is_unit(r) && r.managed && !r.clone && !r.numbered && !exempt.contains(r.name))
      out.emplace(unit_name(r.agent.type), r.name);
  return out;
}

static std::string mount_unit_of(const config::resource& r) {
  const auto directory = r.params.find("directory");
  return r.agent.type == "Filesystem" && directory != r.params.end() ? mount_unit_name(directory->second) : "";
}

std::set<std::string> covered_units(const config::cluster& c) {
  auto out = units_of(c);
  for (const auto& r : c.resources)
    if (auto mount = mount_unit_of(r); !mount.empty()) out.insert(std::move(mount));
  return out;
}

std::map<std::string, single_filesystem> single_filesystems(const config::cluster& c) {
  using walk = config::dependency_walk;
  const config::model model(c);
  const config::dependency_rules together{.colocation = [](const config::colocation& k) { return k.weight.must(); }};
  std::map<std::string, single_filesystem> out;
  for (const auto& r : c.resources) {
    const auto mount = mount_unit_of(r);
    const auto& filesystem = model.named(r.name.text);
    if (mount.empty() || filesystem.clone != nullptr) continue;
    walk followers(walk::to_dependents, together);
    walk followed(walk::to_dependencies, together);
    followers.add(filesystem);
    followed.add(filesystem);
    auto& users = out.try_emplace(mount, single_filesystem{r.name, {}}).first->second.users;
    for (const auto* later :
         walk(walk::to_dependents, {.order = &config::resolved_order::is_mandatory}).add(filesystem))
      if (later->as_resource != nullptr && (followers.has(*later) || followed.has(*later)))
        users.insert(unit_name(later->as_resource->agent.type));
  }
  return out;
}

std::string mount_unit_name(std::string_view directory) {
  std::string out;
  bool after_slash = false;
  for (const char c : directory) {
    if (c == '/') {
      after_slash = true;
      continue;
    }
    if (std::exchange(after_slash, false) && !out.empty()) out += '-';
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
                          c == ':' || (c == '.' && !out.empty());
    out += is_plain ? std::string(1, c) : fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return (out.empty() ? "-" : out) + ".mount";
}

} // namespace troupe::agents::systemd
