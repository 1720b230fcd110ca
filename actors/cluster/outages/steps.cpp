#include "actors/cluster/outages/steps.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

namespace steps_detail {

using outages::record;
using outages::step;
using outages::step_kind;
using outages::step_result;

bool is_open(const step& each) {
  return each.result == step_result::in_progress;
}

void add(const state& s, record& o, step next) {
  o.active_at = s.now();
  if (o.steps.size() == outages::max_steps) {
    ++o.omitted_steps;
    const auto oldest = std::find_if_not(o.steps.begin() + outages::max_steps / 2, o.steps.end(), is_open);
    if (oldest == o.steps.end()) return;
    o.steps.erase(oldest);
  }
  o.steps.push_back(std::move(next));
}

template <class Record>
auto open_step(Record& o, step_kind kind, const node_name& node, const resource_name& resource = {}) {
  const auto found = std::ranges::find_if(o.steps, [&](const step& each) {
    return is_open(each) && each.kind == kind && each.node == node && each.resource == resource;
  });
  return found == o.steps.end() ? nullptr : &*found;
}

step_result result_of(const state& s, const command::command& c, const holder_key& key, config::action action) {
  if (!std::holds_alternative<command::report>(c.what)) return step_result::interrupted;
  const auto* failure = s.find(failure_key{key.resource, key.node});
  if (failure != nullptr && failure->version == s.index() && failure->value.unrecovered &&
      failure->value.last == s.now())
    return step_result::failed;
  const auto* after = s.find(key);
  if (after == nullptr) return action == config::action::stop ? step_result::done : step_result::interrupted;
  if (action == config::action::stop && std::holds_alternative<stop_failed>(after->value.now))
    return step_result::failed;
  const bool promoted = after->value.role == config::role::promoted;
  const bool reached = action == config::action::start || (action == config::action::promote && promoted) ||
                       (action == config::action::demote && !promoted);
  return reached ? step_result::done : step_result::interrupted;
}

void end_fencing(const state& s, const command::command& c, record& o, step& fencing, stamp now) {
  if (const auto* failure = std::get_if<command::fence_failed>(&c.what)) {
    ++fencing.failures;
    fencing.error = short_error(failure->note);
    o.has_failures = true;
    return;
  }
  const auto* proof = std::get_if<command::fence_proof>(&c.what);
  const bool rebooted = member_of(s, fencing.node)->boot == s.index();
  fencing.to = now;
  fencing.result = proof != nullptr || rebooted ? step_result::done : step_result::rejoined;
  fencing.proof = proof != nullptr ? proof->kind : config::proof_kind::reboot;
  o.active_at = s.now();
  const auto leaves_doubt = [](const step& each) {
    return each.kind == step_kind::fencing &&
           (each.result != step_result::done || each.proof == config::proof_kind::assumed);
  };
  if (o.doubt == outages::uncertainty::not_fenced && std::ranges::none_of(o.steps, leaves_doubt)) o.doubt = {};
}

const node_name* fenced_or_returned(const command::body& what) {
  if (const auto* c = std::get_if<command::fence_failed>(&what)) return &c->target;
  if (const auto* c = std::get_if<command::fence_proof>(&what)) return &c->target;
  if (const auto* c = std::get_if<command::node_joined>(&what)) return &c->node;
  const auto* c = std::get_if<command::suspected>(&what);
  return c != nullptr && c->lifted ? &c->node : nullptr;
}

} // namespace steps_detail

using steps_detail::step_kind;
using steps_detail::step_result;

