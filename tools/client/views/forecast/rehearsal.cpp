#include "tools/client/views/forecast/rehearsal.hpp"

#include "messages/config/even_split.hpp"
#include "messages/config/model.hpp"
#include "messages/config/ordering.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace troupe::cli {

namespace rehearsal_detail {

using console::plan_answer;

struct service_places {
  std::set<node_name> nodes, promoted;
};

std::map<resource_name, service_places> services_in(const plan_answer& p) {
  std::map<resource_name, service_places> out;
  for (const auto& r : p.after) {
    out[r.resource].nodes.insert(r.node);
    if (r.role == config::role::promoted) out[r.resource].promoted.insert(r.node);
  }
  return out;
}

class time_away {
public:
  time_away(const config::cluster& c, const plan_answer& planned, const agent_times& times)
    : order_(config::model{c}) {
    for (const auto& s : planned.steps)
      for (auto action : {config::action::start, config::action::stop, config::action::promote, config::action::demote})
        if (s.action == console::step_action_of(action))
          acts_[s.resource][action] = longer(acts_[s.resource][action], times.of(action, s.resource));
  }

  // Its own acts, after those of what it waits for.
  length_of_time of(const resource_name& r) {
    if (auto known = known_.find(r); known != known_.end()) return known->second;
    known_[r] = {}; // rules in a circle end here
    length_of_time others, own;
    for (const auto& e : order_.predecessors(r)) others = longer(others, of(e.other));
    for (const auto& e : order_.serial(r))
      if (e.goes_first) others = longer(others, of(e.other));
    for (const auto& [what, takes] : acts_[r]) own = own + takes;
    return known_[r] = own == length_of_time{} ? own : others + own;
  }

  [[nodiscard]] bool follows_others(const resource_name& r) {
    return std::ranges::any_of(order_.predecessors(r), [&](const auto& e) { return of(e.other) != length_of_time{}; });
  }

private:
  config::ordering order_;
  std::map<resource_name, std::map<config::action, length_of_time>> acts_;
  std::map<resource_name, length_of_time> known_;
};

// Where each service is stopped, and where it is demoted, on the way.
std::map<resource_name, service_places> interrupted_by(const plan_answer& p) {
  std::map<resource_name, service_places> out;
  for (const auto& s : p.steps) {
    if (s.action == console::step_action::stop) out[s.resource].nodes.insert(s.node);
    if (s.action == console::step_action::demote) out[s.resource].promoted.insert(s.node);
  }
  return out;
}

bool is_released(const plan_answer& p, const resource_name& r) {
  return std::ranges::any_of(p.steps,
                             [&](const auto& s) { return s.kind == console::step_kind::release && s.resource == r; });
}

bool goes_on(const service_places& before, const service_places& after, const service_places& interrupted) {
  const auto& was = before.promoted.empty() ? before.nodes : before.promoted;
  const auto& is = before.promoted.empty() ? after.nodes : after.promoted;
  return std::ranges::any_of(was, [&](const node_name& n) {
    return is.contains(n) && !interrupted.nodes.contains(n) && !interrupted.promoted.contains(n);
  });
}

} // namespace rehearsal_detail

using namespace rehearsal_detail;

std::size_t count_of(const loss& l, fate f) {
  return static_cast<std::size_t>(std::ranges::count(l.harmed, f, &service_fate::is));
}

bool is_single(const loss& l) {
  return l.kind == lost_thing::node || l.kind == lost_thing::site || l.kind == lost_thing::network || l.resets;
}

length_of_time longest_away(const loss& l) {
  length_of_time out;
  for (const auto& s : l.harmed) out = longer(out, s.away);
  return out;
}

