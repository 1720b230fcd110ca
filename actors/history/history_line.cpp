#include "actors/history/history_line.hpp"

#include "messages/console/console.hpp"
#include "messages/types/digest.hpp"
#include "messages/types/utf8.hpp"

#include <charconv>

namespace troupe::history {

using namespace console;

namespace lines {

constexpr std::size_t checksum_digits = 16;
constexpr std::string_view format_mark = "v2";
constexpr std::string_view carried_mark = "v2\tcarried=1";
constexpr std::string_view gap_mark = "v2\tafter_gap=1";

std::string checksum_of(std::string_view text) {
  return to_hex(byte_view(short_digest_of(view_of(text))).first(checksum_digits / 2));
}

std::string escaped(std::string_view text) {
  std::string out;
  for (char c : text) {
    if (c == '\t')
      out += "\\t";
    else if (c == '\n')
      out += "\\n";
    else if (c == '\\')
      out += "\\\\";
    else
      out += c;
  }
  return out;
}

std::optional<std::string> unescaped(std::string_view text, std::size_t max) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (auto plain = std::min(text.find('\\', i), text.size()); plain > i) {
      out += text.substr(i, plain - i);
      i = plain - 1;
      continue;
    }
    if (++i == text.size()) return std::nullopt;
    if (text[i] == 't')
      out += '\t';
    else if (text[i] == 'n')
      out += '\n';
    else if (text[i] == '\\')
      out += '\\';
    else
      return std::nullopt;
  }
  if (out.size() > max || !valid_utf8(out)) return std::nullopt;
  return out;
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> out;
  if (text.empty()) return out;
  for (auto end = text.find(separator); end != std::string_view::npos; end = text.find(separator)) {
    out.push_back(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  out.push_back(text);
  return out;
}

template <class Event, class Visit>
void for_each_header_field(Event& e, Visit visit) {
  visit("index", e.index);
  visit("at", e.at);
  visit("origin", e.node);
  visit("user", e.user);
  visit("reason", e.why);
  visit("refused", e.refused);
  visit("causes", e.causes);
  visit("parts_left_out", e.parts_left_out);
}

template <class Value>
void put(std::string& line, std::string_view name, const Value& value) {
  if constexpr (std::is_convertible_v<Value, std::string_view>)
    line.append("\t").append(name).append("=").append(escaped(value));
  else if constexpr (std::is_arithmetic_v<Value>)
    put(line, name, std::to_string(value));
  else if constexpr (requires { value_names(value); })
    put(line, name, value_name(value));
  else if constexpr (std::is_enum_v<Value>)
    put(line, name, static_cast<unsigned>(value));
  else if constexpr (std::is_same_v<Value, log_index>)
    put(line, name, value.value);
  else if constexpr (std::is_same_v<Value, stamp>)
    put(line, name, value.time_since_epoch());
  else if constexpr (requires { value.count(); })
    put(line, name, value.count());
  else if constexpr (requires { value.text; })
    put(line, name, value.text);
  else
    for (const auto& item : value) put(line, name, item);
}

// Appends to a list. False: the text is malformed, or exceeds what an answer can carry.
template <class Value>
bool get(std::string_view text, Value& value) {
  if constexpr (std::is_same_v<Value, std::string>) {
    auto plain = unescaped(text, max_shown);
    if (plain) value = std::move(*plain);
    return plain.has_value();
  } else if constexpr (std::is_arithmetic_v<Value>) {
    auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value);
    return fault == std::errc{} && end == text.data() + text.size();
  } else if constexpr (requires { value_names(value); }) {
    value = value_named<Value>(text);
    return true;
  } else if constexpr (std::is_enum_v<Value>) {
    std::uint8_t number = 0;
    bool valid = get(text, number);
    value = static_cast<Value>(number);
    return valid;
  } else if constexpr (std::is_same_v<Value, log_index>) {
    return get(text, value.value);
  } else if constexpr (std::is_same_v<Value, stamp> || std::is_same_v<Value, std::chrono::milliseconds>) {
    std::int64_t count = 0;
    bool valid = get(text, count);
    value = Value{std::chrono::milliseconds{count}};
    return valid;
  } else if constexpr (requires { value.text; }) {
    return get(text, value.text) && value.text.size() <= config::max_name;
  } else {
    return value.size() < max_rows && get(text, value.emplace_back());
  }
}

bool read_fields(std::span<const std::string_view> all, event& e) {
  event_data* data = nullptr;
  bool valid = true;
  for (auto field : all) {
    auto equals = field.find('=');
    if (equals == std::string_view::npos || e.parts.size() > max_event_parts) return false;
    auto name = field.substr(0, equals);
    auto take = [&](std::string_view known, auto& value) {
      if (known == name && !lines::get(field.substr(equals + 1), value)) valid = false;
    };
    if (name == "kind") data = data == nullptr ? &e.data : &e.parts.emplace_back();
    if (data == nullptr)
      for_each_header_field(e, take);
    else
      for_each_event_field(*data, [&](const char* known, const char*, auto& value) { take(known, value); });
  }
  return valid && data != nullptr;
}

bool has_mark(std::string_view line, std::string_view mark) {
  return line.size() > checksum_digits && line.substr(checksum_digits + 1).starts_with(mark);
}

std::string marked_line(const event& e, std::string_view mark) {
  std::string text{mark};
  auto put_field = [&]<class Value>(const char* name, const Value& value) {
    if (std::is_same_v<Value, event_kind> || value != Value{}) lines::put(text, name, value);
  };
  auto put_data = [&](const char* name, const char*, const auto& value) { put_field(name, value); };
  lines::for_each_header_field(e, put_field);
  for_each_event_field(e.data, put_data);
  for (const auto& part : e.parts) for_each_event_field(part, put_data);
  return lines::checksum_of(text) + "\t" + text + "\n";
}

} // namespace lines

std::string line_of(const event& e) {
  return lines::marked_line(e, lines::format_mark);
}

std::string carried_line_of(const event& e) {
  return lines::marked_line(e, lines::carried_mark);
}

bool is_carried(std::string_view line) {
  return lines::has_mark(line, lines::carried_mark);
}

std::string line_after_gap(const event& e) {
  return lines::marked_line(e, lines::gap_mark);
}

bool is_after_gap(std::string_view line) {
  return lines::has_mark(line, lines::gap_mark);
}

bool has_named_fields(std::string_view line) {
  return lines::has_mark(line, lines::format_mark);
}

std::optional<event> parse_line(std::string_view line, const old_line_reader& read_old) {
  auto all = lines::split(line, '\t');
  if (all.size() < 2 || all[0] != lines::checksum_of(line.substr(all[0].size() + 1))) return std::nullopt;
  std::optional<event> e;
  if (all[1] == lines::format_mark) {
    if (!lines::read_fields(std::span(all).subspan(2), e.emplace())) return std::nullopt;
  } else if (read_old) {
    e = read_old(line);
  }
  if (!e || e->why > reason::formation || e->refused > last_refusal || e->causes.size() > max_event_causes ||
      e->parts.size() > max_event_parts)
    return std::nullopt;
  return e;
}

} // namespace troupe::history
