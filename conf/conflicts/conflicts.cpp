#include "conf/conflicts/conflicts.hpp"

#include "conf/conflicts/claims.hpp"
#include "conf/conflicts/overlap.hpp"
#include "messages/config/numbered.hpp"
#include "messages/types/printable.hpp"

#include <algorithm>
#include <tuple>

namespace troupe::conf {

namespace claims {

// A claim is compared with this many earlier claims of the same thing. Only harmless sharing gets past the first.
constexpr std::size_t max_compared = 1'024;
constexpr std::size_t max_thing_shown = 200; // bytes

// A plug is identified by its node, so renaming a device does not make its conflict new.
using claim_identity = std::tuple<std::string, std::string, party::kind, std::string>;
claim_identity identity_of(const claim& c) {
  return {c.id, c.part, c.by.is, c.by.name};
}

std::vector<claim> claims_in(const config::cluster& c, const agent_traits& traits) {
  std::vector<claim> out;
  for (const auto& n : c.nodes)
    for (std::size_t i = 0; i < n.addresses.size(); ++i)
      out.push_back(address_claim(n.addresses[i].host, {party::kind::node_address, n.name.text},
                                  key_path{"node", n.name.text, "addresses"}[i]));
  add_fence_claims(out, c, traits);
  add_resource_claims(out, c, traits);
  return out;
}

bool resources_conflict(const claim& a, const claim& b, bool same_part, overlap& where) {
  const auto &first = a.by.name, &second = b.by.name;
  if (a.may_be_local && b.may_be_local && where.are_pinned_apart(first, second)) return false;
  if (!same_part && where.are_colocated(first, second)) return false;
  switch (std::min(a.within, b.within)) {
  case reach::cluster: break;
  case reach::group: return !where.in_one_group(first, second);
  case reach::node: return where.may_share_a_node(first, second);
  }
  return true;
}

bool are_in_conflict(const claim& a, const claim& b, overlap& where) {
  using enum party::kind;
  if (a.by.is != b.by.is) return a.by.is == resource || b.by.is == resource;
  if (a.by.name == b.by.name) return a.instances_conflict;
  if (!a.shared_as.empty() && a.shared_as == b.shared_as) return false;
  const bool same_part = a.part.empty() || b.part.empty() || a.part == b.part;
  if (!same_part && !a.parts_need_one_node && !b.parts_need_one_node) return false;
  if (a.by.is != resource) return a.by.is == plug; // nodes and virtual BMCs may differ only in their ports
  return resources_conflict(a, b, same_part, where);
}

// The claims of the active configuration.
class stored_claims {
public:
  stored_claims(const config::cluster* active, const agent_traits& traits) {
    if (active == nullptr) return;
    where_.emplace(*active);
    for (auto& each : claims_in(*active, traits)) all_.emplace(identity_of(each), each);
  }

