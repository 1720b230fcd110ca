# The cluster's side of `troupe join`.
core_sources += files('admission.cpp')
console_sources += files('sponsor.cpp')
unit_tests += [['console', files('admission.test.cpp')]]
