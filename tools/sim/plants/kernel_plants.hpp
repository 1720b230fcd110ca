// Bugs that can be planted in the kernel, so that the checks which must find them are seen to find them. A plant spoils
// the state after apply(), beside the rules, so that the rules themselves know nothing of it; deterministic, so that the
// replicas go on agreeing. Always empty in trouped.
#pragma once

#include "actors/cluster/rules/apply.hpp"

#include <array>
#include <set>
#include <string>
#include <string_view>

namespace troupe::cluster {

enum class plant : std::uint8_t {
  drain_every_node, // a drain puts every node in standby
  succeed_at_once, // an operation succeeds when it is admitted
  refuse_afterwards, // an operation that has succeeded counts as refused
  crashed_is_patched, // a node that is fenced or crashes during its patch counts as done
  ignore_deadlines, // an operation does not end at its deadline
  keep_claims, // an operation keeps its claim when it ends
  pin_after_switchover, // a switchover leaves a move behind
  ticket_fences_others, // the revocation of a ticket fences a node that holds nothing
  skip_fence_wait,  // what runs on a lost node is taken for stopped
  lost_is_probed,   // a lost node counts as probed after a configuration change or maintenance
  new_is_probed,    // a node that has never joined counts as probed for a new resource
  session_for_boot, // a new session of the daemon is taken for a new boot: nothing is held, nothing looked for
  free_by_deadline, // an act that has been open for too long is taken for done, and frees its holder
  proof_by_name,    // a proof frees whatever boot its node is in by then
  monitor_frees,    // a monitor that finds nothing frees its holder
  withdraw_frees,   // a withdrawn start is taken for not run before its node has answered
  skip_boot_probes, // a node that has rebooted counts as probed
  demote_frees,     // what is being demoted is taken for demoted
  no_late_margin,   // who was shot gets acts as soon as the attempt is closed
  forget_failures,  // each tick forgets them, old or not
  keep_attributes,  // what lasts until a reboot is there after it
  erase_other_claims,    // a directive keeps only its effective claim
  keep_removed_requests, // a start request outlives its resource
  tell_nobody,      // a round of notices begins with its act
  trust_lease,      // what a watchdog guards is free as soon as its node is lost
  stop_voids_lease, // a lease no longer covers a holder once a stop is ordered for it
  storage_for_death, // who is shut out of the storage holds nothing any more
  forget_shut_out,   // a join forgets that its boot was shut out
  watchdog_for_death, // a watchdog's word frees all that its node holds
  fence_each_other,   // fence attempts that conflict are accepted
  witness_looks,      // a witness that joins has to look for services
  forget_lost_starts, // the loss of a node during a start is not counted
  keep_outdated_failures,  // a failure still counts after a change of parameters
  forget_operator_changes, // the state does not name the latest change by an operator
  trust_wrong_plug,   // a plug that is known to be wrong stays trusted
  trust_swapped_plug, // so does the plug of a node that went down with it
  forget_power_on,    // a power-on that has failed is not recorded
};
struct plant_name {
  plant what;
  std::string_view name;
};
inline constexpr auto all_plants = std::to_array<plant_name>({
    {plant::drain_every_node, "drain-every-node"},
    {plant::succeed_at_once, "succeed-at-once"},
    {plant::refuse_afterwards, "refuse-afterwards"},
    {plant::crashed_is_patched, "crashed-is-patched"},
    {plant::ignore_deadlines, "ignore-deadlines"},
    {plant::keep_claims, "keep-claims"},
    {plant::pin_after_switchover, "pin-after-switchover"},
    {plant::ticket_fences_others, "ticket-fences-others"},
    {plant::skip_fence_wait, "skip-fence-wait"},
    {plant::lost_is_probed, "lost-is-probed"},
    {plant::new_is_probed, "new-is-probed"},
    {plant::session_for_boot, "session-for-boot"},
    {plant::free_by_deadline, "free-by-deadline"},
    {plant::proof_by_name, "proof-by-name"},
    {plant::monitor_frees, "monitor-frees"},
    {plant::withdraw_frees, "withdraw-frees"},
    {plant::skip_boot_probes, "skip-boot-probes"},
    {plant::demote_frees, "demote-frees"},
    {plant::no_late_margin, "no-late-margin"},
    {plant::forget_failures, "forget-failures"},
    {plant::keep_attributes, "keep-attributes"},
    {plant::erase_other_claims, "erase-other-claims"},
    {plant::keep_removed_requests, "keep-removed-requests"},
    {plant::tell_nobody, "tell-nobody"},
    {plant::trust_lease, "trust-lease"},
    {plant::stop_voids_lease, "stop-voids-lease"},
    {plant::storage_for_death, "storage-for-death"},
    {plant::forget_shut_out, "forget-shut-out"},
    {plant::watchdog_for_death, "watchdog-for-death"},
    {plant::fence_each_other, "fence-each-other"},
    {plant::witness_looks, "witness-looks"},
    {plant::forget_lost_starts, "forget-lost-starts"},
    {plant::keep_outdated_failures, "keep-outdated-failures"},
    {plant::forget_operator_changes, "forget-operator-changes"},
    {plant::trust_wrong_plug, "trust-wrong-plug"},
    {plant::trust_swapped_plug, "trust-swapped-plug"},
    {plant::forget_power_on, "forget-power-on"},
});

void spoil_operations(transaction& t, const std::set<plant>& planted); // operation_plants.cpp

class plants {
public:
  plants() = default;
  explicit plants(const std::set<std::string>& names);
  [[nodiscard]] bool none() const { return set_.empty(); }

  void after(state& s, const command::command& c, applied& done) const;

private:
  [[nodiscard]] bool has(plant p) const { return set_.contains(p); }
  std::set<plant> set_;
};

} // namespace troupe::cluster
