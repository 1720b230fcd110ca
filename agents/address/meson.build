# env.addresses for Linux.
address_host_lib = static_library('address_host',
    'announcer.cpp',
    'firewall.cpp',
    'gate_rules.cpp',
    'gate_tables.cpp',
    'interfaces.cpp',
    'ip_address.cpp',
    'link_watch.cpp',
    'linux_host.cpp',
    'machine.cpp',
    'netlink.cpp',
    'nft_batch.cpp',
    'nft_rule.cpp',
  include_directories: root_inc, dependencies: [config_values_dep, loop_dep, mnl_dep])
address_host_dep = declare_dependency(link_with: address_host_lib, include_directories: root_inc,
  dependencies: [config_values_dep, loop_dep])

unit_tests += [['address', files('addresses.test.cpp', 'gate_rules.test.cpp', 'gates.test.cpp'), [address_host_dep]]]
