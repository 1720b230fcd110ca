// A probe or a start waits while another node is about to provide its secret
// (actors/cluster/trust/secret_holders.hpp). If no online node can, the operation runs and reports the missing secret.
#include "actors/resource/node_view.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::resource {

void node_view::row(const cluster::row_change<cluster::attribute_key>& c) {
  if (!c.key.name.starts_with(config::secret_attribute) || c.key.lasts != command::lifetime::forever) return;
  const auto name = c.key.name.substr(config::secret_attribute.size());
  auto& nodes = secret_copies_[name];
  if (c.now)
    nodes.insert(c.key.node);
  else
    nodes.erase(c.key.node);
  if (nodes.empty()) secret_copies_.erase(name);
  secrets_changed_ = true;
}

void node_view::find_awaited_secrets() {
  if (!std::exchange(secrets_changed_, false) && !all_dirty_) return;
  const auto before = std::exchange(awaited_secrets_, {});
  const auto* own = configuration_ ? config::find_node(configuration(), self_) : nullptr;
  if (own != nullptr && !secret_copies_.empty()) {
    const config::entitlement entitled(configuration(), *own);
    const auto can_provide = [this](const node_name& n) {
      return present_.contains(n) && !config::is_restricted(configuration(), n);
    };
    for (const auto& [name, nodes] : secret_copies_)
      if (!nodes.contains(self_) && entitled.includes(name) && std::ranges::any_of(nodes, can_provide))
        awaited_secrets_.insert(name);
  }
  if (awaited_secrets_ != before) all_dirty_ = true;
}

bool node_view::awaits_secret(const config::resource& r) const {
  const auto is_awaited = [this](const std::string& name) { return awaited_secrets_.contains(name); };
  return !awaited_secrets_.empty() && std::ranges::any_of(config::secrets_in(r.params), is_awaited);
}

} // namespace troupe::resource
