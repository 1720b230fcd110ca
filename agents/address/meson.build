# env.addresses for Linux.
host_sources += files(
  'announcer.cpp',
  'firewall.cpp',
  'frames.cpp',
  'gate_rules.cpp',
  'gate_tables.cpp',
  'interfaces.cpp',
  'ip_address.cpp',
  'link_watch.cpp',
  'linux_host.cpp',
  'machine.cpp',
  'neighbour_inquiry.cpp',
  'neighbour_reply.cpp',
  'neighbours.cpp',
  'netlink.cpp',
  'nft_batch.cpp',
  'nft_rule.cpp',
  'packet_timer.cpp',
)

unit_tests += [['agents', files('addresses.test.cpp', 'gate_rules.test.cpp', 'gates.test.cpp',
                                'neighbours.test.cpp', 'saved_rulesets.test.cpp')]]
