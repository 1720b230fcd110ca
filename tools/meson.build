# One directory for each shipped program, and the libraries they share. bin/ links the programs into build/bin.
subdir('version')
subdir('pacemaker')
subdir('keepalived')
subdir('client')
subdir('troupe')
subdir('metrics')
subdir('web')
subdir('agent_commands')
subdir('fence_sbd')
subdir('run_command')
subdir('migrate')
subdir('sim')
subdir('trouped')

unit_tests += [['tools', files('troupe/compat/level_9/leave_check.test.cpp', 'troupe/compat/level_9/removal_steps.test.cpp')]]
