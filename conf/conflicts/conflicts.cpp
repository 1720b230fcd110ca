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
using claim_identity = std::tuple<std::string, party::kind, std::string>;
claim_identity identity_of(const claim& c) {
  return {c.id, c.by.is, c.by.name};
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

bool are_in_conflict(const claim& a, const claim& b, overlap& where) {
  using enum party::kind;
  if (a.by.is != b.by.is) return a.by.is == resource || b.by.is == resource;
  if (a.by.name == b.by.name) return false;
  if (a.by.is != resource) return a.by.is == plug; // nodes and virtual BMCs may differ only in their ports
  switch (std::min(a.within, b.within)) {
  case reach::cluster: break;
  case reach::group: return !where.in_one_group(a.by.name, b.by.name);
  case reach::node: return where.may_share_a_node(a.by.name, b.by.name);
  }
  return true;
}

// Calls use(earlier, later) once for each claim that conflicts with an earlier one. Claims that are `stored` come
// first.
template <class Use>
void for_each_pair(const config::cluster& c, const std::vector<claim>& all, const std::set<claim_identity>& stored,
                   Use use) {
  std::map<std::string_view, std::vector<const claim*>> by_thing;
  for (const auto& each : all) by_thing[each.id].push_back(&each);
  std::optional<overlap> where;
  for (auto& [id, same] : by_thing) {
    if (same.size() < 2) continue;
    if (std::ranges::all_of(same, [](const claim* one) { return one->by.is < party::kind::plug; })) continue;
    if (!where) where.emplace(c);
    std::stable_partition(same.begin(), same.end(),
                          [&](const claim* one) { return stored.contains(identity_of(*one)); });
    for (std::size_t later = 1; later < same.size(); ++later)
      for (std::size_t earlier = 0; earlier < std::min(later, max_compared); ++earlier)
        if (are_in_conflict(*same[earlier], *same[later], *where)) {
          use(*same[earlier], *same[later]);
          break;
        }
  }
}

std::string name_in_text(const party& p) {
  if (p.is == party::kind::resource) return "resource '" + p.name + "'";
  if (p.is == party::kind::bmc_address) return "fence device '" + p.device.text + "'";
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
  if (out.first.is == out.second.is) {
    out.what = name_in_text(out.first) + " has the same " + out.thing +
               (within == reach::node ? ", so stopping one resource would stop the other"
                                      : ", so it could be active on two nodes at once");
    out.fix = "correct the value, or remove one of the resources";
  } else {
    const auto& machine = out.second.is == party::kind::resource ? out.first : out.second;
    out.what = out.thing + " belongs to " + name_in_text(machine) + ", and " + name_in_text(resource) +
               " would add it to other machines or remove it";
    out.fix = "use two different addresses";
  }
  out.fix += ". If this is intended, set shared = [\"" + resource.parameter + "\"] in [resource." + resource.name + "]";
}

} // namespace claims

std::vector<conflict> find_conflicts(const config::cluster& c, const agent_traits& traits,
                                     const config::cluster* active) {
  using claims::claim;
  std::set<claims::claim_identity> stored, stored_in_conflict;
  if (active != nullptr) {
    if (find_conflicts(c, traits).empty()) return {};
    auto before = claims::claims_in(*active, traits);
    for (const auto& each : before) stored.insert(identity_of(each));
    claims::for_each_pair(*active, before, {}, [&](const claim& a, const claim& b) {
      stored_in_conflict.insert({identity_of(a), identity_of(b)});
    });
  }
  std::vector<conflict> out;
  claims::for_each_pair(c, claims::claims_in(c, traits), stored, [&](const claim& earlier, const claim& later) {
    conflict found{earlier.by, later.by, printable(later.thing, {}, claims::max_thing_shown), later.key, {}, {}};
    found.is_new =
        !stored_in_conflict.contains(identity_of(earlier)) || !stored_in_conflict.contains(identity_of(later));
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
