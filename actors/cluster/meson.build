# Cluster state and apply(): the safety kernel.
cluster_core_lib = static_library('cluster_core',
  'ledger/log_history.cpp',
  'state.cpp', 'state_codec.cpp', 'rules/reprobe.cpp', 'holdings.cpp', 'left_over.cpp', 'ledger/front_desk.cpp', 'ledger/wishes.cpp', 'ledger/proposer.cpp', 'ledger/arrivals.cpp', 'rules/soundness.cpp',
  'rules/apply.cpp', 'ledger/fold.cpp', 'ledger/new_lineage.cpp', 'rules/unreadable.cpp', 'attributes.cpp', 'conditions.cpp', 'guests.cpp', 'health.cpp', 'kept_news.cpp', 'device_reach.cpp', 'rules/migration.cpp', 'ledger/status_view.cpp', 'rules/plants.cpp',
  'rules/rules_membership.cpp', 'rules/rules_config.cpp', 'rules/rules_acts.cpp', 'rules/rules_reports.cpp', 'rules/rules_failures.cpp', 'rules/rules_fencing.cpp', 'rules/rules_leases.cpp', 'rules/rules_denied.cpp',
  'rules/rules_attributes.cpp', 'rules/rules_calendars.cpp', 'rules/rules_maintenance.cpp', 'rules/rules_notices.cpp', 'rules/rules_orders.cpp', 'rules/rules_versions.cpp', 'ledger/cluster_clock.cpp', 'ledger/calendar_watch.cpp',
  'rules/lease_coverage.cpp', 'rules/rules_locks.cpp', 'rules/rules_storage.cpp', 'storage_access.cpp', 'fence_conflicts.cpp', 'power_cycle.cpp',
  include_directories: root_inc, dependencies: [console_codec_dep, consensus_values_dep, exit_codes_dep])
cluster_core_dep = declare_dependency(link_with: cluster_core_lib, include_directories: root_inc,
  dependencies: [console_codec_dep, consensus_values_dep, exit_codes_dep])

actor_sources += files('ledger/ledger.cpp', 'ledger/ledger_apply.cpp', 'ledger/ledger_calendars.cpp', 'ledger/ledger_leader.cpp', 'ledger/ledger_orders.cpp')

unit_tests += [['cluster',
  files('ledger/arrivals.test.cpp', 'attributes.test.cpp', 'ledger/calendar_watch.test.cpp', 'ledger/cluster_clock.test.cpp',
    'testing/failures.test.cpp', 'ledger/front_desk.test.cpp', 'testing/golden.test.cpp', 'testing/kernel.test.cpp', 'testing/kernel_fencing.test.cpp',
    'testing/leases.test.cpp', 'testing/maintenance.test.cpp', 'testing/migration.test.cpp', 'testing/one_node.test.cpp', 'testing/orders.test.cpp',
    'ledger/proposer.test.cpp', 'testing/refusals.test.cpp', 'state.test.cpp', 'storage_access.test.cpp', 'testing/versions.test.cpp',
    'ledger/wishes.test.cpp', 'testing/witness.test.cpp'),
  [cluster_core_dep]]]
