#include "tools/troupe/added_sections.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/saved_text.hpp"
#include "tools/troupe/catalog/constraints.hpp"

#include <algorithm>
#include <set>

namespace troupe::cli {

namespace section_addition {

// The place where the file has a section of the same name, or null.
const conf::entry* repeated_in(const conf::value& root, const conf::section& s) {
  const auto* given = s.listed ? nullptr : conf::find(std::get<conf::table>(root.content), s.kind);
  if (given == nullptr || s.name.empty()) return given;
  const auto* named = std::get_if<conf::table>(&given->held.content);
  return named != nullptr ? conf::find(*named, s.name) : nullptr;
}

// The TOML parser would report a repeated section at a line of the active configuration, which the user cannot see.
int refuse_repeats(const change_options& o, const conf::value& root, const std::vector<conf::section>& repeated) {
  conf::diagnostics found;
  for (const auto& s : repeated)
    found.error(repeated_in(root, s)->at, s.name.empty() ? conf::key_path{s.kind} : conf::key_path{s.kind, s.name},
                "the active configuration has this section already", "rename or remove it, or use `troupe edit`");
  std::fputs(found.text(o.file).c_str(), stderr);
  return refuse(o, {o.file, std::nullopt, std::move(found)});
}

// Keeps those that `next` changes.
void drop_unchanged(std::vector<conf::section>& repeated, const config::cluster& next) {
  std::set<std::string> texts;
  for (const auto& s : conf::sections_of(next)) texts.insert(conf::toml_text(std::vector{s}));
  std::erase_if(repeated, [&](const auto& s) { return texts.contains(conf::toml_text(std::vector{s})); });
}

// Validation refuses a repeated constraint, so the active one is left out where the file has the same.
void drop_repeated_constraints(std::vector<conf::section>& sections, const conf::value& root) {
  std::vector<catalog::constraint> given;
  conf::diagnostics ignored; // the validation of the whole text reports them
  for (const auto& entry : std::get<conf::table>(root.content)) {
    const auto* kind = catalog::constraint_kind(entry.key);
    const auto* items = std::get_if<conf::list>(&entry.held.content);
    if (kind == nullptr || items == nullptr) continue;
    for (const auto& item : *items)
      if (const auto* keys = std::get_if<conf::table>(&item.content))
        given.push_back(catalog::read_constraint(*kind, *keys, ignored));
  }
  std::erase_if(sections, [&](const conf::section& s) {
    return s.listed && std::ranges::any_of(given, [&](const catalog::constraint& c) {
             return catalog::constraint_arguments(c.written) == catalog::constraint_arguments(s);
           });
  });
}

template <class Constraint>
void put_active_first(std::vector<Constraint>& all, const std::vector<Constraint>& active) {
  std::erase_if(all, [&](const Constraint& each) { return std::ranges::count(active, each) > 0; });
  all.insert(all.begin(), active.begin(), active.end());
}

int add_to(const change_options& o, const std::string& text, const console::config_answer& read) {
  const auto& active = read.configuration;
  conf::diagnostics found;
  const auto root = conf::parse(text, found);
  if (!root || !found.good()) {
    std::fputs(found.text(o.file).c_str(), stderr);
    return refuse(o, {o.file, std::nullopt, std::move(found)});
  }
  std::vector<conf::section> sections, repeated;
  for (auto& s : conf::sections_of(active))
    (repeated_in(*root, s) != nullptr ? repeated : sections).push_back(std::move(s));
  if (!repeated.empty() && !o.if_needed) return refuse_repeats(o, *root, repeated);
  if (o.if_needed) drop_repeated_constraints(sections, *root);
  // The file comes first, so that diagnostics have its line numbers.
  auto whole = read_text_to_run(o, o.file, text + "\n" + conf::toml_text(sections));
  if (!whole.cluster) return refuse(o, whole);
  drop_unchanged(repeated, *whole.cluster);
  if (!repeated.empty()) return refuse_repeats(o, *root, repeated);
  put_active_first(whole.cluster->locations, active.locations);
  put_active_first(whole.cluster->colocations, active.colocations);
  put_active_first(whole.cluster->orders, active.orders);
  put_active_first(whole.cluster->tickets, active.tickets);
  return change_part(o, read, std::move(*whole.cluster), whole.found);
}

} // namespace section_addition

int add_sections(const change_options& o) {
  const auto file = conf::read_text_file(o.file, conf::max_file);
  if (!file) return fail(o, because(refusal_kind::invalid_configuration), file.error().text);
  return with_current_configuration(
      o, [&](const console::config_answer& read) { return section_addition::add_to(o, file->text, read); });
}

} // namespace troupe::cli
