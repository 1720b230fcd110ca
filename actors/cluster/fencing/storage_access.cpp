#include "actors/cluster/fencing/storage_access.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace access_detail {

bool accepts_storage(const definition* d) {
  return d != nullptr && d->accepts.contains(config::proof_kind::storage);
}

bool relies_on_storage(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr && accepts_storage(definition_of(s, resource, configured->defined_at));
}

} // namespace access_detail

storage_access access_of(const config::cluster& c, const node_name& node, const member& m,
                         const storage_record* record) {
  const auto* status = record != nullptr && record->boot == m.boot_mark ? &record->status : nullptr;
  if (status && status->is == access::out)
    return *status; // also if the device that removed its key is no longer configured
  auto devices = config::storage_fingerprint(c, node);
  if (devices.empty()) return {};
  if (!status || (status->is == access::in && status->devices != devices)) return {access::unasked};
  return *status;
}

storage_access access_of(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr) return {};
  const auto* record = s.find(storage_key{node});
  return access_of(s.config().value, node, *m, record == nullptr ? nullptr : &record->value);
}

bool probes_wait(access a) {
  return a == access::unasked || a == access::asked || a == access::early;
}

bool waits_for_storage(const state& s, const resource_name& resource, const node_name& node) {
  if (!access_detail::relies_on_storage(s, resource)) return false;
  auto a = access_of(s, node).is;
  return a != access::needless && a != access::in;
}

behind_storage freed_by_storage(const state& s, const node_name& node) {
  behind_storage out;
  const auto* m = member_of(s, node);
  if (m == nullptr) return out;
  bool is_lost = std::holds_alternative<lost>(m->here);
  if (!is_lost && !std::holds_alternative<joined>(m->here)) return out;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    if ((is_lost || needs_death(h)) && access_detail::accepts_storage(definition_of(s, key.resource, h.definition)))
      out.holders.push_back(key);
  });
  if (const auto* open = s.find(inventory_key{node}); open != nullptr && is_lost)
    for (const auto& resource : open->value.pending)
      if (access_detail::relies_on_storage(s, resource)) out.unprobed.push_back(resource);
  return out;
}

bool can_be_shut_out(const state& s, const node_name& node) {
  auto a = access_of(s, node);
  bool has_finished_unfencing = a.is == access::in || a.is == access::doubted || a.is == access::out;
  return has_finished_unfencing && a.devices == config::storage_fingerprint(s.config().value, node);
}

bool worth_shutting_out(const state& s, const node_name& node) {
  return can_be_shut_out(s, node) && !freed_by_storage(s, node).empty();
}

bool is_to_shut_out(const state& s, const node_name& node, log_index attempt) {
  return can_be_shut_out(s, node) && access_of(s, node).attempt == attempt;
}

} // namespace troupe::cluster
