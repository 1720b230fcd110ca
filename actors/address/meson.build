# The agent troupe:address and its lease.
core_sources += files('grantor.cpp', 'holder.cpp', 'holder_calls.cpp', 'holder_orders.cpp', 'holder_upkeep.cpp',
  'pair_view.cpp', 'peer_claims.cpp', 'renewal.cpp', 'saved_gaps.cpp', 'stand_in.cpp', 'stand_in_reports.cpp')
actor_sources += files('keeper.cpp', 'keeper_gaps.cpp', 'keeper_pair.cpp')

unit_tests += [['resource', files('grantor.test.cpp', 'holder.test.cpp', 'stand_in.test.cpp')]]

# Hooks.
core_sources += files('hook_call.cpp', 'hook_queue.cpp', 'hook_records.cpp', 'hook_states.cpp', 'hook_subjects.cpp')
actor_sources += files('hooks.cpp')
unit_tests += [['resource', files('hook_call.test.cpp', 'hook_queue.test.cpp', 'hook_states.test.cpp')]]
