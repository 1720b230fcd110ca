#include "actors/fencing/fencing.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/detector/messages.hpp"
#include "actors/env/plant.hpp"
#include "actors/fencing/fencing_boot.hpp"
#include "actors/fencing/fencing_plugs.hpp"
#include "actors/fencing/fencing_split.hpp"
#include "actors/fencing/fencing_suspects.hpp"
#include "actors/fencing/slowest_off.hpp"
#include "actors/history/describe.hpp"
#include "agents/alert/call.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

namespace troupe::fencing {

namespace {

struct agents_at_work {
  result<agents::living> found;
};
struct slice_ended {
  std::string slice;
  agents::outcome how;
};

// --- devices ---

// Within the spread, by lot.
duration check_delay(fencing_actor* self) {
  auto spread = self->state.check_window;
  auto milliseconds = static_cast<std::uint64_t>(std::chrono::floor<std::chrono::milliseconds>(spread).count());
  return std::chrono::milliseconds{self->state.env->entropy.number() % milliseconds};
}

// An agent that asks its own node whether it obeys has to know what that is called.
config::fence_device as_seen_here(fencing_actor* self, config::fence_device d) {
  const auto& me = self->state.set.self;
  const auto& disks = self->state.set.agents.sbd_disks;
  if (needs_obedience(d) && !disks.empty()) d.params.emplace("devices", disks);
  if (needs_obedience(d) && std::binary_search(d.targets.begin(), d.targets.end(), me))
    d.params["self"] = agents::fence::plugs_of(d, me, nullptr).front();
  return d;
}

// Each node waits for a different time, so that not all log in to the device when a target joins.
void tell_presence(fencing_actor* self, const caf::actor& device, const node_name& target, bool read_again = false) {
  auto& online = self->state.online;
  bool joined = online[target].value != 0;
  auto rank = std::distance(online.begin(), online.lower_bound(self->state.set.self));
  self->send(device, target_presence{target, joined, check_spread * (rank + 1), read_again});
}

void follow_member(fencing_actor* self, const node_name& node, const cluster::member* m) {
  auto session = m != nullptr && std::holds_alternative<cluster::joined>(m->here) ? m->session : session_id{};
  if (std::exchange(self->state.online[node], session) == session) return;
  for (const auto& [name, device] : self->state.devices)
    if (std::ranges::binary_search(device.first.targets, node)) tell_presence(self, device.second, node);
}

void start_device(fencing_actor* self, const config::fence_device& d, duration check_after) {
  auto& state = self->state;
  device_settings s{as_seen_here(self, d), state.set.agents, check_after, caf::actor_cast<caf::actor>(self), state.set.self};
  state.devices[d.name] = {d, self->spawn<caf::linked>(device, state.env, state.directory, std::move(s))};
  for (const auto& target : d.targets) tell_presence(self, state.devices[d.name].second, target);
}

std::string disks_of(fencing_actor* self, const device_name& device) {
  auto there = self->state.devices.find(device);
  if (there == self->state.devices.end()) return {};
  return disks_to_agree_on(there->second.first, self->state.set.agents.sbd_disks);
}

// Only devices that this node may have to use: they have another node among their targets, or let this one in.
void follow_devices(fencing_actor* self, const config::cluster& c) {
  auto& state = self->state;
  state.tolerate = c.tolerate;
  if (state.first) {
    state.first->configuration = c;
    return;
  }
  state.check_window = check_spread * static_cast<std::int64_t>(std::max(c.nodes.size(), c.devices.size()));
  std::set<device_name> wanted;
  state.has_storage = !config::storage_devices_of(c, state.set.self).empty();
  for (const auto& d : c.devices) {
    if (!config::uses_device(c, state.set.self, d)) continue;
    bool lets_in = config::shuts_out(d) && std::ranges::binary_search(d.targets, state.set.self);
    wanted.insert(d.name);
    auto there = state.devices.find(d.name);
    if (there == state.devices.end()) {
      start_device(self, d, lets_in ? check_every : check_delay(self)); // or as soon as it has
    } else if (there->second.first != d) {
      there->second.first = d;
      for (const auto& target : d.targets) tell_presence(self, there->second.second, target);
      self->send(there->second.second, configure_device{as_seen_here(self, d), check_delay(self)});
    }
  }
  std::erase_if(state.devices, [&](auto& each) {
    if (wanted.contains(each.first)) return false;
    self->send(each.second.second, retire_device{});
    state.troubles.why.erase(each.first);
    state.troubles.weaknesses.erase(each.first);
    state.troubles.plugs.erase(each.first);
    state.obeys.erase(each.first);
    return true;
  });
}

void not_begun(fencing_actor* self, const duties::order& o, std::string why) {
  self->send(self, device_said{o.device, {o.what, false, false, std::move(why)}});
}

void hand_over(fencing_actor* self, const duties::order& o) {
  auto& devices = self->state.devices;
  auto there = devices.find(o.device);
  if (there != devices.end()) return self->send(there->second.second, take_job{o.what});
  not_begun(self, o, "the device is no longer configured");
}

void carry_out_one(fencing_actor* self, duties::order& o) {
  auto& state = self->state;
  auto there = state.devices.find(o.device);
  if (o.what.what == aim::on && !o.what.storage) state.power_ons->started({o.what.target, o.device});
  bool has_no_attempt = split_duties::is_ours(o.what) || power_readings::is_ours(o.what);
  if (has_no_attempt && o.what.what != aim::on && state.core->distrust_of(o.device, o.what.target) != nullptr)
    return not_begun(self, o, duties::distrust_text(o.what.target));
  if (o.what.what == aim::on || power_on_retries::is_ours(o.what) || there == state.devices.end() || !needs_obedience(there->second.first))
    return hand_over(self, o);
  state.doubted.emplace(o.device, o.what.attempt);
  self->request(state.set.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self, o](const cluster::state_is& s) {
            if (self->state.doubted.erase({o.device, o.what.attempt}) == 0)
              return not_begun(self, o, "cancelled before it started");
            auto why = disobedience(*s.whole, o.what.target, o.device, disks_of(self, o.device));
            why.empty() ? hand_over(self, o) : not_begun(self, o, std::move(why));
          },
          [self, o](const caf::error&) { not_begun(self, o, "the state could not be read"); });
}

void carry_out_one(fencing_actor* self, const duties::withdraw& w) {
  if (self->state.doubted.erase({w.device, w.attempt}) > 0) return;
  auto there = self->state.devices.find(w.device);
  // One that was removed withdraws all by itself.
  if (there != self->state.devices.end()) self->send(there->second.second, withdraw_jobs{w.attempt});
}

void carry_out_one(fencing_actor* self, const duties::remark& r) {
  remark_on(self, r.trouble, r.text, r.kind);
}

void carry_out_one(fencing_actor* self, const orders::listen& l) {
  listen_after_off(self, l);
}

// --- into the log ---

const node_name& target_of(const command::command& c) {
  if (const auto* failed = std::get_if<command::fence_failed>(&c.what)) return failed->target;
  if (const auto* late = std::get_if<command::late_power_off>(&c.what)) return late->target;
  if (const auto* lost = std::get_if<command::node_lost>(&c.what)) return lost->node;
  if (const auto* plug = std::get_if<command::plug_report>(&c.what)) return plug->target;
  return std::get<command::fence_proof>(c.what).target;
}

void say_it(fencing_actor* self, command::command c);

void heard(fencing_actor* self, const command::command& said, const outcome& answer) {
  if (const auto* plug = std::get_if<command::plug_report>(&said.what)) {
    if (plug->event == command::plug_event::power_on_failed && answer.refused == refusal::none)
      self->state.power_ons->failure_is_recorded({plug->target, plug->device});
    return;
  }
  // Another node's report of a wrong plug has overtaken the proof.
  if (const auto* proof = std::get_if<command::fence_proof>(&said.what);
      proof != nullptr && proof->kind == config::proof_kind::power && answer.refused == refusal::proof_not_accepted)
    say_it(self, {said.from, command::fence_failed{proof->target, proof->attempt, duties::distrust_text(proof->target)}});
  if (std::holds_alternative<command::node_lost>(said.what)) return; // if it is refused, the leader was faster
  if (std::holds_alternative<command::late_power_off>(said.what)) return;
  if (answer.refused == refusal::none) return; // the history logs it on every node
  // Another way to close it was faster: it came back, or an operator spoke.
  remark_on(self, answer.refused != refusal::attempt_closed,
            fmt::format("fencing result ignored ({}): {}", plain_text(answer.refused), history::describe(said.what)));
}

void say_it(fencing_actor* self, command::command c) {
  auto& state = self->state;
  // No time-out: the desk follows the command to its outcome, through whatever happens to leaders.
  self->request(state.set.ledger, caf::infinite, cluster::submit{"fence/" + target_of(c).text, c})
      .then([self, c](const cluster::told_outcome& told) { heard(self, c, told.answer); },
            [self, c](const caf::error&) {
              auto& s = self->state;
              s.unsaid.push_back(c);
              s.say_at = env::now_of(self) + say_again;
              s.alarm.set(self, s.say_at);
            });
}

// A follower exchanges no messages with the other followers. The replica knows their silence from the former leader.
void say_loss_in_split(fencing_actor* self, const command::command& loss) {
  const auto say_with = [self, loss](const consensus::contact_list& contacts) {
    auto dated = loss;
    auto& lost = std::get<command::node_lost>(dated.what);
    const auto contact = std::ranges::find(contacts.members, lost.node, &consensus::member_contact::node);
    const auto last = contact != contacts.members.end() && contact->heard ? *contact->heard : self->state.silent_since;
    lost.silence = std::chrono::floor<std::chrono::milliseconds>(env::now_of(self) - last);
    say_it(self, std::move(dated));
  };
  self->request(self->state.set.replica, state_patience, consensus::ask_contacts{})
      .then(say_with, [say_with](const caf::error&) { say_with({}); });
}

void carry_out_one(fencing_actor* self, duties::say& s) {
  if (auto* failed = std::get_if<command::fence_failed>(&s.what.what);
      failed != nullptr && self->state.env->planted(env::plant::deny_sent_off))
    failed->sent_no_off = true;
  const auto* lost = std::get_if<command::node_lost>(&s.what.what);
  if (lost == nullptr) return say_it(self, std::move(s.what));
  if (lost->off_plugs == 0) return say_loss_in_split(self, s.what);
  if_still_silent(self, std::move(s.what), [self](command::command c) { say_it(self, std::move(c)); });
}

void note(fencing_actor* self, std::string lane, command::attributes what, auto failed) {
  auto c = command::from_node(self->state.set.self, std::move(what));
  self->request(self->state.set.ledger, caf::infinite, cluster::submit{std::move(lane), std::move(c)})
      .then([](const cluster::told_outcome&) {}, failed);
}

// That our own sbd obeys, as long as it does (obedience.hpp).
void say_obedience(fencing_actor* self) {
  auto& state = self->state;
  state.say_obeys = false;
  if (!state.joined || state.obeys.empty()) return;
  auto again = [self](const caf::error&) {
    self->state.say_obeys = true;
    self->state.alarm.set(self, self->state.say_at = env::now_of(self) + say_again);
  };
  self->request(state.set.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self, again](const cluster::state_is& s) {
            for (const auto& [device, obeys] : self->state.obeys) {
              auto word = word_of(*s.whole, self->state.set.self, device, obeys, disks_of(self, device));
              if (word) note(self, "sbd/" + device.text, std::move(*word), again);
            }
          },
          again);
}

