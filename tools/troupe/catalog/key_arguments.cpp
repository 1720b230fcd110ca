#include "tools/troupe/catalog/key_arguments.hpp"

#include "conf/toml/toml_text.hpp"
#include "messages/types/utf8.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace troupe::cli::catalog {

namespace key_arguments {

std::optional<conf::value> as_number(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  std::int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto [rest, fault] = std::from_chars(text.data(), end, number);
  if (fault != std::errc{} || rest != end) return std::nullopt;
  return conf::value{{}, number};
}

conf::value as_list(const conf::value_type& item, const std::string& text) {
  conf::list items;
  for (std::size_t at = 0, end = 0; at <= text.size(); at = end + 1) {
    end = std::min(text.find(',', at), text.size());
    items.push_back(argument_value(item, text.substr(at, end - at)));
  }
  return {{}, std::move(items)};
}

std::optional<conf::value> as_tagged(const conf::value_type& type, const std::string& text) {
  const auto colon = text.find(':');
  const auto tag = text.substr(0, colon);
  if (colon == std::string::npos || std::ranges::count(type.words, tag) == 0) return std::nullopt;
  return conf::value{{}, conf::table{conf::entry{tag, {}, argument_value(type.parts.at(0), text.substr(colon + 1))}}};
}

// nullopt: the text is a string.
std::optional<conf::value> as_other_than_string(const conf::value_type& type, const std::string& text) {
  using form = conf::value_type::form;
  if (type.is == form::boolean && (text == "true" || text == "false")) return conf::value{{}, text == "true"};
  if (type.is == form::integer) return as_number(text);
  if (type.is == form::array) return as_list(type.parts.at(0), text);
  if (type.is == form::tagged) return as_tagged(type, text);
  if (type.is == form::any_of)
    for (const auto& part : type.parts)
      if (auto read = as_other_than_string(part, text)) return read;
  return std::nullopt;
}

} // namespace key_arguments

result<assignment> split_assignment(const std::string& text, std::string_view form) {
  if (!valid_utf8(text)) return failure(fmt::format("{} must be valid UTF-8", form));
  auto at = text.find('=');
  if (at == 0 || at == std::string::npos) return failure(fmt::format("invalid argument '{}'; write {}", text, form));
  return assignment{text.substr(0, at), text.substr(at + 1)};
}

conf::value argument_value(const conf::value_type& type, const std::string& text) {
  return key_arguments::as_other_than_string(type, text).value_or(conf::value{{}, text});
}

std::string argument_text(const conf::value& v) {
  if (const auto* text = std::get_if<std::string>(&v.content)) return *text;
  if (const auto* items = std::get_if<conf::list>(&v.content)) {
    std::vector<std::string> words;
    for (const auto& item : *items) words.push_back(argument_text(item));
    return fmt::format("{}", fmt::join(words, ","));
  }
  const auto* entries = std::get_if<conf::table>(&v.content);
  if (entries == nullptr || entries->size() != 1) return conf::toml_text(v);
  return entries->front().key + ":" + argument_text(entries->front().held);
}

} // namespace troupe::cli::catalog
