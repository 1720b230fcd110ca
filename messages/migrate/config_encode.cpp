#include "messages/capnp_guard.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/config/ticket.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/legacy/config_more.hpp"
#include "messages/legacy/config_wire.hpp"
#include "messages/legacy/legacy.hpp"

#include <legacy_config.capnp.h>

namespace troupe::config::legacy {

namespace encoding {

namespace schema = wire::legacy_config;

kj::StringPtr text(const std::string& s) {
  return {s.c_str(), s.size()};
}

template <class Wire, class Ours>
Wire same(Ours value) {
  return static_cast<Wire>(value);
}

// Each of `items` into the element of the list at its place.
template <class List, class Items, class Each>
void fill_list(List out, const Items& items, Each each) {
  unsigned i = 0;
  for (const auto& item : items) each(out[i++], item);
}

void fill_pairs(capnp::List<schema::Pair>::Builder out, const parameters& pairs) {
  fill_list(out, pairs, [](schema::Pair::Builder b, const auto& pair) {
    b.setName(text(pair.first));
    b.setValue(text(pair.second));
  });
}

template <class Names>
void fill_names(capnp::List<capnp::Text>::Builder out, const Names& names) {
  unsigned i = 0;
  for (const auto& n : names) out.set(i++, text(n.text));
}

void fill(schema::Node::Builder b, const node& n) {
  b.setName(text(n.name.text));
  b.setKey(kj::arrayPtr(reinterpret_cast<const kj::byte*>(n.key.bytes.data()), n.key.bytes.size()));
  fill_list(b.initAddresses(list_size(n.addresses)), n.addresses, [](schema::Address::Builder a, const address& from) {
    a.setHost(text(from.host));
    a.setPort(from.port);
  });
  b.setVote(n.witness    ? schema::Vote::WITNESS // whoever does not know it must not take it for an ordinary node
            : n.light    ? schema::Vote::LIGHT
            : !n.voter   ? schema::Vote::AUTOMATIC
            : *n.voter   ? schema::Vote::YES
                         : schema::Vote::NO);
  auto attributes = with_more(n.attributes, n);
  fill_pairs(b.initAttributes(list_size(attributes)), attributes);
}

void fill(schema::Monitor::Builder b, const monitor& m) {
  b.setInterval(m.interval.count());
  b.setTimeout(m.timeout.count());
  if (m.only_in) b.getOnlyIn().setRole(same<schema::Role>(*m.only_in));
  b.setTolerateFailures(
      static_cast<std::uint16_t>(m.tolerate_failures | static_cast<unsigned>(m.on_fail) << on_fail_shift));
  b.setDepth(static_cast<std::uint8_t>(m.depth));
  b.setTimeouts(static_cast<std::uint8_t>(m.tolerate_timeouts ? *m.tolerate_timeouts + 1 : 0));
}

void fill(schema::Clone::Builder b, const clone_options& c) {
  b.setMax(c.max.value_or(0));
  b.setNodeMax(c.node_max);
  b.setInterleave(c.interleave);
  b.setOrdered(c.ordered);
  b.setNotify(c.notify);
}

void fill_multiplicity(schema::Resource::Builder b, const resource& r) {
  if (r.clone) fill(b.initClone(), *r.clone);
  if (!r.promotable) return;
  auto p = b.initPromotable();
  p.setMax(r.promotable->max);
  p.setNodeMax(r.promotable->node_max);
  b.setHasPromotionScore(r.promotable->score.has_value());
  b.setPromotionScore(r.promotable->score.value_or(0));
}

void fill(schema::Resource::Builder b, const resource& r) {
  TROUPE_ASSERT(!is_address(r) && r.tracks.empty(), "the resource needs feature::addresses");
  b.setName(text(r.name.text));
  b.setStandard(text(r.agent.standard));
  b.setProvider(text(r.agent.provider));
  b.setType(text(r.agent.type));
  auto params = with_more(r.params, r);
  fill_pairs(b.initParams(list_size(params)), params);
  b.setStartTimeout(r.start_timeout.count());
  b.setStopTimeout(r.stop_timeout.count());
  b.setPromoteTimeout(r.promote_timeout.count());
  b.setDemoteTimeout(r.demote_timeout.count());
  fill_list(b.initMonitors(list_size(r.monitors)), r.monitors, [](auto to, const monitor& m) { fill(to, m); });
  fill_multiplicity(b, r);
  b.setTarget(same<schema::Role>(r.target));
  b.setManaged(r.managed);
  b.setPriority(r.priority);
  if (r.stickiness) b.getStickiness().setOwn(r.stickiness->value());
  b.setFailureThreshold(r.failure_threshold);
  b.setFailureTimeout(r.failure_timeout.value_or(duration::zero()).count());
  auto accepts = b.initAccepts(list_size(r.accepts));
  unsigned i = 0;
  for (auto kind : r.accepts) accepts.set(i++, same<schema::ProofKind>(kind));
  unsigned on_fail = 0;
  for (auto [action, then] : r.on_fail) on_fail |= static_cast<unsigned>(then) << 3 * static_cast<unsigned>(action);
  b.setOnFail(static_cast<std::uint16_t>(on_fail));
  b.setMigrate(static_cast<std::uint8_t>(r.migrate / std::chrono::minutes{1}));
}

void fill(schema::Group::Builder b, const group& g) {
  b.setName(text(g.numbered ? g.name.text + numbered_mark : g.name.text));
  fill_names(b.initMembers(list_size(g.members)), g.members);
  if (g.clone) fill(b.initClone(), *g.clone);
}

void fill(schema::Location::Builder b, const location& l) {
  b.setWhat(text(l.what));
  b.setNode(text(l.where.empty() && l.score_of.empty() ? l.node.text : "?" + l.score_of + "?" + l.where));
  b.setWeight(l.weight.value());
  b.setPromoted(l.promoted);
  b.setUnsought(!l.look);
}

void fill(schema::Colocation::Builder b, const colocation& c) {
  b.setWhat(text(c.by.empty() ? c.what : c.what + before_attribute + c.by));
  if (c.what_role) b.getWhatRole().setRole(same<schema::Role>(*c.what_role));
  b.setWith(text(c.with));
  if (c.with_role) b.getWithRole().setRole(same<schema::Role>(*c.with_role));
  b.setWeight(c.weight.value());
  b.setHasInfluence(c.influence.has_value());
  b.setInfluence(c.influence.value_or(false));
}

void fill(schema::Order::Builder b, const order& o) {
  auto first = o.first;
  for (const auto& other : o.or_first) first += between_choices + other;
  b.setFirst(text(first));
  b.setFirstAction(same<schema::Action>(o.first_action));
  b.setThen(text(o.then));
  b.setThenAction(same<schema::Action>(o.then_action));
  b.setKind(same<schema::OrderKind>(o.kind));
  b.setSymmetrical(o.symmetrical);
  b.setAtLeast(static_cast<std::uint8_t>(o.at_least));
}

void fill(schema::FenceDevice::Builder b, const fence_device& d) {
  b.setName(text(d.name.text));
  b.setAgent(text(d.agent));
  fill_names(b.initTargets(list_size(d.targets)), d.targets);
  parameters plugs;
  for (const auto& [n, plug] : d.plugs) plugs.emplace(n.text, plug);
  fill_pairs(b.initPlugs(list_size(plugs)), plugs);
  auto params = d.params;
  if (d.proves == proof_kind::storage) params[storage_mark] = "storage";
  fill_pairs(b.initParams(list_size(params)), params);
  b.setReboot(d.reboot);
  b.setLevel(d.level);
  b.setRetries(d.retries);
  b.setTimeout(d.timeout.count());
  b.setBudget(d.budget.count());
}

// `place`: alerts stand behind all devices, in their order, as the list is sorted by name.
void fill(schema::FenceDevice::Builder b, const alert& a, unsigned place) {
  b.setName(text("~" + std::string(place < 10 ? "0" : "") + std::to_string(place)));
  b.setAgent(wire_alert);
  b.initTargets(1).set(0, wire_alert_target);
  parameters what{{"name", a.name.text}};
  if (!a.program.empty()) what["program"] = a.program;
  if (!a.url.empty()) what["url"] = a.url;
  if (!a.timestamp_format.empty()) what["timestamp-format"] = a.timestamp_format;
  for (auto e : a.events) what["event-" + std::string(name_of(e))] = "";
  for (std::size_t i = 0; i < a.recipients.size(); ++i)
    what["recipient-" + std::string(i < 10 ? "0" : "") + std::to_string(i)] = a.recipients[i];
  fill_pairs(b.initPlugs(list_size(what)), what);
  fill_pairs(b.initParams(list_size(a.params)), a.params);
  b.setLevel(1);
  b.setTimeout(a.timeout.count());
  b.setBudget(a.timeout.count());
}

// Its name stands behind those of alerts.
void fill(schema::FenceDevice::Builder b, const access_rights& access) {
  b.setName("~access");
  b.setAgent(wire_access);
  b.initTargets(1).set(0, wire_access_target);
  parameters who;
  for (const auto& [what, names] : access) {
    auto& text = who[std::string(name_of(what))];
    for (const auto& name : names) text += (text.empty() ? "" : std::string(1, between_names)) + name;
  }
  fill_pairs(b.initParams(list_size(who)), who);
  b.setLevel(1);
  b.setTimeout(1);
  b.setBudget(1);
}

// The last of the list.
void fill_more(schema::FenceDevice::Builder b, const parameters& more) {
  b.setName("~more");
  b.setAgent(wire_more);
  b.initTargets(1).set(0, wire_more_target);
  fill_pairs(b.initParams(list_size(more)), more);
  b.setLevel(1);
  b.setTimeout(1);
  b.setBudget(1);
}

void fill_policies(schema::Cluster::Builder b, const cluster& c) {
  b.setName(text(c.name));
  b.setTolerate(c.tolerate.count());
  b.setRestartGrace(c.restart_grace.count());
  b.setBootGrace(c.boot_grace.count());
  b.setLateMargin(c.late_margin.count());
  b.setNoQuorum(same<schema::NoQuorumPolicy>(c.no_quorum));
  b.setMassLoss(same<schema::MassLossPolicy>(c.mass_loss));
  b.setFencing(same<schema::FencingPolicy>(c.fencing));
  b.setStickiness(c.stickiness.value());
}

std::vector<location> locations_with_tickets(const cluster& c) {
  std::vector<location> all;
  auto next = c.locations.begin();
  for (const auto& t : c.tickets) {
    while (c.locations.end() - next > std::int64_t{t.locations_after}) all.push_back(*next++);
    all.push_back(ticket_as_location(t));
  }
  all.insert(all.end(), next, c.locations.end());
  return all;
}

} // namespace encoding

void fill(wire::legacy_config::Cluster::Builder b, const cluster& c) {
  auto each = [](auto to, const auto& from) { encoding::fill(to, from); };
  encoding::fill_policies(b, c);
  encoding::fill_list(b.initNodes(list_size(c.nodes)), c.nodes, each);
  encoding::fill_list(b.initResources(list_size(c.resources)), c.resources, each);
  encoding::fill_list(b.initGroups(list_size(c.groups)), c.groups, each);
  auto locations = encoding::locations_with_tickets(c);
  encoding::fill_list(b.initLocations(list_size(locations)), locations, each);
  encoding::fill_list(b.initColocations(list_size(c.colocations)), c.colocations, each);
  encoding::fill_list(b.initOrders(list_size(c.orders)), c.orders, each);
  auto others = list_size(c.devices) + list_size(c.alerts);
  auto more = with_more({}, c);
  auto outside = b.initDevices(others + (c.access.empty() ? 0 : 1) + (more.empty() ? 0 : 1));
  encoding::fill_list(outside, c.devices, each);
  for (unsigned i = 0; i < c.alerts.size(); ++i) encoding::fill(outside[list_size(c.devices) + i], c.alerts[i], i);
  if (!c.access.empty()) encoding::fill(outside[others], c.access);
  if (!more.empty()) encoding::fill_more(outside[outside.size() - 1], more);
}

void fill(wire::legacy_config::Resource::Builder b, const resource& r) {
  encoding::fill(b, r);
}

void embed(capnp::AnyPointer::Builder to, const cluster& c) {
  fill(to.initAs<wire::legacy_config::Cluster>(), c);
}

byte_buffer encode(const cluster& c) {
  return encode_message<wire::legacy_config::Cluster>([&](wire::legacy_config::Cluster::Builder b) { fill(b, c); });
}

} // namespace troupe::config::legacy