void add_onset_steps(const state& s, outages::record& o, const onset& first, stamp now) {
  using enum outages::cause_kind;
  const auto& [kind, node, resource, error, user, request] = first.why;
  if (!first.is_own_fault || (outages::is_of_node(kind) && steps_detail::open_step(o, step_kind::fencing, node)))
    return;
  const auto step_of = [&, &at = node](step_kind of) {
    return outages::step{.kind = of, .node = at, .from = now - first.age, .to = now, .result = step_result::done};
  };
  const auto add_once = [&](outages::step next) {
    if (std::ranges::count(o.steps, next) == 0) steps_detail::add(s, o, std::move(next));
  };
  if (kind == node_lost || kind == daemon_lost) {
    add_once(step_of(step_kind::silence));
    add_once({.kind = step_kind::fencing, .node = node, .from = now, .to = now});
  } else if (kind == node_fenced) {
    const auto has_just_ended = [&, &at = node](const outages::step& each) {
      return each.kind == step_kind::fencing && each.node == at && each.to == now;
    };
    if (std::ranges::none_of(o.steps, has_just_ended)) add_once(step_of(step_kind::fencing));
  } else if (kind == node_rebooted) {
    add_once(step_of(step_kind::reboot));
  } else if (kind == lease_expired) {
    add_once(step_of(step_kind::lease_expiry));
  } else if (kind != no_quorum && kind != first_start) {
    auto failure = step_of(step_kind::failure);
    failure.resource = resource;
    failure.result = step_result::failed;
    failure.error = error;
    add_once(std::move(failure));
  }
}

void follow_action(const state& s, const command::command& c, outage_book& book, std::uint64_t id,
                   const holder_key& key) {
  const auto& before = *book.find(id);
  if (std::ranges::count(before.resources, key.resource, &outages::affected_resource::resource) == 0) return;
  const auto* held = s.find(key);
  const auto* m = member_of(s, key.node);
  const auto action = held != nullptr && m != nullptr && is_trusted(*m) ? unfinished_action(held->value) : std::nullopt;
  const auto* known = steps_detail::open_step(before, step_kind::action, key.node, key.resource);
  if (known == nullptr ? !action : action == known->action) return;

  auto& o = book.edit(id);
  const auto now = book.now(o);
  if (auto* ended = steps_detail::open_step(o, step_kind::action, key.node, key.resource)) {
    ended->to = now;
    ended->result = steps_detail::result_of(s, c, key, ended->action);
    o.active_at = s.now();
    if (ended->result == step_result::failed) {
      if (const auto* failure = s.find(failure_key{key.resource, key.node}))
        ended->error = short_error(failure->value.note);
      o.has_failures = true;
    }
  }
  if (!action) return;
  steps_detail::add(s, o, {step_kind::action, key.node, key.resource, *action, now, now});
  const auto& listed = *std::ranges::find(o.resources, key.resource, &outages::affected_resource::resource);
  o.moved = o.moved || (config::brings_up(*action) && !listed.from.empty() && key.node != listed.from);
}

void follow_fencing(const state& s, const command::command& c, outage_book& book) {
  const auto* node = steps_detail::fenced_or_returned(c.what);
  if (node == nullptr) return;
  std::vector<std::uint64_t> waiting;
  for (const auto* o : book.ongoing())
    if (steps_detail::open_step(*o, step_kind::fencing, *node) != nullptr) waiting.push_back(o->id);
  for (const auto id : waiting) {
    auto& o = book.edit(id);
    steps_detail::end_fencing(s, c, o, *steps_detail::open_step(o, step_kind::fencing, *node), book.now(o));
  }
}

void follow_lease(const state& s, outage_book& book, std::uint64_t id, const node_name& node) {
  auto& o = book.edit(id);
  const auto* fencing = steps_detail::open_step(o, step_kind::fencing, node);
  if (fencing == nullptr) return;
  const outages::step expiry{step_kind::lease_expiry, node, {}, {}, fencing->from, book.now(o), step_result::done};
  if (std::ranges::count(o.steps, expiry) == 0) steps_detail::add(s, o, expiry);
}

void update_places(const state& s, outages::record& o, const resource_name& except) {
  for (auto& each : o.resources) {
    const auto* known = s.find(availability_key{each.resource});
    if (each.resource != except && each.is == outages::service_state::serving && known != nullptr &&
        known->value.is == each.is)
      each.to = known->value.node;
  }
}

void drop_open_steps(outages::record& o) {
  const bool by_lease = std::ranges::count(o.steps, step_kind::lease_expiry, &outages::step::kind) > 0 &&
                        std::ranges::count(o.steps, step_result::rejoined, &outages::step::result) == 0;
  std::erase_if(o.steps, steps_detail::is_open);
  if (by_lease && o.doubt == outages::uncertainty::not_fenced) o.doubt = {};
}

} // namespace troupe::cluster::outage_rules
