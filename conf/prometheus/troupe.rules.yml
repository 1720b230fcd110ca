# The usual alerts of a Troupe cluster. In prometheus.yml:
#   rule_files: ["/usr/share/troupe/prometheus/troupe.rules.yml"]
# Every node tells of the whole cluster, so an alert comes once, and not once a node. Give each cluster a job of its own.
groups:
  - name: troupe
    rules:
      - alert: TroupeDaemonAway
        expr: >-
          troupe_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The daemon of {{ $labels.instance }} does not answer"
          runbook: "/usr/share/doc/troupe/OPERATING.md#a-node-does-not-join"
      - alert: TroupeExporterAway
        expr: >-
          up == 0 and on (job, instance) count_over_time(troupe_up[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} gives no metrics: its machine or its troupe-metrics is down"
          runbook: "/usr/share/doc/troupe/OPERATING.md#prometheus"
      - alert: TroupeNoLeader
        expr: >-
          ha_cluster_corosync_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears no leader: nothing is started, moved or recovered"
          runbook: "/usr/share/doc/troupe/OPERATING.md#quorum-is-lost"
      - alert: TroupeDamage
        expr: >-
          max without (instance) (troupe_findings{severity="danger"}) > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "Data or services are being damaged: `troupe status` says which"
          runbook: "/usr/share/doc/troupe/OPERATING.md#a-service-runs-twice"
      - alert: TroupeNodeOffline
        expr: >-
          min without (instance) (ha_cluster_pacemaker_nodes{status="online"}) == 0 and ignoring (status) max without (instance) (ha_cluster_pacemaker_nodes{status="expected_up"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is offline"
          runbook: "/usr/share/doc/troupe/OPERATING.md#a-node-does-not-join"
      - alert: TroupeNodeUnclean
        expr: >-
          max without (instance) (ha_cluster_pacemaker_nodes{status="unclean"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is not proved dead: what ran there waits"
          runbook: "/usr/share/doc/troupe/OPERATING.md#fencing-fails"
      - alert: TroupeFencingAbsent
        expr: >-
          max without (instance) (ha_cluster_pacemaker_stonith_enabled) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No fence device is configured, or fencing is off"
          runbook: "/usr/share/doc/troupe/OPERATING.md#fencing-fails"
      - alert: TroupeFencingDegraded
        expr: >-
          min without (instance) (troupe_fence_device_usable) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Fence device {{ $labels.device }} cannot be used from {{ $labels.node }}"
          runbook: "/usr/share/doc/troupe/OPERATING.md#fencing-fails"
      - alert: TroupeServiceFailed
        expr: >-
          max without (instance) (ha_cluster_pacemaker_resources{status="failed"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Service {{ $labels.resource }} has failed on {{ $labels.node }}"
          runbook: "/usr/share/doc/troupe/OPERATING.md#a-service-keeps-failing"
      - alert: TroupeServiceNotAsWanted
        expr: >-
          min without (instance) (troupe_service_as_wanted) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Service {{ $labels.resource }} is not where or as it is wanted: `troupe why {{ $labels.resource }}`"
          runbook: "/usr/share/doc/troupe/OPERATING.md#a-service-keeps-failing"
      - alert: TroupeWeak
        expr: >-
          max without (instance) (troupe_findings{severity="pending"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Something is pending for half an hour: `troupe status` says what, and the way out"
          runbook: "/usr/share/doc/troupe/OPERATING.md#read-status"
      - alert: TroupeNodeRests
        expr: >-
          max without (instance) (troupe_node_rests) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} was lost three times within an hour: services keep off it"
          runbook: "/usr/share/doc/troupe/OPERATING.md#read-status"
      - alert: TroupeInMaintenance
        expr: >-
          max without (instance) (ha_cluster_pacemaker_maintenance_mode_enabled) == 1 or max without (instance) (ha_cluster_pacemaker_nodes{status="maintenance"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Maintenance lasts for an hour: nothing is recovered meanwhile"
          runbook: "/usr/share/doc/troupe/OPERATING.md#maintenance-and-upgrades"
      - alert: TroupeNodeInStandby
        expr: >-
          max without (instance) (ha_cluster_pacemaker_nodes{status="standby"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is on standby for an hour"
          runbook: "/usr/share/doc/troupe/OPERATING.md#maintenance-and-upgrades"
      - alert: TroupeServiceUnmanaged
        expr: >-
          max without (instance) (ha_cluster_pacemaker_resources{managed="false",status="active"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Service {{ $labels.resource }} is not managed: nobody recovers it"
          runbook: "/usr/share/doc/troupe/OPERATING.md#maintenance-and-upgrades"
      - alert: TroupeServiceStoppedByOrder
        expr: >-
          max without (instance) (troupe_directive{kind="target role"}) == 1
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "An order stands for {{ $labels.subject }}: it is started or stopped whatever the configuration says"
          runbook: "/usr/share/doc/troupe/OPERATING.md#commands"
