#include "actors/supervisor/node_loss/late_nodes.hpp"

#include "actors/cluster/holdings.hpp"

namespace troupe::supervisor {

void late_nodes::begin(const cluster::state& s) {
  if (has_contacts_) return;
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (cluster::is_present(m.value)) late_.try_emplace(key.node, record{m.value.session, {}, leader_just_started_});
}

void late_nodes::heard(const cluster::state& s, const std::vector<consensus::member_contact>& contacts, instant now) {
  has_contacts_ = true;
  if (late_.empty()) return;
  auto tolerate = s.config().value.tolerate;
  std::set<node_name> silent;
  for (const auto& contact : contacts) {
    auto found = late_.find(contact.node);
    if (found == late_.end()) continue;
    if (!contact.heard) found->second.may_have_rebooted = true;
    const auto* m = cluster::member_of(s, contact.node);
    bool planned = m != nullptr && std::holds_alternative<cluster::detached>(m->here);
    if (!contact.heard || (!planned && now - *contact.heard > tolerate)) silent.insert(contact.node);
  }
  for (auto& [node, r] : late_)
    if (!r.trusted_at && !silent.contains(node)) r.trusted_at = r.may_have_rebooted ? now + tolerate : now;
}

std::optional<std::set<node_name>> late_nodes::update(const cluster::state& s, instant now) {
  if (!has_contacts_) return std::nullopt;
  std::erase_if(late_, [&](const auto& entry) {
    const auto& [node, r] = entry;
    const auto* m = cluster::member_of(s, node);
    return m == nullptr || m->session != r.session || !cluster::is_present(*m) ||
           (r.trusted_at && *r.trusted_at <= now);
  });
  std::set<node_name> out;
  for (const auto& [node, r] : late_) out.insert(node);
  return out;
}

std::optional<instant> late_nodes::next_deadline() const {
  std::optional<instant> first;
  for (const auto& [node, r] : late_)
    if (r.trusted_at && (!first || *r.trusted_at < *first)) first = r.trusted_at;
  return first;
}

} // namespace troupe::supervisor