void note_time_of_off(fencing_actor* self, const device_said& d) {
  auto there = self->state.devices.find(d.device);
  if (d.how.off_took == duration{} || there == self->state.devices.end() || !may_be_slow(there->second.first)) return;
  auto missed = [self](const caf::error&) { remark_on(self, true, "could not record the duration of a power-off"); };
  self->request(self->state.set.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self, missed, how = d.how](const cluster::state_is& s) {
            if (auto word = note_of_off(*s.whole, how.what.target, how.off_took))
              note(self, "off/" + how.what.target.text, std::move(*word), missed);
          },
          missed);
}

void say_what_was_left(fencing_actor* self) {
  auto& state = self->state;
  if (state.unsaid.empty()) return;
  if (env::now_of(self) < state.say_at) return state.alarm.set(self, state.say_at);
  for (auto& c : std::exchange(state.unsaid, {})) say_it(self, std::move(c));
}

// --- this node's own way in ---

void enter(fencing_actor* self, orders::outputs all) {
  auto& state = self->state;
  auto answered = [self](bool taken) { enter(self, self->state.entry->answered(env::now_of(self), taken)); };
  for (auto& each : all) {
    if (auto* word = std::get_if<orders::say>(&each))
      self->request(state.set.ledger, caf::infinite, cluster::submit{"storage", std::move(word->what)})
          .then([answered](const cluster::told_outcome& told) { answered(told.answer.refused == refusal::none); },
                [answered](const caf::error&) { answered(false); });
    else
      std::visit([self](auto& one) { carry_out_one(self, one); }, each);
  }
  state.entry_alarm.set(self, state.entry->next_look());
}

