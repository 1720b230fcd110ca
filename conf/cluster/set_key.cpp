#include "conf/cluster/set_key.hpp"

#include "conf/check.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/table/key_table.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/toml_text.hpp"

#include <algorithm>
#include <charconv>
#include <span>

namespace troupe::conf {

namespace set_detail {

using steps = std::span<const key_path::step>;

// nullopt: the text is not exactly one TOML assignment.
std::optional<entry> only_entry(const std::string& text) {
  diagnostics found;
  auto root = parse(text, found);
  auto* all = root ? std::get_if<table>(&root->content) : nullptr;
  if (all == nullptr || all->size() != 1) return std::nullopt;
  return std::move(all->front());
}

std::optional<key_path> append_dotted(key_path to, const std::string& dotted) {
  auto root = only_entry(dotted + " = 0");
  for (const auto* at = root ? &*root : nullptr; at != nullptr;) {
    to = to / at->key;
    const auto* below = std::get_if<table>(&at->held.content);
    if (below == nullptr) return to;
    at = below->size() == 1 ? &below->front() : nullptr;
  }
  return std::nullopt;
}

// A dotted TOML key with at most one [INDEX]. No valid name contains a bracket.
std::optional<key_path> path_of(const std::string& key) {
  auto open = key.find('[');
  auto head = append_dotted({}, key.substr(0, open));
  if (!head || open == std::string::npos) return head;
  std::size_t index = 0;
  auto [end, fault] = std::from_chars(key.data() + open + 1, key.data() + key.size(), index);
  std::string rest(end, key.data() + key.size());
  if (fault != std::errc{}) return std::nullopt;
  if (rest == "]") return (*head)[index];
  return rest.starts_with("].") ? append_dotted((*head)[index], rest.substr(2)) : std::nullopt;
}

// No key takes a fraction or a date, and the tree does not keep how they were written.
bool can_be_written(const value& v) {
  if (const auto* items = std::get_if<list>(&v.content)) return std::ranges::all_of(*items, can_be_written);
  if (const auto* entries = std::get_if<table>(&v.content))
    return std::ranges::all_of(*entries, can_be_written, &entry::held);
  return !std::holds_alternative<double>(v.content) && !std::holds_alternative<calendar_value>(v.content);
}

struct readings {
  std::vector<value> all; // the most likely first
  std::string fault{};    // if the key accepts none of them; empty: checking the file reports why
};

readings readings_of(const std::string& text) {
  value as_string{{}, text};
  auto read = only_entry("value = " + text);
  if (!read || read->key != "value") return {{as_string}};
  const auto& as_toml = read->held;
  bool nested = std::holds_alternative<list>(as_toml.content) || std::holds_alternative<table>(as_toml.content);
  if (!can_be_written(as_toml))
    return {{as_string}, nested ? "'" + text + "' contains a fraction or a date; put that value in quotes" : ""};
  if (nested || std::holds_alternative<std::string>(as_toml.content) || toml_text(as_toml) == text)
    return {{as_toml, as_string}};
  return {{as_string, as_toml}};
}

// Sets or removes one key in the tree of a section. Unknown keys are left for the reader, which suggests known ones.
struct editor {
  const std::string& key;
  std::optional<value> to; // nullopt: remove

  [[nodiscard]] result<void> not_set() const {
    return failure("'" + key + "' is not set; run `troupe config` to see the keys that are");
  }

  result<void> in_table(table& entries, const key_specs& known, steps at) const {
    const auto& name = std::get<std::string>(at.front());
    auto found = std::ranges::find(entries, name, &entry::key);
    bool indexed = at.size() > 1 && std::holds_alternative<std::size_t>(at[1]);
    if (found == entries.end()) {
      if (!to) return not_set();
      found = entries.insert(found, {name, {}, indexed ? value{{}, list{}} : value{{}, table{}}});
    }
    if (at.size() == 1) {
      if (to)
        found->held = *to;
      else
        entries.erase(found);
      return {};
    }
    const auto* spec = find_key(known, name);
    if (spec != nullptr && spec->max_tables > 1) {
      auto done = in_tables(found->held, *spec, at.subspan(1));
      if (means_unset(spec->type, found->held) && spec->needs_empty_list == nullptr) entries.erase(found);
      return done;
    }
    if (indexed) return failure("'" + name + "' does not take an index; set its whole value");
    if (!std::holds_alternative<table>(found->held.content)) found->held.content = table{};
    const key_specs none;
    return in_table(std::get<table>(found->held.content), spec != nullptr ? spec->keys : none, at.subspan(1));
  }

