#include "conf/cluster/difference_text.hpp"

#include "conf/toml/toml_text.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <cctype>

namespace troupe::conf {

namespace difference_wording {

constexpr std::size_t max_shown_value = 400; // bytes

std::string shown(const std::optional<std::string>& v) {
  if (!v) return "unset";
  return v->size() > max_shown_value ? "(" + std::to_string(v->size()) + " bytes)" : *v;
}

// Takes the main keys of a constraint out of `rest`.
struct headline {
  const table& all;
  table& rest;

  // `tag_first` selects "promote db" instead of "db (promoted)".
  std::string take(std::string_view key, bool tag_first = false) {
    std::erase_if(rest, [&](const entry& e) { return e.key == key; });
    const auto* found = find(all, key);
    TROUPE_ASSERT(found != nullptr, "a constraint lacks one of its main keys");
    if (const auto* text = std::get_if<std::string>(&found->held.content)) return *text;
    const auto* tagged = std::get_if<table>(&found->held.content);
    if (tagged == nullptr) return toml_text(found->held);
    const auto& tag = tagged->front().key;
    const auto& name = std::get<std::string>(tagged->front().held.content);
    return tag_first ? tag + " " + name : name + " (" + tag + ")";
  }

  std::string nodes() {
    if (find(all, "node") != nullptr) return " on " + take("node");
    return find(all, "where") != nullptr ? " where " + take("where") : "";
  }

  std::string of(const std::string& section) {
    if (section == "location") return ": " + take("resource") + nodes() + ", " + take("score", true);
    if (section == "ticket") return " " + take("name") + ": needed by " + take("resource");
    if (section == "colocation") return ": " + take("resource") + " with " + take("with") + ", " + take("score");
    if (section == "order")
      return ": " + take("first", true) + ", then " + take("then", true) + " (" + take("kind") + ")";
    return {};
  }
};

} // namespace difference_wording

std::string typed_text(const value& v) {
  auto simple = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view("-_.:/@%+=,").find(c) != std::string_view::npos;
  };
  const auto* text = std::get_if<std::string>(&v.content);
  bool bare = text != nullptr && !text->empty() && *text != "unset" && std::ranges::all_of(*text, simple);
  return bare ? *text : toml_text(v);
}

std::string text_of(const changed_key& k) {
  if (!k.before && !k.after) return k.key + " changed";
  return k.key + ": " + difference_wording::shown(k.before) + " -> " + difference_wording::shown(k.after);
}

std::string constraint_text(const std::string& section, const table& all, table written) {
  auto out = section + difference_wording::headline{all, written}.of(section);
  for (const auto& e : written) out += ", " + e.key + " = " + toml_text(e.held);
  return out;
}

} // namespace troupe::conf
