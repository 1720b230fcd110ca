// Linked into the programs of a sanitized build. Tests expect daemons to die and commands to fail, and often clear
// their environment. So the reports go to files, and tests/suite_plugin.py fails the run if there is one.

// NOLINTBEGIN
// The sanitizers choose these names.
extern "C" const char* __asan_default_options() {
  return TROUPE_SANITIZER_OPTIONS;
}

extern "C" const char* __ubsan_default_options() {
  return TROUPE_SANITIZER_OPTIONS ":print_stacktrace=1";
}
// NOLINTEND
