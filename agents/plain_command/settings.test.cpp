#include "agents/plain_command/settings.hpp"

#include "messages/config/secret_reference.hpp"

#include <doctest/doctest.h>

namespace troupe::command_settings_test {

using agents::plain_command::read_settings;
using words = std::vector<std::string>;

static words words_of(const std::string& line) {
  return read_settings({{"command", line}}).value().arguments;
}

static std::string refused(const config::parameters& given) {
  const auto read = read_settings(given);
  return read ? "" : read.error().parameter;
}

TEST_CASE("a command is split like a shell's, and nothing is expanded") {
  CHECK(words_of("  prog\t-a  b\n") == words{"prog", "-a", "b"});
  CHECK(words_of(R"(prog 'a b' "c d" e\ f '' g'h'"i")") == words{"prog", "a b", "c d", "e f", "", "ghi"});
  CHECK(words_of(R"(prog 'a\"$b' "a\"\$\\\n'$b")") == words{"prog", R"(a\"$b)", R"(a"$\\n'$b)"});
  CHECK(words_of("prog \\\n -a \"b\\\nc\"") == words{"prog", "-a", "bc"});
  CHECK(words_of(R"(prog *:80 ~ #x a=b \; '|')") == words{"prog", "*:80", "~", "#x", "a=b", ";", "|"});
  CHECK(words_of("/opt/a=b/prog") == words{"/opt/a=b/prog"});
}

TEST_CASE("a command that only a shell would understand is refused") {
  for (const std::string line : {"", " ", "''", "prog 'a", "prog \"a\\\"", "prog \\", "prog | tee", "prog >log",
                                 "prog &", "a; b", "prog $HOME", "prog `id`", "prog <in", "LEVEL=3 prog"}) {
    CAPTURE(line);
    CHECK(refused({{"command", line}}) == "command");
  }
}

TEST_CASE("only variables can be secrets, and they need valid names") {
  const auto secret = config::secret_reference("db");
  CHECK(read_settings({{"command", "prog"}, {"env_KEY", secret}}).value().variables ==
        config::parameters{{"KEY", secret}});
  CHECK(refused({{"command", secret}}) == "command");
  for (const std::string name : {"env_", "env_1A", "env_A-B", "env_A.B"})
    CHECK(refused({{"command", "prog"}, {name, "x"}}) == name);
  CHECK(refused({{"command", "prog"}, {"directory", "data"}}) == "directory");
}

TEST_CASE("the limit of open files is a plain number") {
  CHECK(read_settings({{"command", "prog"}, {"open_files", "65536"}}).value().open_files == 65536);
  for (const std::string text : {"", "0", "15", "-1", "64k", "1024:2048", "99999999999"})
    CHECK(refused({{"command", "prog"}, {"open_files", text}}) == "open_files");
}

} // namespace troupe::command_settings_test
