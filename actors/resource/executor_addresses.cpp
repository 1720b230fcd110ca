// The executor's child that keeps addresses. A cluster without addresses has none.
#include "actors/address/keeper.hpp"
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/env/plant.hpp"
#include "actors/resource/executor.hpp"
#include "messages/config/even_split.hpp"
#include "messages/config/model.hpp"

namespace troupe::resource {

const caf::actor& keeper_of(executor_actor* self) {
  auto& state = self->state;
  auto& keeper = state.addresses;
  if (keeper.actor) return keeper.actor;
  address::keeper_settings settings{state.set.self, state.set.ledger, state.set.links, state.set.address_bugs};
  settings.owner = caf::actor_cast<caf::actor>(self);
  keeper.actor = self->spawn<caf::linked>(address::keeper, state.env, state.directory, std::move(settings));
  if (keeper.session.value != 0) self->send(keeper.actor, address::joined_as{keeper.session});
  if (keeper.results != address::local_results{}) self->send(keeper.actor, keeper.results);
  if (!keeper.overrides.serves.empty()) self->send(keeper.actor, keeper.overrides);
  return keeper.actor;
}

// The keeper decides about such an address when there is no quorum, and reports its gaps.
static bool fails_over_in_pair(const executor_state& state, const resource_name& resource) {
  const auto* configured = state.view->model().named(resource.text).as_resource;
  return !state.addresses.status.peer.empty() && configured != nullptr && configured->pair_failover;
}

void follow_addresses(executor_actor* self, const cluster::state& whole) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state) keeper.first_state = whole.index();
  const auto* lease = whole.find(cluster::address_lease_key{self->state.set.self});
  keeper.lease = lease != nullptr ? std::optional(lease->value) : std::nullopt;
  if (!keeper.actor && address::needs_keeper(whole)) keeper_of(self);
}

static void report_resumed_service(executor_actor* self, const resource_name& resource) {
  auto& state = self->state;
  const auto known = state.unserved.find({resource, 0});
  if (state.view->here() != standing::active || known == state.unserved.end() || known->second.is_stopped) return;
  command::probed serves{resource, 0, command::finding::started};
  add_last_service(self, serves);
  state.reports->add(state.view->session(), serves);
}

void follow_addresses(executor_actor* self, const cluster::delta& changed) {
  auto& lease = self->state.addresses.lease;
  for (const auto& each : changed.changes) {
    const auto* c = std::get_if<cluster::row_change<cluster::address_lease_key>>(&each);
    if (c == nullptr || c->key.node != self->state.set.self) continue;
    lease = c->now ? std::optional(c->now->value) : std::nullopt;
    if (!lease) continue;
    for (const auto& held : lease->addresses) // in maintenance, it is served without a lease
      if (held.how == address::protection::pinned) report_resumed_service(self, held.resource);
  }
  if (!self->state.addresses.actor && address::needs_keeper(changed)) keeper_of(self);
}

void tell_keeper(executor_actor* self, session_id session) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state || session.value <= keeper.first_state->value) return;
  keeper.session = session;
  if (keeper.actor) self->send(keeper.actor, address::joined_as{session});
}

// An address that has lost and regained its lease leaves no other trace in the log.
void on_lease_starved(executor_actor* self, const address::lease_starved& told) {
  auto& state = self->state;
  if (!state.addresses.lease) return;
  for (const auto& held : state.addresses.lease->addresses) {
    if (held.how != address::protection::guarded || fails_over_in_pair(state, held.resource)) continue;
    if (told.since)
      note_unserved(self, {held.resource, 0}, *told.since);
    else
      report_resumed_service(self, held.resource);
  }
}

// After a pause, the news of an expired lease can arrive later than the stop that followed it.
executor_state::interruption& note_unserved(executor_actor* self, const instance& what, instant since) {
  auto& known = self->state.unserved.try_emplace(what, executor_state::interruption{since}).first->second;
  known.since = std::min(known.since, since);
  return known;
}

static void set_end_of_service(executor_actor* self, command::call_details& call, instant since) {
  call.served_until = call.down_by =
      self->state.env->calendar.now() - std::chrono::floor<stamp::duration>(env::now_of(self) - since);
}

static void note_seen(executor_state& state, const instance& what, bool is_active) {
  if (is_active)
    state.seen_active.insert(what);
  else
    state.seen_active.erase(what);
}

// After a failed monitor, a later stop is not the end of the service.
void follow_unserved(executor_actor* self, const command::monitored& result) {
  note_seen(self->state, {result.resource, result.ordinal}, result.healthy);
}

// The report of a stop is lost if the session ends first, so a later probe still has to say since when it was down.
void follow_unserved(executor_actor* self, command::act_done& done) {
  auto& state = self->state;
  const instance what{done.resource, done.ordinal};
  const auto action = state.view->action_of(what, done.act);
  note_seen(state, what, action != config::action::stop);
  const auto known = state.unserved.find(what);
  if (known == state.unserved.end()) return;
  if (action == config::action::start) return void(state.unserved.erase(known));
  set_end_of_service(self, done.call, known->second.since);
  known->second.is_stopped = true;
}

