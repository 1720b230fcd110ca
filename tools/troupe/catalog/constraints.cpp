#include "tools/troupe/catalog/constraints.hpp"

#include "conf/reference/value_json.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/config/condition.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>

namespace troupe::cli::catalog {

namespace constraint_syntax {

// The keys that are written without KEY=, in this order.
const std::array<std::string, 2>& main_keys(const std::string& kind) {
  static const std::map<std::string, std::array<std::string, 2>> all{{"location", {"resource", "node"}},
                                                                     {"colocation", {"resource", "with"}},
                                                                     {"order", {"first", "then"}},
                                                                     {"ticket", {"name", "resource"}}};
  return all.at(kind);
}

std::string text_at(const conf::table& keys, std::string_view key) {
  const auto* found = conf::find(keys, key);
  return found != nullptr ? argument_text(found->held) : std::string();
}

// Equal for other spellings of a condition, and for another order of alternatives.
std::string canonical_text_at(const conf::table& keys, std::string_view key) {
  const auto* found = conf::find(keys, key);
  if (found == nullptr) return {};
  if (const auto* items = std::get_if<conf::list>(&found->held.content)) {
    std::set<std::string> sorted;
    for (const auto& item : *items) sorted.insert(argument_text(item));
    std::string out;
    for (const auto& item : sorted) out += item + ",";
    return out;
  }
  auto text = argument_text(found->held);
  if (key != "where") return text;
  const auto condition = config::read_condition(text);
  return condition ? config::text_of(*condition) : text;
}

// The names in "db", { promoted = "db" } or ["db", "web"].
bool contains_name(const conf::value& v, const std::set<std::string>& names) {
  const auto inside = [&](const conf::value& part) { return contains_name(part, names); };
  if (const auto* items = std::get_if<conf::list>(&v.content)) return std::ranges::any_of(*items, inside);
  if (const auto* entries = std::get_if<conf::table>(&v.content))
    return std::ranges::any_of(*entries, inside, &conf::entry::held);
  const auto* text = std::get_if<std::string>(&v.content);
  return text != nullptr && names.contains(*text);
}

bool compares_node(const config::condition& c, const std::string& node) {
  if (c.kind == config::condition::what::compared) return c.name == config::node_itself && c.value == node;
  return std::ranges::any_of(c.parts, [&](const auto& part) { return compares_node(part, node); });
}

std::string shell_word(const std::string& text) {
  const auto is_plain = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view("-_.:,+").find(c) != std::string_view::npos;
  };
  if (std::ranges::all_of(text, is_plain)) return text;
  return cli::shell_quoted(printable(text));
}

void add_constraints(std::vector<constraint>& out, const conf::section_spec& kind, const config::cluster& c) {
  kind.each(c, [&](const std::string&, const conf::section_object& object) {
    const auto keys = [&](conf::with_defaults mode) { return conf::write_keys(kind.keys, object.get(), c, mode); };
    out.push_back({{kind.name, {}, true, keys(conf::with_defaults::no)}, keys(conf::with_defaults::yes)});
  });
}

error unknown_key(const conf::section_spec& kind, const std::string& key) {
  std::vector<std::string> known;
  for (const auto& k : kind.keys) known.push_back(k.name);
  return {"unknown key '" + key + "'; " + conf::suggestion(key, known, "keys of " + kind.name)};
}

} // namespace constraint_syntax

std::vector<constraint> constraints_of(const config::cluster& c) {
  std::vector<constraint> out;
  for (const auto& name : constraint_kinds()) constraint_syntax::add_constraints(out, *constraint_kind(name), c);
  return out;
}

const conf::section_spec* constraint_kind(const std::string& word) {
  const auto* spec = conf::find_section(word);
  return spec != nullptr && spec->is == conf::section_spec::form::listed ? spec : nullptr;
}

std::vector<std::string> constraint_kinds() {
  std::vector<std::string> out;
  for (const auto& spec : conf::key_table())
    if (spec.is == conf::section_spec::form::listed) out.push_back(spec.name);
  return out;
}

std::string constraint_usage(const conf::section_spec& kind) {
  auto out = kind.name;
  for (const auto& key : constraint_syntax::main_keys(kind.name))
    for (char c : " " + key) out += static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return out;
}

