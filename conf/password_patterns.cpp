#include "conf/password_patterns.hpp"

#include "messages/config/secret_reference.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace troupe::conf {

namespace pattern_detail {

constexpr auto none = std::string_view::npos;

bool in_name(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-';
}

// "X-Api-Key" becomes "_x_api_key_".
std::string words_of(std::string_view name) {
  std::string out = "_";
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    out += std::isalnum(byte) != 0 ? static_cast<char>(std::tolower(byte)) : '_';
  }
  return out + "_";
}

// The text between "://" and the last "@" of each URL. A password may contain "/" and "@".
std::vector<std::string_view> url_logins(std::string_view text) {
  std::vector<std::string_view> out;
  for (auto at = text.find("://"); at != none; at = text.find("://")) {
    text.remove_prefix(at + 3);
    const auto url = text.substr(0, text.find_first_of(" \t\n"));
    if (const auto end = url.rfind('@'); end != none && url.find(':') < end) out.push_back(url.substr(0, end));
    text.remove_prefix(url.size());
  }
  return out;
}

// Calls visit(word, rest of the text) for each word.
template <class Visit>
void for_each_word(std::string_view text, Visit visit) {
  while (!text.empty()) {
    const auto size = static_cast<std::size_t>(std::ranges::find_if_not(text, in_name) - text.begin());
    if (size > 0) visit(text.substr(0, size), text.substr(size));
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
}

std::string_view after(std::string_view text, std::string_view skipped) {
  return text.substr(std::min(text.find_first_not_of(skipped), text.size()));
}

// The text after `word=`, `"word":` or `--word `. Empty if the word has no value.
std::string_view value_after(std::string_view word, std::string_view rest) {
  const auto next = after(rest, "\"' \t");
  if (next.starts_with('=') || next.starts_with(':')) return after(next.substr(1), " \t");
  return word.starts_with('-') && rest.starts_with(' ') ? after(rest, " \t") : std::string_view{};
}

std::string_view first_word(std::string_view text) {
  constexpr std::size_t max_password = 256; // keeps the search linear
  text = text.substr(0, max_password);
  if (text.starts_with('"') || text.starts_with('\'')) return text.substr(1, text.find(text.front(), 1) - 1);
  return text.substr(0, text.find_first_of(" \t\n,;&\"'"));
}

// Forms that are often, but not always, a password. They are masked where they stand, and not in other texts.
bool may_introduce_password(std::string_view word, std::string_view value) {
  const auto name = words_of(word);
  const auto argument = first_word(value);
  if (argument.empty() || argument.starts_with('/') || argument.starts_with('-')) return false;
  if (name.ends_with("_user_") || name.ends_with("_username_") || name == "__u_")
    return argument.find_first_of(":%") != none; // curl and Samba
  const bool is_port = argument.find_first_not_of("0123456789.:") == none;
  return name.ends_with("key_") || ((name == "__p_" || word == "-a" || word == "-w") && !is_port);
}

std::size_t first_password(std::string_view text) {
  auto first = none;
  const auto found = [&](std::string_view at) {
    first = std::min(first, static_cast<std::size_t>(at.data() - text.data()));
  };
  for_each_word(text, [&](std::string_view word, std::string_view rest) {
    const auto value = value_after(word, rest);
    if (!value.empty() && (is_secret_name(word) || may_introduce_password(word, value))) found(value);
    if (word.starts_with("-p") && word.size() > 2) found(word.substr(2)); // mysql
  });
  return first;
}

} // namespace pattern_detail

bool is_secret_name(std::string_view parameter) {
  static constexpr std::array parts{"passw",    "passphrase", "passcode", "pwd",     "secret", "token", "credential",
                                    "authoriz", "community",  "apikey",   "api_key", "_pass_", "_pw_",  "_psk_"};
  static constexpr std::array endings{"pass_",       "bindpw_",      "rootpw_",        "_kg_",     "cookie_",
                                      "access_key_", "accesskey_",   "auth_key_",      "authkey_", "private_key_",
                                      "shared_key_", "routing_key_", "encryption_key_"};
  const auto name = pattern_detail::words_of(parameter);
  if (name.ends_with("bypass_")) return false;
  return name == "_auth_" || name == "_pin_" ||
         std::ranges::any_of(parts, [&](const char* part) { return name.find(part) != std::string::npos; }) ||
         std::ranges::any_of(endings, [&](const char* ending) { return name.ends_with(ending); });
}

bool is_file_parameter(std::string_view name) {
  return name.ends_with("file") || name.ends_with("path") || name.ends_with("script");
}

std::vector<std::string> embedded_passwords(std::string_view value) {
  using namespace pattern_detail;
  std::vector<std::string> out;
  if (!config::secret_in(value).empty()) return out;
  for (const auto login : url_logins(value)) out.emplace_back(login.substr(login.find(':') + 1));
  for_each_word(value, [&](std::string_view word, std::string_view rest) {
    const auto argument = value_after(word, rest);
    if (!argument.empty() && is_secret_name(word) && !is_file_parameter(word)) out.emplace_back(first_word(argument));
  });
  constexpr std::size_t shortest = 4; // shorter values, such as "off", are common words
  std::erase_if(out, [](const std::string& password) { return password.size() < shortest; });
  return out;
}

std::string masked_value(std::string_view name, const std::string& value) {
  using namespace pattern_detail;
  if (!config::secret_in(value).empty()) return value;
  if (is_secret_name(name) || may_introduce_password(name, value) || value.find("PRIVATE KEY") != none)
    return std::string(mask);
  auto out = value;
  const auto logins = url_logins(value);
  for (auto login = logins.rbegin(); login != logins.rend(); ++login)
    out.replace(static_cast<std::size_t>(login->data() - value.data()), login->size(), mask);
  if (const auto first = first_password(out); first != none) out.replace(first, none, mask);
  return out;
}

} // namespace troupe::conf
