#include "tools/troupe/added_sections.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/saved_text.hpp"

#include <algorithm>

namespace troupe::cli {

namespace section_addition {

// The TOML parser would report a repeated section at a line of the active configuration, which the user cannot see.
void refuse_repeats(const conf::value& root, const std::vector<conf::section>& active, conf::diagnostics& found) {
  for (const auto& s : active) {
    const auto* given = s.listed ? nullptr : conf::find(std::get<conf::table>(root.content), s.kind);
    if (given != nullptr && !s.name.empty()) {
      const auto* named = std::get_if<conf::table>(&given->held.content);
      given = named != nullptr ? conf::find(*named, s.name) : nullptr;
    }
    if (given != nullptr)
      found.error(given->at, s.name.empty() ? conf::key_path{s.kind} : conf::key_path{s.kind, s.name},
                  "the active configuration has this section already", "rename or remove it, or use `troupe edit`");
  }
}

template <class Constraint>
void put_active_first(std::vector<Constraint>& all, const std::vector<Constraint>& active) {
  std::rotate(all.begin(), all.end() - std::min(std::ssize(all), std::ssize(active)), all.end());
}

int add_to(const change_options& o, const std::string& text, const console::config_answer& read) {
  const auto& active = read.configuration;
  const auto sections = conf::sections_of(active);
  conf::diagnostics found;
  if (const auto root = conf::parse(text, found)) refuse_repeats(*root, sections, found);
  if (!found.good()) {
    std::fputs(found.text(o.file).c_str(), stderr);
    return refuse(o, {o.file, std::nullopt, std::move(found)});
  }
  // The file comes first, so that diagnostics have its line numbers.
  auto whole = read_text_to_run(o, o.file, text + "\n" + conf::toml_text(sections));
  if (!whole.cluster) return refuse(o, whole);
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
  return with_configuration(o, std::nullopt, [&](const console::config_answer& read) {
    return section_addition::add_to(o, file->text, read);
  });
}

} // namespace troupe::cli
