// A check for options that take a count or an id.
#pragma once

#include "messages/types/text.hpp"

#include <CLI/CLI.hpp>

#include <cstdint>
#include <string>

namespace troupe::cli {

// The messages of CLI::PositiveNumber print the largest `double`, which has 309 digits.
inline CLI::Validator whole_number(std::uint64_t least) {
  const auto check = [least](const std::string& text) {
    const auto value = parse_integer(text);
    return value && *value >= least ? std::string() : "use a whole number of at least " + std::to_string(least);
  };
  return {check, least == 0 ? "NONNEGATIVE" : "POSITIVE"};
}

} // namespace troupe::cli
