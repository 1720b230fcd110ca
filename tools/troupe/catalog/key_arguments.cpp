#include "tools/troupe/catalog/key_arguments.hpp"

#include "conf/toml/toml_text.hpp"
#include "messages/types/text.hpp"
#include "messages/types/utf8.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::catalog {

namespace key_arguments {

std::optional<conf::value> as_number(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  const auto number = parse_integer<std::int64_t>(text);
  if (!number) return std::nullopt;
  return conf::value{{}, *number};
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

// Pacemaker and `troupe attributes` write words such as -INFINITY, +INFINITY and Stopped.
std::optional<conf::value> as_word(const conf::value_type& type, std::string text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.erase(0, 1);
  text = lower_case(text);
  if (std::ranges::count(type.words, text) == 0) return std::nullopt;
  return conf::value{{}, text};
}

// nullopt: the text is a string, as it was typed.
std::optional<conf::value> as_other_than_string(const conf::value_type& type, const std::string& text) {
  using form = conf::value_type::form;
  if (type.is == form::boolean && (text == "true" || text == "false")) return conf::value{{}, text == "true"};
  if (type.is == form::integer) return as_number(text);
  if (type.is == form::word) return as_word(type, text);
  if (type.is == form::array) return as_list(type.parts.at(0), text);
  if (type.is == form::tagged) return as_tagged(type, text);
  if (type.is == form::any_of)
    for (const auto& part : type.parts)
      if (auto read = as_other_than_string(part, text)) return read;
  return std::nullopt;
}

// The names in a dotted TOML key, without an [INDEX]. Empty if the key is invalid.
std::vector<std::string> names_in_key(std::string key) {
  if (const auto open = key.find('['), close = key.find(']'); open < close && close != std::string::npos)
    key.erase(open, close - open + 1);
  conf::diagnostics ignored;
  const auto root = conf::parse(key + " = 0", ignored);
  std::vector<std::string> names;
  for (const auto* at = root ? std::get_if<conf::table>(&root->content) : nullptr; at != nullptr && at->size() == 1;
       at = std::get_if<conf::table>(&at->front().held.content))
    names.push_back(at->front().key);
  return names;
}

// Null for an unknown key, a table, and an entry of a map.
const conf::value_type* type_of_key(const std::string& key) {
  const auto names = names_in_key(key);
  const auto* section = names.empty() ? nullptr : conf::find_section(names.front());
  if (section == nullptr) return nullptr;
  const conf::key_spec* spec = nullptr;
  for (std::size_t i = section->is == conf::section_spec::form::named ? 2 : 1; i < names.size(); ++i) {
    spec = conf::find_key(spec != nullptr ? spec->keys : section->keys, names[i]);
    if (spec == nullptr) return nullptr;
  }
  return spec == nullptr || spec->is_table() ? nullptr : &spec->type;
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

conf::key_change change_of_key(const std::string& key, const std::string& text) {
  const auto* type = key_arguments::type_of_key(key);
  // A text with spaces could be a command line, which must not become a list of one word.
  if (type == nullptr || text.empty() || text.find_first_of("[{\"' \t") != std::string::npos) return {key, text};
  const auto read = key_arguments::as_other_than_string(*type, text);
  return {key, read ? conf::toml_text(*read) : text};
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