void look_at_entry(fencing_actor* self) {
  auto& state = self->state;
  if (!state.has_storage || state.session.value == 0) return;
  self->request(state.set.ledger, state_patience, cluster::ask_state{})
      .then(
          [self](const cluster::state_is& s) {
            enter(self, self->state.entry->look(env::now_of(self), *s.whole, s.now, self->state.session));
          },
          [self](const caf::error&) { self->state.entry_alarm.set(self, env::now_of(self) + say_again); });
}

bool concerns_entry(const cluster::change& one, const node_name& us) {
  if (const auto* a = std::get_if<cluster::row_change<cluster::attempt_key>>(&one)) return a->key.target == us;
  if (const auto* a = std::get_if<cluster::row_change<cluster::storage_key>>(&one)) return a->key.node == us;
  return std::holds_alternative<cluster::row_change<cluster::configuration_key>>(one);
}

// --- agents that are nobody's ---

void look_for_agents(fencing_actor* self) {
  self->state.env->processes.list(env::reply_as<agents_at_work>(self));
}

void begin(fencing_actor* self) {
  auto& state = self->state;
  auto known = *std::exchange(state.first, std::nullopt);
  if (state.set.replica) self->send(state.set.replica, consensus::watch_split{caf::actor_cast<caf::actor>(self)});
  if (known.configuration) follow_devices(self, *known.configuration);
  carry_out(self, state.core->session_is(known.session));
  look_at_entry(self);
}

