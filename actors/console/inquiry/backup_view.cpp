#include "actors/console/inquiry/backup_view.hpp"

#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/trust.hpp"

namespace troupe::console {

namespace backup_detail {

using command::directive_kind;
using command::origin_kind;

// The nodes of the site. Empty if an operator has ended its standby for one of them.
std::vector<node_name> whole_site_in_standby(const cluster::state& s, const std::string& site) {
  auto nodes = config::nodes_in(s.config().value, site);
  for (const auto& node : nodes)
    if (cluster::find_claim(s, {directive_kind::standby, node.text}, {origin_kind::site, site}) == nullptr) return {};
  return nodes;
}

// The claims of operations, shutdowns and locks are left out, because the cluster ends them by itself.
std::vector<command::directive> requests_of(const cluster::state& s, const cluster::directive_key& key,
                                            const cluster::directive& record) {
  if (key.kind == directive_kind::fence || key.kind == directive_kind::shutdown ||
      key.kind == directive_kind::restart || key.kind == directive_kind::rolling)
    return {};
  std::vector<command::directive> out;
  if (auto own = cluster::lasting_request(key, record)) out.push_back(std::move(*own));
  for (const auto* claim : cluster::claims_of(record)) {
    if (claim->origin.kind == origin_kind::ticket) out.push_back(cluster::request_for(key, *claim));
    if (claim->origin.kind != origin_kind::site) continue;
    const auto nodes = whole_site_in_standby(s, claim->origin.name);
    if (nodes.empty() && out.empty())
      out.push_back(cluster::request_for(key, *claim));
    else if (!nodes.empty() && nodes.front().text == key.subject)
      out.push_back(cluster::request_for({key.kind, claim->origin.name}, *claim));
  }
  return out;
}

void add_directives(backup_data& out, const cluster::state& s) {
  const command::provenance restorer{.level = s.constitution().level, .by = {{}, "restore"}};
  for (const auto& [key, found] : s.all<cluster::directive_key>())
    for (auto& saved : requests_of(s, key, found.value)) {
      if (saved.expires) saved.expires = cluster::date_of(s, *saved.expires);
      // A directive can outlive the resource or node that it names.
      if (cluster::check(s, {restorer, saved}) == refusal::none)
        out.of_operators.directives.push_back(std::move(saved));
    }
}

void add_attributes(backup_data& out, const cluster::state& s) {
  for (const auto& [key, found] : s.all<cluster::attribute_key>()) {
    if (key.lasts != command::lifetime::forever || key.name == cluster::level_raise_attribute) continue;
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
