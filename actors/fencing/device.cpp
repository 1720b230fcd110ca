#include "actors/fencing/device.hpp"

namespace troupe::fencing {

namespace {

struct call_ended {
  std::uint64_t number = 0;
  agents::outcome how;
};
struct shot_ended {};

std::string slice_of(const device_name& device) {
  return std::string(agents::device_slices) + device.text;
}

// A device that is not there any more is told nothing: the processes hold it weakly.
void carry_out_one(device_actor* self, device_work::start_call& c) {
  self->state.env->processes.run({slice_of(self->state.of), c.scope}, std::move(c.what),
                                 env::reply_as<call_ended>(self, c.number));
}

void carry_out_one(device_actor* self, const device_work::end_call& c) {
  self->state.env->processes.end_scope({slice_of(self->state.of), c.scope}, call_grace, [](const auto&) {});
}

void carry_out_one(device_actor* self, job_over& over) {
  self->send(self->state.owner, device_said{self->state.of, std::move(over)});
}

void carry_out_one(device_actor* self, job_error& error) {
  self->send(self->state.owner, device_error{self->state.of, std::move(error)});
}

void carry_out_one(device_actor* self, job_silent& silent) {
  self->send(self->state.owner, device_silent{self->state.of, std::move(silent)});
}

void carry_out_one(device_actor* self, plug_checked& reading) {
  self->send(self->state.owner, device_read{self->state.of, std::move(reading)});
}

void carry_out_one(device_actor* self, const device_work::health& h) {
  auto level = h.good ? env::log_level::info : env::log_level::warning;
  for (const auto& [target, cause] : h.plugs)
    self->state.env->log.write(env::log_level::warning, "fencing",
                               "fence device " + self->state.of.text + " cannot fence " + target.text + ": " + cause);
  if (h.plugs.empty())
    self->state.env->log.write(level, "fencing",
                               "fence device " + self->state.of.text + (h.good ? " is OK" : " cannot be used: " + h.trouble));
  self->send(self->state.owner, device_health{self->state.of, h.good ? std::string() : h.trouble, h.weakness, h.plugs});
}

void carry_out(device_actor* self, device_work::outputs all) {
  for (auto& each : all) std::visit([self](auto& one) { carry_out_one(self, one); }, each);
  if (self->state.work->done()) return self->quit();
  self->state.alarm.set(self, self->state.work->next_deadline());
}

// The daemon may be ending, and then nobody would keep a call to its timeout, on which the target's gate rests [K7].
void end_with_its_shot(device_actor* self, const caf::exit_msg& e) {
  if (!e.reason) return;
  auto shot = self->state.work->shot_under_way();
  if (!shot) return self->quit(e.reason);
  self->set_default_handler(caf::drop);
  self->become([self, reason = e.reason](shot_ended) { self->quit(reason); });
  self->state.env->processes.end_scope({slice_of(self->state.of), *shot}, call_grace,
                                       [here = caf::actor_cast<caf::actor_addr>(self)](const auto&) {
                                         if (auto alive = caf::actor_cast<caf::actor>(here))
                                           caf::anon_send(alive, shot_ended{});
                                       });
}

} // namespace

caf::behavior device(device_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     device_settings set) {
  auto& state = self->state;
  state.of = set.device.name;
  self->publish(directory, "node/fencing/" + state.of.text, "fence device");
  state.env = env;
  state.owner = std::move(set.owner);
  auto first_check = env::now_of(self) + set.check_after;
  state.work = std::make_unique<device_work>(std::move(set.device), std::move(set.agents), first_check, set.self);
  self->set_exit_handler([self](const caf::exit_msg& e) { end_with_its_shot(self, e); });
  carry_out(self, {});

  return {
      [=](const take_job& t) { carry_out(self, self->state.work->take(env::now_of(self), t.what)); },
      [=](const withdraw_jobs& w) { carry_out(self, self->state.work->withdraw(env::now_of(self), w.attempt)); },
      [=](configure_device& c) {
        auto now = env::now_of(self);
        carry_out(self, self->state.work->configure(now, std::move(c.device), now + c.check_after));
      },
      [=](retire_device) {
        // The owner drops its handle now. Without one, CAF would end this actor as unreachable during its last call,
        // and the linked owner with it.
        self->attach_functor([alive = caf::actor_cast<caf::actor>(self)] {});
        carry_out(self, self->state.work->retire(env::now_of(self)));
      },
      [=](const call_ended& c) { carry_out(self, self->state.work->answered(env::now_of(self), c.number, c.how)); },
      [=](const target_presence& p) {
        auto now = env::now_of(self);
        carry_out(self, self->state.work->set_online(now, p.target, p.online, now + p.check_after));
        if (p.read_again) carry_out(self, self->state.work->read_again(p.target, now + p.check_after));
      },
      [=](const blame_plug& b) { carry_out(self, self->state.work->blame_plug(env::now_of(self), b.target)); },
      [=](test_device) {
        carry_out(self, self->state.work->test(env::now_of(self)));
        return self->state.work->status();
      },
      [=](ask_device) { return self->state.work->status(); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) carry_out(self, self->state.work->tick(env::now_of(self)));
      },
  };
}

} // namespace troupe::fencing
