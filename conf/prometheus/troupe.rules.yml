# Alerting rules for Troupe. In prometheus.yml:
#   rule_files: ["/usr/share/troupe/prometheus/troupe.rules.yml"]
# Every node reports on the whole cluster, so the rules aggregate over instances. Use one job per cluster.
# Rules on the state of nodes and resources ignore instances without quorum while another instance has quorum.
groups:
  - name: troupe
    rules:
      - alert: TroupeDaemonAway
        expr: >-
          troupe_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "trouped on {{ $labels.instance }} does not respond. Check `systemctl status trouped` there."
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#nodes"
      - alert: TroupeExporterAway
        expr: >-
          up == 0 and on (job, instance) count_over_time(troupe_up[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No metrics from {{ $labels.instance }}. Check the node and its troupe-metrics service."
          runbook: "/usr/share/doc/troupe/docs/reference/metrics.md#alerting-rules"
      - alert: TroupeNoLeader
        expr: >-
          ha_cluster_corosync_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum and cannot start or recover resources. Run `troupe status` there."
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#quorum"
      - alert: TroupeDamage
        expr: >-
          max without (instance) (troupe_findings{severity="danger"}) > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "Risk of data corruption: a resource is active on too many nodes. Run `troupe status` now."
          description: >-
            A resource runs or is promoted on more nodes than its configuration allows (split brain).
            `troupe status` names the resource and the nodes. Make sure that the surplus instance stops, then check the data.
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#resources"
      - alert: TroupeNodeOffline
        expr: >-
          min without (instance) (ha_cluster_pacemaker_nodes{status="online"}
            unless on (job, instance) (ha_cluster_corosync_quorate == 0 and on (job) ha_cluster_corosync_quorate == 1)) == 0
          and ignoring (status) max without (instance) (ha_cluster_pacemaker_nodes{status="expected_up"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is offline"
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#nodes"
      - alert: TroupeNodeUnclean
        expr: >-
          max without (instance) (ha_cluster_pacemaker_nodes{status="unclean"}
            unless on (job, instance) (ha_cluster_corosync_quorate == 0 and on (job) ha_cluster_corosync_quorate == 1)) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is lost and not yet fenced. Its resources are blocked. Run `troupe status`."
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#fencing-and-failed-stops"
      - alert: TroupeFencingAbsent
        expr: >-
          max without (instance) (ha_cluster_pacemaker_stonith_enabled) == 0
          unless max without (instance) (troupe_fails_over_by_lease) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No fence device is configured, or fencing is off"
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#fence-devices-watchdogs-and-secrets"
      - alert: TroupeFencingDegraded
        expr: >-
          min without (instance) (troupe_fence_device_usable
            unless on (job, instance) (ha_cluster_corosync_quorate == 0 and on (job) ha_cluster_corosync_quorate == 1)) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Fence device {{ $labels.device }} cannot be used from {{ $labels.node }}"
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#fence-devices-watchdogs-and-secrets"
      # A failed instance is stopped within moments, so a scrape rarely sees status="failed". The fail count stays.
      - alert: TroupeServiceFailed
        expr: >-
          max without (instance, agent, clone, group, managed, role, status) (
            (ha_cluster_pacemaker_resources{status="failed"} == 1
              or (ha_cluster_pacemaker_fail_count > 0 and ignoring (node) troupe_service_as_wanted == 0)
              or ha_cluster_pacemaker_fail_count - min_over_time(ha_cluster_pacemaker_fail_count[10m]) >= 3)
            unless on (job, instance) (ha_cluster_corosync_quorate == 0 and on (job) ha_cluster_corosync_quorate == 1))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} has failed on {{ $labels.node }}. Run `troupe why {{ $labels.resource }}`."
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#resources"
      - alert: TroupeServiceNotAsWanted
        expr: >-
          min without (instance) (troupe_service_as_wanted
            unless on (job, instance) (ha_cluster_corosync_quorate == 0 and on (job) ha_cluster_corosync_quorate == 1)) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} is not in its target state. Run `troupe why {{ $labels.resource }}`."
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#resources"
      - alert: TroupeWeak
        expr: >-
          max without (instance) (troupe_findings{severity="pending"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has not been healthy for 30 minutes. Run `troupe status`."
          description: >-
            For 30 minutes, `troupe status` has listed a problem or an unfinished action, such as a failed resource, an offline node
            or a broken fence device. Services may still run, but the next failover may fail. `troupe status` names the cause and the fix.
          runbook: "/usr/share/doc/troupe/docs/guide/troubleshoot.md#troubleshoot"
      - alert: TroupeNodeRests
        expr: >-
          max without (instance) (troupe_node_rests) > 0
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is flapping: it was lost three times within an hour. Resources avoid it."
          description: >-
            The node keeps its vote and its current resources, but is the last choice for others until an hour passes without a loss.
            Check its power, network and load. Then run `troupe cleanup --node {{ $labels.node }}` to end the penalty.
          runbook: "/usr/share/doc/troupe/docs/reference/findings.md#nodes"
      - alert: TroupeInMaintenance
        expr: >-
          max without (instance) (ha_cluster_pacemaker_maintenance_mode_enabled) == 1 or max without (instance) (ha_cluster_pacemaker_nodes{status="maintenance"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Maintenance mode has been on for an hour. Failed resources are not recovered."
          runbook: "/usr/share/doc/troupe/docs/reference/metrics.md#alerting-rules"
      - alert: TroupeNodeInStandby
        expr: >-
          max without (instance) (ha_cluster_pacemaker_nodes{status="standby"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has been in standby for an hour"
          runbook: "/usr/share/doc/troupe/docs/reference/metrics.md#alerting-rules"
      - alert: TroupeServiceUnmanaged
        expr: >-
          max without (instance) (ha_cluster_pacemaker_resources{managed="false",status="active"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} is unmanaged and will not be recovered"
          runbook: "/usr/share/doc/troupe/docs/reference/metrics.md#alerting-rules"
      - alert: TroupeServiceStoppedByOrder
        expr: >-
          max without (instance) (troupe_directive{kind="target role"}) == 1
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "A `troupe start` or `troupe stop` request overrides the configuration of {{ $labels.subject }}"
          runbook: "/usr/share/doc/troupe/docs/reference/metrics.md#alerting-rules"
