#include "actors/fencing/fencing_plugs.hpp"

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/env/plant.hpp"
#include "actors/fencing/fencing_split.hpp"
#include "messages/console/console.hpp"

namespace troupe::fencing {

namespace plug_watch {

void report(fencing_actor* self, command::plug_report what) {
  carry_out(self, duties::outputs{orders::report_of(self->state.set.self, std::move(what))});
}

void blame(fencing_actor* self, const device_name& device, const node_name& target) {
  if (auto found = self->state.devices.find(device); found != self->state.devices.end())
    self->send(found->second.second, blame_plug{target});
}

void conclude(fencing_actor* self, const open_silence_check& check, silence result) {
  auto& core = *self->state.core;
  if (const auto* attempt = std::get_if<log_index>(&check.purpose))
    return carry_out(self, core.listened(*attempt, result));
  const auto& wrong = std::get<command::plug_report>(check.purpose);
  if (result != silence::still_answers || core.may_have_switched(wrong.device, wrong.target)) return;
  blame(self, wrong.device, wrong.target);
  if (!check.was_distrusted && core.distrust_of(wrong.device, wrong.target) == nullptr) report(self, wrong);
}

void judge(fencing_actor* self, const consensus::contact_list& contacts) {
  auto& state = self->state;
  for (auto& open : std::exchange(state.silence_checks, {})) {
    if (auto result = open.check.look(contacts.members, contacts.leader_heard, state.tolerate))
      conclude(self, open, *result);
    else
      state.silence_checks.push_back(std::move(open));
  }
}

// One request at a time: the checks count their looks.
void ask_for_contacts(fencing_actor* self) {
  auto& state = self->state;
  if (state.silence_checks.empty() || state.contacts_asked) return;
  if (!state.set.replica) return judge(self, {});
  state.contacts_asked = true;
  auto ask_again = [self] {
    auto& s = self->state;
    s.contacts_asked = false;
    if (!s.silence_checks.empty()) s.silence_alarm.set(self, env::now_of(self) + silence_check::interval(s.tolerate));
  };
  self->request(state.set.replica, state_patience, consensus::ask_contacts{})
      .then([self, ask_again](const consensus::contact_list& contacts) { judge(self, contacts), ask_again(); },
            [ask_again](const caf::error&) { ask_again(); });
}

// The plug is off. It is wrong if the node still answers.
void suspect(fencing_actor* self, const device_read& read, log_index boot) {
  const auto& [target, identity, off, confirmed] = read.what;
  const bool is_distrusted = self->state.core->distrust_of(read.device, target) != nullptr;
  if (is_distrusted && !confirmed) return;
  self->state.silence_checks.push_back(
      {{target, env::now_of(self), {}, confirmed},
       command::plug_report{read.device, target, command::plug_event::reads_off, boot, identity},
       is_distrusted});
  ask_for_contacts(self);
}

void read_again(fencing_actor* self, const device_name& device, const node_name& target) {
  auto found = self->state.devices.find(device);
  if (found == self->state.devices.end() || !self->state.core->online_boot(target)) return;
  self->send(found->second.second, target_presence{target, true, check_spread, true});
}

// Saves a copy of the state for each reading of a node with one supply.
bool has_several_supplies(const fencing_state& state, const device_read& read) {
  auto own = state.devices.find(read.device);
  return own != state.devices.end() && std::ranges::any_of(state.devices, [&](const auto& each) {
           return is_other_supply(each.second.first, own->second.first, read.what.target);
         });
}

void weigh_supplies(fencing_actor* self, const cluster::state& s, const device_read& read, log_index boot) {
  const auto& c = s.config().value;
  const auto& target = read.what.target;
  const auto* device = cluster::power_device_of(c, {target, read.device});
  const auto* member = cluster::member_of(s, target);
  if (device == nullptr || member == nullptr || member->boot != boot) return;
  if (cluster::plug_identity(*device, target) != read.what.identity) return;
  auto verdict = self->state.supplies.add(s, *device, target, read.what.off, env::now_of(self));
  if (self->state.env->planted(env::plant::distrust_idle_supply)) verdict.suspect = read.what.off;
  if (verdict.suspect) suspect(self, read, boot);
  for (const auto& name : verdict.read_again) read_again(self, name, target);
  for (const auto& name : verdict.seen_on)
    report(self, {name, target, command::plug_event::supply_on, boot,
                  cluster::plug_identity(*cluster::power_device_of(c, {target, name}), target)});
}

} // namespace plug_watch

void listen_after_off(fencing_actor* self, const orders::listen& asked) {
  silence_check check{asked.target, env::now_of(self), asked.off_took};
  if (asked.plugs_proven) check.shorten();
  self->state.silence_checks.push_back({std::move(check), asked.attempt});
  plug_watch::ask_for_contacts(self);
}

void on_plug_reading(fencing_actor* self, const device_read& read) {
  auto& core = *self->state.core;
  const auto& what = read.what;
  auto boot = core.online_boot(what.target);
  if (!boot) return;
  const auto* distrust = core.distrust_of(read.device, what.target);
  if (!what.off && distrust != nullptr && !distrust->survived_off)
    plug_watch::report(self, {read.device, what.target, command::plug_event::reads_on, distrust->since, what.identity});
  if (what.off && core.may_have_switched(read.device, what.target)) return;
  if (what.off && self->state.set.blames_every_off) return plug_watch::blame(self, read.device, what.target);
  if (!plug_watch::has_several_supplies(self->state, read)) {
    if (what.off) plug_watch::suspect(self, read, *boot);
    return;
  }
  self->request(self->state.set.ledger, state_patience, cluster::ask_state{})
      .then([self, read, boot](const cluster::state_is& s) { plug_watch::weigh_supplies(self, *s.whole, read, *boot); },
            [self, read](const caf::error&) { plug_watch::read_again(self, read.device, read.what.target); });
}

void on_silence_alarm(fencing_actor* self) {
  plug_watch::ask_for_contacts(self);
}

// Only attempts of the log have a record.
void on_call_error(fencing_actor* self, const device_error& error) {
  const auto& failed = error.what.what;
  if (split_duties::is_ours(failed)) return;
  plug_watch::report(self, {error.device, failed.target, command::plug_event::call_failed, failed.attempt, 0,
                            console::cut(error.device.text + ": " + error.what.note, command::max_note)});
}

void follow_plug(fencing_actor* self, const cluster::plug_key& plug, const cluster::plug_record* record) {
  auto& state = self->state;
  state.power_ons->record_changed(env::now_of(self), plug, record);
  state.power_on_alarm.set(self, state.power_ons->next_look());
}

void on_power_on_result(fencing_actor* self, const device_said& said) {
  auto& state = self->state;
  carry_out(self, state.power_ons->over(env::now_of(self), state.applied, said.device, said.how));
  state.power_on_alarm.set(self, state.power_ons->next_look());
}

void on_power_on_alarm(fencing_actor* self) {
  auto due = self->state.power_ons->next_look();
  if (!due || env::now_of(self) < *due) return self->state.power_on_alarm.set(self, due);
  self->request(self->state.set.ledger, state_patience, cluster::ask_state{})
      .then(
          [self](const cluster::state_is& s) {
            auto& state = self->state;
            auto session = s.more || state.first ? session_id{} : state.session;
            carry_out(self, state.power_ons->look(env::now_of(self), *s.whole, session));
            state.power_on_alarm.set(self, state.power_ons->next_look());
          },
          [self](const caf::error&) { self->state.power_on_alarm.set(self, env::now_of(self) + say_again); });
}

} // namespace troupe::fencing
