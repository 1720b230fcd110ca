#include "tools/client/ssh.hpp"

#include "tools/client/shell_words.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::ssh_test {

using kind = remote_exit::kind;

// Stands in for ssh, and connects nowhere. Only the destination "open" accepts a login.
const std::string mock_ssh = shell_line(
    {"sh", "-c",
     R"(while [ "$1" = -o ]; do shift 2; done; [ "$1" = open ] && exec sh -c "$2"; echo "no $1." >&2; exit 255)",
     "ssh"});

TEST_CASE("ssh: words reach the command unchanged") {
  const auto line = shell_line({"sh", "-c", "printf '<%s>' \"$@\" >&2; exit 1", "sh", "it's", "", "$HOME *", "a=b"});
  for (const auto& target : {ssh_target{}, ssh_target{"open", mock_ssh}})
    CHECK(run_remote(target, {.line = line}).text == "<it's><><$HOME *><a=b>");
}

TEST_CASE("ssh: a failure, a lost connection and a timeout differ") {
  const ssh_target target{"open", mock_ssh};
  CHECK(run_remote(target, {.line = "sh", .input = "exit 0\n"}).how == kind::success);
  CHECK(run_remote(target, {.line = "exit 124"}).how == kind::failure);
  CHECK(run_remote(target, {.line = "exit 255"}).how == kind::disconnected);
  CHECK(run_remote(target, {.line = "kill $$"}).how == kind::disconnected);
  CHECK(run_remote(target, {.line = "exec sleep 60", .timeout = std::chrono::seconds{1}}).how == kind::timeout);
}

TEST_CASE("ssh: the first destination that accepts a login is used") {
  CHECK(find_login(mock_ssh, {"closed", "open"}).value().destination == "open");
  CHECK(find_login(mock_ssh, {"closed", "other"}).error().text.ends_with(": no closed"));
  CHECK_FALSE(find_login(mock_ssh, {}));
}

} // namespace troupe::cli::ssh_test
