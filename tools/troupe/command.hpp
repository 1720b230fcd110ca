// The frame of the `troupe` command: one subcommand, one file, one line in commands.hpp.
//
// A subcommand declares its options on the CLI::App it is given and, when the line was understood and it was chosen,
// hands over what to run; main() runs it after parsing, so that no work happens inside of the parser. Conventions of
// all:
//   exit status   0 done and good; 1 done, and the answer is bad; 2 the command line was wrong (usage);
//                 3 the daemon cannot be reached
//   --json        the same answer as one JSON value on standard output, keys never renamed
//   stdout        the answer; stderr: why there is none
#pragma once

#include "tools/client/ask.hpp"
#include "tools/client/manual/command_line.hpp"

#include <CLI/CLI.hpp>

#include <functional>
#include <string>

namespace troupe::cli {

// What main() runs after parsing; returns an exit_status.
using work = std::function<int()>;
using add_command = void (*)(CLI::App& troupe, work& chosen);

// Declares the subcommand `name`. `examples` are lines that can be typed as they are.
CLI::App& declare(CLI::App& troupe, const std::string& name, const std::string& what, const std::string& examples);

// Other spellings of a command line, which operators know from other tools.

// `words` are the arguments without the program's name. Any other line stays as it is.
//
//   help [COMMAND]     becomes [COMMAND] --help
//   NOUN COMMAND ...   becomes COMMAND ..., as in `node standby n1` and `resource restart web`. The first argument of
//                      COMMAND must be of that kind, and NOUN must not have an action of that name.
std::vector<std::string> usual_spelling(const manual::program& known, std::vector<std::string> words);

// The text of `troupe --help`. `troupe help --all` is written by the parser.

// All commands must be declared in `troupe`.
std::string everyday_help(const CLI::App& troupe);

} // namespace troupe::cli
