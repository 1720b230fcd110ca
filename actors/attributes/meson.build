# Attributes of nodes, as agents read and set them.
core_sources += files('book.cpp', 'dampening.cpp', 'finding_publisher.cpp')
actor_sources += files('attributes.cpp')

unit_tests += [['actors', files('book.test.cpp', 'dampening.test.cpp', 'finding_publisher.test.cpp')]]
