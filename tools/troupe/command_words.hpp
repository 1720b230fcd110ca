// Other spellings of a command line, which operators know from other tools.
#pragma once

#include "tools/client/manual/command_line.hpp"

namespace troupe::cli {

// `words` are the arguments without the program's name. Any other line stays as it is.
//
//   help [COMMAND]     becomes [COMMAND] --help
//   NOUN COMMAND ...   becomes COMMAND ..., as in `node standby n1` and `resource restart web`. The first argument of
//                      COMMAND must be of that kind, and NOUN must not have an action of that name.
std::vector<std::string> usual_spelling(const manual::program& known, std::vector<std::string> words);

} // namespace troupe::cli
