#include "actors/console/inquiry/request_checks.hpp"

#include "actors/cluster/holdings.hpp"
#include "conf/validate/known_findings.hpp"
#include "conf/validate/postgresql_changes.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

std::string new_faults(const config::cluster* present, const config::cluster& next, const conf::agent_traits& traits) {
  auto found = present != nullptr ? conf::new_findings(*present, next) : conf::validate(next);
  std::erase_if(found, [](auto& f) { return f.level != conf::severity::error; });
  for (auto& f : conf::findings_of(conf::find_conflicts(next, traits, present)))
    if (f.level == conf::severity::error) found.push_back(std::move(f));
  if (present != nullptr) found.append_range(conf::postgresql_changes(*present, next));
  std::string text;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (i == max_faults_told) return text + "\nand " + std::to_string(found.size() - i) + " more";
    text += (i == 0 ? "" : "\n") + found[i].key.text() + ": " + found[i].what + "; " + found[i].fix;
  }
  return text;
}

namespace secret_users {

constexpr std::size_t max_named = 5;

bool is_removal(const command::attribute_item& item) {
  return !item.value && item.lasts == command::lifetime::forever && item.name.starts_with(config::secret_attribute);
}

// The definitions include those of instances that were started with older parameters and must still be stopped.
std::vector<std::string> users_of(const cluster::state& s, const std::string& secret) {
  std::set<std::string> users;
  auto uses = [&](const config::parameters& params) { return config::secrets_in(params).contains(secret); };
  for (const auto& d : s.config().value.devices)
    if (uses(d.params)) users.insert("fence device " + d.name.text);
  for (const auto& a : s.config().value.alerts)
    if (config::secrets_in(a).contains(secret)) users.insert("alert " + a.name.text);
  for (const auto& [key, definition] : s.all<cluster::definition_key>())
    if (uses(definition.value.params)) users.insert("resource " + config::written_name(definition.value));
  return {users.begin(), users.end()};
}

bool is_set_after(const cluster::state& s, const command::config_set& change, const std::string& secret) {
  const auto name = std::string(config::secret_attribute) + secret;
  return std::ranges::any_of(change.restored.attributes, [&](const auto& a) { return a.name == name && a.value; }) ||
         std::ranges::any_of(change.configuration.nodes, [&](const config::node& n) {
           return s.find(cluster::attribute_key{n.name, command::lifetime::forever, name}) != nullptr;
         });
}

} // namespace secret_users

bool removes_a_secret(const command::attributes& change) {
  return std::ranges::any_of(change.items, secret_users::is_removal);
}

std::string secret_removal_refusal(const cluster::state& s, const command::attributes& change) {
  const auto& c = s.config().value;
  std::set<std::string> unused;
  for (const auto& item : change.items) {
    const auto* node = config::find_node(c, item.node);
    if (node == nullptr || !secret_users::is_removal(item)) continue;
    auto secret = item.name.substr(config::secret_attribute.size());
    if (unused.contains(secret) || !config::entitlement(c, *node).includes(secret)) continue;
    auto users = secret_users::users_of(s, secret);
    if (users.empty()) {
      unused.insert(secret);
      continue;
    }
    if (auto all = users.size(); all > secret_users::max_named) {
      users.resize(secret_users::max_named);
      users.back() += fmt::format(" and {} more", all - secret_users::max_named);
    }
    return fmt::format("secret {0} is used by {1}. Remove it from their parameters first, and wait until the resources "
                       "have restarted or stopped. To change the value, run `troupe secret set {0}`.",
                       secret, fmt::join(users, ", "));
  }
  return {};
}

std::string unset_secret_refusal(const cluster::state& s, const command::config_set& change) {
  for (const auto& r : change.configuration.resources) {
    const auto secrets = config::secrets_in(r.params);
    const auto* configured = cluster::standing_of(s, r.name);
    if (secrets.empty() || configured == nullptr || !cluster::is_held(s, r.name)) continue;
    if (cluster::wanted_role(s, r, cluster::group_of(s, r.name)) == config::role::stopped) continue;
    const auto before = config::secrets_in(cluster::definition_of(s, r.name, configured->defined_at)->params);
    for (const auto& secret : secrets)
      if (!before.contains(secret) && !secret_users::is_set_after(s, change, secret))
        return fmt::format("secret {0} is not set, so {1} would stop and could not start again. Run `troupe secret set "
                           "{0}` first.",
                           secret, config::written_name(r));
  }
  return {};
}

std::vector<command::cleanup> cleanup_orders(const cluster::state& s, const command::cleanup& asked) {
  auto& groups = s.config().value.groups;
  auto found = std::find_if(groups.begin(), groups.end(), [&](auto& g) { return g.name.text == asked.resource.text; });
  if (found == groups.end()) return {asked};
  std::vector<command::cleanup> out;
  for (auto& member : found->members) out.push_back({member, asked.node});
  return out;
}

} // namespace troupe::console
