#include "actors/address/pair_view.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::address {

namespace view_detail {

obstacle obstacle_of(cluster::prohibition why) {
  switch (why) {
  case cluster::prohibition::maintenance: return obstacle::maintenance;
  case cluster::prohibition::stopped: return obstacle::stopped;
  case cluster::prohibition::standby: return obstacle::standby;
  case cluster::prohibition::banned: break;
  }
  return obstacle::banned;
}

obstacle first_of(obstacle a, obstacle b) {
  return a == obstacle::none || b == obstacle::none ? std::max(a, b) : std::min(a, b);
}

class reader {
public:
  reader(const cluster::state& s, const own_facts& own)
    : s_(s)
    , own_(own)
    , self_(cluster::member_of(s, own.self))
    , forbidden_(cluster::prohibitions_on(s, own.self)) {}

  pair_view read() {
    out_.peer = cluster::peer_in_pair(s_, own_.self).value_or(node_name{});
    out_.takes_gaps = s_.has(feature::outage_ranges);
    out_.knows_seniority = s_.has(feature::senior_holders);
    out_.is_first = own_.self < out_.peer;
    out_.length = s_.config().value.tolerate;
    out_.is_voter = std::ranges::count(s_.constitution().voters, own_.self, [](const auto& v) { return v.node; }) > 0;
    out_.has_log = own_.knows_leader && cluster::acting_session(s_, own_.self) == own_.session;
    out_.peer_is_online = !out_.peer.empty() && cluster::acting_session(s_, out_.peer).has_value();
    const auto* peer = cluster::member_of(s_, out_.peer);
    out_.peer_has_left = peer != nullptr && std::holds_alternative<cluster::left>(peer->here);
    out_.is_fenced = self_ == nullptr || std::ranges::count(self_->dead_marks, own_.boot) > 0 ||
                     (self_->boot_mark == own_.boot && std::holds_alternative<cluster::down>(self_->here));
    for (const auto& together : config::address_sets(s_.model()))
      if (cluster::has_pair_failover(s_, together.front())) add_set(together);
    std::ranges::sort(out_.addresses, {}, &pair_address::resource);
    return std::move(out_);
  }

private:
  void add_set(const std::vector<resource_name>& together) {
    std::vector<pair_address> found;
    for (const auto& name : together)
      if (const auto& r = *s_.model().named(name.text).as_resource; config::virtual_ip_of(r)) found.push_back(read(r));
    auto unfit = obstacle::none;
    resource_name first;
    for (const auto& each : found) {
      if (each.forbidden == obstacle::stopped) continue;
      unfit = first_of(unfit, each.unfit);
      if (first.empty()) first = each.resource;
    }
    for (auto& each : found) {
      each.unfit = first_of(unfit, each.unfit);
      each.first = first.empty() ? together.front() : first;
      out_.addresses.push_back(std::move(each));
    }
  }

  pair_address read(const config::resource& r) {
    pair_address a{r.name, config::virtual_ip_of(r).value(), {}, r.ignore_arp};
    if (const auto why = forbidden_.find(r.name); why != forbidden_.end()) a.forbidden = obstacle_of(why->second);
    for (const auto& c : cluster::conditions_of(r)) {
      if (c.link) read_link(a, c.id);
      if ((c.link || c.track.required) && c.applies_to(own_.self)) a.unfit = first_of(a.unfit, unfit_by(c));
    }
    a.here = logged_here(a);
    a.may_adopt = cluster::may_adopt(s_, r.name, own_.self);
    cluster::for_each_holder_of(s_, r.name, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (key.node == own_.self) return;
      a.peer_is_starting = h.open && h.open->action == config::action::start;
      a.peer_holds = true;
      a.is_observed = a.is_observed || cluster::is_observed(s_, key);
    });
    if (out_.peer.empty()) return a;
    a.peer_may_adopt = cluster::may_adopt(s_, r.name, out_.peer);
    a.peer_owes_probe = cluster::not_inventoried(s_, r.name, out_.peer);
    return a;
  }

  void read_link(pair_address& a, condition_id link) const {
    if (const auto found = own_.results.interfaces.find(link); found != own_.results.interfaces.end())
      a.interface = found->second;
    const auto* reported = s_.find(cluster::tracking_key{out_.peer});
    if (reported == nullptr) return;
    const auto found = std::ranges::find(reported->value.networks, link, &neighbourhood::link);
    if (found != reported->value.networks.end()) a.peer_mac = found->own_mac;
  }

  obstacle unfit_by(const cluster::address_condition& c) {
    const auto& all = own_.results.conditions;
    const auto found = std::ranges::lower_bound(all, c.id, {}, &condition_result::id);
    if (found == all.end() || found->id != c.id || found->is == verdict::unknown) return obstacle::not_tested;
    const auto* in_log = cluster::result_of(s_, own_.self, c.id);
    if (has_failed(found->is) != (in_log != nullptr && has_failed(in_log->is))) out_.has_log = false;
    if (!has_failed(found->is)) return obstacle::none;
    return c.link ? obstacle::no_carrier : obstacle::track_failed;
  }

  // A holder with another IP address is one of an earlier definition.
  [[nodiscard]] logged logged_here(const pair_address& a) const {
    const auto* lease = s_.find(cluster::address_lease_key{own_.self});
    if (lease == nullptr || self_ == nullptr || self_->boot_mark != own_.boot) return logged::no;
    const auto held = std::ranges::find(lease->value.addresses, a.resource, &held_address::resource);
    const auto* h = s_.find(cluster::holder_key{a.resource, 0, own_.self, self_->boot});
    if (held == lease->value.addresses.end() || held->ip.ip != a.ip.ip || h == nullptr) return logged::no;
    if (held->how == protection::pinned) return logged::pinned;
    if (h->value.open) return h->value.open->action == config::action::start ? logged::starting : logged::stopping;
    // A join has ended its start, and the probe will tell.
    if (std::holds_alternative<cluster::unknown>(h->value.now)) return logged::starting;
    const bool runs = std::holds_alternative<cluster::running>(h->value.now) && held->how != protection::surplus;
    return runs ? logged::running : logged::stopping;
  }

  const cluster::state& s_;
  const own_facts& own_;
  const cluster::member* self_;
  std::map<resource_name, cluster::prohibition> forbidden_;
  pair_view out_;
};

} // namespace view_detail

pair_view view_of_pair(const cluster::state& s, const own_facts& own) {
  return view_detail::reader(s, own).read();
}

} // namespace troupe::address
