# Who is told of what happens.
core_sources += files('delivery_queue.cpp', 'fault_ends.cpp', 'repeat_filter.cpp', 'mark.cpp', 'masked_event.cpp')
status_sources += files('mailroom.cpp', 'news.cpp', 'own_faults.cpp')
console_sources += files('alerts.cpp', 'alerts_local.cpp')

unit_tests += [['actors', files(
  'delivery_queue.test.cpp',
  'repeat_filter.test.cpp',
  'mailroom.test.cpp',
  'mark.test.cpp',
  'all_clear.test.cpp',
  'news.test.cpp',
  'own_faults.test.cpp',
)]]
