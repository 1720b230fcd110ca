#include "actors/node/root_overrides.hpp"

#include <fmt/format.h>

namespace troupe::node {

namespace override_detail {

constexpr std::size_t max_unsaved_overrides = 16;

void submit(root_actor* self, override_step step, env::disk_request request) {
  auto here = caf::actor_cast<caf::actor_addr>(self);
  self->state.env->disk.submit(std::move(request), [here, step](env::disk_result r) {
    if (auto alive = caf::actor_cast<caf::actor>(here)) caf::anon_send(alive, override_disk_result{step, std::move(r)});
  });
}

void send_to_executor(root_actor* self) {
  if (auto executor = find_service(self, service::executor)) self->send(executor, self->state.overrides.active);
}

void on_read(root_actor* self, const env::disk_result& result) {
  auto& overrides = self->state.overrides;
  overrides.read_done = true;
  const auto* answer = std::get_if<env::disk_answer>(&result);
  if (answer != nullptr && !answer->found.at(0)) return;
  const auto stored = answer != nullptr ? parse_overrides(answer->results.at(0)) : std::nullopt;
  if (!stored)
    return say(self, env::log_level::warning,
               "ignoring the file stand-in, which is damaged or unreadable. Run `troupe address stand-in` again.");
  overrides.active = *stored;
  follow_overrides(self);
  tell_overrides(self);
}

override_end admission(const root_state& state) {
  if (state.addresses.has_log) return override_end::has_log;
  const bool is_busy = !state.overrides.read_done || state.overrides.unsaved.size() >= max_unsaved_overrides;
  return is_busy ? override_end::busy : override_end::done;
}

} // namespace override_detail

void follow_overrides(root_actor* self) {
  auto& state = self->state;
  if (!state.addresses.peer.empty() && !std::exchange(state.overrides.read_begun, true))
    override_detail::submit(self, override_step::read, {env::read_all{overrides_file}});
  if (!state.addresses.has_log || state.overrides.active.serves.empty()) return;
  say(self, env::log_level::info, "the overrides of `troupe address stand-in` have ended: this node has quorum");
  state.overrides.active = {};
  override_detail::send_to_executor(self);
  override_detail::submit(self, override_step::remove, {env::remove_file{overrides_file}, env::sync_folder{}});
}

void tell_overrides(root_actor* self) {
  if (!self->state.overrides.active.serves.empty()) override_detail::send_to_executor(self);
}

// The override acts at once, so that it also helps on a node whose disk has failed.
void on_override_request(root_actor* self, const set_override& asked, caf::response_promise promise) {
  auto& overrides = self->state.overrides;
  const auto& what = asked.what;
  if (const auto how = override_detail::admission(self->state); how != override_end::done || what.dry_run) {
    promise.deliver(override_result{how});
    return;
  }
  say(self, env::log_level::warning,
      fmt::format("{} ran `troupe address stand-in {} {}`", asked.user, what.resource.text,
                  what.serves ? "on" : "off"));
  overrides.active.serves[what.resource] = what.serves;
  overrides.unsaved.push_back(std::move(promise));
  override_detail::send_to_executor(self);
  override_detail::submit(self, override_step::write, write_overrides(overrides.active));
}

void on_override_disk(root_actor* self, const override_disk_result& done) {
  if (done.step == override_step::read) return override_detail::on_read(self, done.result);
  const auto* failure = std::get_if<env::disk_failure>(&done.result);
  if (failure != nullptr) say(self, env::log_level::warning, "cannot update the file stand-in: " + failure->what);
  if (done.step != override_step::write) return;
  auto& unsaved = self->state.overrides.unsaved;
  TROUPE_ASSERT(!unsaved.empty(), "each write has a caller");
  unsaved.front().deliver(failure != nullptr ? override_result{override_end::not_saved, failure->what}
                                             : override_result{});
  unsaved.pop_front();
}

address::own_addresses own_addresses_of(const root_actor* self) {
  const auto& state = self->state;
  address::own_addresses out{state.addresses, {}, state.overrides.active};
  for (const auto& each : state.track_results.conditions)
    if (address::has_failed(each.is)) out.failed_conditions.push_back(each);
  return out;
}

} // namespace troupe::node
