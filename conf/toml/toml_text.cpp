#include "conf/toml/toml_text.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/utf8.hpp"

#include <algorithm>

namespace troupe::conf {

namespace toml_detail {

std::string in_quotes(std::string_view text) {
  static constexpr char hex[] = "0123456789ABCDEF";
  std::string out = "\"";
  for (char c : text) {
    auto code = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\')
      out += {'\\', c};
    else if (c == '\n')
      out += "\\n";
    else if (c == '\t')
      out += "\\t";
    else if (code < 0x20 || code == 0x7f)
      out += {'\\', 'u', '0', '0', hex[code >> 4], hex[code & 15]};
    else
      out += c;
  }
  return (valid_utf8(out) ? printable_json(out) : out) + '"'; // TOML has JSON's escapes
}

struct writer {
  std::string operator()(const std::string& text) const { return in_quotes(text); }
  std::string operator()(std::int64_t number) const { return std::to_string(number); }
  std::string operator()(bool flag) const { return flag ? "true" : "false"; }
  std::string operator()(const list& items) const {
    std::string out;
    for (const auto& i : items) out += (out.empty() ? "" : ", ") + toml_text(i);
    return "[" + out + "]";
  }
  std::string operator()(const table& entries) const {
    std::string out;
    for (const auto& e : entries) out += (out.empty() ? " " : ", ") + toml_key(e.key) + " = " + toml_text(e.held);
    return "{" + out + (out.empty() ? "}" : " }");
  }
  template <class Other>
  std::string operator()(const Other&) const {
    TROUPE_ASSERT(false, "no value of a configuration is a fraction or a date");
    return {};
  }
};

} // namespace toml_detail

std::string toml_key(std::string_view name) {
  bool bare = !name.empty() && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  });
  return bare ? std::string{name} : toml_detail::in_quotes(name);
}

std::string toml_text(const value& v) {
  return std::visit(toml_detail::writer{}, v.content);
}

std::string toml_comment(std::string text) {
  auto is_control = [](unsigned char c) { return c < 0x20 || c == 0x7f; };
  std::replace_if(text.begin(), text.end(), is_control, ' ');
  return "# " + printable(text) + "\n";
}

} // namespace troupe::conf
