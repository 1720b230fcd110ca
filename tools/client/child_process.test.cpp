#include "tools/client/child_process.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::child_process_test {

TEST_CASE("a child process gets its input, environment and output") {
  auto ends = make_pipe().value();
  auto child = spawn_child({.arguments = {"renamed", "-c", "read line; echo $0 $line $A; echo noise >&2; exit 3"},
                            .program = "/bin/sh",
                            .environment = std::vector<std::string>{"A=b"},
                            .input = "hello\n",
                            .output = ends.writer.get(),
                            .errors = spawn_options::discard});
  ends.writer = {};
  CHECK(wait_for_exit(child.value()).status == 3);
  std::string output;
  for (char c = 0; ::read(ends.reader.get(), &c, 1) == 1;) output += c;
  CHECK(output == "renamed hello b\n");
}

TEST_CASE("a child process leads a process group only on request") {
  for (bool own : {false, true}) {
    auto child = spawn_child({.arguments = {"/bin/true"}, .own_group = own}).value();
    CHECK(::getpgid(child) == (own ? child : ::getpgrp()));
    CHECK(wait_for_exit(child).status == 0);
  }
}

TEST_CASE("a child process that is killed has no exit status") {
  auto ended = wait_for_exit(spawn_child({.arguments = {"/bin/sh", "-c", "kill -9 $$"}}).value());
  CHECK_FALSE(ended.status);
  CHECK(ended.text == "killed by signal 9");
}

TEST_CASE("a child process that cannot start is an error") {
  CHECK_FALSE(spawn_child({.arguments = {"/nonexistent"}}));
  CHECK_FALSE(spawn_child({.arguments = {"/bin/true"}, .input = std::string(std::size_t{4} << 20, 'x')}));
}

} // namespace troupe::cli::child_process_test
