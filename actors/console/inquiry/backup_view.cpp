#include "actors/console/inquiry/backup_view.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reserved_attributes.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "messages/config/trust.hpp"

namespace troupe::console {

namespace backup_detail {

// False for the directives that belong to an operation in progress, and that the cluster lifts by itself.
bool is_lasting(const cluster::directive_key& key, const cluster::directive& d) {
  using kind = command::directive_kind;
  if (key.kind == kind::standby) return d.owner != key.subject;
  if (key.kind == kind::target_role) return !cluster::is_shutdown_lock(key, d);
  return key.kind == kind::maintenance || key.kind == kind::move || key.kind == kind::ban;
}

void add_directives(backup_data& out, const cluster::state& s) {
  const command::provenance restorer{.level = s.constitution().level, .by = {{}, "restore"}};
  for (const auto& [key, found] : s.all<cluster::directive_key>()) {
    const auto& d = found.value;
    command::directive saved{.kind = key.kind,
                             .subject = key.subject,
                             .role = d.role,
                             .to = d.to,
                             .note = d.note,
                             .ticket = d.ticket,
                             .node = key.node};
    if (d.expires) saved.expires = cluster::date_of(s, *d.expires);
    // A directive can outlive the resource or node that it names.
    if (is_lasting(key, d) && cluster::check(s, {restorer, saved}) == refusal::none)
      out.of_operators.directives.push_back(std::move(saved));
  }
}

void add_attributes(backup_data& out, const cluster::state& s) {
  for (const auto& [key, found] : s.all<cluster::attribute_key>()) {
    if (key.lasts != command::lifetime::forever) continue;
    command::attribute_item item{key.node, key.lasts, key.name, found.value.value};
    if (key.name.starts_with(config::secret_attribute)) {
      if (!config::is_restricted(s.config().value, key.node)) out.secrets.push_back(std::move(item));
    } else if (cluster::find_reserved_attribute(key.name) == nullptr || key.name == cluster::slowest_off_attribute) {
      (found.origin.why == reason::result ? out.of_agents : out.of_operators.attributes).push_back(std::move(item));
    }
  }
}

} // namespace backup_detail

backup_data backup_of(const cluster::state& s) {
  backup_data out{s.version_of(cluster::configuration_key{}), s.config().value};
  backup_detail::add_directives(out, s);
  backup_detail::add_attributes(out, s);
  out.of_operators.as_of = s.index();
  for (const auto& [key, found] : s.all<cluster::ticket_key>())
    if (found.value.state == command::ticket_state::granted) out.granted_tickets.push_back(key.name);
  return out;
}

} // namespace troupe::console
