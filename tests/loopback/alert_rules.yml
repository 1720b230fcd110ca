# What the rules say of made-up series: `promtool test rules` (tests/loopback/metrics.py runs it).
rule_files: [../conf/prometheus/troupe.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series: # both nodes tell that n2 is away
      - {series: 'ha_cluster_pacemaker_nodes{instance="a",node="n2",status="online",type="member"}', values: '1 0x20'}
      - {series: 'ha_cluster_pacemaker_nodes{instance="b",node="n2",status="online",type="member"}', values: '1 0x20'}
      - {series: 'ha_cluster_pacemaker_nodes{instance="a",node="n2",status="expected_up",type="member"}', values: '1x21'}
      - {series: 'ha_cluster_pacemaker_nodes{instance="b",node="n2",status="expected_up",type="member"}', values: '1x21'}
    alert_rule_test:
      - {eval_time: 2m, alertname: TroupeNodeOffline}
      - eval_time: 5m
        alertname: TroupeNodeOffline
        exp_alerts: # once, and not once a node
          - exp_labels: {severity: critical, node: n2, status: online, type: member}
            exp_annotations:
              summary: Node n2 is offline
              runbook: /usr/share/doc/troupe/OPERATING.md#a-node-does-not-join
  - interval: 1m
    input_series: # it left in order: nobody is woken
      - {series: 'ha_cluster_pacemaker_nodes{instance="a",node="n3",status="online",type="member"}', values: '0x20'}
      - {series: 'ha_cluster_pacemaker_nodes{instance="a",node="n3",status="expected_up",type="member"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: TroupeNodeOffline}
  - interval: 1m
    input_series:
      - {series: 'troupe_fence_device_usable{instance="a",device="power",node="n1"}', values: '0x20'}
      - {series: 'troupe_service_as_wanted{instance="a",resource="db"}', values: '0x3 1x20'}
    alert_rule_test:
      - {eval_time: 15m, alertname: TroupeServiceNotAsWanted} # it was mended in time
      - eval_time: 15m
        alertname: TroupeFencingDegraded
        exp_alerts:
          - exp_labels: {severity: warning, device: power, node: n1}
            exp_annotations:
              summary: Fence device power cannot be used from n1
              runbook: /usr/share/doc/troupe/OPERATING.md#fencing-fails
  - interval: 1m
    input_series:
      - {series: 'troupe_node_rests{instance="a",node="n2"}', values: '0 1x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: TroupeNodeRests
        exp_alerts:
          - exp_labels: {severity: warning, node: n2}
            exp_annotations:
              summary: "n2 was lost three times within an hour: services keep off it"
              runbook: /usr/share/doc/troupe/OPERATING.md#read-status
  - interval: 1m
    input_series: # nobody tells anything any more; the other target is none of ours
      - {series: 'troupe_up{instance="a",job="shop"}', values: '1 1 stale'}
      - {series: 'up{instance="a",job="shop"}', values: '1 1 0x60'}
      - {series: 'up{instance="z",job="printers"}', values: '0x62'}
    alert_rule_test:
      - eval_time: 50m
        alertname: TroupeExporterAway
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, job: shop}
            exp_annotations:
              summary: "a gives no metrics: its machine or its troupe-metrics is down"
              runbook: /usr/share/doc/troupe/OPERATING.md#prometheus
