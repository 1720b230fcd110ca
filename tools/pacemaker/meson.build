# All that knows Pacemaker. Each folder uses only those before it: cib/ reads the text of a CIB and makes the scheduler's input
# of it, facts/ what its status comes to, transition/ what would be done, simulate/ and import/ are the commands.
pacemaker_cib_lib = static_library('pacemaker_cib',
  'cib/read.cpp', 'cib/reading.cpp', 'cib/read_constraints.cpp', 'cib/read_resources.cpp', 'cib/read_status.cpp', 'cib/own_rules.cpp', 'cib/rules.cpp',
  'cib/values.cpp', 'cib/expectation.cpp', 'cib/unreadable.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [types_dep, pugixml_dep, fmt_dep])
pacemaker_cib_dep = declare_dependency(link_with: pacemaker_cib_lib, include_directories: root_inc, dependencies: [types_dep, fmt_dep])

pacemaker_transition_lib = static_library('pacemaker_transition',
  'facts/units.cpp', 'facts/nodes.cpp', 'facts/history.cpp', 'facts/operations.cpp', 'facts/failure_policy.cpp',
  'facts/failure_response.cpp', 'facts/running.cpp', 'facts/migrations.cpp', 'facts/tickets.cpp', 'facts/candidates.cpp',
  'facts/peer_order.cpp',
  'transition/actions.cpp', 'transition/orderings.cpp', 'transition/fencing.cpp', 'transition/remote.cpp', 'transition/marks.cpp',
  'transition/propagate.cpp', 'transition/decide.cpp', 'transition/execute.cpp',
  'transition/transition.cpp', 'transition/records.cpp', 'transition/probes.cpp', 'transition/recurring.cpp',
  'transition/notices.cpp', 'transition/passing.cpp', 'transition/clean_ups.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [scheduler_engine_dep, fmt_dep])
pacemaker_transition_dep = declare_dependency(link_with: pacemaker_transition_lib, include_directories: root_inc,
  dependencies: [scheduler_engine_dep, fmt_dep])

simulate_parts_lib = static_library('simulate_parts',
  'cib/from_cib.cpp', 'cib/import_resources.cpp', 'cib/import_bundles.cpp', 'cib/bundle_parameters.cpp',
  'cib/import_constraints.cpp', 'cib/import_orders.cpp', 'cib/import_references.cpp', 'cib/order_loops.cpp',
  'cib/import_status.cpp', 'cib/import_history.cpp', 'cib/transition_key.cpp', 'cib/digests.cpp',
  'simulate/cib_file.cpp', 'simulate/status_json.cpp', 'simulate/status_text.cpp', 'simulate/plan_text.cpp',
  'simulate/what_if.cpp', 'simulate/why.cpp',
  include_directories: root_inc, dependencies: [pacemaker_transition_dep, pacemaker_cib_dep, nettle_dep, json_dep, fmt_dep])
simulate_parts_dep = declare_dependency(link_with: simulate_parts_lib, include_directories: root_inc,
  dependencies: [pacemaker_transition_dep, pacemaker_cib_dep])

# `troupe import-cib`; and back, for `simulate --config`.
import_cib_lib = static_library('import_cib', 'import/containers.cpp', 'import/corosync.cpp', 'import/draft.cpp', 'import/draft_alerts.cpp', 'import/draft_nodes.cpp', 'import/draft_operations.cpp', 'import/draft_resources.cpp', 'import/draft_constraints.cpp',
  'import/draft_devices.cpp', 'import/draft_storage.cpp', 'import/draft_unsaid.cpp', 'import/draft_locations.cpp', 'import/conditions.cpp', 'import/plugins.cpp', 'import/cluster_toml.cpp', 'import/command.cpp', 'import/cib_of.cpp', 'import/taken_status.cpp',
  include_directories: root_inc, dependencies: [simulate_parts_dep, agents_dep, conf_dep, fmt_dep])
import_cib_dep = declare_dependency(link_with: import_cib_lib, include_directories: root_inc,
  dependencies: [simulate_parts_dep, agents_dep, conf_dep])

simulate_lib = static_library('simulate', 'simulate/command.cpp', include_directories: root_inc,
  dependencies: [import_cib_dep, json_dep, fmt_dep])
simulate_dep = declare_dependency(link_with: simulate_lib, include_directories: root_inc,
  dependencies: import_cib_dep)
simulate_options = files('simulate/options.cpp')
# A program of its own, so that cases are run without the rest of `troupe`.
programs += {'troupe-simulate': [files('simulate/simulate_main.cpp') + simulate_options, [simulate_dep, cli11_dep]]}

unit_tests += [['pacemaker',
  files('cib/cib.test.cpp', 'cib/constraints.test.cpp', 'cib/digests.test.cpp', 'cib/from_cib.test.cpp',
    'cib/order_loops.test.cpp', 'cib/reading.test.cpp', 'cib/unreadable.test.cpp', 'cib/unusable.test.cpp',
    'facts/migrations.test.cpp', 'facts/peer_order.test.cpp', 'import/containers.test.cpp', 'import/corosync.test.cpp',
    'import/devices.test.cpp', 'import/import.test.cpp', 'import/meaning.test.cpp', 'import/nodes.test.cpp',
    'simulate/execution.test.cpp', 'simulate/left_over.test.cpp', 'simulate/simulate.test.cpp',
    'simulate/status_json.test.cpp', 'simulate/why.test.cpp', 'transition/execution.test.cpp',
    'transition/peer_rules.test.cpp', 'transition/properties.test.cpp', 'transition/rules.test.cpp',
    'transition/transition.test.cpp'),
  [pacemaker_cib_dep, pacemaker_transition_dep, simulate_parts_dep, json_dep, import_cib_dep]]]