void add_last_service(executor_actor* self, command::probed& probe) {
  auto& state = self->state;
  const auto* configured = state.view->model().named(probe.resource.text).as_resource;
  const bool is_active = probe.found == command::finding::started || probe.found == command::finding::promoted;
  note_seen(state, {probe.resource, probe.ordinal}, is_active);
  if (const auto known = state.unserved.find({probe.resource, probe.ordinal}); known != state.unserved.end()) {
    set_end_of_service(self, probe.call, known->second.since);
    known->second.is_stopped = true; // kept, because the report is lost if the session ends first
    if (is_active) state.unserved.erase(known);
  } else if (configured != nullptr && config::is_address(*configured) && probe.found == command::finding::started) {
    probe.call.served_until = probe.call.down_by = {}; // it has not been interrupted
  }
}

static std::set<resource_name> served_by_lone_holder(const executor_state& state) {
  // A daemon that has never joined renews no lease.
  if (!state.addresses.lease || state.addresses.session.value == 0 ||
      state.env->planted(env::plant::stop_address_without_quorum))
    return {};
  return cluster::served_without_quorum(state.view->model(), state.set.self, *state.addresses.lease);
}

std::vector<holding> to_stop_without_quorum(executor_actor* self) {
  const auto& state = self->state;
  auto out = state.view->to_stop_alone();
  if (state.is_half && !out.empty()) {
    const auto stopped = config::stopped_in_even_split(state.view->model());
    std::erase_if(out, [&](const holding& h) {
      return !stopped.contains(h.what.resource) && !config::fails_over_from_live_node(*h.how.definition);
    });
  }
  const auto served = served_by_lone_holder(state);
  std::erase_if(out, [&](const holding& h) {
    return served.contains(h.what.resource) || fails_over_in_pair(state, h.what.resource);
  });
  return out;
}

// The addresses whose set has a member on this node with a failed required track.
static std::set<resource_name> unfit_addresses(const executor_state& state) {
  const auto& results = state.addresses.results.conditions;
  const auto has_failed = [&](const cluster::address_condition& c) {
    const auto found = std::ranges::find(results, c.id, &address::condition_result::id);
    return c.track.required && c.applies_to(state.set.self) && found != results.end() && address::has_failed(found->is);
  };
  std::set<resource_name> held, out;
  for (const auto& each : state.addresses.lease->addresses)
    if (each.how != address::protection::pinned && !fails_over_in_pair(state, each.resource))
      held.insert(each.resource);
  const auto is_unfit = [&](const resource_name& r) {
    return held.contains(r) &&
           std::ranges::any_of(cluster::conditions_of(*state.view->model().named(r.text).as_resource), has_failed);
  };
  for (const auto& together : config::address_sets(state.view->model()))
    if (std::ranges::any_of(together, is_unfit))
      std::ranges::copy_if(together, std::inserter(out, out.end()), [&](const auto& r) { return held.contains(r); });
  return out;
}

static void report_suspensions(executor_actor* self, instant now) {
  auto& state = self->state;
  auto& keeper = state.addresses;
  if (keeper.gaps.empty() || !state.contact->fresh(now) || state.view->here() != standing::active) return;
  address::addresses_served told{state.set.self};
  for (const auto& [name, gap] : std::exchange(keeper.gaps, {}))
    told.addresses.push_back({name, gap.as_of(now), false, gap.gaps_as_of(now)});
  auto c = command::from_node(state.set.self,
                              command::address_report{state.set.self, state.view->session(), std::move(told)});
  self->request(state.set.ledger, caf::infinite, cluster::submit{"address-gaps", std::move(c)})
      .then([](const cluster::told_outcome&) {}, [](const caf::error&) {}); // it only completes a record
}

// Without quorum, nobody could start a stopped address again. So it stays in the lease record, and only leaves the
// interface until its track recovers.
void suspend_unfit_addresses(executor_actor* self) {
  auto& state = self->state;
  auto& keeper = state.addresses;
  const auto now = env::now_of(self);
  std::set<resource_name> next;
  const bool is_alone = state.contact->alone() && !state.contact->catches_up(now);
  if (keeper.lease && (is_alone || !keeper.suspended.empty())) {
    const auto served = is_alone ? served_by_lone_holder(state) : std::set<resource_name>{};
    for (const auto& r : unfit_addresses(state))
      if (served.contains(r) || keeper.suspended.contains(r)) next.insert(r);
  }
  if (next != keeper.suspended) {
    for (const auto& r : next)
      if (!keeper.suspended.contains(r)) keeper.gaps[r].begin(now, address::gap_cause::unfit);
    for (auto& [name, gap] : keeper.gaps)
      if (!next.contains(name)) gap.end(now);
    keeper.suspended = std::move(next);
    self->send(keeper_of(self), address::suspend{keeper.suspended});
  }
  report_suspensions(self, now);
}

void on_address_status(executor_actor* self, const address::local_status& status) {
  self->state.addresses.status = status;
  self->send(self->state.set.root, status);
}

bool stand_down(executor_actor* self) {
  const auto& keeper = self->state.addresses;
  if (keeper.actor) self->send(keeper.actor, address::stand_down{});
  return std::ranges::none_of(keeper.status.addresses, [](const auto& each) { return each.second.stands_in; });
}

} // namespace troupe::resource
