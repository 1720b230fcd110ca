# The replicated log. consensus_core: pure, no CAF; consensus: the replica's actor.
subdir('journal')

consensus_core_lib = static_library('consensus_core',
    'boot_wait.cpp',
    'forks/fork_check.cpp',
    'forks/fork_resolution.cpp',
    'acceptor.cpp',
    'calendars.cpp',
    'campaign.cpp',
    'catch_up.cpp',
    'compact_ticks.cpp',
    'configuration.cpp',
    'contacts.cpp',
    'electorate.cpp',
    'leader_watch.cpp',
    'proposals.cpp',
    'quorum_watch.cpp',
    'records.cpp',
    'replica.cpp',
    'replica_election.cpp',
    'replica_follower.cpp',
    'replica_leader.cpp',
    'replica_log.cpp',
    'restricted.cpp',
    'sync_gate.cpp',
    'store.cpp',
    'tie.cpp',
    'leader_path.cpp',
    'own_progress.cpp',
    'peer_progress.cpp',
    'replica_stalls.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [types_dep, consensus_values_dep, conf_timers_dep, journal_core_dep, trace_dep, fmt_dep])
consensus_core_dep = declare_dependency(link_with: consensus_core_lib, include_directories: root_inc,
  dependencies: [types_dep, consensus_values_dep, conf_timers_dep, journal_core_dep, trace_dep])

# A cluster of replicas for tests; also the actor's tests may use it.
consensus_testing_lib = static_library('consensus_testing', 'testing/cluster.cpp',
  include_directories: root_inc, dependencies: consensus_core_dep)
consensus_testing_dep = declare_dependency(link_with: consensus_testing_lib, include_directories: root_inc,
  dependencies: consensus_core_dep)

actor_sources += files('forks/fork_guard.cpp', 'replica_actor.cpp')
actor_tests += files('compact_ticks.test.cpp', 'replica_actor.test.cpp')

unit_tests += [['consensus',
  files(
    'forks/forks.test.cpp',
    'calendars.test.cpp',
    'testing/elections.test.cpp',
    'replay_contact.test.cpp',
    'replica.test.cpp',
    'testing/restricted.test.cpp',
    'testing/safety.test.cpp',
    'testing/schedule.test.cpp',
    'testing/stalls.test.cpp',
    'testing/quorum_watch.test.cpp',
    'testing/ticks.test.cpp',
    'tie.test.cpp',
    'testing/tie_schedule.test.cpp'),
  [consensus_testing_dep]]]
