#include "actors/console/inquiry/secret_removal.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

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
    if (uses(a.params)) users.insert("alert " + a.name.text);
  for (const auto& [key, definition] : s.all<cluster::definition_key>())
    if (uses(definition.value.params)) users.insert("resource " + config::written_name(definition.value));
  return {users.begin(), users.end()};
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

} // namespace troupe::console
