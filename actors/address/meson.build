# The agent troupe:address and its lease.
core_sources += files('grantor.cpp', 'holder.cpp', 'holder_calls.cpp', 'holder_upkeep.cpp', 'renewal.cpp')
actor_sources += files('keeper.cpp')

unit_tests += [['resource', files('grantor.test.cpp', 'holder.test.cpp')]]
