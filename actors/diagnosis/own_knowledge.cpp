#include "actors/diagnosis/own_knowledge.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/instance_state.hpp"
#include "conf/timers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

namespace troupe::console {

// At the index of `s`: no command has done this.
template <class Change>
static cluster::state_ptr corrected(const cluster::state& s, Change change) {
  auto copy = std::make_shared<cluster::state>(s);
  cluster::transaction t(*copy, s.index(), s.now(), {});
  change(t);
  t.commit();
  return copy;
}

std::string stopped_text(const resource_name& resource, const node_name& self, const std::string& why) {
  return fmt::format("{} was stopped on {} by the node itself: {}", resource.text, self.text, why);
}

std::vector<node_name> awaited(const cluster::state& s, const own_knowledge& known) {
  std::vector<node_name> out;
  for (const auto& node : known.unheard)
    if (cluster::acting_session(s, node)) out.push_back(node);
  return out;
}

std::string awaited_text(const cluster::state& s) {
  return fmt::format("{}; it is declared lost after {} (boot-grace)", unheard_since_return,
                     conf::to_text(s.config().value.boot_grace));
}

// The guarded addresses of a holder that depends on other voters. Its last renewal is at most one tick older than the
// last contact with a leader.
static std::vector<cluster::holder_key> addresses_in_doubt(const cluster::state& s, const own_knowledge& known,
                                                           const node_name& holder) {
  const auto* lease = s.find(cluster::address_lease_key{holder});
  if (!known.unled || lease == nullptr || cluster::can_be_renewed(lease->value, {holder})) return {};
  if (known.unled_for + conf::timers_of(s.config().value).tick < lease->value.terms.back().length) return {};
  auto guarded = cluster::guarded_addresses(s, holder);
  std::erase_if(guarded, [&](const auto& key) { return cluster::fails_over_in_pair(s, key.resource); });
  return guarded;
}

own_knowledge with_lapsed_addresses(const cluster::state& s, own_knowledge known) {
  const auto lapsed = addresses_in_doubt(s, known, known.self);
  auto answering = known.answering;
  answering.insert(known.self);
  if (lapsed.empty() || cluster::can_be_renewed(s.find(cluster::address_lease_key{known.self})->value, answering))
    return known;
  auto& stopped = known.stopped;
  if (stopped.instances.empty()) stopped.why = "too few voters answer to renew its address lease";
  for (const auto& key : lapsed)
    if (const std::pair instance{key.resource, key.ordinal}; std::ranges::count(stopped.instances, instance) == 0)
      stopped.instances.push_back(instance);
  return known;
}

std::vector<cluster::holder_key> doubted_holders(const cluster::state& s, const own_knowledge& known) {
  std::vector<cluster::holder_key> doubted;
  for (const auto& [key, lease] : s.all<cluster::address_lease_key>())
    for (const auto& held : addresses_in_doubt(s, known, key.node))
      if (s.find(held) != nullptr) doubted.push_back(held);
  const auto* self = cluster::member_of(s, known.self);
  if (!known.unled || self == nullptr) return doubted;
  for (const auto& [resource, ordinal] : known.failing) {
    const cluster::holder_key key{resource, ordinal, known.self, self->boot};
    if (const auto* held = s.find(key); held != nullptr && works(state_of(s, key, held->value))) doubted.push_back(key);
  }
  return doubted;
}

cluster::state_ptr without_stopped(cluster::state_ptr s, const own_knowledge& known) {
  const auto* self = cluster::member_of(*s, known.self);
  if (known.stopped.instances.empty() || self == nullptr) return s;
  return corrected(*s, [&](cluster::transaction& t) {
    for (const auto& [resource, ordinal] : known.stopped.instances)
      t.erase(cluster::holder_key{resource, ordinal, known.self, self->boot});
  });
}

cluster::state_ptr as_known_here(cluster::state_ptr s, const own_knowledge& known) {
  s = without_stopped(std::move(s), known);
  auto nodes = awaited(*s, known);
  const auto doubted = doubted_holders(*s, known);
  if (nodes.empty() && doubted.empty()) return s;
  return corrected(*s, [&](cluster::transaction& t) {
    for (const auto& key : doubted) t.update(key, [](cluster::holder& h) { h.now = cluster::unknown{}; });
    for (const auto& node : nodes) {
      t.update(cluster::member_key{node},
               [&](cluster::member& m) { m.here = cluster::under_suspicion{s->now(), awaited_text(*s)}; });
      cluster::for_each_holder_on(*s, node, [&](const cluster::holder_key& key, const cluster::holder&) {
        t.update(key, [](cluster::holder& h) { h.now = cluster::unknown{}; });
      });
    }
  });
}

} // namespace troupe::console
