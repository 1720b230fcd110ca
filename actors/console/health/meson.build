# Health: findings and problems from the lists of a status; pure. Clients link it too.
status_sources += files(
  'assessment.cpp',
  'dependents.cpp',
  'fencing_findings.cpp',
  'failure_tally.cpp',
  'local_findings.cpp',
  'node_findings.cpp',
  'problems.cpp',
  'quorum.cpp',
  'request_results.cpp',
  'resource_text.cpp',
  'settled.cpp',
  'site_steps.cpp',
  'sites.cpp',
  'status_answer.cpp',
)

unit_tests += [['console', files(
  'dependents.test.cpp',
  'settled.test.cpp',
  'site_steps.test.cpp',
  'status_answer.test.cpp',
)]]
