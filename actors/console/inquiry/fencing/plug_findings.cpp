#include "actors/console/inquiry/fencing/plug_findings.hpp"

#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

// With the default `tolerate`, a proven plug saves about a second. Two voters read the power in any case.
static std::optional<finding> untested_plugs(const cluster::state& s) {
  constexpr duration notable_tolerate = std::chrono::seconds{5};
  const auto& c = s.config().value;
  if (c.tolerate < notable_tolerate || config::electors(c).size() == 2) return std::nullopt;
  auto nodes = cluster::nodes_with_untested_plugs(s);
  if (nodes.empty()) return std::nullopt;
  return finding{.kind = finding_kind::plugs_untested, .nodes = std::move(nodes), .time = c.tolerate};
}

std::vector<finding> plug_findings(const cluster::state& s) {
  std::vector<finding> out;
  for (const auto& [key, row] : s.all<cluster::plug_key>()) {
    finding f{.node = key.target, .device = key.device};
    if (cluster::is_plug_distrusted(s, key.device, key.target)) {
      const auto& distrust = *row.value.distrust;
      auto& wrong = out.emplace_back(f);
      wrong.kind = distrust.survived_off ? finding_kind::plug_not_connected : finding_kind::plug_reads_off;
      if (!distrust.went_down_with.empty()) {
        wrong.kind = finding_kind::plug_swapped;
        wrong.nodes = {distrust.went_down_with};
      }
    }
    const auto& pending = row.value.power_on;
    const auto* target = cluster::member_of(s, key.target);
    if (!pending || pending->failures == 0 || target == nullptr || !cluster::is_lost_or_dead(*target)) continue;
    f.kind = finding_kind::power_on_failing;
    f.count = pending->failures;
    f.cause = pending->last_error;
    out.push_back(std::move(f));
  }
  if (auto untested = untested_plugs(s)) out.push_back(std::move(*untested));
  return out;
}

// nullptr: a device keeps the node off, or cannot power it on.
static const config::fence_device* device_that_powers_on(const cluster::state& s, const node_name& node,
                                                         std::uint32_t level) {
  const config::fence_device* found = nullptr;
  for (const auto& d : s.config().value.devices) {
    if (d.level != level || !config::switches_power_of(d, node)) continue;
    const auto* plug = s.find(cluster::plug_key{node, d.name});
    if (!d.reboot || (plug != nullptr && plug->value.power_on && plug->value.power_on->failures > 0)) return nullptr;
    if (found == nullptr) found = &d;
  }
  return found;
}

std::vector<finding> booting_nodes(const cluster::state& s, stamp now) {
  std::vector<finding> out;
  for (const auto& [key, row] : s.all<cluster::attempt_key>()) {
    const auto& a = row.value;
    const auto* m = cluster::member_of(s, key.target);
    const auto* off = m != nullptr && m->boot == a.boot ? std::get_if<cluster::down>(&m->here) : nullptr;
    if (off == nullptr || a.ended != cluster::attempt::end::proved || a.by_operator) continue;
    // Maintenance of the node cancels a power-on.
    const cluster::directive_key maintenance{command::directive_kind::maintenance, key.target.text};
    if (span(off->since, now) > s.config().value.boot_grace || s.find(maintenance) != nullptr) continue;
    if (const auto* device = device_that_powers_on(s, key.target, a.level))
      out.push_back({.kind = finding_kind::node_booting, .node = key.target, .device = device->name});
  }
  return out;
}

} // namespace troupe::console
