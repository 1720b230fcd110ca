# The commands by which agents speak to us: one program, called by many names (bin/meson.build makes them).
agent_commands_lib = static_library('agent_commands',
    'arguments.cpp',
    'attribute_order.cpp',
    'cib_text.cpp',
    'cluster_text.cpp',
    'drbd_peers.cpp',
    'orders.cpp',
    'resource_text.cpp',
  include_directories: root_inc, dependencies: [agents_dep, console_codec_dep, conf_words_dep, pugixml_dep, fmt_dep])
agent_commands_dep = declare_dependency(link_with: agent_commands_lib, include_directories: root_inc,
  dependencies: [agents_dep, console_codec_dep, conf_words_dep, fmt_dep])
programs += {'troupe-agent-commands': [
  files('commands.cpp', 'drbd_handlers.cpp', 'main.cpp', 'monitor.cpp', '../client/ask.cpp'), [agent_commands_dep, console_codec_dep]]}

unit_tests += [['tools', files('agent_commands.test.cpp', 'calls.test.cpp', 'drbd_peers.test.cpp'),
  [agent_commands_dep]]]
