#include "actors/fencing/fencing_plugs.hpp"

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

} // namespace plug_watch

void listen_after_off(fencing_actor* self, const orders::listen& asked) {
  self->state.silence_checks.push_back({{asked.target, env::now_of(self), asked.off_took}, asked.attempt});
  plug_watch::ask_for_contacts(self);
}

void on_plug_reading(fencing_actor* self, const device_read& read) {
  auto& core = *self->state.core;
  const auto& [target, identity, off, confirmed] = read.what;
  auto boot = core.online_boot(target);
  if (!boot) return;
  const auto* distrust = core.distrust_of(read.device, target);
  if (!off && distrust != nullptr && !distrust->survived_off)
    plug_watch::report(self, {read.device, target, command::plug_event::reads_on, distrust->since, identity});
  if (!off || core.may_have_switched(read.device, target)) return;
  if (self->state.set.blames_every_off) return plug_watch::blame(self, read.device, target);
  if (distrust != nullptr && !confirmed) return;
  self->state.silence_checks.push_back(
      {{target, env::now_of(self), {}, confirmed},
       command::plug_report{read.device, target, command::plug_event::reads_off, *boot, identity},
       distrust != nullptr});
  plug_watch::ask_for_contacts(self);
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
