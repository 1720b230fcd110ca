#include "conf/cluster/difference.hpp"

#include "conf/cluster/difference_text.hpp"
#include "conf/secrets.hpp"
#include "conf/table/key_table.hpp"
#include "messages/config/numbered.hpp"

#include <algorithm>

namespace troupe::conf {

namespace difference_detail {

// Longer parameters are often scripts or certificates, which may contain credentials.
constexpr std::size_t max_shown_parameter = 64;

bool may_be_password(const std::string& name, const std::optional<value>& v) {
  const auto* text = v ? std::get_if<std::string>(&v->content) : nullptr;
  return is_secret_name(name) || name.find("pass") != std::string::npos || name.find("key") != std::string::npos ||
         (text != nullptr && (text->size() > max_shown_parameter || masked_value(name, *text) != *text));
}

// Compares two objects of one section.
struct key_comparison {
  const config::cluster &before, &after;
  std::vector<changed_key> found{};

  void values(const key_path& at, const std::optional<value>& a, const std::optional<value>& b, bool hidden) {
    auto text = [&](const std::optional<value>& v) { return v && !hidden ? std::optional(typed_text(*v)) : std::nullopt; };
    if (a != b) found.push_back({at.text(), text(a), text(b)});
  }

  void maps(const key_path& at, const std::optional<value>& a, const std::optional<value>& b, bool hidden) {
    std::map<std::string, std::pair<std::optional<value>, std::optional<value>>> all;
    if (a)
      for (const auto& e : std::get<table>(a->content)) all[e.key].first = e.held;
    if (b)
      for (const auto& e : std::get<table>(b->content)) all[e.key].second = e.held;
    for (const auto& [name, both] : all)
      values(at / name, both.first, both.second,
             hidden || may_be_password(name, both.first) || may_be_password(name, both.second));
  }

  void tables(const key_path& at, const key_spec& k, const void* a, const void* b) {
    auto was = k.tables(a), is = k.tables(b);
    if (was.size() != is.size())
      return values(at, write_key(k, a, before, with_defaults::no), write_key(k, b, after, with_defaults::no),
                    std::ranges::any_of(k.keys, &key_spec::sensitive));
    for (std::size_t i = 0; i < is.size(); ++i) keys(is.size() == 1 ? at : at[i], k.keys, was[i], is[i]);
  }

  void keys(const key_path& at, const key_specs& all, const void* a, const void* b) {
    for (const auto& k : all) {
      if (k.is_table()) {
        tables(at / k.name, k, a, b);
        continue;
      }
      auto was = write_key(k, a, before, with_defaults::yes), is = write_key(k, b, after, with_defaults::yes);
      if (was == is) continue;
      if (k.type.is == value_type::form::map)
        maps(at / k.name, was, is, k.sensitive);
      else
        values(at / k.name, was, is, k.sensitive);
    }
  }
};

void compare_by_name(std::vector<change>& out, const section_spec& spec, const config::cluster& before,
                     const config::cluster& after) {
  std::map<std::string, std::pair<section_object, section_object>> all;
  spec.each(before, [&](const std::string& name, const section_object& object) { all[name].first = object; });
  spec.each(after, [&](const std::string& name, const section_object& object) { all[name].second = object; });
  for (const auto& [name, both] : all) {
    change c{both.first ? change::what::removed : change::what::added, spec.name, name};
    if (both.first && both.second) {
      if (spec.equal && spec.equal(both.first.get(), both.second.get())) continue;
      key_comparison compare{before, after};
      compare.keys({}, spec.keys, both.first.get(), both.second.get());
      if (compare.found.empty()) continue;
      c.kind = change::what::changed;
      c.keys = std::move(compare.found);
    }
    c.subject = name.empty() ? spec.name : spec.name + " " + name;
    for (const auto& k : c.keys) c.details.push_back(text_of(k));
    out.push_back(std::move(c));
  }
}

void compare_constraints(std::vector<change>& out, const section_spec& spec, const config::cluster& before,
                         const config::cluster& after) {
  std::map<std::string, int> added; // negative: removed
  auto count = [&](const config::cluster& c, int step) {
    spec.each(c, [&](const std::string&, const section_object& object) {
      added[constraint_text(spec.name, write_keys(spec.keys, object.get(), c, with_defaults::yes),
                            write_keys(spec.keys, object.get(), c, with_defaults::no))] += step;
    });
  };
  count(before, -1);
  count(after, 1);
  for (auto kind : {change::what::removed, change::what::added})
    for (const auto& [text, times] : added)
      for (int i = 0; i < (kind == change::what::added ? times : -times); ++i)
        out.push_back({.kind = kind, .section = spec.name, .name = {}, .subject = text});
}

void add_effects(std::vector<change>& changes, const config::cluster& before, const config::cluster& after) {
  std::map<std::string, std::pair<const config::resource*, const config::resource*>> resources;
  for (const auto& r : before.resources) resources[config::written_name(r)].first = &r;
  for (const auto& r : after.resources) resources[config::written_name(r)].second = &r;
  for (auto& c : changes) {
    if (c.section != "resource") continue;
    auto [was, is] = resources.at(c.name);
    c.restarts = c.kind == change::what::changed && !config::is_same_service(*was, *is);
    if (c.kind == change::what::removed && after.on_removal == config::removal_policy::release)
      c.details.emplace_back("healthy instances keep running and are no longer monitored (on-removal)");
  }
}

} // namespace difference_detail

std::vector<change> difference(const config::cluster& before, const config::cluster& after) {
  using namespace difference_detail;
  std::vector<change> out;
  for (const auto& spec : key_table()) {
    if (spec.is == section_spec::form::listed)
      compare_constraints(out, spec, before, after);
    else
      compare_by_name(out, spec, before, after);
  }
  add_effects(out, before, after);
  return out;
}

} // namespace troupe::conf
