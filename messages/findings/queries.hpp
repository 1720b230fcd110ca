// Questions about findings, for code that does not include the list of kinds (kinds.hpp).
#pragma once

#include "messages/console/health.hpp"
#include "messages/findings/catalog.hpp"

namespace troupe::console {

[[nodiscard]] bool is_stall(finding_kind kind);
// A resource has at most one finding of these kinds. It names the node of the latest failure.
[[nodiscard]] bool is_failure(finding_kind kind);
[[nodiscard]] bool is_unset_secret(finding_kind kind);
[[nodiscard]] bool is_outdated_secret(finding_kind kind);
[[nodiscard]] bool is_loss_of_journals(finding_kind kind);
[[nodiscard]] bool is_lack_of_cgroups(finding_kind kind);
[[nodiscard]] bool ends_with_takeover(finding_kind kind);
[[nodiscard]] bool has_subjects(finding_kind kind);

// The finding says that `node` cannot use `device`.
[[nodiscard]] bool rules_out_device(const finding& f, const device_name& device, const node_name& node);
// The finding says that a device cannot read or switch the plug of `f.node`.
[[nodiscard]] bool blames_plug(const finding& f);

// How to show `f`, a consequence of a problem.
[[nodiscard]] bool is_impact(const finding& f);
[[nodiscard]] bool is_repetition(const problem& p, const finding& f);
[[nodiscard]] bool needs_own_fix(const problem& p, const finding& f);

} // namespace troupe::console
