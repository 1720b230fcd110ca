#include "actors/node/drain.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::node {

namespace drain_detail {

// Beyond the agent's timeouts, for each instance: the time from SIGTERM to SIGKILL, and for emptying its cgroup.
constexpr duration kill_allowance = std::chrono::seconds{30};

bool is_left_running(const cluster::state& s, const resource_name& resource, const node_name& node) {
  return cluster::left_alone(s, resource, node, cluster::group_of(s, resource));
}

bool shuts_down(const cluster::state& s, const node_name& node, const cluster::member& m) {
  return cluster::is_told_to_go(s, m) || cluster::leaves_alone(s, node);
}

bool is_online(const cluster::member& m) {
  return std::holds_alternative<cluster::joined>(m.here);
}

} // namespace drain_detail

bool any_online_node_has_resources_to_stop(const cluster::state& s) {
  return std::ranges::any_of(s.all<cluster::member_key>(), [&](const auto& m) {
    return drain_detail::is_online(m.second.value) && has_resources_to_stop(s, m.first.node);
  });
}

bool leaving_peer_needs_vote(const cluster::state& s, const node_name& node) {
  using namespace drain_detail;
  const auto& voters = s.constitution().voters;
  if (std::ranges::count(voters, node, &voter::node) == 0) return false;
  auto staying = std::ranges::count_if(voters, [&](const voter& v) {
    const auto* m = cluster::member_of(s, v.node);
    return v.node != node && m != nullptr && is_online(*m) && !shuts_down(s, v.node, *m);
  });
  if (2 * staying > std::ssize(voters)) return false;
  return std::ranges::any_of(s.all<cluster::member_key>(), [&](const auto& m) {
    const auto& peer = m.first.node;
    return peer != node && is_online(m.second.value) && shuts_down(s, peer, m.second.value) &&
           has_resources_to_stop(s, peer);
  });
}

std::set<resource_name> resources_left_running(const cluster::state& s, const node_name& node) {
  std::set<resource_name> out;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder&) {
    if (drain_detail::is_left_running(s, key.resource, node)) out.insert(key.resource);
  });
  return out;
}

duration local_stop_limit(const cluster::state& s, const node_name& node) {
  duration sum{};
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (const auto* d = cluster::definition_of(s, key.resource, h.definition))
      sum += d->demote_timeout + config::timeout_of(*d, config::action::stop) + drain_detail::kill_allowance;
  });
  return sum;
}

std::map<drain_deadline::work, duration> drain_deadline::open_work(const cluster::state& s) {
  std::map<work, duration> out;
  for (const auto& [key, row] : s.all<cluster::holder_key>()) {
    const auto& h = row.value;
    const auto* up = std::get_if<cluster::running>(&h.now);
    if (!h.open && (up == nullptr || !up->unready)) continue;
    const auto* d = cluster::definition_of(s, key.resource, h.definition);
    if (d == nullptr || !cluster::acting_session(s, key.node)) continue;
    auto action = h.open ? h.open->action : config::action::start;
    // A stop or a start can be one half of a live migration.
    out[{key.resource, key.ordinal, key.node, action, h.open ? step::action : step::health_check}] =
        config::timeout_of(*d, action) + d->migrate;
  }
  for (const auto& [key, row] : s.all<cluster::notices_key>()) {
    const auto* configured = cluster::standing_of(s, key.resource);
    if (configured == nullptr) continue;
    auto stage = row.value.stage == command::notice_stage::after ? step::notify_after : step::notify_before;
    for (const auto& asked : row.value.asked) // a notification has the timeout of a start
      out[{key.resource, 0, asked.first, row.value.operation, stage}] =
          config::timeout_of(*cluster::definition_of(s, key.resource, configured->defined_at), config::action::start);
  }
  return out;
}

void drain_deadline::observe(const cluster::state& s, instant now) {
  auto open = open_work(s);
  if (std::erase_if(in_progress_, [&](const auto& w) { return !open.contains(w.first); }) > 0) last_progress_ = now;
  for (const auto& w : open) {
    if (!seen_.insert(w.first).second) continue;
    in_progress_.insert(w);
    last_progress_ = now;
  }
}

// Timeouts count from the last progress, because an action may have waited for a free slot until then.
instant drain_deadline::get() const {
  duration longest{};
  for (const auto& w : in_progress_) longest = std::max(longest, w.second);
  return last_progress_ + longest + max_drain_stall;
}

} // namespace troupe::node
