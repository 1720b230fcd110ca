# Health: findings and problems from the lists of a status; pure. Clients link it too.
health_core_lib = static_library('health_core',
    'assessment.cpp',
    'dependents.cpp',
    'fencing_findings.cpp',
    'local_findings.cpp',
    'node_findings.cpp',
    'problems.cpp',
    'quorum.cpp',
    'request_results.cpp',
    'resource_findings.cpp',
    'resource_text.cpp',
    'settled.cpp',
    'site_steps.cpp',
    'sites.cpp',
    'status_answer.cpp',
  include_directories: root_inc, dependencies: [console_codec_dep, conf_timers_dep, exit_codes_dep])
health_core_dep = declare_dependency(link_with: health_core_lib, include_directories: root_inc,
  dependencies: [console_codec_dep, conf_timers_dep, exit_codes_dep])

unit_tests += [['console', files('dependents.test.cpp', 'settled.test.cpp', 'site_steps.test.cpp',
  'status_answer.test.cpp'), [health_core_dep]]]
