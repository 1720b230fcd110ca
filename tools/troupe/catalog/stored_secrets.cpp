#include "tools/troupe/catalog/stored_secrets.hpp"

#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::cli::catalog {

std::map<std::string, secret_users> secret_users_in(const config::cluster& c) {
  std::map<std::string, secret_users> out;
  for (const auto& r : c.resources)
    for (const auto& secret : config::secrets_in(r.params)) out[secret].resources.insert(config::written_name(r));
  for (const auto& d : c.devices)
    for (const auto& secret : config::secrets_in(d.params)) out[secret].devices.insert(d.name.text);
  for (const auto& a : c.alerts)
    for (const auto& secret : config::secrets_in(a)) out[secret].alerts.insert(a.name.text);
  return out;
}

bool is_secret_set(const talk_options& o, const config::cluster& c, const std::string& secret) {
  return std::ranges::any_of(c.nodes, [&](const config::node& n) {
    const auto found = answer_to<console::attribute_value>(
        o, console::ask_attribute{n.name, command::lifetime::forever, std::string(config::secret_attribute) + secret});
    return !found || found->value.has_value();
  });
}

std::expected<secret_list, no_answer> list_secrets(const talk_options& o, const config::cluster& c) {
  const auto attributes = answer_to<console::attribute_list>(o, console::ask_attributes{});
  if (!attributes) return std::unexpected(attributes.error());
  auto all = secret_users_in(c);
  std::set<std::string> stored;
  for (const auto& a : attributes->items)
    if (a.lasts == command::lifetime::forever && a.name.starts_with(config::secret_attribute))
      stored.insert(a.name.substr(config::secret_attribute.size()));
  for (const auto& name : stored) all.try_emplace(name);
  secret_list out{.complete = attributes->left_out == 0};
  for (auto& [name, users] : all)
    out.secrets.push_back(
        {name, stored.contains(name) || (!out.complete && is_secret_set(o, c, name)), std::move(users)});
  return out;
}

} // namespace troupe::cli::catalog
