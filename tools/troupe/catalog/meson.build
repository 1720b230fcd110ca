# troupe agent, resource, address, device, drill and debug-start.
catalog_lib = static_library('catalog',
    'address_command.cpp',
    'advice.cpp',
    'agent_command.cpp',
    'check_client.cpp',
    'debug_start_command.cpp',
    'device_command.cpp',
    'drill.cpp',
    'drill_command.cpp',
    'installed_agents.cpp',
    'resource_command.cpp',
    'section_change.cpp',
  include_directories: root_inc, dependencies: [agents_dep, conf_dep, conf_secrets_dep, cli11_dep, json_dep, fmt_dep],
  override_options: ['unity_size=20'])
catalog_dep = declare_dependency(link_with: catalog_lib)