void end_agents(fencing_actor* self, const result<agents::living>& found) {
  auto& state = self->state;
  auto& first = *state.first;
  if (!found) {
    if (std::exchange(first.trouble, found.error().text) != found.error().text)
      remark_on(self, true, "cannot list leftover fence agent processes: " + first.trouble);
    return state.alarm.set(self, env::now_of(self) + list_again);
  }
  std::set<std::string> slices(found->slices.begin(), found->slices.end());
  for (const auto& operation : found->operations) slices.insert(operation.slice);
  std::erase_if(slices, [](const auto& s) { return !s.starts_with(agents::device_slices); });
  auto is_alert = [](const auto& s) { return s.starts_with(agents::alert::slices); };
  first.left = slices.size() - static_cast<std::size_t>(std::ranges::count_if(slices, is_alert));
  for (const auto& slice : slices) {
    if (is_alert(slice)) { // whoever is told of something keeps nobody from fencing
      state.env->processes.end_slice(slice, call_grace, [](const auto&) {});
      continue;
    }
    remark_on(self, false, fmt::format("killing leftover fence agent processes in {}", slice));
    state.env->processes.end_slice(slice, call_grace, env::reply_as<slice_ended>(self, slice));
  }
  if (first.left == 0) begin(self);
}

void on_slice_end(fencing_actor* self, const slice_ended& s) {
  if (const auto* left = std::get_if<agents::stuck>(&s.how))
    remark_on(self, true, fmt::format("cannot kill the processes in {}: {}", s.slice, left->what));
  if (--self->state.first->left == 0) begin(self);
}

