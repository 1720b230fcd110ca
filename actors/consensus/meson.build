# The replicated log.
subdir('journal')

consensus_sources += files(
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
  'log_readers.cpp',
  'proposals.cpp',
  'quorum_watch.cpp',
  'records.cpp',
  'replica.cpp',
  'replica_election.cpp',
  'replica_follower.cpp',
  'replica_leader.cpp',
  'replica_log.cpp',
  'restricted.cpp',
  'snapshot_search.cpp',
  'sync_gate.cpp',
  'store.cpp',
  'tie.cpp',
  'leader_path.cpp',
  'own_progress.cpp',
  'peer_progress.cpp',
  'replica_stalls.cpp',
)
actor_sources += files('forks/fork_guard.cpp', 'replica_actor.cpp')

unit_tests += [['actors', files('compact_ticks.test.cpp', 'replica_actor.test.cpp')]]

unit_tests += [['consensus', files(
  'testing/cluster.cpp',
  'forks/forks.test.cpp',
  'calendars.test.cpp',
  'log_readers.test.cpp',
  'testing/elections.test.cpp',
  'testing/import.test.cpp',
  'replay_contact.test.cpp',
  'replica.test.cpp',
  'testing/restricted.test.cpp',
  'testing/safety.test.cpp',
  'testing/schedule.test.cpp',
  'testing/stalls.test.cpp',
  'testing/quorum_watch.test.cpp',
  'testing/ticks.test.cpp',
  'tie.test.cpp',
  'testing/tie_schedule.test.cpp',
)]]
