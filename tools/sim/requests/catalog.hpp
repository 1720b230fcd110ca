// A generator for each type of console request, of command and of directive. A type without one does not compile.
// judges/user/postconditions.cpp has the matching postconditions.
#pragma once

#include "messages/types/random.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/requests/exchange.hpp"

namespace troupe::sim {

template <class T, class... Listed>
concept any_type_of = (std::is_same_v<T, Listed> || ...);

// Only daemons write these. `troupe attribute` can forge the last two, but a lying operator is outside the fault model.
template <class T>
concept daemon_command =
    any_type_of<T, command::node_joined, command::node_left, command::detach, command::suspected, command::node_lost,
                command::assigned, command::act, command::withdraw, command::report, command::fence_attempt,
                command::fence_failed, command::fence_proof, command::plug_report, command::tick, command::notice_begun,
                command::notice_turned, command::voters_elected, command::calendars, command::lease, command::denied,
                command::late_power_off, command::secret_copies, command::storage_report, command::alert_progress,
                command::findings_changed, command::attribute_delayed, command::operation_advanced,
                command::address_report, command::quorum_regained>;

inline constexpr std::string_view health_attribute = "#health-disk";
inline constexpr std::string_view dry_run_attribute = "dry-run"; // only dry runs set it

// A blank request of each type, with one order for each command of operators, kind of directive and kind of
// operation.
[[nodiscard]] const std::vector<console::request>& request_kinds();

[[nodiscard]] bool needs_operations(const console::request& kind);

// A request of the same kind that suits the cluster, for the console of `node`.
[[nodiscard]] console::request draw_request(console::request kind, const log_view& log, const node_name& node,
                                            random_source& random);

[[nodiscard]] std::string kind_name(const console::request& r); // "ask_status", "cleanup", "directive ban"
[[nodiscard]] std::string describe(const exchange& done);       // for the trace

} // namespace troupe::sim