loss judge_loss(lost_thing kind, std::string name, const config::cluster& c, const console::plan_answer& calm,
                const what_if& then, const agent_times& times) {
  const auto& planned = then.planned;
  loss out{kind, std::move(name)};
  out.not_rehearsed = planned.refused;
  if (!planned.refused.empty()) return out;
  out.obstacle = planned.obstacle;
  const auto voters = config::electors(c);
  const auto is_lost = [&](const node_name& n) { return std::ranges::count(then.lost, n) > 0; };
  const bool stops = planned.leaderless && c.no_quorum == config::no_quorum_policy::stop;
  const bool is_half =
      c.fencing != config::fencing_policy::off && 2 * std::ranges::count_if(voters, is_lost) == std::ssize(voters);
  bool all_stop = stops && !is_half;
  if (planned.leaderless)
    out.why = all_stop ? "no quorum, so every node stops its resources" : "no quorum, so no resource is recovered";
  const auto& paired = planned.pair_addresses;
  if (planned.leaderless && !paired.empty() && planned.fails_over_by_lease)
    out.why = "no quorum, so the configuration cannot change";
  else if (planned.leaderless && !paired.empty())
    out.why += ", except for addresses with pair-failover";
  else if (all_stop && !planned.served_alone.empty())
    out.why += ", except for addresses that need only their lease";
  // Who is cut off and not dead goes on, if that is what no-quorum says.
  bool cut_off = planned.leaderless && kind == lost_thing::network;
  auto after = all_stop ? std::map<resource_name, service_places>{} : services_in(cut_off ? calm : planned);
  if (stops && is_half)
    for (const auto& service : config::stopped_in_even_split(config::model(c))) after.erase(service);
  if (planned.leaderless && !stops && !planned.self_fencing.empty()) {
    out.why += "; nodes with an armed watchdog stop their resources or are reset";
    for (auto& [service, places] : after)
      for (const auto& node : planned.self_fencing) {
        places.nodes.erase(node);
        places.promoted.erase(node);
      }
  }
  for (const auto& service : planned.unserved) after.erase(service);
  if (planned.obstacle && planned.obstacle->kind == console::obstacle_kind::replica_behind) {
    const auto is_promoted = [&](const resource_name& service) { return !after[service].promoted.empty(); };
    out.why = std::ranges::any_of(planned.obstacle->resources, is_promoted)
                  ? "a replica that lags is promoted, which may lose data"
                  : "the replica on " + planned.obstacle->node.text + " lags, and is not promoted";
  } else if (planned.obstacle) {
    for (const auto& service : planned.obstacle->resources) after.erase(service);
  }
  for (const auto& [service, places] : services_in(calm))
    if (std::ranges::count(planned.served_alone, service) > 0 || (cut_off && std::ranges::count(paired, service) > 0))
      after[service] = places;
  for (const auto& [service, places] : services_in(planned))
    if (planned.leaderless && std::ranges::count(paired, service) > 0) after[service] = places;
  if (cut_off && !paired.empty()) out.why += "; if ARP does not pass either, both nodes serve the addresses";
  auto fenced = planned.watchdog_wait ? length_of_time{*planned.watchdog_wait} : times.noticed() + times.proved();
  time_away takes(c, planned, times);
  auto interrupted = interrupted_by(planned);
  for (const auto& each : services_in(calm)) {
    const auto& service = each.first;
    const auto& before = each.second;
    const auto& now = after[service];
    std::vector<node_name> there(now.nodes.begin(), now.nodes.end());
    if (now.nodes.empty() || (!before.promoted.empty() && now.promoted.empty())) {
      out.harmed.push_back({service, fate::down});
    } else if (!goes_on(before, now, interrupted[service])) {
      if (!now.promoted.empty()) there.assign(now.promoted.begin(), now.promoted.end());
      auto died = std::ranges::any_of(then.lost, [&](const node_name& n) { return before.nodes.contains(n); });
      auto begins = died ? fenced : length_of_time{}; // else it is only moved
      // A lease expires just before its node is declared lost.
      if (died && is_released(planned, service) && !takes.follows_others(service)) begins = times.noticed();
      if (planned.leaderless && std::ranges::count(paired, service) > 0) // a stand-in is no step of the plan
        begins = times.noticed() + times.of(config::action::start, service);
      out.harmed.push_back(
          {service, goes_on(before, now, {}) ? fate::restarts : fate::moves, there, begins + takes.of(service)});
    } else if (now.nodes.size() < before.nodes.size()) {
      out.harmed.push_back({service, fate::reduced, there});
    } else {
      ++out.unharmed;
    }
  }
  for (const auto& conflict : planned.conflicts)
    if (std::ranges::count(out.harmed, service_fate{conflict.resource, fate::down}) > 0)
      out.conflicts.push_back(conflict);
  std::ranges::stable_sort(out.harmed, [](const service_fate& a, const service_fate& b) {
    return std::tie(a.is, b.away.is) < std::tie(b.is, a.away.is);
  });
  return out;
}

loss judge_device(const device_name& device, const std::vector<target_loss>& targets) {
  loss out{lost_thing::device, device.text};
  std::set<resource_name> down;
  for (const auto& t : targets) {
    bool waits = false;
    for (const auto& s : t.without.harmed) {
      auto same = std::ranges::find(t.with.harmed, s.service, &service_fate::service);
      if (s.is != fate::down || (same != t.with.harmed.end() && same->is == fate::down)) continue;
      down.insert(s.service);
      waits = true;
    }
    if (waits) out.waiting.push_back(t.target);
  }
  for (const auto& service : down) out.harmed.push_back({service, fate::down});
  return out;
}

std::vector<network> networks_of(const config::cluster& c, const std::vector<console::dead_address>& dead) {
  std::vector<network> out;
  if (c.nodes.size() < 2) return out; // nobody is to be heard
  for (const auto& n : c.nodes)
    for (std::size_t i = 0; i < n.addresses.size(); ++i) {
      if (out.size() == i) out.push_back({fmt::format("{} ({})", i + 1, n.addresses[i].host)});
      auto working = std::ssize(n.addresses) - std::ranges::count(dead, n.name, &console::dead_address::node);
      if (std::ranges::count(dead, console::dead_address{n.name, static_cast<std::uint32_t>(i)}) > 0)
        out[i].unreachable.push_back(n.name);
      else if (working == 1)
        out[i].only_here.push_back(n.name);
    }
  return out;
}

const loss* only_network(const std::vector<loss>& all) {
  if (std::ranges::count(all, lost_thing::network, &loss::kind) != 1) return nullptr;
  return &*std::ranges::find(all, lost_thing::network, &loss::kind);
}

const loss* weakest(const std::vector<loss>& all) {
  auto weight = [](const loss& l) {
    bool stops = count_of(l, fate::down) > 0;
    return std::tuple(stops && is_single(l), stops && l.kind == lost_thing::device, count_of(l, fate::down),
                      is_single(l), longest_away(l).is);
  };
  const loss* out = nullptr;
  const auto* obvious = only_network(all);
  for (const auto& l : all)
    if (&l != obvious && !l.harmed.empty() && (out == nullptr || weight(l) > weight(*out))) out = &l;
  return out;
}

} // namespace troupe::cli
