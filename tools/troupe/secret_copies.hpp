// The command that sets or removes a secret on all nodes.
#pragma once

#include "conf/sealed.hpp"
#include "messages/command/command.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

namespace troupe::cli {

// Removes the copies of nodes that are not entitled to the secret, or all copies if `value` is null.
inline command::attributes copies_of_secret(const config::cluster& c, const std::string& name,
                                            const std::string* value) {
  command::attributes out;
  for (const auto& n : c.nodes) {
    command::attribute_item item{n.name, command::lifetime::forever, std::string(config::secret_attribute) + name, {}};
    if (value != nullptr && config::entitlement(c, n).includes(name) && conf::can_seal_for(n.key))
      item.value = conf::seal(n.key, name, *value);
    out.items.push_back(std::move(item));
  }
  return out;
}

} // namespace troupe::cli
