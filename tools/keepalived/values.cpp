#include "tools/keepalived/values.hpp"

#include "messages/types/utf8.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace troupe::keepalived {

static int parse_number(const statement& s, const std::string& text, int lowest, int highest, notes& found) {
  int out = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + (text.starts_with('+') ? 1 : 0), end, out);
  if (read.ec == std::errc{} && read.ptr == end && out >= lowest && out <= highest) return out;
  found.add(note_kind::error, s.at, s.keyword,
            fmt::format("invalid value '{}'. Write a whole number from {} to {}", text, lowest, highest));
  return lowest;
}

void expect_at_most(std::size_t arguments, const statement& s, notes& found) {
  if (s.arguments.size() > arguments || s.has_block)
    found.add(s.has_block ? note_kind::differs : note_kind::remark, s.at, s.keyword,
              "the rest of the statement is ignored, as in Keepalived. Write one setting on each line, and quote a "
              "value with spaces");
}

std::string word_of(const statement& s, notes& found) {
  expect_at_most(1, s, found);
  if (!s.arguments.empty()) return s.arguments.front();
  found.add(note_kind::error, s.at, s.keyword, "the value is missing. Add it");
  return {};
}

int number_of(const statement& s, int lowest, int highest, notes& found) {
  const auto text = word_of(s, found);
  return s.arguments.empty() ? lowest : parse_number(s, text, lowest, highest, found);
}

duration seconds_of(const statement& s, notes& found) {
  constexpr double longest = 3'600;
  const auto text = word_of(s, found);
  double out = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + (text.starts_with('+') ? 1 : 0), end, out, std::chars_format::fixed);
  if (read.ec == std::errc{} && read.ptr == end && out >= 0 && out <= longest)
    return std::chrono::round<std::chrono::milliseconds>(std::chrono::duration<double>(out));
  if (!s.arguments.empty())
    found.add(note_kind::error, s.at, s.keyword,
              fmt::format("invalid value '{}'. Write a number of seconds up to {}", text, longest));
  return std::chrono::seconds{1};
}

std::vector<std::string> user_of(const statement& s, notes& found) {
  if (s.arguments.size() < 2) return {word_of(s, found)};
  expect_at_most(2, s, found);
  return {s.arguments[0], s.arguments[1]};
}

weighting weighting_of(const statement& s, const std::vector<std::string>& words, track_kind kind, notes& found) {
  const int heaviest = kind == track_kind::process ? 254 : 253;
  weighting out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "weight")
      out.weight = parse_number(s, ++i < words.size() ? words[i] : "", -heaviest, heaviest, found);
    else if (words[i] == "reverse" || words[i] == "noreverse" || words[i] == "no_reverse")
      out.reverse = words[i] == "reverse";
    else
      found.add(note_kind::differs, s.at, s.keyword, fmt::format("'{}' is ignored", words[i]));
  }
  if (s.has_block) expect_at_most(0, s, found);
  return out;
}

static void read_label(const statement& s, const std::string& label, config::virtual_ip& out, notes& found) {
  const bool is_valid = label.size() <= config::max_interface_name && valid_utf8(label) &&
                        std::ranges::none_of(label, [](unsigned char c) { return c <= ' '; });
  if (out.is_v6())
    found.add(note_kind::remark, s.at, "label", "ignored, as in Keepalived, because an IPv6 address has no label");
  else if (is_valid)
    out.label = label;
  else
    found.add(note_kind::error, s.at, "label", "invalid label. Use at most 15 characters, without spaces");
}

std::optional<address> address_of(const statement& s, notes& found) {
  auto ip = config::parse_virtual_ip(s.keyword);
  if (!ip) {
    found.add(note_kind::error, s.at, s.keyword, ip.error().text);
    return std::nullopt;
  }
  static const std::set<std::string> with_value{"dev", "scope", "label", "brd", "broadcast", "peer", "preferred_lft"};
  for (std::size_t i = 0; i < s.arguments.size(); ++i) {
    const auto& option = s.arguments[i];
    const auto value = with_value.contains(option) && i + 1 < s.arguments.size() ? s.arguments[++i] : "";
    if (option == "dev" && !value.empty())
      ip->interface = value;
    else if (option == "label" && !value.empty())
      read_label(s, value, *ip, found);
    else if (option != "scope" || value != "global")
      found.add(note_kind::differs, s.at, option, "this option of an address is not converted");
  }
  if (s.has_block) expect_at_most(0, s, found);
  return address{s.at, std::move(*ip)};
}

} // namespace troupe::keepalived