  // One table or a list of them. The index after the last one adds a table.
  result<void> in_tables(value& held, const key_spec& spec, steps at) const {
    if (!std::holds_alternative<list>(held.content)) held.content = list(1, held);
    auto& items = std::get<list>(held.content);
    std::size_t index = 0;
    if (const auto* given = std::get_if<std::size_t>(&at.front())) {
      index = *given;
      at = at.subspan(1);
    } else if (items.size() > 1) {
      return failure("'" + spec.name + "' has " + std::to_string(items.size()) + " entries; select one, as in " +
                     (key_path{spec.name}[0] / std::get<std::string>(at.front())).text());
    }
    if (index >= items.size() && !to) return not_set();
    if (index > items.size())
      return failure(key_path{spec.name}[index].text() + " does not exist; to add an entry, set " +
                     key_path{spec.name}[items.size()].text());
    if (index == items.size()) items.push_back({{}, table{}});
    if (!at.empty()) return in_table(std::get<table>(items[index].content), spec.keys, at);
    if (to)
      items[index] = *to;
    else
      items.erase(items.begin() + static_cast<std::ptrdiff_t>(index));
    return {};
  }
};

result<const section_spec*> settable_section(const std::string& kind) {
  const auto* spec = find_section(kind);
  if (spec != nullptr && spec->is != section_spec::form::listed) return spec;
  if (spec != nullptr)
    return failure(spec->heading() + " sections have no names; change them with `troupe constraint add " + kind +
                   " --replace` or `troupe constraint remove " + kind + "`");
  if (kind == "constraint") return failure("constraints have no names; change them with `troupe constraint`");
  if (kind == "device") return failure("unknown section 'device'; did you mean 'fence'?");
  std::vector<std::string> known;
  for (const auto& each : key_table()) known.push_back(each.name);
  return failure("unknown section '" + kind + "'; " + suggestion(kind, known, "valid sections"));
}

std::string command_that_adds(const std::string& kind, const std::string& name) {
  if (kind == "node") return "troupe join";
  return "troupe " + (kind == "fence" ? "device" : kind) + " add " + name;
}

result<section*> section_in(std::vector<section>& all, const section_spec& spec, const std::string& name) {
  std::vector<std::string> names;
  for (auto& s : all) {
    if (s.kind != spec.name) continue;
    if (s.name == name) return &s;
    names.push_back(s.name);
  }
  if (spec.is == section_spec::form::single) return &all.emplace_back(section{spec.name, {}, false, {}});
  const auto similar = names.empty() ? "" : suggestion(name, names, "configured");
  return failure("there is no " + spec.name + " '" + name + "'; " +
                 (similar.empty() ? "to" : similar + (similar.ends_with('?') ? " To" : ". To")) + " add it, run `" +
                 command_that_adds(spec.name, name) + "`");
}

} // namespace set_detail

result<std::string> with_key(const config::cluster& c, const key_change& change) {
  auto sections = sections_of(c);
  return set_key(sections, change);
}

result<std::string> set_key(std::vector<section>& sections, const key_change& change) {
  using namespace set_detail;
  auto path = path_of(change.key);
  auto invalid = failure("invalid key '" + change.key + "'; write it like resource.site.params.port");
  if (!path) return invalid;
  steps at = path->steps();
  auto spec = settable_section(std::get<std::string>(at.front()));
  if (!spec) return std::unexpected(spec.error());
  std::size_t heading = (*spec)->is == section_spec::form::named ? 2 : 1;
  if (at.size() <= heading)
    return failure("'" + change.key + "' is a whole section; name a key in it, as in resource.site.params.port");
  if (std::holds_alternative<std::size_t>(at[1]) || std::holds_alternative<std::size_t>(at[heading])) return invalid;

  auto found = section_in(sections, **spec, heading == 2 ? std::get<std::string>(at[1]) : "");
  if (!found) return std::unexpected(found.error());
  const auto original = (*found)->content;
  auto edit = [&](std::optional<value> v) {
    (*found)->content = original;
    return editor{change.key, std::move(v)}.in_table((*found)->content, (*spec)->keys, at.subspan(heading));
  };
  auto file_with = [&](std::optional<value> v) {
    return edit(std::move(v)).transform([&] { return toml_text(sections); });
  };
  if (!change.value) return file_with(std::nullopt);
  auto meant = readings_of(*change.value);
  // Reading a large file takes long, and is needless if the section alone rules out the other reading.
  const auto errors_with = [&](const value& v) {
    diagnostics in_section;
    if (!edit(v)) return std::size_t{0};
    if (const auto root = parse(toml_text(std::vector{**found}), in_section)) read_cluster_tree(*root, {}, in_section);
    return in_section.errors();
  };
  if (meant.fault.empty() && (meant.all.size() == 1 || errors_with(meant.all.back()) > errors_with(meant.all.front())))
    return file_with(meant.all.front());
  for (const auto& v : meant.all)
    if (auto file = file_with(v); !file || check_text(*file, file_kind::cluster).cluster) return file;
  if (!meant.fault.empty()) return failure(meant.fault);
  return file_with(meant.all.front());
}

} // namespace troupe::conf
