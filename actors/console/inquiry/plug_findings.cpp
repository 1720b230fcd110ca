#include "actors/console/inquiry/plug_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/plug_trust.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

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
  return out;
}

} // namespace troupe::console
