#include "tools/troupe/backup/protections.hpp"

#include "conf/membership/kept_protections.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "tools/troupe/backup/backup_file.hpp"

#include <algorithm>

namespace troupe::backup {

namespace protections {

using namespace conf::kept;
using config::cluster;

template <class Item, class Name>
const Item* named(const std::vector<Item>& all, const Name& name) {
  const auto found = std::ranges::find(all, name, &Item::name);
  return found == all.end() ? nullptr : &*found;
}

// --- nodes ---

void keep_node_limits(config::node& n, const config::node& active) {
  n.restricted = n.restricted || active.restricted;
  n.opt_in = n.opt_in || active.opt_in;
  n.always_fence = n.always_fence || active.always_fence;
  n.evacuate = n.evacuate || active.evacuate;
  if (n.site.empty()) n.site = active.site;
  if ((active.witness && !n.witness) || (active.light && !n.light)) n = active;
}

// --- fencing ---

bool has_device(const cluster& c, const node_name& node) {
  return std::ranges::any_of(c.devices, [&](const auto& d) { return std::ranges::contains(d.targets, node); });
}

// --- resources, alerts and users ---

void keep_secret_references(config::parameters& params, const config::parameters& active) {
  for (auto& [name, value] : params)
    if (const auto now = active.find(name);
        now != active.end() && config::secret_in(value).empty() && !config::secret_in(now->second).empty())
      value = now->second;
}

void keep_resource_limits(config::resource& r, const config::resource& active) {
  std::erase_if(r.accepts, [&](config::proof_kind proof) { return !active.accepts.contains(proof); });
  if (r.accepts.empty()) r.accepts = active.accepts;
  keep_secret_references(r.params, active.params);
}

// Without its ticket, a resource could run in two sites.
void keep_tickets(cluster& c, const cluster& active) {
  for (auto t : active.tickets) {
    const auto is_same = [&](const auto& old) {
      return old.name == t.name && old.what == t.what && old.promoted == t.promoted;
    };
    t.locations_after = 0;
    if (defines(c, t.what) && std::ranges::none_of(c.tickets, is_same)) c.tickets.push_back(std::move(t));
  }
}

void keep_revoked_rights(config::access_rights& access, const config::access_rights& active) {
  for (auto& granted : access) {
    const auto now = active.find(granted.first);
    std::erase_if(granted.second,
                  [&](const auto& user) { return now == active.end() || std::ranges::count(now->second, user) == 0; });
  }
  std::erase_if(access, [](const auto& granted) { return granted.second.empty(); });
}

void keep_cluster_limits(cluster& c, const cluster& active) {
  std::map<resource_name, const config::resource*> active_resources;
  for (const auto& r : active.resources) active_resources[r.name] = &r;
  for (auto& r : c.resources)
    if (const auto now = active_resources.find(r.name); now != active_resources.end())
      keep_resource_limits(r, *now->second);
  for (auto& a : c.alerts)
    if (const auto* now = named(active.alerts, a.name)) {
      if (a.user.empty() && !a.program.empty()) a.user = now->user;
      keep_secret_references(a.params, now->params);
      for (const auto url : {&config::alert::url, &config::alert::proxy})
        if (!(a.*url).empty() && config::secret_in(a.*url).empty() && !config::secret_in(now->*url).empty())
          a.*url = now->*url;
    }
  keep_tickets(c, active);
  keep_revoked_rights(c.access, active.access);
  if (active.fencing != config::fencing_policy::off) keep_fencing_on(c);
}

// --- secrets ---

// Secrets that are in use, and that the node would get only through the restore.
std::set<std::string> gained_secrets(const cluster& c, const cluster& active, const config::node& n) {
  if (!n.restricted) return {};
  std::set<std::string> used;
  for (const auto& r : active.resources) used.merge(config::secrets_in(r.params));
  for (const auto& d : active.devices) used.merge(config::secrets_in(d.params));
  for (const auto& a : active.alerts) used.merge(config::secrets_in(a));
  const config::entitlement before(active, n), after(c, *config::find_node(c, n.name));
  std::erase_if(used, [&](const auto& secret) { return before.includes(secret) || !after.includes(secret); });
  return used;
}

// However the active configuration withholds a secret, a ban has the same effect.
void keep_secrets_withheld(cluster& c, const cluster& active, const config::node& n) {
  const auto gained = gained_secrets(c, active, n);
  if (gained.empty()) return;
  for (const auto& r : c.resources) {
    const auto used = config::secrets_in(r.params);
    if (std::ranges::none_of(used, [&](const auto& secret) { return gained.contains(secret); })) continue;
    const config::location ban{config::written_name(r), n.name, score::minus_infinity()};
    if (std::ranges::count(c.locations, ban) == 0) c.locations.push_back(ban);
  }
}

result<void> check_not_weaker(const cluster& c, const cluster& active) {
  for (const auto& n : active.nodes) {
    if (has_device(active, n.name) && !has_device(c, n.name))
      return failure(n.name.text + " would lose its fence device. Rename the active device, then restore again");
    if (const auto gained = gained_secrets(c, active, n); !gained.empty())
      return failure("restricted node " + n.name.text + " would get secret " + *gained.begin() +
                     ". Use another secret in the active configuration, then restore again");
  }
  return {};
}

} // namespace protections

result<config::cluster> with_active_protections(config::cluster restored, const config::cluster& active,
                                                const std::set<node_name>& newer_nodes, bool exact) {
  using namespace protections;
  std::set<node_name> with_own_fencing;
  for (auto& n : restored.nodes) {
    const auto* now = config::find_node(active, n.name);
    if (now == nullptr) continue;
    keep_node_limits(n, *now);
    if (exact ? has_device(active, n.name) && !has_device(restored, n.name)
              : has_newer_device(restored, active, n.name))
      with_own_fencing.insert(n.name);
  }
  keep_bans_of(newer_nodes, restored, active);
  keep_devices_of(with_own_fencing, restored, active);
  if (!restored.devices.empty()) keep_fencing_on(restored);
  // A cluster that was set up for this restore has only defaults, which nobody chose as a protection.
  const bool is_blank = active.resources.empty() && active.access.empty() && !restored.resources.empty();
  if (!exact && !is_blank) keep_cluster_limits(restored, active);
  for (const auto& n : active.nodes) keep_secrets_withheld(restored, active, n);
  if (auto checked = check_not_weaker(restored, active); !checked) return std::unexpected(checked.error());
  return validated(restored);
}

} // namespace troupe::backup
