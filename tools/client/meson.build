# What troupe, troupe-web and troupe-metrics share.

# What programs say of their own command lines: manual pages, completion.
manual_sources = files('manual/command_line.cpp', 'manual/man_page.cpp')

client_sources += files(
  'views/forecast/agent_times.cpp',
  'views/availability.cpp',
  'views/claim_text.cpp',
  'views/colours.cpp',
  'views/config_text.cpp',
  'views/forecast/danger_text.cpp',
  'views/event_json.cpp',
  'views/facts_text.cpp',
  'views/outages.cpp',
  'views/names.cpp',
  'views/forecast/plan_text.cpp',
  'views/refusal_text.cpp',
  'views/forecast/rehearsal.cpp',
  'views/forecast/rehearsal_text.cpp',
  'views/operation_text.cpp',
  'views/status/services_text.cpp',
  'views/status/status_json.cpp',
  'views/show.cpp',
  'views/since.cpp',
  'views/status/silence.cpp',
  'views/status/status_findings.cpp',
  'views/status/status_text.cpp',
  'views/status/survival.cpp',
  'views/view.cpp',
  'views/why_text.cpp',
  'child_process.cpp',
  'ssh.cpp',
  'conversation.cpp',
)
operation_sources += files('ask.cpp')
subdir('settle')

unit_tests += [['tools', files('child_process.test.cpp', 'ssh.test.cpp')]]

subdir('screens')

unit_tests += [['tools', files(
  'ask.test.cpp',
  'views/actors_text.test.cpp',
  'views/answer_text.test.cpp',
  'views/availability.test.cpp',
  'views/claim_text.test.cpp',
  'views/config_text.test.cpp',
  'views/forecast/danger_text.test.cpp',
  'views/status/leave_check.test.cpp',
  'views/refusal_text.test.cpp',
  'views/since.test.cpp',
  'views/forecast/rehearsal.test.cpp',
  'views/status/silence.test.cpp',
  'views/status/pair_status.test.cpp',
  'views/status/problems.test.cpp',
  'views/status/rare_findings.test.cpp',
  'views/status/status_findings.test.cpp',
  'views/status/status_json.test.cpp',
  'views/status/status_text.test.cpp',
  'views/status/replicas.test.cpp',
  'views/status/sites.test.cpp',
  'views/status/survival.test.cpp',
  'views/versions_text.test.cpp',
  'views/view.test.cpp',
  'views/vouch_text.test.cpp',
)]]
