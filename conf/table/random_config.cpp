#include "conf/table/random_config.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/cluster/required_level.hpp"
#include "conf/keys.hpp"
#include "conf/toml/units.hpp"

#include <algorithm>
#include <array>

namespace troupe::conf {

namespace random_detail {

constexpr int max_tries = 100;        // for one step
constexpr std::int64_t max_items = 3; // in a list, a map or a kind of constraint

bool contains(const key_spec& outer, const key_spec* key) {
  return &outer == key || std::ranges::any_of(outer.keys, [&](const key_spec& k) { return contains(k, key); });
}

bool is_written(const key_specs& keys, const key_spec& key, const void* object, const config::cluster& c) {
  for (const auto& k : keys) {
    if (&k == &key) return write_key(k, object, c, with_defaults::no).has_value();
    if (contains(k, &key))
      return std::ranges::any_of(k.tables(object), [&](const void* t) { return is_written(k.keys, key, t, c); });
  }
  return false;
}

value& entry_in(value& outer, const std::string& name, value initial) {
  auto& entries = std::get<table>(outer.content);
  auto found = std::ranges::find(entries, name, &entry::key);
  return found != entries.end() ? found->held : entries.emplace_back(entry{name, {}, std::move(initial)}).held;
}

constexpr std::array<std::string_view, 4> address_keys{"track", "hook", "pair-failover", "ignore-arp"};

// Only an address can have those keys, and random parameters would never make one. `wanted` is one of them, or empty.
table fit_to_address(table content, std::string_view wanted, std::uint64_t host) {
  const auto remove = [&](std::initializer_list<std::string_view> keys) {
    std::erase_if(content, [&](const entry& e) { return std::ranges::count(keys, e.key) > 0; });
  };
  for (const auto key : address_keys)
    if (key != wanted) remove({key});
  if (wanted.empty()) return content;
  if (wanted == "ignore-arp") content.push_back({"pair-failover", {}, {{}, true}});
  remove({"agent", "params", "check", "clone", "clone-id", "promotable", "migrate"});
  content.push_back({"agent", {}, {{}, std::string("troupe:address")}});
  content.push_back({"params", {}, {{}, table{entry{"ip", {}, {{}, "192.0.2." + std::to_string(host)}}}}});
  return content;
}

// A last resort needs a device on a lower level, with the same targets.
void add_lower_level(value& root, table device) {
  std::erase_if(device, [](const entry& e) { return e.key == "level" || e.key == "last-resort"; });
  entry_in(entry_in(root, "fence", {{}, table{}}), "lower", {}).content = std::move(device);
}

} // namespace random_detail

random_config::random_config(std::uint64_t seed, std::uint32_t level)
  : random_(seed)
  , level_(level) {
  using cluster_text::dummy;
  diagnostics found;
  auto resources = dummy("db", "promotable = {}\n") + dummy("web") + dummy("vip") + dummy("vm");
  root_ = parse(cluster_text::head + cluster_text::nodes + resources, found).value();
  current_ = read_cluster_tree(root_, {}, found);
}

// Prefers small numbers and the limits.
std::int64_t random_config::number(std::int64_t least, std::int64_t most) {
  if (one_in(3)) return one_in(2) ? least : most;
  if (one_in(2)) return std::clamp(static_cast<std::int64_t>(random_.below(4)), least, most);
  auto start = static_cast<std::uint64_t>(least);
  return static_cast<std::int64_t>(start + random_.below(static_cast<std::uint64_t>(most) - start));
}

std::string random_config::text(const value_type& type) {
  if (type.label == "public key") {
    public_key key;
    for (auto& byte : key.bytes) byte = static_cast<std::byte>(random_.next());
    return text_of(key);
  }
  if (type.label == "address") {
    auto port = std::to_string(number(1, 65535));
    return (one_in(2) ? "10.0.1.1:" : "[fd00::1]:") + port;
  }
  if (!type.pattern.empty() || (!type.examples.empty() && !one_in(3)))
    return type.examples.at(random_.below(type.examples.size()));
  // What needs quoting, looks like another TOML type, or could be taken for a separator.
  static constexpr const char* pieces[] = {"a",    "007", "1.10", "true", "unset", " ", "\"", "'", "\\", "\n",
                                           "\x7f", "é",   "#",    "~",    "?",     "|", "=",  "[", "{"};
  std::string out;
  for (auto left = random_.below(4); left > 0; --left) out += pieces[random_.below(std::size(pieces))];
  return out;
}

value random_config::any(const value_type& type) {
  using form = value_type::form;
  auto word = [&] { return type.words.at(random_.below(type.words.size())); };
  auto size = [&] { return number(type.least, std::min(type.most, random_detail::max_items)); };
  value out{{}, table{}};
  switch (type.is) {
  case form::boolean: return {{}, one_in(2)};
  case form::integer: return {{}, number(type.least, type.most)};
  case form::string: return {{}, text(type)};
  case form::word: return {{}, word()};
  case form::any_of: return any(type.parts.at(random_.below(type.parts.size())));
  case form::tagged: return {{}, table{entry{word(), {}, any(type.parts.at(0))}}};
  case form::duration:
    return {{}, text_of(std::chrono::floor<std::chrono::milliseconds>(duration{number(type.least, type.most)}))};
  case form::array:
    out.content = list(static_cast<std::size_t>(size()));
    for (auto& item : std::get<list>(out.content)) item = any(type.parts.at(0));
    break;
  case form::map:
    for (auto left = size(); left > 0; --left) {
      auto name = text(type.parts.at(0));
      random_detail::entry_in(out, name, any(type.parts.at(1)));
    }
    break;
  }
  return out;
}

table random_config::any(const key_specs& keys, const key_spec* wanted) {
  table out;
  for (const auto& k : keys) {
    if (!k.required && !random_detail::contains(k, wanted) && !one_in(4)) continue;
    if (!k.is_table())
      out.push_back({k.name, {}, any(k.type)});
    else if (k.max_tables == 1 || one_in(2))
      out.push_back({k.name, {}, {{}, any(k.keys, wanted)}});
    else
      out.push_back({k.name, {}, {{}, list{value{{}, any(k.keys, wanted)}, value{{}, any(k.keys, nullptr)}}}});
  }
  return out;
}

value random_config::with_section(const section_spec& section, table content) {
  using random_detail::entry_in;
  auto out = root_;
  // Sections can exclude each other, as `fencing = "off"` and fence devices do.
  const auto& dropped = key_table()[random_.below(key_table().size())];
  if (one_in(3) && dropped.name != "resource" && dropped.name != "node")
    std::erase_if(std::get<table>(out.content), [&](const entry& e) { return e.key == dropped.name; });
  if (section.is == section_spec::form::listed) {
    auto& items = std::get<list>(entry_in(out, section.name, {{}, list{}}).content);
    if (std::ssize(items) == random_detail::max_items) items.erase(items.begin());
    items.push_back({{}, std::move(content)});
    return out;
  }
  auto& all = entry_in(out, section.name, {{}, table{}});
  (section.is == section_spec::form::named ? entry_in(all, text(section.names), {}) : all).content = std::move(content);
  return out;
}

bool random_config::step(const section_spec& section, const key_spec& key) {
  for (int i = 0; i < random_detail::max_tries; ++i) {
    auto content = any(section.keys, &key);
    if (find_key(section.keys, "track") != nullptr) {
      std::string_view wanted;
      for (const auto name : random_detail::address_keys)
        if (random_detail::contains(*find_key(section.keys, name), &key)) wanted = name;
      content = random_detail::fit_to_address(std::move(content), wanted, 1 + random_.below(200));
    }
    auto root = with_section(section, content);
    if (key.name == "last-resort") random_detail::add_lower_level(root, std::move(content));
    diagnostics found;
    auto c = read_cluster_tree(root, {.many_on_a_node = true}, found);
    if (!found.good() || required_level(c).level > level_) continue;
    bool written = false;
    section.each(c, [&](const std::string&, const section_object& object) {
      written = written || random_detail::is_written(section.keys, key, object.get(), c);
    });
    if (!written) continue;
    root_ = std::move(root);
    current_ = std::move(c);
    return true;
  }
  return false;
}

} // namespace troupe::conf
