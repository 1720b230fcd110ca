#include "tools/client/set_key.hpp"

#include "conf/check.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/toml_text.hpp"

#include <algorithm>
#include <span>

namespace troupe::cli {

namespace set_detail {

using conf::entry;
using conf::table;
using conf::value;
using path = std::vector<std::string>;

// Of one entry; nullopt: the text says something else.
std::optional<entry> only_entry(const std::string& text) {
  conf::diagnostics found;
  auto root = conf::parse(text, found);
  auto* all = root ? std::get_if<table>(&root->content) : nullptr;
  if (all == nullptr || all->size() != 1) return std::nullopt;
  return std::move(all->front());
}

result<path> path_of(const std::string& key) {
  path out;
  auto at = only_entry(key + " = 0");
  while (at) {
    out.push_back(at->key);
    auto* below = std::get_if<table>(&at->held.content);
    if (below == nullptr) return out;
    auto next = std::move(below->front());
    at = std::move(next);
  }
  return failure("'" + key + "' is no key; write it as in resource.site.params.port");
}

// No key takes a fraction or a date, and the tree does not keep how they were written.
bool can_be_written(const value& v) {
  if (const auto* items = std::get_if<conf::list>(&v.content)) return std::ranges::all_of(*items, can_be_written);
  if (const auto* entries = std::get_if<table>(&v.content))
    return std::ranges::all_of(*entries, can_be_written, &entry::held);
  return !std::holds_alternative<double>(v.content) && !std::holds_alternative<conf::calendar_value>(v.content);
}

struct readings {
  std::vector<value> all; // what may be meant, the likeliest first
  std::string fault{};    // if the key takes none of them; empty: the check of the file says it
};

readings readings_of(const std::string& text) {
  value as_text{{}, text};
  auto read = only_entry("value = " + text);
  if (!read || read->key != "value") return {{as_text}};
  const auto& as_toml = read->held;
  bool nested = std::holds_alternative<conf::list>(as_toml.content) || std::holds_alternative<table>(as_toml.content);
  if (!can_be_written(as_toml))
    return {{as_text}, nested ? "'" + text + "' has a fraction or a date in it; put that in quotes" : ""};
  if (nested || std::holds_alternative<std::string>(as_toml.content) || conf::toml_text(as_toml) == text)
    return {{as_toml, as_text}};
  return {{as_text, as_toml}};
}

table& table_below(table& in, const std::string& key) {
  auto found = std::ranges::find(in, key, &entry::key);
  if (found == in.end()) found = in.insert(in.end(), entry{key, {}, value{{}, table{}}});
  if (!std::holds_alternative<table>(found->held.content)) found->held.content = table{};
  return std::get<table>(found->held.content);
}

void put(table& in, std::span<const std::string> at, value what) {
  if (at.size() > 1) return put(table_below(in, at[0]), at.subspan(1), std::move(what));
  auto found = std::ranges::find(in, at[0], &entry::key);
  if (found == in.end())
    in.push_back({at[0], {}, std::move(what)});
  else
    found->held = std::move(what);
}

// False: there is none.
bool take_out(table& in, std::span<const std::string> at) {
  auto found = std::ranges::find(in, at[0], &entry::key);
  if (found == in.end()) return false;
  if (at.size() == 1) return in.erase(found), true;
  auto* below = std::get_if<table>(&found->held.content);
  return below != nullptr && take_out(*below, at.subspan(1));
}

std::string no_section(const std::vector<conf::section>& all, const path& at) {
  std::vector<std::string> names;
  for (const auto& s : all)
    if (s.kind == at[0]) names.push_back(s.name);
  if (names.empty()) return "there is no " + at[0];
  return "there is no " + at[0] + " '" + at[1] + "'; " + conf::suggestion(at[1], names, "there are");
}

} // namespace set_detail

result<std::string> with_key(const config::cluster& c, const key_change& change) {
  using namespace set_detail;
  auto at = path_of(change.key);
  if (!at) return tl::unexpected(at.error());
  auto sections = conf::sections_of(c);
  bool named = at->front() != "cluster" && at->front() != "access";
  if (at->front() == "access" && c.access.empty()) sections.push_back({"access", {}, false, {}});
  std::size_t least = named ? 3 : 2;
  if (std::ranges::any_of(sections, [&](const auto& s) { return s.listed && s.kind == at->front(); }))
    return failure("a [[" + at->front() + "]] has no name by which it could be set; `troupe edit` changes it");
  if (at->size() < least)
    return failure("'" + change.key + "' is a whole section; name a key in it, as in resource.site.params.port");
  auto found = std::ranges::find_if(
      sections, [&](const auto& s) { return s.kind == at->front() && (!named || s.name == (*at)[1]); });
  if (found == sections.end()) return failure(no_section(sections, *at));
  auto below = std::span<const std::string>(*at).subspan(least - 1);
  if (!change.value) {
    if (take_out(found->content, below)) return conf::toml_text(sections);
    return failure("'" + change.key + "' is not set; `troupe config` shows what is");
  }
  auto file_with = [&](const value& v) {
    put(found->content, below, v);
    return conf::toml_text(sections);
  };
  auto meant = readings_of(*change.value);
  for (const auto& v : meant.all)
    if (auto file = file_with(v); conf::check_text(file, conf::file_kind::cluster).cluster) return file;
  if (!meant.fault.empty()) return failure(meant.fault);
  return file_with(meant.all.front());
}

} // namespace troupe::cli
