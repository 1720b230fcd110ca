// Reads and writes the file of saved_gaps.hpp. A failure costs only the accuracy of an outage record, so none is
// retried.
#include "actors/address/keeper.hpp"

namespace troupe::address::keeper_detail {

static void use_gap_file(keeper_actor* self, env::disk_request request) {
  self->state.gap_file.is_busy = true;
  self->state.env->disk.submit(std::move(request), env::reply_as<gap_file_answered>(self));
}

void on_gap_file(keeper_actor* self, const env::disk_result& result) {
  auto& state = self->state;
  state.gap_file.is_busy = false;
  const auto* answer = std::get_if<env::disk_answer>(&result);
  if (std::exchange(state.gap_file.was_read, true) || answer == nullptr || !answer->found.at(0)) return;
  const auto& bytes = answer->results.at(0);
  state.gap_file.exists = true;
  state.pair.core->restore_gaps(read_saved_gaps({reinterpret_cast<const char*>(bytes.data()), bytes.size()},
                                                env::now_of(self), state.env->calendar.now()));
}

void save_gaps(keeper_actor* self, instant now) {
  auto& state = self->state;
  auto& file = state.gap_file;
  if (file.is_busy) return;
  if (!file.was_read) {
    if (!state.status.peer.empty()) use_gap_file(self, {env::read_all{saved_gaps_file}});
    return;
  }
  const auto gaps = state.pair.core->unreported_gaps(now);
  if (gaps.empty()) {
    if (std::exchange(file.exists, false)) use_gap_file(self, {env::remove_file{saved_gaps_file}, env::sync_folder{}});
    return;
  }
  const auto served = std::ranges::count_if(gaps, [](const auto& each) { return !each.second.lasts(); });
  const bool has_changed = std::exchange(file.served, served) != served || !file.exists;
  if (!has_changed && (served == 0 || now < file.written_at + save_gaps_every)) return;
  file.exists = true;
  file.written_at = now;
  const auto text = write_saved_gaps(gaps, now, state.env->calendar.now());
  const auto bytes = view_of(text);
  const auto draft = std::string(saved_gaps_file) + ".new";
  use_gap_file(self, {env::remove_file{draft}, env::write_at{draft, 0, {bytes.begin(), bytes.end()}},
                      env::sync_file{draft}, env::rename_to{draft, saved_gaps_file}, env::sync_folder{}});
}

} // namespace troupe::address::keeper_detail
