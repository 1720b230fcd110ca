// The text of `troupe --help`. `troupe help --all` is written by the parser.
#pragma once

#include <CLI/CLI.hpp>

#include <string>

namespace troupe::cli {

// All commands must be declared in `troupe`.
std::string everyday_help(const CLI::App& troupe);

} // namespace troupe::cli
