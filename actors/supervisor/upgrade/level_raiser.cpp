#include "actors/supervisor/upgrade/level_raiser.hpp"

#include "actors/consensus/messages.hpp"
#include "actors/threads/offload.hpp"
#include "messages/events/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

namespace raiser_detail {

// Sent to itself after an empty plan. The changes that were made during the planning arrive first.
struct plan_is_empty {
  log_index configuration;
};

const cluster::state& followed(level_raiser_actor* self) {
  return self->state.follows.value().now();
}

stamp cluster_time(level_raiser_actor* self) {
  return self->state.time.at(env::now_of(self));
}

void give_up(level_raiser_actor* self, std::string_view why) {
  self->state.gave_up_at = newest_session(followed(self));
  self->state.env->log.write(
      env::log_level::warning, "upgrade",
      fmt::format("cannot raise the cluster level automatically: {}. Run `troupe raise-level`", why));
}

void send_to_log(level_raiser_actor* self, command::body what) {
  auto& state = self->state;
  const command::provenance from{.by = {state.set.self}, .client = state.client, .sequence = ++state.sequence};
  self->send(state.set.ledger, cluster::propose_now{{{from, std::move(what)}}});
}

// After a restart of the whole cluster, the state shows a missing node as online until boot-grace ends.
bool is_calm(level_raiser_actor* self) {
  const auto& state = self->state;
  const auto& s = followed(self);
  const auto responds = [&](const config::node& n) {
    return n.name == state.set.self || std::ranges::binary_search(state.responding, n.name);
  };
  return obstacle_to_raise(s, cluster_time(self)) == raise_obstacle::none &&
         stored_raise_time(s) == state.timer.due() && std::ranges::all_of(s.config().value.nodes, responds);
}

void make_raise_plan(level_raiser_actor* self) {
  const auto made = std::make_shared<result<raise_plan>>();
  const auto work = [self, made, now = cluster_time(self)] {
    try {
      *made = plan_raise(followed(self), now);
    } catch (const std::exception& error) { // a restarted actor would only fail again, and finally end the daemon
      *made = failure(error.what());
    }
  };
  threads::offload_query(self, work, [self, made] {
    if (!*made) return give_up(self, "the scheduler failed: " + made->error().text);
    if ((*made)->is_empty()) self->send(self, plan_is_empty{followed(self).version_of(cluster::configuration_key{})});
  });
}

void reconsider(level_raiser_actor* self) {
  auto& state = self->state;
  const auto due = state.timer.due();
  if (!state.leads || !due || state.gave_up_at == newest_session(followed(self))) return state.calm_since.reset();
  const auto now = env::now_of(self);
  state.alarm.set(self, now + raise_look_interval);
  if (stored_raise_time(followed(self)) != due && now >= state.next_store) {
    state.next_store = now + raise_look_interval;
    send_to_log(self, store_raise_time(followed(self), *due));
  }
  if (!is_calm(self)) return state.calm_since.reset();
  state.calm_since = state.calm_since.value_or(now);
  if (now < std::max(*state.calm_since + raise_calm_time, state.next_plan)) return;
  state.next_plan = now + raise_plan_interval;
  make_raise_plan(self);
}

void raise_now(level_raiser_actor* self, const plan_is_empty& planned) {
  const auto& state = self->state;
  if (!state.calm_since || env::now_of(self) < *state.calm_since + raise_calm_time) return;
  if (planned.configuration != followed(self).version_of(cluster::configuration_key{})) return;
  state.env->log.write(env::log_level::info, "upgrade",
                       fmt::format("raising the cluster level to {} automatically: all nodes run the new version. "
                                   "Older versions can no longer join",
                                   known_level));
  send_to_log(self, command::level_set{known_level});
}

void begin_with(level_raiser_actor* self, const cluster::state_is& s) {
  auto& state = self->state;
  state.follows.emplace(*s.whole);
  state.time.saw(std::max(s.now, s.whole->now()), env::now_of(self), false);
  state.timer = raise_timer(state.set.period);
  state.timer.observe(followed(self));
  state.calm_since.reset();
}

void follow_change(level_raiser_actor* self, const cluster::delta& d) {
  auto& state = self->state;
  state.follows.value().follow(d);
  state.time.saw(d.now, env::now_of(self), state.leads);
  state.timer.observe(followed(self));
  for (const auto& told : d.told)
    if (told.client == state.client && told.answer.refused != refusal::none && state.timer.due())
      give_up(self, plain_text(told.answer.refused));
}

} // namespace raiser_detail

caf::behavior level_raiser(level_raiser_actor* self, env::environment* env, const watching::directory_ptr& directory,
                           level_raiser_settings set) {
  using namespace raiser_detail;
  auto& state = self->state;
  self->publish(directory, "node/level-raiser", "level raiser");
  state.env = env;
  state.set = std::move(set);
  state.client = client_id{env->entropy.number() | 1};
  const auto here = caf::actor_cast<caf::actor>(self);
  self->send(state.set.ledger, cluster::watch_state{here});
  self->send(state.set.replica, consensus::watch_vouched{here});
  return {
      [=](const cluster::state_is& s) { begin_with(self, s), reconsider(self); },
      [=](const cluster::state_changed& c) { follow_change(self, *c.what), reconsider(self); },
      [=](const cluster::leader_is& l) {
        self->state.leads = l.ours;
        self->state.gave_up_at.reset();
        reconsider(self);
      },
      [=](consensus::vouched_are& v) { self->state.responding = std::move(v.members), reconsider(self); },
      [=](const plan_is_empty& planned) { raise_now(self, planned); },
      [](const cluster::not_proposed&) {}, // a later look repeats it
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) reconsider(self);
      },
  };
}

} // namespace troupe::supervisor
