#include "tools/client/views/forecast/rehearsal.hpp"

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

bool is_released(const plan_answer& p, const resource_name& r) {
  return std::ranges::any_of(p.steps,
                             [&](const auto& s) { return s.kind == console::step_kind::release && s.resource == r; });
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

loss judge_loss(lost_thing kind, std::string name, const config::cluster& c, const console::plan_answer& planned,
                const agent_times& times) {
  loss out{kind, std::move(name)};
  out.not_rehearsed = planned.refused;
  if (!planned.effects) return out;
  out.obstacle = planned.obstacle;
  out.unharmed = planned.effects->unharmed;
  out.why = planned.effects->why;
  const auto fenced = planned.watchdog_wait ? length_of_time{*planned.watchdog_wait} : times.noticed() + times.proved();
  time_away takes(c, planned, times);
  for (const auto& each : planned.effects->harmed) {
    const auto& service = each.resource;
    auto begins = each.was_on_lost_node ? fenced : length_of_time{};
    // A lease expires just before its node is declared lost.
    if (each.was_on_lost_node && is_released(planned, service) && !takes.follows_others(service))
      begins = times.noticed();
    if (each.stands_in) begins = times.noticed() + times.of(config::action::start, service);
    const bool returns = each.is == fate::moves || each.is == fate::restarts;
    out.harmed.push_back({service, each.is, each.to, returns ? begins + takes.of(service) : length_of_time{}});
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
