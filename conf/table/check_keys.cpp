// The keys of a resource's health check. validate_checks.cpp has the rules for their values.
#include "conf/table/sections.hpp"

namespace troupe::conf::rows {

row<config::resource> check_key() {
  using check = config::health_check;
  using config::role;
  row_list<check> keys{
      key("http", &check::http, text(config::max_url, {"http://{address}:5000/v3"}),
          "URL for a GET request. A status below 400 passes. Needs `curl`.")
          .sensitive(),
      key("tcp", &check::tcp, text(config::max_url, {"127.0.0.1:11211"}),
          "`HOST:PORT`. An accepted connection passes."),
      key("command", &check::command,
          list_of(text(config::max_text, {"/usr/bin/pg_isready"}), 1, config::max_check_arguments),
          "The absolute path of a program, and its arguments. Exit code 0 passes.")
          .sensitive(),
      key("timeout", &check::timeout, time_span(100ms, 1h), "Time limit of one check."),
      key("role", &check::only_in, one_of<role>({{"started", role::started}, {"promoted", role::promoted}}),
          "Check a promotable resource only in this role.")
          .if_unset("any role"),
  };
  return key_group("check", &config::resource::check,
                   "Health check that must pass after each start, promotion and monitor. Set one of `http`, `tcp` and "
                   "`command`. In them, `{node}` is the node's name and `{address}` its first IP address.",
                   keys);
}

row<config::resource> drill_key() {
  using test = config::drill_test;
  row_list<test> keys{
      key("command", &test::command,
          list_of(text(config::max_text, {"/usr/local/bin/test-config"}), 1, config::max_check_arguments),
          "As `check.command`. It must work whether or not the resource runs on the node.")
          .required(R"(["/usr/sbin/nginx", "-t"])")
          .sensitive(),
      key("timeout", &test::timeout, time_span(100ms, config::longest_drill_test), "Time limit of the test."),
  };
  return key_group("drill", &config::resource::drill,
                   "A test that `troupe drill` and `troupe switchover` run on the nodes that could run the resource. A "
                   "change restarts nothing.",
                   keys);
}

} // namespace troupe::conf::rows
