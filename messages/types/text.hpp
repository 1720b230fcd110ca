// Trimming, splitting, case, numbers and lists of names. No result depends on the locale.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace troupe {

inline constexpr std::string_view ascii_whitespace = " \t\r\n\f\v";

// The result points into `text`. File formats differ in the characters that they ignore.
[[nodiscard]] constexpr std::string_view trimmed_end(std::string_view text, std::string_view ignored = " \t") {
  return text.substr(0, text.find_last_not_of(ignored) + 1); // npos + 1 is 0
}

[[nodiscard]] constexpr std::string_view trimmed(std::string_view text, std::string_view ignored = " \t") {
  text = trimmed_end(text, ignored);
  return text.empty() ? text : text.substr(text.find_first_not_of(ignored));
}

// The fields point into `text`. Any of the separators ends a field, so there is no empty field after the last one.
[[nodiscard]] inline std::vector<std::string_view> split_fields(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> out;
  while (!text.empty()) {
    out.push_back(text.substr(0, text.find_first_of(separators)));
    text.remove_prefix(std::min(out.back().size() + 1, text.size()));
  }
  return out;
}

// Unset unless the whole text is a number that fits. It has no plus sign and no blanks.
template <class Integer = std::uint64_t>
[[nodiscard]] std::optional<Integer> parse_integer(std::string_view text, int base = 10) {
  Integer value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  return error == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

// "1 node", "2 nodes"
[[nodiscard]] inline std::string counted(std::size_t count, const char* noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

// Only ASCII letters change.
[[nodiscard]] constexpr char lower_case(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

[[nodiscard]] inline std::string lower_case(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = lower_case(c);
  return out;
}

// "n1, n2", from strings or from the names of ids.hpp. Empty names at the front are left out.
template <class Names = std::vector<std::string>>
[[nodiscard]] std::string join_names(const Names& names, std::string_view separator = ", ") {
  std::string out;
  for (const auto& name : names) {
    if (!out.empty()) out += separator;
    if constexpr (std::is_convertible_v<decltype(name), std::string_view>)
      out += name;
    else
      out += name.text;
  }
  return out;
}

template <class Name>
[[nodiscard]] std::vector<std::string> texts_of(const std::vector<Name>& names) {
  std::vector<std::string> out;
  for (const auto& name : names) out.push_back(name.text);
  return out;
}

} // namespace troupe
