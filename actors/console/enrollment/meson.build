# The cluster's side of `troupe join`.
admission_needs = [cluster_core_dep, conf_membership_dep, enrollment_dep, fmt_dep]
admission_lib = static_library('admission', 'admission.cpp', include_directories: root_inc, dependencies: admission_needs)
admission_dep = declare_dependency(link_with: admission_lib, dependencies: admission_needs)
actor_sources += files('sponsor.cpp')
unit_tests += [['membership', files('admission.test.cpp'), [admission_dep]]]
