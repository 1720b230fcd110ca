#include "actors/cluster/storage_access.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace access_detail {

bool accepts_storage(const definition* d) {
  return d != nullptr && d->accepts.contains(config::proof_kind::storage);
}

bool rests_on_storage(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr && accepts_storage(definition_of(s, resource, configured->defined_at));
}

} // namespace access_detail

storage_access access_of(const config::cluster& c, const node_name& node, const member& m,
                         const storage_record* noted) {
  const auto* said = noted != nullptr && noted->boot == m.boot_mark ? &noted->status : nullptr;
  if (said && said->is == access::out) return *said; // also when the device has gone that took its key
  auto devices = config::storage_fingerprint(c, node);
  if (devices.empty()) return {};
  if (!said || (said->is == access::in && said->devices != devices)) return {access::unasked};
  return *said;
}

storage_access access_of(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr) return {};
  const auto* noted = s.find(storage_key{node});
  return access_of(s.config().value, node, *m, noted == nullptr ? nullptr : &noted->value);
}

bool probes_wait(access a) {
  return a == access::unasked || a == access::asked || a == access::early;
}

bool waits_for_storage(const state& s, const resource_name& resource, const node_name& node) {
  if (!access_detail::rests_on_storage(s, resource)) return false;
  auto a = access_of(s, node).is;
  return a != access::needless && a != access::in;
}

behind_storage freed_by_storage(const state& s, const node_name& node) {
  behind_storage out;
  const auto* m = member_of(s, node);
  if (m == nullptr) return out;
  bool gone = std::holds_alternative<lost>(m->here);
  if (!gone && !std::holds_alternative<joined>(m->here)) return out;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    if ((gone || needs_death(h)) && access_detail::accepts_storage(definition_of(s, key.resource, h.definition)))
      out.holders.push_back(key);
  });
  if (const auto* open = s.find(inventory_key{node}); open != nullptr && gone)
    for (const auto& resource : open->value.pending)
      if (access_detail::rests_on_storage(s, resource)) out.unseen.push_back(resource);
  return out;
}

bool can_be_shut_out(const state& s, const node_name& node) {
  auto a = access_of(s, node);
  bool calls_no_more = a.is == access::in || a.is == access::doubted || a.is == access::out;
  return calls_no_more && a.devices == config::storage_fingerprint(s.config().value, node);
}

bool worth_shutting_out(const state& s, const node_name& node) {
  return can_be_shut_out(s, node) && !freed_by_storage(s, node).empty();
}

bool is_to_shut_out(const state& s, const node_name& node, log_index attempt) {
  return can_be_shut_out(s, node) && access_of(s, node).attempt == attempt;
}

} // namespace troupe::cluster