  [[nodiscard]] bool has(const claim& c) const { return all_.contains(identity_of(c)); }
  [[nodiscard]] bool has_conflict(const claim& a, const claim& b) {
    return has(a) && has(b) && are_in_conflict(all_.at(identity_of(a)), all_.at(identity_of(b)), *where_);
  }

private:
  std::map<claim_identity, claim> all_;
  std::optional<overlap> where_;
};

// An earlier claim that conflicts with this one, or else the claim itself. A stored conflict hides no new one.
const claim* opponent_of(const std::vector<const claim*>& same, std::size_t later, overlap& where,
                         stored_claims& stored) {
  const claim* found = nullptr;
  for (std::size_t i = 0; i <= std::min(later, max_compared); ++i) {
    const auto* other = same[i == max_compared ? later : i];
    if (!are_in_conflict(*other, *same[later], where)) continue;
    if (!stored.has_conflict(*other, *same[later])) return other;
    if (found == nullptr) found = other;
  }
  return found;
}

// Calls use(earlier, later) once for each claim that conflicts with an earlier one. Stored claims come first.
template <class Use>
void for_each_pair(const config::cluster& c, const std::vector<claim>& all, stored_claims& stored, Use use) {
  std::map<std::string_view, std::vector<const claim*>> by_thing;
  for (const auto& each : all) by_thing[each.id].push_back(&each);
  std::optional<overlap> where;
  for (auto& [id, same] : by_thing) {
    if (same.size() < 2 && !same.front()->instances_conflict) continue;
    if (std::ranges::all_of(same, [](const claim* one) { return one->by.is < party::kind::plug; })) continue;
    if (!where) where.emplace(c);
    std::stable_partition(same.begin(), same.end(), [&](const claim* one) { return stored.has(*one); });
    for (std::size_t later = 0; later < same.size(); ++later)
      if (const auto* earlier = opponent_of(same, later, *where, stored)) use(*earlier, *same[later]);
  }
}

std::string name_in_text(const party& p) {
  if (p.is == party::kind::resource) return "resource '" + p.name + "'";
  if (p.is == party::kind::equipment) return "fence device '" + p.device.text + "'";
  return "node '" + p.name + "'";
}

void describe_plug(conflict& out, const config::cluster& c, const claim& later) {
  const auto& device = *std::ranges::find(c.devices, out.second.device, &config::fence_device::name);
  bool same_device = out.first.device == out.second.device;
  if (later.of_bmc && same_device && later.key == key_path{"fence", device.name.text, "targets"}) {
    out.what = device.agent + " controls only the machine at its address, but this device has " +
               std::to_string(device.targets.size()) + " targets";
    out.fix = "define one [fence.NAME] for each node, with the address of that node's BMC";
  } else {
    out.what = "nodes '" + out.first.name + "' and '" + out.second.name + "' both use " + out.thing +
               (same_device ? "" : " (see fence device '" + out.first.device.text + "')") +
               ", so fencing one of them can hit the other";
    out.fix = later.of_bmc ? "write the address of each node's own BMC" : "give each node its own plug";
  }
  out.fix += ". If both nodes really lose power together, set shared-plugs = true in [fence." + device.name.text + "]";
}

void describe_resource(conflict& out, reach within) {
  const auto& resource = out.second.is == party::kind::resource ? out.second : out.first;
  if (out.first.is == out.second.is && out.first.name == out.second.name) {
    out.what =
        "the instances of this clone would mount " + out.thing + " on several nodes, so the agent refuses to run";
    out.fix = "do not clone it, or use a cluster filesystem. If each node has its own disk, set the parameter "
              "force_clones = true";
    return;
  }
  if (out.first.is == out.second.is) {
    out.what = name_in_text(out.first) + " has the same " + out.thing +
               (within == reach::node ? ", so stopping one resource would stop the other"
                                      : ", so it could be active on two nodes at once");
    out.fix = "correct the value, or remove one of the resources";
  } else {
    const auto& machine = out.second.is == party::kind::resource ? out.first : out.second;
    out.what =
        out.thing + " belongs to " + name_in_text(machine) + ", and " + name_in_text(resource) + " would take it over";
    out.fix = "correct one of the two values";
  }
  out.fix += ". If this is intended, set shared = [\"" + resource.parameter + "\"] in [resource." + resource.name + "]";
}

} // namespace claims

std::vector<conflict> find_conflicts(const config::cluster& c, const agent_traits& traits,
                                     const config::cluster* active) {
  using claims::claim;
  if (active != nullptr && find_conflicts(c, traits).empty()) return {};
  claims::stored_claims stored(active, traits);
  std::vector<conflict> out;
  claims::for_each_pair(c, claims::claims_in(c, traits), stored, [&](const claim& earlier, const claim& later) {
    conflict found{earlier.by, later.by, printable(later.thing, {}, claims::max_thing_shown), later.key, {}, {}};
    found.is_new = !stored.has_conflict(earlier, later);
    if (later.by.is == party::kind::plug)
      claims::describe_plug(found, c, later);
    else
      claims::describe_resource(found, std::min(earlier.within, later.within));
    out.push_back(std::move(found));
  });
  return out;
}

std::vector<finding> findings_of(const std::vector<conflict>& conflicts) {
  std::vector<finding> out;
  for (const auto& each : conflicts) {
    finding f{each.is_new ? severity::error : severity::warning, each.key, each.what, each.fix};
    bool repeats = !out.empty() && out.back().level == f.level && out.back().key == f.key && out.back().what == f.what;
    if (!repeats) out.push_back(std::move(f));
  }
  return out;
}

std::optional<party> plug_that_hits_two_nodes(const config::cluster& c) {
  std::map<node_name, std::uint32_t> first_level;
  for (const auto& d : c.devices)
    for (const auto& target : d.targets) {
      auto& level = first_level.try_emplace(target, d.level).first->second;
      level = std::min(level, d.level);
    }
  config::cluster fencing;
  fencing.devices = c.devices;
  for (auto& d : fencing.devices)
    if (std::ranges::any_of(d.targets, [&](const node_name& target) { return first_level.at(target) == d.level; }))
      d.shared_plugs = false;
  const auto found = find_conflicts(fencing);
  return found.empty() ? std::nullopt : std::optional(found.front().second);
}

void allow(config::cluster& c, const conflict& found) {
  if (found.second.is == party::kind::plug) {
    for (auto& d : c.devices) d.shared_plugs = d.shared_plugs || d.name == found.second.device;
    return;
  }
  const auto& resource = found.second.is == party::kind::resource ? found.second : found.first;
  for (auto& r : c.resources)
    if (config::written_name(r) == resource.name && std::ranges::count(r.shared, resource.parameter) == 0)
      r.shared.push_back(resource.parameter);
}

agent_names agents_to_ask(const config::cluster& c, const config::cluster* active) {
  return {claims::resource_agents_to_ask(c, active), claims::fence_agents_to_ask(c, active)};
}

} // namespace troupe::conf