result<conf::table> constraint_keys(const conf::section_spec& kind, const std::vector<std::string>& arguments) {
  const auto& positional = constraint_syntax::main_keys(kind.name);
  const auto syntax = constraint_usage(kind) + " [KEY=VALUE...]";
  conf::table out;
  std::size_t used = 0;
  for (const auto& text : arguments) {
    const bool is_main = text.find('=') == std::string::npos && used < positional.size();
    const auto given = split_assignment(is_main ? positional.at(used++) + "=" + text : text, syntax);
    if (!given) return std::unexpected(given.error());
    const auto* key = conf::find_key(kind.keys, given->first);
    if (key == nullptr) return std::unexpected(constraint_syntax::unknown_key(kind, given->first));
    if (conf::find(out, key->name) != nullptr) return failure("'" + key->name + "' is given twice; write " + syntax);
    out.push_back({key->name, {}, argument_value(key->type, given->second)});
  }
  return out;
}

bool identifies_constraint(const conf::section_spec& kind, const conf::table& keys) {
  return std::ranges::all_of(constraint_syntax::main_keys(kind.name), [&](const std::string& key) {
    return conf::find(keys, key) != nullptr || (key == "node" && conf::find(keys, "where") != nullptr);
  });
}

constraint read_constraint(const conf::section_spec& kind, const conf::table& keys, conf::diagnostics& found) {
  config::cluster alone;
  const conf::value content{{}, keys};
  const conf::slot whole{content, conf::key_path{kind.name}, found};
  kind.add(alone, {}, whole, [&](void* object) { conf::read_keys(kind.keys, object, whole, alone); });
  std::vector<constraint> out;
  constraint_syntax::add_constraints(out, kind, alone);
  return std::move(out.at(0));
}

bool relates_the_same(const constraint& a, const constraint& b) {
  const auto is_equal = [&](std::string_view key) {
    return constraint_syntax::canonical_text_at(a.all, key) == constraint_syntax::canonical_text_at(b.all, key);
  };
  return a.written.kind == b.written.kind &&
         std::ranges::all_of(constraint_syntax::main_keys(a.written.kind), is_equal) && is_equal("where") &&
         is_equal("or");
}

bool is_equivalent(const constraint& a, const constraint& b) {
  return a.written.kind == b.written.kind && a.all.size() == b.all.size() &&
         std::ranges::all_of(a.all, [&](const conf::entry& e) {
           return constraint_syntax::canonical_text_at(a.all, e.key) ==
                  constraint_syntax::canonical_text_at(b.all, e.key);
         });
}

bool has_keys(const constraint& c, const conf::table& keys) {
  return std::ranges::all_of(keys, [&](const conf::entry& wanted) {
    const auto* found = conf::find(c.all, wanted.key);
    const auto text = argument_text(wanted.held);
    return found != nullptr && (constraint_syntax::canonical_text_at(c.all, wanted.key) ==
                                    constraint_syntax::canonical_text_at(keys, wanted.key) ||
                                constraint_syntax::contains_name(found->held, {text}));
  });
}

bool names_resource(const constraint& c, const std::set<std::string>& resources_and_groups) {
  static const std::set<std::string> references{"resource", "with", "first", "or", "then"};
  return std::ranges::any_of(c.all, [&](const conf::entry& e) {
    return references.contains(e.key) && constraint_syntax::contains_name(e.held, resources_and_groups);
  });
}

bool names_node(const constraint& c, const std::string& node) {
  const auto where = constraint_syntax::text_at(c.all, "where");
  if (where.empty()) return !node.empty() && constraint_syntax::text_at(c.all, "node") == node;
  const auto condition = config::read_condition(where);
  return condition && constraint_syntax::compares_node(*condition, node);
}

std::string constraint_arguments(const conf::section& written) {
  const auto& positional = constraint_syntax::main_keys(written.kind);
  auto out = written.kind;
  for (const auto& key : positional)
    if (const auto text = constraint_syntax::text_at(written.content, key); !text.empty())
      out += " " + constraint_syntax::shell_word(text);
  for (const auto& e : written.content)
    if (std::ranges::count(positional, e.key) == 0)
      out += " " + e.key + "=" + constraint_syntax::shell_word(argument_text(e.held));
  return out;
}

nlohmann::ordered_json constraints_json(const std::vector<constraint>& all) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& c : all)
    out.push_back({{"kind", c.written.kind},
                   {"definition", conf::json_of({{}, c.written.content})},
                   {"arguments", constraint_arguments(c.written)}});
  return out;
}

} // namespace troupe::cli::catalog
