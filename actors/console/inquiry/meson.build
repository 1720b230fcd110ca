# What an operator asks and takes thinking: the answers (pure), and the actor that works them out.
inquiry_core_lib = static_library('inquiry_core', 'causes.cpp', 'cleanup_orders.cpp', 'departures.cpp', 'fence_order.cpp', 'new_faults.cpp', 'own_knowledge.cpp', 'plan_view.cpp',
  'postgresql.cpp', 'positions.cpp', 'services.cpp', 'unreadable_secrets.cpp', 'versions.cpp', 'weakness.cpp', 'why.cpp', 'storage_view.cpp',
  'stall_findings.cpp',
  include_directories: root_inc, dependencies: [supervisor_core_dep, conf_difference_dep, conf_sealed_dep, console_codec_dep, fmt_dep])
inquiry_core_dep = declare_dependency(link_with: inquiry_core_lib, include_directories: root_inc,
  dependencies: [supervisor_core_dep, conf_difference_dep, conf_sealed_dep, console_codec_dep, fmt_dep])
actor_sources += files('inquiry.cpp')

unit_tests += [['console',
  files('causes.test.cpp', 'cleanup_orders.test.cpp', 'departures.test.cpp', 'fence_order.test.cpp',
    'new_faults.test.cpp', 'own_knowledge.test.cpp', 'plan_view.test.cpp', 'positions.test.cpp', 'postgresql.test.cpp',
    'services.test.cpp', 'unreadable_secrets.test.cpp', 'versions.test.cpp', 'weakness.test.cpp', 'why.test.cpp'),
  [inquiry_core_dep, history_core_dep]]]
