#include "actors/cluster/reports/known_secrets.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/console/limits.hpp"
#include "messages/promotion.hpp"

namespace troupe::cluster {

configuration_list configurations_of(const state& s) {
  configuration_list out{s.shared_config()};
  for (const auto& [key, kept] : s.all<kept_version_key>())
    if (kept.value.what) out.push_back(kept.value.what);
  return out;
}

void known_secrets::learn(const configuration_list& configurations) {
  for (const auto& c : configurations)
    if (learned_.insert(c).second) all_.learn(*c);
  if (learned_.size() < max_learned_configurations) return;
  std::erase_if(learned_, [](const auto& c) { return c.expired(); });
  all_ = {};
  for (const auto& each : learned_)
    if (const auto c = each.lock()) all_.learn(*c);
}

std::string masked_attribute(const std::string& name, const std::string& value) {
  if (name.starts_with(config::secret_attribute)) return "(sealed)";
  // These names end with the name of a resource or ticket, which may look like that of a password.
  const bool composed = name.starts_with(promotion_attribute({})) || find_reserved_attribute(name) != nullptr;
  return composed ? value : console::cut(conf::masked_value(name, value), command::max_attribute_value);
}

} // namespace troupe::cluster
