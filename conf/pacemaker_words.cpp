#include "conf/pacemaker_words.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::conf {

namespace {

constexpr auto property = pacemaker_word::kind::property;
constexpr auto node_attribute = pacemaker_word::kind::node_attribute;
constexpr auto key = pacemaker_word::kind::key;
constexpr bool carried_out = true, not_carried_out = false;

constexpr auto guarded = "add \"watchdog\" to accepts in [resource.NAME], and [watchdog] to each node.toml";
constexpr auto majority = "no delay is needed: the side with quorum fences, and in an even split the side with more "
                          "resources";
constexpr auto health = "health = { red = \"-infinity\", yellow = 0, green = 0, base = 0 } in [cluster]";
constexpr auto bounded = "each node limits its concurrent operations automatically";
constexpr auto kept = "`troupe history` shows events, and `troupe why` explains decisions";
constexpr auto derived = "tolerate in [cluster], from which all timers derive; see `troupe timers`";
constexpr auto remote = "a [node.NAME] with its addresses, and light = true or runs-in = \"MACHINE\"";
constexpr auto utilization = "capacity = { cpu = 16 } in [node.NAME], uses = { cpu = 4 } in [resource.NAME]";
constexpr auto alerts = "[alert.NAME]";
constexpr auto agent = "agent = \"ocf:PROVIDER:TYPE\" in [resource.NAME]";
constexpr auto operations = "monitor = { interval = \"10s\", timeout = \"20s\" } and start = { timeout = \"60s\" } "
                            "in [resource.NAME]; likewise stop, promote and demote";
constexpr auto meta = "target, managed, priority, stickiness and similar keys directly in [resource.NAME]";
constexpr auto promotable = "promotable = { max = 1 } in [resource.NAME], outside clone";
constexpr auto device_timeout = "timeout (one call) and budget (one attempt) in [fence.NAME]";

constexpr pacemaker_word words[] = {
    // --- the cluster's options ---
    {property, "cluster-name", carried_out, "name = \"NAME\" in [cluster]"},
    {property, "no-quorum-policy", carried_out, "no-quorum = \"stop\" or \"freeze\" in [cluster]"},
    {property, "stonith-enabled", carried_out,
     "a [fence.NAME] for each fence device, or fencing = \"off\" in [cluster]"},
    {property, "fencing-enabled", carried_out,
     "a [fence.NAME] for each fence device, or fencing = \"off\" in [cluster]"},
    {property, "fencing-action", carried_out, "action = \"reboot\" or \"off\" in [fence.NAME]"},
    {property, "fencing-timeout", carried_out, device_timeout},
    {property, "fencing-max-attempts", carried_out, "retries in [fence.NAME]"},
    {property, "stonith-action", carried_out, "action = \"reboot\" or \"off\" in [fence.NAME]"},
    {property, "stonith-timeout", carried_out, device_timeout},
    {property, "stonith-max-attempts", carried_out, "retries in [fence.NAME]"},
    {property, "maintenance-mode", carried_out, "`troupe maintenance on`, `troupe maintenance off`"},
    {property, "stop-all-resources", carried_out, "`troupe stop NAME` for each resource"},
    {property, "default-resource-stickiness", carried_out, "stickiness in [cluster]"},
    {property, "is-managed-default", carried_out,
     "managed = false in each [resource.NAME], or `troupe maintenance on`"},
    {property, "dc-deadtime", carried_out, derived},
    {property, "election-timeout", carried_out, derived},
    {property, "cluster-delay", carried_out, derived},
    {property, "symmetric-cluster", not_carried_out,
     "a node is allowed unless a [[location]] with score = \"-infinity\" forbids it"},
    {property, "start-failure-is-fatal", not_carried_out,
     "a failed start is retried on the node with the fewest failed starts"},
    {property, "placement-strategy", carried_out, "placement = \"spread\", \"balanced\" or \"packed\" in [cluster]"},
    {property, "node-health-strategy", carried_out, health},
    {property, "node-health-base", carried_out, health},
    {property, "node-health-green", carried_out, health},
    {property, "node-health-yellow", carried_out, health},
    {property, "node-health-red", carried_out, health},
    {property, "shutdown-lock", carried_out, "shutdown-lock = \"30m\" in [cluster]"},
    {property, "shutdown-lock-limit", carried_out, "shutdown-lock = \"30m\" in [cluster]"},
    {property, "startup-fencing", not_carried_out, "a node that was never seen is not assumed to be off"},
    {property, "enable-startup-probes", not_carried_out, "resources are probed unless a [[location]] has look = false"},
    {property, "concurrent-fencing", not_carried_out, "nodes are always fenced in parallel"},
    {property, "priority-fencing-delay", not_carried_out, majority},
    {property, "fence-reaction", not_carried_out,
     "a node that learns that it was fenced stops its resources and rejoins"},
    {property, "fencing-reaction", not_carried_out,
     "a node that learns that it was fenced stops its resources and rejoins"},
    {property, "fencing-watchdog-timeout", not_carried_out, guarded},
    {property, "stonith-watchdog-timeout", not_carried_out, guarded},
    {property, "have-watchdog", not_carried_out, guarded},
    {property, "stop-orphan-resources", carried_out, "on-removal = \"release\" in [cluster]"},
    {property, "stop-removed-resources", carried_out, "on-removal = \"release\" in [cluster]"},
    {property, "stop-orphan-actions", not_carried_out, "a monitor that is no longer configured ends"},
    {property, "cluster-recheck-interval", not_carried_out, "time-based rules are evaluated exactly when they are due"},
    {property, "batch-limit", not_carried_out, bounded},
    {property, "migration-limit", not_carried_out, bounded},
    {property, "node-action-limit", not_carried_out, bounded},
    {property, "load-threshold", not_carried_out, bounded},
    {property, "enable-acl", carried_out, "[access]"},
    {property, "pe-error-series-max", not_carried_out, kept},
    {property, "pe-warn-series-max", not_carried_out, kept},
    {property, "pe-input-series-max", not_carried_out, kept},
    // --- attributes of nodes ---
    {node_attribute, "standby", carried_out, "`troupe standby NODE`, `troupe unstandby NODE`"},
    {node_attribute, "maintenance", carried_out, "`troupe maintenance on NODE`, `troupe maintenance off NODE`"},
    {node_attribute, "terminate", carried_out, "`troupe fence NODE`"},
    // --- keys: of a resource ---
    {key, "target-role", carried_out, "target = \"started\", \"stopped\" or \"promoted\" in [resource.NAME]"},
    {key, "is-managed", carried_out, "managed = true or false in [resource.NAME]"},
    {key, "resource-stickiness", carried_out, "stickiness in [resource.NAME], or for all in [cluster]"},
    {key, "migration-threshold", carried_out, "failure-threshold in [resource.NAME]"},
    {key, "class", carried_out, agent},
    {key, "provider", carried_out, agent},
    {key, "type", carried_out, agent},
    {key, "op", carried_out, operations},
    {key, "operations", carried_out, operations},
    {key, "instance-attributes", carried_out, "params = { NAME = \"VALUE\" } in [resource.NAME]"},
    {key, "meta", carried_out, meta},
    {key, "meta-attributes", carried_out, meta},
    {key, "on-fail", carried_out,
     "monitor = { on-fail = \"fence\" } in [resource.NAME]; likewise start, stop, promote and demote"},
    {key, "start-delay", not_carried_out, "a monitor begins when the start has ended"},
    {key, "interval-origin", not_carried_out, "a monitor begins when the start has ended"},
    {key, "record-pending", not_carried_out, "`troupe status` always shows operations in progress"},
    {key, "OCF-CHECK-LEVEL", carried_out, "monitor = { depth = N } in [resource.NAME]"},
    {key, "requires", not_carried_out,
     "accepts in [resource.NAME] selects the proofs of fencing that a failover "
     "needs"},
    {key, "multiple-active", carried_out, "on-twice in [resource.NAME]"},
    {key, "allow-migrate", carried_out, "migrate = {} in [resource.NAME]"},
    {key, "allow-unhealthy-nodes", carried_out, "any-health = true in [resource.NAME]"},
    {key, "restart-type", not_carried_out, "resources that are ordered after a restarted resource restart too"},
    {key, "critical", carried_out, "critical = false in [resource.NAME]"},
    {key, "utilization", carried_out, utilization},
    {key, "template", not_carried_out, "define each resource in full"},
    {key, "remote-node", carried_out, remote},
    {key, "remote-addr", carried_out, remote},
    {key, "remote-port", carried_out, remote},
    {key, "bundle", carried_out, "agent = \"ocf:troupe:container\" in [resource.NAME]"},
    // --- of a clone ---
    {key, "clone-max", carried_out, "clone = { max = N }"},
    {key, "clone-node-max", carried_out, "clone = { node-max = N }"},
    {key, "interleave", carried_out, "clone = { interleave = true }"},
    {key, "ordered", carried_out, "clone = { ordered = true }"},
    {key, "notify", carried_out, "clone = { notify = true }"},
    {key, "promotable", carried_out, promotable},
    {key, "master", carried_out, promotable},
    {key, "ms", carried_out, promotable},
    {key, "promoted-max", carried_out, "promotable = { max = N }"},
    {key, "master-max", carried_out, "promotable = { max = N }"},
    {key, "promoted-node-max", carried_out, "promotable = { node-max = N }"},
    {key, "master-node-max", carried_out, "promotable = { node-max = N }"},
    {key, "globally-unique", carried_out, "clone = { max = N, numbered = true }"},
    {key, "clone-min", carried_out, "at-least = N in [[order]]"},
    // --- of constraints ---
    {key, "rsc", carried_out, "resource = \"NAME\""},
    {key, "with-rsc", carried_out, "with = \"NAME\" in [[colocation]]"},
    {key, "rsc-role", carried_out, "resource = { promoted = \"NAME\" } in [[colocation]]"},
    {key, "with-rsc-role", carried_out, "with = { promoted = \"NAME\" } in [[colocation]]"},
    {key, "first-action", carried_out, "first = { promote = \"NAME\" } in [[order]]"},
    {key, "then-action", carried_out, "then = { promote = \"NAME\" } in [[order]]"},
    {key, "id", carried_out, "the section name, as in [resource.NAME]; constraints have no names"},
    {key, "description", carried_out, "a comment that starts with '#'"},
    {key, "rule", carried_out, "where = \"pingd > 0\" in [[location]]"},
    {key, "expression", carried_out, "where = \"pingd > 0\" in [[location]]"},
    {key, "score-attribute", carried_out, "score = { attribute = \"pingd\" } in [[location]]"},
    {key, "resource-discovery", carried_out, "look = false in a [[location]] with score = \"-infinity\""},
    {key, "node-attribute", carried_out, "by = \"NAME\" in [[colocation]]"},
    {key, "influence", carried_out, "influence = false in [[colocation]]"},
    {key, "require-all", carried_out, "or = [\"NAME\"] or at-least = N in [[order]]"},
    {key, "sequential", not_carried_out, "use a group, or an [[order]] or [[colocation]] for each pair"},
    {key, "resource-set", not_carried_out, "use an [[order]] or [[colocation]] for each pair"},
    {key, "tag", not_carried_out, "list the resources individually"},
    {key, "tags", not_carried_out, "list the resources individually"},
    {key, "rsc-ticket", carried_out, "[[ticket]]"},
    {key, "loss-policy", carried_out, "on-loss in [[ticket]]"},
    // --- tables ---
    {key, "primitive", carried_out, "[resource.NAME]"},
    {key, "property", carried_out, "[cluster]"},
    {key, "crm-config", carried_out, "[cluster]"},
    {key, "rsc-location", carried_out, "[[location]]"},
    {key, "rsc-colocation", carried_out, "[[colocation]]"},
    {key, "rsc-order", carried_out, "[[order]]"},
    {key, "stonith", carried_out, "[fence.NAME]"},
    {key, "fencing-topology", carried_out, "level = N in [fence.NAME]"},
    {key, "fencing-level", carried_out, "level = N in [fence.NAME]"},
    {key, "rsc-defaults", not_carried_out,
     "set the keys in each [resource.NAME]; the default stickiness is in "
     "[cluster]"},
    {key, "op-defaults", not_carried_out, "set the keys in each [resource.NAME]"},
    {key, "acls", carried_out, "[access]"},
    {key, "alerts", carried_out, alerts},
    {key, "alert", carried_out, alerts},
    // --- of a fence device ---
    {key, "pcmk-host-list", carried_out, "targets = [\"NODE\"] in [fence.NAME]"},
    {key, "pcmk-host-map", carried_out, "plugs = { NODE = \"PLUG\" } in [fence.NAME]"},
    {key, "pcmk-reboot-action", carried_out, "action = \"reboot\" or \"off\" in [fence.NAME]"},
    {key, "pcmk-off-action", carried_out, "action = \"reboot\" or \"off\" in [fence.NAME]"},
    {key, "pcmk-reboot-timeout", carried_out, device_timeout},
    {key, "pcmk-off-timeout", carried_out, device_timeout},
    {key, "pcmk-monitor-timeout", carried_out, device_timeout},
    {key, "pcmk-reboot-retries", carried_out, "retries in [fence.NAME]"},
    {key, "pcmk-off-retries", carried_out, "retries in [fence.NAME]"},
    {key, "pcmk-host-check", not_carried_out, "targets in [fence.NAME] names the nodes"},
    {key, "pcmk-delay-max", not_carried_out, majority},
    {key, "pcmk-delay-base", not_carried_out, majority},
};

char plain(char c) {
  return c == '_' ? '-' : c;
}

} // namespace

const pacemaker_word* find_pacemaker_word(std::string_view written) {
  auto same = [](char a, char b) { return plain(a) == b; };
  auto* found = std::find_if(std::begin(words), std::end(words), [&](auto& w) {
    return std::equal(written.begin(), written.end(), w.name.begin(), w.name.end(), same);
  });
  return found == std::end(words) ? nullptr : found;
}

} // namespace troupe::conf
