#include "actors/fencing/level_survey.hpp"

#include "messages/types/assert.hpp"

namespace troupe::fencing {

orders::order level_survey::start(const device_name& device, reading& r, job what) {
  TROUPE_ASSERT(!r.running, "a device is asked twice for the same target");
  what.what = aim::confirm_off;
  what.survey = true;
  r.running = what;
  r.outcome.reset();
  r.early = false;
  return {device, std::move(what)};
}

std::optional<orders::order> level_survey::await(const device_name& device, job what) {
  auto& r = readings_[device];
  r.awaited = true;
  if (r.running || (r.outcome && has_answered(*r.outcome))) return std::nullopt;
  return start(device, r, std::move(what));
}

std::optional<orders::order> level_survey::read_ahead(const device_name& device, job what) {
  return readings_.contains(device) ? std::nullopt : read_again(device, std::move(what));
}

std::optional<orders::order> level_survey::read_again(const device_name& device, job what) {
  auto& r = readings_[device];
  if (r.running) return std::nullopt;
  what.single_try = true;
  return start(device, r, std::move(what));
}

void level_survey::over(const device_name& device, const job_over& how) {
  auto found = readings_.find(device);
  if (found == readings_.end() || found->second.running != how.what) return;
  auto& r = found->second;
  r.running.reset();
  r.outcome = how;
  r.early = !r.awaited;
}

void level_survey::fell_silent(const device_name& device, const job_silent& silent) {
  auto found = readings_.find(device);
  if (found == readings_.end() || found->second.running != silent.what) return;
  found->second.outcome = job_over{silent.what, false, true, silent.note};
}

void level_survey::stop_waiting(const std::string& note) {
  for (auto& [device, r] : readings_)
    if (r.awaited && r.running) r.outcome = job_over{*r.running, false, true, note};
}

bool level_survey::has_answer(const device_name& device) const {
  const auto found = readings_.find(device);
  return found != readings_.end() && found->second.outcome && has_answered(*found->second.outcome);
}

bool level_survey::reads_off(const device_name& device) const {
  return has_answer(device) && readings_.at(device).outcome->reached;
}

std::vector<level_survey::result> level_survey::take_results() {
  std::vector<result> out;
  for (auto& [device, r] : readings_) {
    if (!r.awaited || !r.outcome) continue;
    out.push_back({device, *r.outcome, r.early});
    r.awaited = false;
    if (!r.running) r.outcome.reset();
  }
  return out;
}

void level_survey::forget_answers() {
  for (auto& [device, r] : readings_)
    if (!r.running) r.outcome.reset();
}

std::vector<orders::withdraw> level_survey::withdrawals() const {
  std::vector<orders::withdraw> out;
  for (const auto& [device, r] : readings_)
    if (r.running) out.push_back({device, r.running->attempt});
  return out;
}

} // namespace troupe::fencing
