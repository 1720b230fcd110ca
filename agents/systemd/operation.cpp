#include "agents/systemd/operation.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/output_tail.hpp"
#include "agents/systemd/gate.hpp"
#include "agents/text.hpp"

#include <algorithm>
#include <utility>

namespace troupe::agents::systemd {

namespace operation_detail {

exited as_agent(ocf::code code, const std::string& reason = {}) {
  auto line = reason.empty() ? reason : std::string(ocf::exit_reason_prefix) + reason + "\n";
  return {static_cast<int>(code), false, {}, std::move(line)};
}

// Without the advice which log to read.
std::string words_of(const exited& said) {
  return sentence(std::string_view(said.error_output).substr(0, said.error_output.find("\nSee \"systemctl")));
}

// Without systemd's own messages about the unit. Two lines, because many programs print a summary after the cause.
command read_own_output(const std::string& unit, const std::string& since) {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(journal_timeout).count();
  auto out = program({"/usr/bin/timeout", std::to_string(seconds), "/usr/bin/journalctl", "--since=" + since,
                      "--lines=2", "--reverse", "--output=cat", "--quiet", "--no-pager", "_SYSTEMD_UNIT=" + unit});
  out.output_is_prose = true;
  return out;
}

// The newest line comes first in `printed`, and last in the result.
std::string error_in(std::string_view printed) {
  const auto end = std::min(printed.find('\n'), printed.size());
  const auto last = headline(printed.substr(0, end)), before = headline(printed.substr(end));
  if (before.empty() || before.size() + last.size() > max_quoted_error) return last;
  return last.empty() ? before : before + "; " + last;
}

bool must_stop(const unit_family::member& m) {
  return m.stops_with_unit() && !holds_others(m.name) && !is_down(m.state);
}

bool is_in_limited_step(const unit_state& s) {
  return (s.active == "activating" || s.active == "deactivating") && !s.sub.ends_with("sigkill");
}

} // namespace operation_detail

using namespace operation_detail;

const std::vector<operation::step>& operation::steps() const {
  using enum step;
  // NeedDaemonReload misses a new drop-in directory of a loaded unit, so a `place` after `judge` is not compared.
  static const std::vector<step> start{look, place, compare, reload, act, judge, place, reload},
      stop{look, place, reload, act, judge, remove, compare, reload}, monitor{judge, place, reload};
  return what_ == action::start ? start : what_ == action::stop ? stop : monitor;
}

std::string operation::drop_in() const {
  return "/run/systemd/system/" + unit() + ".d/" + drop_in_name;
}

command operation::place_drop_in() {
  std::string text = "# The cluster runs this unit; trouped removes this file when it stops it.\n";
  if (follows_daemon_by(units_.state(), earlier_).empty()) text += std::string("[Unit]\nBefore=") + daemon_unit + "\n";
  if (unit().ends_with(".service")) text += "[Service]\nRestart=no\n";
  // Each node remembers only its own runs, so it would repeat a job that another node has done.
  if (unit().ends_with(".timer")) text += "[Timer]\nPersistent=false\n";
  return install_file(drop_in(), std::move(text));
}

// The unit first. Whether systemd stops the daemon matters to an order that is about to be given.
std::vector<std::string> operation::asked() const {
  if (now() == step::compare) return {unit()};
  auto all = units_.names();
  if (what_ == action::stop && now() == step::look) all.emplace_back(daemon_unit);
  return all;
}

// Triggers first: systemd refuses to start the socket of a service that runs.
// No --no-ask-password: without a terminal it is not needed, and the word after it would be masked as a password.
command operation::order_to_start() const {
  std::vector<std::string> all{systemctl, "start"};
  if (reads_limit_) all.insert(all.begin(), {"/usr/bin/timeout", std::to_string(examine_start_after.count())});
  for (const auto& m : units_.members())
    if ((m.is == relation::trigger || lists(units_.state().triggered_by, m.name)) && is_enabled(m.state))
      all.push_back(m.name);
  all.push_back(unit());
  return program(std::move(all));
}

// Triggers first, so that none starts the unit again.
command operation::order_to_stop() const {
  std::vector<std::string> all{"/usr/bin/timeout", std::to_string(order_again.count()), systemctl, "stop"};
  if (daemon_ends_) all.emplace_back("--job-mode=ignore-dependencies");
  if (!daemon_ends_ && units_.shares_parts()) {
    all.emplace_back("--job-mode=ignore-requirements");
    auto units = units_.in_stop_order();
    std::stable_partition(units.begin(), units.end(), starts_others);
    all.insert(all.end(), units.begin(), units.end());
    return program(std::move(all));
  }
  for (const auto& m : units_.members())
    if (must_stop(m) && starts_others(m.name)) all.push_back(m.name);
  all.push_back(unit());
  for (const auto& m : units_.members())
    if (must_stop(m) && !starts_others(m.name)) all.push_back(m.name);
  return program(std::move(all));
}

command operation::remove_drop_ins() const {
  auto out = program({"/usr/bin/rm", "-f", marker_path(id()), drop_in()});
  out.arguments.insert(out.arguments.end(), stop_drop_ins_.begin(), stop_drop_ins_.end());
  return out;
}

command operation::read_journal() const {
  auto out = program({"/usr/bin/journalctl", "--unit=" + unit(), "--lines=" + std::to_string(max_tail_lines), "--boot",
                      "--output=cat", "--quiet", "--no-pager"});
  if (const auto* part = units_.broken_part()) out.arguments.push_back("--unit=" + part->name);
  out.timeout = journal_timeout;
  out.output_is_prose = true;
  return out;
}

command operation::next() const {
  if (failure_) return read_own_output(failure_->unit, failure_->since);
  if (needed_.has_questions()) return needed_.ask();
  if (earlier_.has_questions()) return earlier_.ask();
  if (marker_) return *marker_;
  switch (now()) {
  case step::place: return drop_ins_.back();
  case step::remove: return remove_drop_ins();
  case step::reload: return reload_systemd();
  case step::act: return what_ == action::start ? order_to_start() : order_to_stop();
  case step::look:
  case step::compare:
  case step::judge: break;
  }
  auto question = show(asked(), what_ == action::stop && !units_.may_share_parts() ? nullptr : health_properties);
  if (reads_limit_ && now() == step::look)
    question.arguments.insert(question.arguments.begin() + 2,
                              what_ == action::start ? start_limit_properties : stop_limit_properties);
  return question;
}

std::optional<outcome> operation::went_on() {
  return ++at_ < steps().size() ? std::nullopt : answer_;
}

std::optional<outcome> operation::wait(std::string why) {
  awaited_ = std::move(why);
  pause_ = true;
  return {};
}

std::optional<outcome> operation::ended(const outcome& how) {
  pause_ = is_within_own_limits_ = false;
  if (failure_) return with_own_error(how);
  const auto* said = std::get_if<exited>(&how);
  if (answer_ && (!said || said->timed_out)) return answer_;
  if (!said) return how;
  if (said->timed_out) {
    auto late = *said;
    if (!awaited_.empty()) late.error_output = std::string(ocf::exit_reason_prefix) + awaited_ + "\n";
    return late;
  }
  if (needed_.has_questions() || earlier_.has_questions()) {
    (needed_.has_questions() ? needed_ : earlier_).take(how);
    return go_on_from_look();
  }
  if (std::exchange(marker_, std::nullopt)) {
    if (said->status != 0 && what_ == action::start) return as_agent(ocf::code::generic, words_of(*said));
    return now() == step::judge ? answer_ : std::nullopt;
  }
  switch (now()) {
  case step::look:
  case step::judge: return looked(*said);
  case step::compare:
    if (!read_state(said->output).outdated && stop_drop_ins_.empty()) ++at_;
    break;
  case step::act: words_ = words_of(*said); break;
  case step::place:
    drop_ins_.pop_back();
    if (!drop_ins_.empty()) return {};
    [[fallthrough]];
  case step::reload:
    if (said->status != 0 && what_ == action::start && !answer_) return as_agent(ocf::code::generic, words_of(*said));
    break;
  case step::remove: break;
  }
  return went_on();
}

std::optional<outcome> operation::looked(const exited& said) {
  auto all = read_states(said.output);
  // A unit with too many parts for one answer is judged alone, but is never taken for stopped that way.
  const bool alone = said.output_cut && what_ != action::stop && all.size() > 1 &&
                     (now() == step::look || what_is(all.front()) == found::running);
  if (alone) units_.forget_members(), all.resize(1);
  if (all.size() != asked().size() || what_is(all.front()) == found::unknown)
    return wait("systemd does not respond: " + words_of(said));
  if (what_ == action::stop && now() == step::look) {
    daemon_ends_ = all.back().active == "deactivating" || all.back().job;
    all.pop_back();
  }
  units_.take(std::move(all));
  note_processes();
  const auto note_limit = [this](const unit_state& s) {
    time_limit_ = std::max(time_limit_, s.time_limit);
    is_within_own_limits_ |= reads_limit_ && is_in_limited_step(s);
  };
  note_limit(units_.state());
  for (const auto& m : units_.members())
    if (what_ == action::stop ? must_stop(m) : m.is == relation::part) note_limit(m.state);
  const auto farthest = what_ == action::stop ? relation::dependent
                        : now() == step::look ? relation::trigger
                                              : relation::triggered;
  if (!alone && units_.learn(farthest)) return {};
  if (what_ == action::stop) return now() == step::look ? before_stop() : after_stop();
  awaited_.clear();
  needed_ = unit_graph(needed_properties);
  return go_on_from_look();
}

// It is called again when the questions that it leaves have been answered.
std::optional<outcome> operation::go_on_from_look() {
  return now() == step::look ? before_start() : judge();
}

// The job of a timer comes and goes, which says nothing about the timer.
void operation::note_processes() {
  groups_.clear();
  invocations_.clear();
  auto note = [&](const unit_state& s) {
    if (!s.group.empty()) groups_.push_back(s.group);
    if (!is_down(s)) invocations_ += s.invocation;
  };
  note(units_.state());
  for (const auto& m : units_.members())
    if (m.is == relation::part) note(m.state);
}

std::optional<outcome> operation::before_start() {
  if (units_.state().load == "not-found") return as_agent(ocf::code::installed, reason() + " on this node");
  missing_resource_.clear();
  for (const auto& name : units_.state().needs)
    if (units_.is_resource(name) && needed_.find(name).is_gated && is_down(needed_.find(name)))
      missing_resource_ = name;
  drop_ins_ = {place_drop_in()};
  if (needed_.has_questions() || earlier_.has_questions()) return {};
  // Its gate would fail this start. Without an order between the two resources, it may be about to start here.
  if (!missing_resource_.empty() && waits_for_needed_++ < max_waits_for_needed)
    return wait(unit() + " waits for " + missing_resource_);
  marker_ = write_marker(id());
  return went_on();
}

std::optional<outcome> operation::before_stop() {
  awaited_ = still_up().value_or("");
  marker_ = remove_marker(id());
  allow_stop(unit(), units_.state());
  for (const auto& m : units_.members())
    if (must_stop(m)) allow_stop(m.name, m.state);
  if (drop_ins_.empty()) at_ += 2; // neither `place` nor `reload`
  return went_on();
}

// Not at the start: a unit that was started by hand has none of our drop-ins, and neither has a dependent unit.
void operation::allow_stop(const std::string& name, const unit_state& s) {
  if (!s.refuses_stop || is_down(s)) return;
  const auto path = "/run/systemd/system/" + name + ".d/" + stop_drop_in_name;
  drop_ins_.push_back(install_file(path, "# trouped is stopping this unit.\n[Unit]\nRefuseManualStop=no\n"));
  stop_drop_ins_.insert(path);
}

std::optional<outcome> operation::after_stop() {
  if (auto up = still_up()) {
    at_ = 0;
    return wait(std::move(*up));
  }
  answer_ = as_agent(ocf::code::success);
  return went_on();
}

// What a stop still waits for, in words.
std::optional<std::string> operation::still_up() const {
  if (units_.state().active != "deactivating")
    for (const auto& m : units_.members())
      if (must_stop(m) && m.state.active == "deactivating")
        return "the stop of " + unit() + " waits for " + m.name + ", which is still deactivating (" + m.state.sub + ")";
  if (!is_down(units_.state())) return reason();
  for (const auto& m : units_.members())
    if (must_stop(m)) return but(m);
  if (units_.members().size() >= max_parts) return unit() + " has too many dependent units to check";
  return {};
}

bool operation::was_seen_alive() const {
  const auto* part = units_.running_member();
  return what_is(units_.state()) == found::running || (part != nullptr && what_is(part->state) != found::unknown);
}

std::string operation::reason() const {
  return unit() + " is " + text_of(units_.state()) + (words_.empty() ? "" : "; " + words_);
}

std::string operation::but(const unit_family::member& m) const {
  return unit() + " is " + text_of(units_.state()) + ", but " + m.name + " is " + text_of(m.state);
}

std::optional<outcome> operation::judge() {
  const auto& s = units_.state();
  if (what_is(s) == found::on_its_way) return wait(unit() + " is " + text_of(s));
  if (what_is(s) == found::running) {
    const auto* part = units_.broken_part();
    return part != nullptr ? fail(but(*part), part->name, part->state) : secure();
  }
  if (s.load == "not-found") return as_agent(ocf::code::installed, reason() + " on this node");
  if (what_ == action::start && what_is(s) == found::failed)
    return fail(unit() + " failed to start (" + failure_cause(s) + ")", unit(), s);
  if (what_ == action::start && !missing_resource_.empty())
    return as_agent(ocf::code::generic, unit() + " requires " + missing_resource_ +
                                            ", whose resource does not run on this node. Put that resource before "
                                            "this one in a group");
  if (what_ == action::start) return as_agent(ocf::code::generic, reason());
  if (const auto* part = units_.running_member(); part != nullptr && is_down(s))
    return as_agent(ocf::code::generic, but(*part));
  if (what_is(s) == found::stopped || (is_down(s) && what_ == action::probe)) return found_down();
  return fail(reason(), unit(), s);
}

// The unit runs well. Installs the drop-ins that it or its members lack.
std::optional<outcome> operation::secure() {
  answer_ = as_agent(ocf::code::success);
  drop_ins_.clear();
  if (adopts_ && units_.state().lacks_drop_in) drop_ins_.push_back(place_drop_in());
  for (const auto& m : units_.members())
    if ((adopts_ || what_ == action::start) && m.is <= relation::triggered && !holds_others(m.name) &&
        needs_order(m.state, earlier_))
      drop_ins_.push_back(order_before_daemon(m.name));
  if (earlier_.has_questions()) return {};
  if (what_ == action::probe && units_.state().is_gated) marker_ = write_marker(id());
  if (!drop_ins_.empty()) return went_on();
  return marker_ ? std::nullopt : answer_;
}

std::optional<outcome> operation::found_down() {
  answer_ = as_agent(ocf::code::not_running, reason());
  if (what_ != action::probe || !adopts_ || !units_.state().is_gated) return answer_;
  marker_ = remove_marker(id());
  return {};
}

// Only a program that has exited by itself is likely to have printed the cause last.
std::optional<outcome> operation::fail(std::string why, const std::string& failed_unit, const unit_state& s) {
  failure_ = {std::move(why), failed_unit, s.started_at};
  if (what_ != action::probe && s.result == "exit-code" && !s.started_at.empty()) return {};
  return with_own_error(exited{});
}

outcome operation::with_own_error(const outcome& journal) const {
  const auto* said = std::get_if<exited>(&journal);
  const auto error = said != nullptr ? error_in(said->output) : std::string();
  const auto advice = what_ == action::start ? "; see `journalctl -u " + failure_->unit + "`" : std::string();
  return as_agent(ocf::code::generic, headline(failure_->reason + (error.empty() ? advice : ": " + error)));
}

} // namespace troupe::agents::systemd
