#include "tools/troupe/backup/changes_text.hpp"

#include "messages/types/for_people.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/views/show.hpp"

#include <nlohmann/json.hpp>

namespace troupe::backup {

namespace text_detail {

std::string line_of(const std::string& name) {
  return name;
}

std::string line_of(const command::directive& d) {
  auto out = (d.subject.empty() ? "cluster" : d.subject) + ": ";
  out += d.kind == command::directive_kind::target_role ? config::name_of(d.role) : cli::name_of(d.kind);
  if (!d.to.empty()) out += " to " + d.to.text;
  if (!d.node.empty()) out += " from " + d.node.text;
  if (d.expires) out += " until " + date_text(*d.expires);
  return d.note.empty() ? out : out + " (" + d.note + ")";
}

std::string line_of(const command::attribute_item& a) {
  return (a.node.empty() ? "cluster" : a.node.text) + ": " + a.name + (a.value ? " = " + *a.value : " is removed");
}

template <class Item>
std::string section(const std::string& heading, const std::vector<Item>& items) {
  if (items.empty()) return {};
  auto out = heading + ":\n";
  for (const auto& item : items) out += "  " + printable(line_of(item)) + "\n";
  return out + "\n";
}

} // namespace text_detail

std::string changes_text(const changes& c, const std::vector<std::string>& secrets) {
  using text_detail::section;
  return section("Newer protections that stay (change them with `troupe edit`)", c.protections) +
         section("Requests to set", c.set) + section("Requests to cancel", c.lifted) +
         section("Newer requests that stay (use --exact to cancel them)", c.kept) +
         section("Expired requests, not restored", c.expired) + section("Attributes to restore", c.attributes) +
         section("Attributes that agents maintain, not restored", c.outdated_attributes) +
         section("Secrets to set", secrets) +
         section("Tickets, not restored (if no other site has them, run `troupe ticket grant`)", c.tickets);
}

nlohmann::ordered_json changes_json(const changes& c, const std::vector<std::string>& secrets) {
  return {{"directives_set", json_of(c.set)},
          {"directives_lifted", json_of(c.lifted)},
          {"directives_kept", json_of(c.kept)},
          {"directives_expired", json_of(c.expired)},
          {"attributes_set", json_of(c.attributes)},
          {"attributes_skipped", json_of(c.outdated_attributes)},
          {"secrets_set", secrets},
          {"tickets_skipped", c.tickets},
          {"protections_kept", c.protections},
          {"maintenance", c.awaits_old_machines}};
}

} // namespace troupe::backup
