# Why a resource does not serve, now or after a loss; pure.
status_sources += files(
  'blocker.cpp',
  'causes.cpp',
  'diagnosis.cpp',
  'effects.cpp',
  'forecast.cpp',
  'own_findings.cpp',
  'own_knowledge.cpp',
  'pair_sightings.cpp',
  'survival.cpp',
)

unit_tests += [['supervisor', files(
  'address_moves.test.cpp',
  'addresses.test.cpp',
  'forecast.test.cpp',
  'survival.test.cpp',
)]]