// A secret was set or removed: the last check of each device that uses it is out of date.
void follow_secret(fencing_actor* self, const cluster::attribute_key& key) {
  if (key.node != self->state.set.self || !key.name.starts_with(config::secret_attribute)) return;
  auto secret = key.name.substr(config::secret_attribute.size());
  for (const auto& [name, device] : self->state.devices) {
    if (std::ranges::none_of(device.first.params, [&](auto& p) { return config::secret_in(p.second) == secret; }))
      continue;
    self->send(device.second, configure_device{as_seen_here(self, device.first), check_delay(self)});
  }
}

// Every node reads a distrusted plug again, so that trust does not depend on the node that reported it.
void follow_plugs(fencing_actor* self, const cluster::delta& d) {
  auto& state = self->state;
  state.applied = d.at;
  for (const auto& one : d.changes) {
    const auto* plug = std::get_if<cluster::row_change<cluster::plug_key>>(&one);
    if (plug == nullptr) continue;
    follow_plug(self, plug->key, plug->now ? &plug->now->value : nullptr);
    if (auto there = state.devices.find(plug->key.device);
        there != state.devices.end() && plug->now && plug->now->value.distrust)
      tell_presence(self, there->second.second, plug->key.target, true);
  }
}

void follow(fencing_actor* self, const cluster::delta& d, bool more) {
  follow_plugs(self, d);
  for (const auto& one : d.changes)
    if (const auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&one))
      follow_member(self, m->key.node, m->now ? &m->now->value : nullptr);
  for (const auto& one : d.changes)
    if (const auto* a = std::get_if<cluster::row_change<cluster::attribute_key>>(&one)) follow_secret(self, a->key);
  for (const auto& one : d.changes)
    if (const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&one); c != nullptr && c->now)
      follow_devices(self, c->now->value.value);
  carry_out(self, self->state.core->changed(d, more));
  if (std::ranges::any_of(d.changes, [&](const auto& one) { return concerns_entry(one, self->state.set.self); }))
    look_at_entry(self);
}

} // namespace

void remark_on(fencing_actor* self, bool trouble, const std::string& text, env::log_kind kind) {
  self->state.env->log.signal({kind}, trouble ? env::log_level::warning : env::log_level::info, "fencing", text);
}

void carry_out(fencing_actor* self, duties::outputs all) {
  for (auto& each : all) std::visit([self](auto& one) { carry_out_one(self, one); }, each);
}

