#include "actors/diagnosis/own_findings.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

static finding_kind kind_of_failed(const cluster::address_condition& c, bool on_holder) {
  if (c.link) return on_holder ? finding_kind::no_carrier_on_holder : finding_kind::no_carrier;
  return on_holder && c.track.weight == 0 ? finding_kind::track_failed_on_holder : finding_kind::track_failed;
}

std::optional<finding> condition_finding(const config::resource& address, const node_name& node,
                                         const std::vector<address::condition_result>& results, bool on_holder) {
  std::optional<finding> worst;
  for (const auto& c : cluster::conditions_of(address)) {
    const auto found = std::ranges::lower_bound(results, c.id, {}, &address::condition_result::id);
    if (found == results.end() || found->id != c.id || !address::has_failed(found->is) || !c.applies_to(node)) continue;
    const auto kind = kind_of_failed(c, on_holder);
    if (!worst || kind < worst->kind)
      worst = finding{.kind = kind, .node = node, .resource = address.name, .cause = found->cause};
  }
  return worst;
}

// A lone holder takes an address off its interface while a required track fails. A pair has its own finding for that.
std::vector<finding> own_condition_findings(const cluster::state& s, const own_knowledge& known) {
  std::vector<finding> out;
  for (const auto& [name, local] : known.addresses.status.addresses) {
    const auto* r = cluster::configured_definition(s, name);
    const bool is_suspended = local.why_not == address::obstacle::track_failed && !cluster::fails_over_in_pair(s, name);
    if (r == nullptr || (!local.is_active && !is_suspended)) continue;
    if (auto found = condition_finding(*r, known.self, known.addresses.failed_conditions, true))
      add(out, std::move(*found));
  }
  return out;
}

std::vector<finding> hook_findings(const node_name& self, const std::vector<address::hook_failure>& failures) {
  std::vector<finding> out;
  for (const auto& f : failures)
    add(out,
        {.kind = finding_kind::hook_failed, .node = self, .resource = f.resource, .name = f.program, .cause = f.cause});
  return out;
}

} // namespace troupe::console
