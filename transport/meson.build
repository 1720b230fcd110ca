# How it gets there: identities, handshake, sealed datagrams and streams, the event loop.

transport_sources += files(
  'cookie.cpp',
  'datagram_link.cpp',
  'doorman.cpp',
  'endpoint.cpp',
  'envelope.cpp',
  'handshake.cpp',
  'handshake_messages.cpp',
  'identity.cpp',
  'path_monitor.cpp',
  'path_probe.cpp',
  'peer_addresses.cpp',
  'peer_link.cpp',
  'refusal.cpp',
  'sealed_datagrams.cpp',
  'sealed_stream.cpp',
  'stream_link.cpp',
  'stream_self_test.cpp',
  'switchboard.cpp',
)

subdir('loop')
subdir('enrollment')

unit_tests += [['transport', files(
  'back_off.test.cpp',
  'doorman.test.cpp',
  'endpoint.test.cpp',
  'handshake.test.cpp',
  'sealed.test.cpp',
  'switchboard.test.cpp',
  'testing/switchboard_hostile.test.cpp',
  'testing/switchboard_paths.test.cpp',
  'path_monitor.test.cpp',
  'testing/switchboard_failover.test.cpp',
  'testing/test_world.cpp',
)]]
