#include "actors/console/inquiry/unreadable_secrets.hpp"

#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::console {

namespace {

std::set<std::string> secrets_named_in(const config::cluster& c) {
  std::set<std::string> out;
  auto look = [&](const config::parameters& params) {
    for (const auto& [name, value] : params)
      if (auto secret = config::secret_in(value); !secret.empty()) out.emplace(secret);
  };
  for (const auto& r : c.resources) look(r.params);
  for (const auto& d : c.devices) look(d.params);
  return out;
}

} // namespace

void add_unreadable_secrets(cluster_status& out, const cluster::state& s) {
  const auto& c = s.config().value;
  for (const auto& secret : secrets_named_in(c)) {
    std::string who;
    for (const auto& n : c.nodes) {
      const auto* sealed = s.find(
          cluster::attribute_key{n.name, command::lifetime::forever, std::string(config::secret_attribute) + secret});
      bool readable = sealed != nullptr && conf::is_sealed_for(n.key, sealed->value.value);
      if (!readable && !n.witness) who += (who.empty() ? "" : ", ") + n.name.text;
    }
    if (!who.empty())
      add(out.findings,
          {fmt::format("secret {} cannot be read by {}", secret, who), "`troupe secret set " + secret + "`"});
  }
}

} // namespace troupe::console
