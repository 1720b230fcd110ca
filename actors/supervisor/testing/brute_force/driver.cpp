#include "actors/supervisor/testing/brute_force/driver.hpp"

#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>

namespace troupe::supervisor::brute_force {

inline constexpr int max_settle_rounds = 200;
inline constexpr int exit_error = 1, exit_not_running = 7;

driver::driver(const config::cluster& c, const layout& found, bool staggered)
  : c_(c)
  , staggered_(staggered)
  , log_(c)
  , before_(found)
  , since_(found) {
  ready_.begin(log_.s);
  for (std::size_t n = 0; n < c_.nodes.size(); ++n) expect(log_.join(node_at(n)), "a join");
  for (const auto& t : c_.tickets) request(command::ticket_set{t.name, command::ticket_state::granted});
  probe(found);
}

std::size_t driver::position_of(const node_name& node) const {
  return static_cast<std::size_t>(std::ranges::find(c_.nodes, node, &config::node::name) - c_.nodes.begin());
}

node_set driver::nodes_with(event_kind kind, const std::string& subject) const {
  node_set nodes = 0;
  for (const auto& e : in_effect_)
    if (e.kind == kind && e.subject == subject) nodes |= e.nodes;
  return nodes;
}

const char* driver::online_node() const {
  return node_at(static_cast<std::size_t>(std::countr_one(nodes_with(event_kind::node_loss))));
}

static bool is_healthy(const cluster::holder& held) {
  const auto* phase = std::get_if<cluster::running>(&held.now);
  return phase && phase->healthy;
}

layout driver::running() const {
  layout l(c_.resources.size());
  for (const auto& [key, held] : log_.s.all<cluster::holder_key>()) {
    if (!is_healthy(held.value)) continue;
    auto& where = l[members_of(c_, key.resource.text).front()];
    where.active |= only(position_of(key.node));
    if (held.value.role == config::role::promoted) where.promoted |= only(position_of(key.node));
  }
  return l;
}

observation driver::observe() const {
  layout assigned(c_.resources.size());
  for (const auto& [key, found] : log_.s.all<cluster::assignment_key>())
    for (const auto& place : found.value.places) {
      auto& where = assigned[members_of(c_, key.resource.text).front()];
      where.active |= only(position_of(place.node));
      if (place.role == config::role::promoted) where.promoted |= only(position_of(place.node));
    }
  const auto is_fault = [](event_kind kind) { return kind >= event_kind::negative_promotion_score; };
  return {before_, since_, running(), assigned,
          is_fault(last_event_) || std::ranges::any_of(in_effect_, is_fault, &event::kind)};
}

unsigned driver::failed_starts(const std::string& resource) const {
  return failed_starts_.contains(resource) ? failed_starts_.at(resource) : 0;
}

void driver::expect(refusal answer, std::string_view what) {
  if (answer != refusal::none)
    throw std::runtime_error(fmt::format("the kernel refused {}: {}", what, name_of(answer)));
  ready_.note(log_.s, {log_.s.index(), log_.s.now(), changes_of(log_.s, log_.last.touched), {}});
}

void driver::request(command::body what) {
  expect(log_.say(std::move(what), online_node(), "operator"), "a request");
}

// Long enough for a fenced node to get actions again, and too short for a failing resource that has given way.
void driver::pass_time() {
  log_.clock += std::chrono::ceil<std::chrono::seconds>(c_.late_margin) + std::chrono::seconds{1};
  expect(log_.say(command::tick{}, online_node()), "a tick");
}

void driver::probe(const layout& found) {
  using enum command::finding;
  for (std::size_t n = 0; n < c_.nodes.size(); ++n) {
    if (nodes_with(event_kind::node_loss) & only(n)) continue;
    std::vector<command::report_item> results;
    for (std::size_t r = 0; r < found.size(); ++r) {
      if (!cluster::not_inventoried(log_.s, c_.resources[r].name, c_.nodes[n].name)) continue;
      const auto result = found[r].promoted & only(n) ? promoted : found[r].active & only(n) ? started : not_held;
      results.emplace_back(command::probed{c_.resources[r].name, 0, result, 0});
    }
    if (!results.empty()) expect(log_.report(node_at(n), results), "a probe");
  }
}

void driver::lose(std::size_t node) {
  const auto* name = node_at(node);
  expect(log_.say(command::node_lost{node_name{name}, log_.session(name), "silent"}, online_node()), "a node loss");
}

// A lost node that held nothing needs fencing only later, when a resource must be probed again.
void driver::fence_unclean_nodes() {
  for (const auto& node : c_.nodes) {
    if (!cluster::needs_proof(log_.s, node.name)) continue;
    expect(log_.attempt(node.name.text.c_str(), online_node()), "a fencing attempt");
    expect(log_.prove(node.name.text.c_str(), online_node()), "a fencing result");
  }
}

void driver::fail_monitors(const event& e) {
  const auto failing = running()[members_of(c_, e.subject).front()].active & e.nodes;
  for (std::size_t n = 0; n < c_.nodes.size(); ++n)
    if (failing & only(n))
      expect(log_.report(node_at(n), {command::monitored{resource_name{e.subject}, 0, false, exit_not_running}}),
             "a monitor result");
}

void driver::carry_out(const event& e) {
  using command::directive;
  using kind = command::directive_kind;
  const auto position = e.nodes == 0 ? 0 : static_cast<std::size_t>(std::countr_zero(e.nodes));
  const auto& node = c_.nodes[position].name;
  switch (e.kind) {
  case event_kind::standby: return request(directive{kind::standby, node.text, e.ends});
  case event_kind::node_loss: return e.ends ? expect(log_.join(node_at(position), ++boots_), "a join") : lose(position);
  case event_kind::node_maintenance: return request(directive{kind::maintenance, node.text, e.ends});
  case event_kind::stop: return request(directive{kind::target_role, e.subject, e.ends, config::role::stopped});
  case event_kind::maintenance: return request(directive{kind::maintenance, e.subject, e.ends});
  case event_kind::ban:
    return request(directive{.kind = kind::ban, .subject = e.subject, .lifted = e.ends, .node = node});
  case event_kind::move:
    return request(directive{.kind = kind::move, .subject = e.subject, .lifted = e.ends, .to = node});
  case event_kind::revoked_ticket:
    return request(
        command::ticket_set{e.subject, e.ends ? command::ticket_state::granted : command::ticket_state::revoked});
  case event_kind::negative_promotion_score:
    return request(command::attributes{
        {{node, command::lifetime::forever, "master-" + e.subject, std::to_string(e.ends ? 10 : e.reported.value())}}});
  case event_kind::monitor_failure:
  case event_kind::failing_start:
    if (!e.ends) return fail_monitors(e);
    failed_starts_.erase(e.subject);
    return request(command::cleanup{resource_name{e.subject}});
  }
}

static bool undoes(const event& later, const event& earlier) {
  if (later.subject != earlier.subject) return false;
  if (later.is_failure()) return earlier.is_failure();
  return later.kind == earlier.kind && (later.nodes == earlier.nodes || later.kind == event_kind::move);
}

// Failures in maintenance are left out. The manual does not say what a failed instance, or a lost node in maintenance,
// holds in place.
bool driver::is_possible(const event& e) const {
  const bool is_in_effect = std::ranges::any_of(in_effect_, [&](const event& earlier) { return undoes(e, earlier); });
  if (e.ends) return is_in_effect;
  if (e.is_failure()) {
    const auto r = members_of(c_, e.subject).front();
    const auto frozen = rules(c_, in_effect_, before_, reading::lenient).resources[r].frozen;
    return e.nodes != 0 && (e.nodes & frozen) == 0;
  }
  if (is_in_effect) return false;
  if (e.kind == event_kind::node_loss)
    return nodes_with(event_kind::node_loss) == 0 && (nodes_with(event_kind::node_maintenance) & e.nodes) == 0;
  const bool freezes = e.kind == event_kind::maintenance || e.kind == event_kind::node_maintenance ||
                       (e.kind == event_kind::revoked_ticket && c_.tickets[0].on_loss == config::ticket_loss::freeze);
  return !freezes || std::ranges::count(in_effect_, event_kind::failing_start, &event::kind) == 0;
}

std::optional<event> driver::apply(event e) {
  if (e.is_failure() && !e.ends && e.nodes == 0) {
    const auto where = running()[members_of(c_, e.subject).front()];
    const auto candidates = where.promoted != 0 ? where.promoted : where.active;
    e.nodes = candidates & -candidates;
  }
  if (!is_possible(e)) return std::nullopt;
  if (e.ends)
    std::erase_if(in_effect_, [&](const event& earlier) { return undoes(e, earlier); });
  else
    in_effect_.push_back(e);
  last_event_ = e.kind;
  carry_out(e);
  fence_unclean_nodes();
  pass_time();
  probe(running());
  before_ = since_ = running();
  return e;
}

bool driver::place() {
  const auto changes = scheduler::changed(scheduler::place_cluster(log_.s).items, log_.s);
  if (changes.empty()) return false;
  expect(log_.say(command::assigned{changes}, online_node()), "an assignment");
  probe(running());
  return true;
}

bool driver::begin_actions(disruptions& caused) {
  bool any = false;
  for (const auto& due : ready_.take(log_.s))
    for (const auto& next : due.steps) {
      any = true;
      const auto* held = log_.held(next.at.resource.text.c_str(), next.at.node.text.c_str());
      const bool was_healthy = held && is_healthy(*held);
      const auto answer = log_.say(next.what, online_node());
      if (answer == refusal::stale_if) {
        ready_.again(next.at.resource);
        continue;
      }
      expect(answer, "an action");
      if (const auto* act = std::get_if<command::act>(&next.what); act && was_healthy) {
        const auto r = members_of(c_, next.at.resource.text).front();
        if (act->action == config::action::stop) caused.stopped.insert(r);
        if (act->action == config::action::demote) caused.demoted.insert(r);
      }
    }
  return any;
}

std::vector<cluster::holder_key> driver::open_actions(bool failing) const {
  std::vector<cluster::holder_key> keys;
  for (const auto& [key, held] : log_.s.all<cluster::holder_key>()) {
    if (!held.value.open) continue;
    const bool fails = held.value.open->action == config::action::start &&
                       (nodes_with(event_kind::failing_start, key.resource.text) & only(position_of(key.node)));
    if (fails == failing) keys.push_back(key);
  }
  return keys;
}

bool driver::advance(disruptions& caused) {
  const bool placed = place(), begun = begin_actions(caused);
  auto open = open_actions(false);
  if (staggered_ && !open.empty()) open = {open[rounds_++ % open.size()]};
  for (const auto& key : open) expect(log_.done(key.resource.text.c_str(), key.node.text.c_str()), "a result");
  std::ranges::transform(since_, running(), since_.begin(), std::bit_or<>{});
  return placed || begun || !open.empty();
}

std::optional<disruptions> driver::settle() {
  disruptions caused;
  for (int round = 0; round < max_settle_rounds; ++round)
    if (!advance(caused)) return caused;
  return std::nullopt;
}

bool driver::fail_starts() {
  const auto open = open_actions(true);
  for (const auto& key : open) {
    expect(log_.done(key.resource.text.c_str(), key.node.text.c_str(), command::act_end::failed, exit_error),
           "a failure");
    ++failed_starts_[key.resource.text];
  }
  return !open.empty();
}

} // namespace troupe::supervisor::brute_force