caf::behavior fencing(fencing_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      fencing_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/fencing", "fencing");
  state.env = env;
  state.directory = directory;
  state.silent_since = env::now_of(self);
  state.core = std::make_unique<duties>(set.self, set.trusts_failures);
  state.entry = std::make_unique<admission>(set.self, set.asks_nobody);
  state.power_ons = std::make_unique<power_on_retries>(set.self);
  state.suspects = suspect_readings(set.self);
  state.set = std::move(set);
  self->send(state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self), cluster::interest::nodes});
  look_for_agents(self);

  return {
      [=](const cluster::state_is& s) {
        self->state.applied = s.whole->index();
        for (const auto& [key, plug] : s.whole->all<cluster::plug_key>()) follow_plug(self, key, &plug.value);
        for (const auto& [key, m] : s.whole->all<cluster::member_key>()) follow_member(self, key.node, &m.value);
        follow_devices(self, s.whole->config().value);
        carry_out(self, self->state.core->whole(*s.whole, s.more));
        look_at_entry(self);
      },
      [=](const cluster::state_changed& c) { follow(self, *c.what, c.more); },
      [=](const cluster::leader_is& l) {
        self->state.suspects.leader_is(l.leader, l.ours);
        for (auto& held : std::exchange(self->state.held_losses, {}))
          carry_out(self, duties::outputs{duties::say{std::move(held.second)}});
        read_suspects(self);
      },
      [=](const own_session& s) {
        self->state.joined = true;
        self->state.session = s.session;
        say_obedience(self);
        look_at_entry(self);
        if (auto& first = self->state.first)
          first->session = s.session;
        else
          carry_out(self, self->state.core->session_is(s.session));
      },
      [=](const agents_at_work& a) { end_agents(self, a.found); },
      [=](const slice_ended& s) { on_slice_end(self, s); },
      [=](const device_said& d) {
        bool is_retry = power_on_retries::is_ours(d.how.what);
        if (is_retry || (d.how.what.what == aim::on && !d.how.what.storage)) on_power_on_result(self, d);
        if (is_retry) return;
        if (admission::is_ours(d.how.what))
          enter(self, self->state.entry->over(env::now_of(self), d.device, d.how));
        else if (power_readings::is_ours(d.how.what))
          on_power_reading(self, d);
        else if (split_duties::is_ours(d.how.what))
          carry_out(self, self->state.split.over(env::now_of(self), d.device, d.how));
        else
          carry_out(self, self->state.core->over(d.device, d.how));
        note_time_of_off(self, d); // no proof waits for that
      },
      [=](const device_error& e) { on_call_error(self, e); },
      [=](const device_silent& d) {
        if (self->state.set.waits_out_silence) return;
        if (self->state.env->planted(env::plant::hurry_last_resort))
          return carry_out(self, self->state.core->over(d.device, {d.what.what, false, true, d.what.note}));
        if (split_duties::is_ours(d.what.what))
          carry_out(self, self->state.split.fell_silent(env::now_of(self), d.device, d.what));
        else
          carry_out(self, self->state.core->fell_silent(d.device, d.what));
      },
      [=](const device_read& r) { on_plug_reading(self, r); },
      [=](const consensus::split_is& s) { on_split(self, s.what); },
      [=](const failed_conditions& f) { on_failed_conditions(self, f); },
      [=](const last_contact_read& r) { on_last_contact(self, r); },
      [=](const consensus::read_power& r) { on_read_power(self, r); },
      [=](vouched_for& v) { return confirm_awaited_peer(self, v) || on_operators_word(self, std::move(v)); },
      [=](const follow_detector& f) {
        self->state.detector = f.who;
        self->send(f.who, detector::watch_opinions{caf::actor_cast<caf::actor>(self)});
      },
      [=](const detector::opinion_is& o) { follow_opinion(self, o.what); },
      [=](const detector::host_answer& h) { on_host_answer(self, h.node, h.at); },
      [=](const device_health& h) {
        auto& s = self->state;
        if (h.trouble.empty() || !s.devices.contains(h.device))
          s.troubles.why.erase(h.device);
        else
          s.troubles.why[h.device] = h.trouble;
        s.troubles.plugs.erase(h.device);
        if (!h.plugs.empty() && s.devices.contains(h.device)) s.troubles.plugs[h.device] = h.plugs;
        s.troubles.weaknesses.erase(h.device);
        if (!h.weakness.empty() && s.devices.contains(h.device)) s.troubles.weaknesses[h.device] = h.weakness;
        auto there = s.devices.find(h.device);
        if (there == s.devices.end() || !needs_obedience(there->second.first)) return;
        s.obeys[h.device] = h.trouble.empty();
        say_obedience(self);
      },
      [=](ask_troubles) {
        auto all = self->state.troubles;
        tell_of_split(self, all);
        all.silent_hosts = silent_hosts(self);
        return all;
      },
      [=](ask_devices) {
        device_list out;
        for (auto& [name, of] : self->state.devices) out.devices[name] = of.second;
        return out;
      },
      [=](env::wake w) {
        if (self->state.silence_alarm.rang(w)) return on_silence_alarm(self);
        if (self->state.suspect_alarm.rang(w)) return read_suspects(self);
        if (self->state.power_on_alarm.rang(w)) return on_power_on_alarm(self);
        if (self->state.split_alarm.rang(w)) return on_split_alarm(self);
        if (self->state.entry_alarm.rang(w)) return look_at_entry(self);
        if (self->state.rest_alarm.rang(w)) return on_split(self, self->state.sought);
        if (!self->state.alarm.rang(w)) return;
        if (self->state.first) return look_for_agents(self);
        say_what_was_left(self);
        if (self->state.say_obeys) say_obedience(self);
      },
  };
}

} // namespace troupe::fencing
