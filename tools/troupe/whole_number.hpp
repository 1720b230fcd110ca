// A check for options that take a count or an id.
#pragma once

#include <CLI/CLI.hpp>

#include <charconv>
#include <cstdint>
#include <string>

namespace troupe::cli {

// The messages of CLI::PositiveNumber print the largest `double`, which has 309 digits.
inline CLI::Validator whole_number(std::uint64_t least) {
  const auto check = [least](const std::string& text) {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    const bool is_valid = error == std::errc{} && end == text.data() + text.size() && value >= least;
    return is_valid ? std::string() : "use a whole number of at least " + std::to_string(least);
  };
  return {check, least == 0 ? "NONNEGATIVE" : "POSITIVE"};
}

} // namespace troupe::cli
