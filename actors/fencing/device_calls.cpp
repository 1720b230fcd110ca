// Calls of the agent: its program is found by starting it, its answers are taken to whoever they are for.
#include "actors/fencing/device_work.hpp"
#include "agents/fence/shutting_out.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <cerrno>

namespace troupe::fencing {

namespace fence = agents::fence;

device_work::outputs device_work::answered(instant now, std::uint64_t number, const agents::outcome& how) {
  auto& which = beside_ && beside_->number == number ? beside_ : call_;
  if (!which || which->number != number) return {};
  outputs out;
  auto paths = fence::candidates(where_, device_.agent);
  const auto* no = std::get_if<agents::not_started>(&how);
  if (no == nullptr || no->error_number != ENOENT || !paths) {
    if (paths) found_at_ = (found_at_ + which->tried) % paths->size();
    conclude(now, which, how, out);
    return out;
  }
  which->missing += (which->tried++ == 0 ? "" : "; ") + no->reason;
  if (which->tried < paths->size())
    launch(now, which, out);
  else
    conclude(now, which, agents::not_started{ENOENT, device_.agent + " is not installed: " + which->missing}, out);
  return out;
}

void device_work::start(instant now, call c, outputs& out) {
  auto& which = call_ ? beside_ : call_;
  TROUPE_ASSERT(!which, "two calls are under way already");
  which = std::move(c);
  launch(now, which, out);
}

void device_work::launch(instant now, std::optional<call>& which, outputs& out) {
  auto paths = fence::candidates(where_, device_.agent);
  if (!paths) return conclude(now, which, agents::not_started{EINVAL, paths.error().text}, out);
  fence::call_of c;
  c.program = paths->at((found_at_ + which->tried) % paths->size());
  c.what = which->what;
  const auto* at = std::get_if<working>(&now_);
  if (const auto& target = at != nullptr ? at->what.target : std::get<checking>(now_).target; !target.empty()) {
    c.node = target.text;
    c.plug = fence::plugs_of(device_, target, description()).at(which->plug);
  }
  c.params = fence::parameters_for(device_, node_name{c.node});
  c.described = description();
  c.timeout = which->timeout;
  c.grace = call_grace;
  auto made = fence::call(where_, c);
  if (!made) return conclude(now, which, agents::not_started{EINVAL, made.error().text}, out);
  which->since = now;
  which->number = ++calls_;
  which->scope = fmt::format("{}.{}", which->stem, which->number);
  out.push_back(start_call{which->number, which->scope, std::move(*made)});
}

void device_work::conclude(instant now, std::optional<call>& which, const agents::outcome& how, outputs& out) {
  auto over = *std::exchange(which, std::nullopt);
  if (over.what == fence::action::metadata) return described(now, how, out);
  const bool has_read = over.what == fence::action::status && fence::read_status(how).is != fence::power::unknown;
  if (has_read) usual_status_ = now - over.since;
  if (std::holds_alternative<checking>(now_)) return check_answered(now, over, how, out);
  auto& at = std::get<working>(now_);
  if (over.what == fence::action::status) at.was_readable = has_read;
  auto next = at.core->answered(now, over.of_core, how);
  bool goes_on = next.empty() || !std::holds_alternative<fence::attempt::over>(next.back());
  if (const auto& error = at.core->first_error();
      goes_on && at.what.what == aim::off && !error.empty() && !std::exchange(at.error_reported, true))
    out.push_back(job_error{at.what, fence::with_address(device_.params, error)});
  carry(now, next, out);
}

void device_work::described(instant now, const agents::outcome& how, outputs& out) {
  auto trouble = fence::failure_of(how);
  if (trouble.empty()) {
    auto read = agents::parse_metadata(std::get<agents::exited>(how).output);
    if (read)
      described_ = std::move(*read);
    else
      trouble = read.error().text;
  }
  const auto* e = std::get_if<agents::exited>(&how);
  bool answered = e != nullptr && !e->timed_out;
  if (std::holds_alternative<working>(now_)) {
    if (answered || std::holds_alternative<agents::not_started>(how)) return begin_job(now, out);
    return end_job(now, false, false, device_.agent + " did not return its metadata: " + trouble, out);
  }
  if (!trouble.empty() || std::get<checking>(now_).gives_way) return checked(now, std::move(trouble), out);
  check(now, out);
}

void device_work::carry(instant now, const std::vector<fence::attempt::output>& said, outputs& out) {
  for (const auto& each : said) {
    auto& at = std::get<working>(now_);
    if (const auto* c = std::get_if<fence::attempt::make_call>(&each)) {
      if (c->what == fence::action::off && c->plug == 0) at.off_since = now;
      start(now,
            {.what = c->what,
             .of_core = c->number,
             .timeout = c->timeout,
             .stem = fmt::format("{}-{}", at.what.attempt.value, name_of(c->what)),
             .plug = c->plug},
            out);
      continue;
    }
    if (const auto* e = std::get_if<fence::attempt::end_call>(&each)) {
      if (call_ && call_->of_core == e->number) out.push_back(end_call{call_->scope});
      continue;
    }
    const auto& over = std::get<fence::attempt::over>(each);
    patience_ = at.core->patience();
    auto note = over.reached || at.withdrawn ? over.note : fence::with_address(device_.params, over.note);
    // This is the last output.
    return end_job(now, {at.what, over.reached, true, note, true, {}, over.opposite_state, at.core->was_off()}, out);
  }
}

void device_work::end_job(instant now, bool reached, bool called, std::string note, outputs& out, bool proves) {
  end_job(now, {std::get<working>(now_).what, reached, called, std::move(note), proves}, out);
}

void device_work::end_job(instant now, job_over how, outputs& out) {
  const auto& at = std::get<working>(now_);
  if (at.repeat && !how.reached && !how.opposite_state) {
    enqueue({at.what, now, at.silent});
    now_ = idle{};
    return go_on(now, out);
  }
  if (how.reached && at.off_since) how.off_took = now - *at.off_since;
  how.usual_reading = at.usual_reading;
  how.only_read = how.what.what == aim::off && how.called && !at.off_since;
  out.push_back(how);
  share_answer(how, out);
  if (how.reached || !at.withdrawn) learn_health(now, how, out);
  if (how.reached)
    off_failed_at_.reset();
  else if ((how.what.what == aim::off || how.what.survey) && how.called && !how.opposite_state && !at.withdrawn)
    off_failed_at_ = now;
  last_ = std::move(how);
  now_ = idle{};
  go_on(now, out);
}

std::optional<std::string> device_work::shot_under_way() const {
  bool shoots = call_ && (call_->what == fence::action::off || call_->what == fence::action::reboot);
  return shoots ? std::optional(call_->scope) : std::nullopt;
}

} // namespace troupe::fencing
