#include "tools/sim/judges/addresses/pair_rules.hpp"

#include "actors/cluster/requests/directive_claims.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/machines/address_table.hpp"

#include <algorithm>

namespace troupe::sim {

namespace pair_rule_detail {

template <class Kind, class Test>
bool is_active(const situation& w, instant at, Test test) {
  return std::ranges::any_of(w.health().periods(), [&](const world_health::fault_period& p) {
    const auto* kind = std::get_if<Kind>(&p.what);
    return kind != nullptr && p.from <= at && at < p.until && test(*kind);
  });
}

bool is_in_standby(const situation& w, const node_name& node) {
  const auto* standby = w.log().directive(command::directive_kind::standby, node.text);
  return standby != nullptr && std::ranges::any_of(cluster::claims_of(*standby), [](const cluster::directive* claim) {
           return claim->origin.kind != command::origin_kind::node_shutdown;
         });
}

} // namespace pair_rule_detail

bool is_plain_pair(const config::cluster& c, std::size_t voters) {
  const auto is_full = [](const config::node& n) { return !n.witness && !n.light; };
  return voters == 1 && c.nodes.size() == 2 && std::ranges::all_of(c.nodes, is_full);
}

bool fails_over_in_pair(const situation& w, const std::string& resource) {
  const auto* r = w.log().resource(resource);
  return r != nullptr && r->pair_failover && is_plain_pair(w.config(), w.log().voters().size());
}

std::vector<const config::resource*> pair_addresses(const situation& w) {
  std::vector<const config::resource*> found;
  for (const auto& r : w.config().resources)
    if (r.pair_failover && fails_over_in_pair(w, r.name.text)) found.push_back(&r);
  return found;
}

const node_name& peer_of(const situation& w, const node_name& node) {
  const auto& both = w.config().nodes;
  return both.front().name == node ? both.back().name : both.front().name;
}

bool is_allowed_in_pair(const situation& w, const std::string& resource, const node_name& node) {
  const auto forbids = [&](const config::location& l) {
    return l.weight.must_not() && (l.what == resource || l.what == w.relations(resource).group) &&
           (l.node == node || l.node.empty());
  };
  return is_wanted(w, {resource}) && !pair_rule_detail::is_in_standby(w, node) && !is_left_alone(w, resource, node) &&
         !is_left_alone(w, resource, peer_of(w, node)) &&
         directive_for(w, command::directive_kind::ban, resource, node) == nullptr &&
         std::ranges::none_of(w.config().locations, forbids);
}

bool is_suspended(const situation& w, const node_name& node, instant at) {
  return pair_rule_detail::is_active<faults::pause>(w, at,
                                                    [&](const auto& p) { return p.node == node && p.clock_stops; });
}

bool gets_claims(const situation& w, const node_name& listener, instant at) {
  const auto& sender = peer_of(w, listener);
  const auto cuts = [&](const world_health::fault_period& p) {
    const auto* cut = std::get_if<faults::partition>(&p.what);
    if (cut == nullptr || at < p.from || p.until <= at) return false;
    if (!cut->one_way || (includes(cut->from, sender) && includes(cut->to, listener))) return true;
    // A new daemon needs both directions for its handshake.
    const auto since = p.from - w.config().tolerate;
    return w.health().daemon_started(sender, since) || w.health().daemon_started(listener, since);
  };
  return std::ranges::none_of(w.health().periods(), cuts) && !is_suspended(w, sender, at) &&
         !is_suspended(w, listener, at);
}

bool gets_arp_answers(const situation& w, const config::resource& r, const node_name& asker, instant at) {
  using pair_rule_detail::is_active;
  const auto interface = interface_of(config::virtual_ip_of(r).value());
  const auto cuts = [&](const faults::service_network_cut& c) {
    return interface == default_interface && (!c.one_way || includes(c.machines, asker));
  };
  return !r.ignore_arp && !is_active<faults::service_network_cut>(w, at, cuts) &&
         !is_active<faults::carrier_loss>(w, at, [&](const auto& c) { return c.interface == interface; }) &&
         !is_suspended(w, asker, at) && !is_suspended(w, peer_of(w, asker), at);
}

std::optional<instant> last_time(const situation& w, instant since, const std::function<bool(instant)>& test) {
  std::optional<instant> last;
  for (const auto& p : w.health().periods()) {
    const auto at = std::min(w.now(), p.until - duration{1});
    if (at >= since && at > last && test(at)) last = at;
  }
  return last;
}

} // namespace troupe::sim
