#include "agents/systemd/operation.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/output_tail.hpp"
#include "agents/text.hpp"

#include <algorithm>
#include <utility>

namespace troupe::agents::systemd {

namespace operation_detail {

const std::map<std::string, std::string> plain{{"LC_ALL", "C"}, {"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}};

command program(std::vector<std::string> arguments, std::string input = {}) {
  return {std::move(arguments), plain, std::move(input), {}, {}};
}

exited as_agent(ocf::code code, const std::string& reason = {}) {
  auto line = reason.empty() ? reason : std::string(ocf::exit_reason_prefix) + reason + "\n";
  return {static_cast<int>(code), false, {}, std::move(line)};
}

// Without the advice which log to read.
std::string words_of(const exited& said) {
  return sentence(std::string_view(said.error_output).substr(0, said.error_output.find("\nSee \"systemctl")));
}

} // namespace operation_detail

using namespace operation_detail;

command show(const std::vector<std::string>& units) {
  std::vector<std::string> all{systemctl, "show", asked_properties};
  all.insert(all.end(), units.begin(), units.end());
  return program(std::move(all));
}

command show(const std::string& unit) {
  return show(std::vector{unit});
}

const std::vector<operation::step>& operation::steps() const {
  using enum step;
  static const std::vector<step> start{look, place, compare, reload, act, judge},
      stop{look, act, judge, remove, compare, reload},
      monitor{judge, place, reload}; // NeedDaemonReload misses a new drop-in directory of a loaded unit
  return what_ == action::start ? start : what_ == action::stop ? stop : monitor;
}

std::string operation::drop_in() const {
  return "/run/systemd/system/" + unit_ + ".d/" + drop_in_name;
}

// The unit first. Whether systemd stops the daemon matters to an order that is about to be given.
std::vector<std::string> operation::asked() const {
  std::vector<std::string> all{unit_};
  if (now() == step::compare) return all;
  all.insert(all.end(), parts_.begin(), parts_.end());
  if (what_ == action::stop && now() == step::look) all.emplace_back(daemon_unit);
  return all;
}

command operation::order_to_stop() const {
  std::vector<std::string> all{"/usr/bin/timeout", std::to_string(order_again.count()), systemctl, "--no-ask-password",
                               "stop"};
  if (daemon_ends_) all.emplace_back("--job-mode=ignore-dependencies");
  all.push_back(unit_);
  all.insert(all.end(), up_.begin(), up_.end());
  return program(std::move(all));
}

command operation::read_journal() const {
  auto out = program({"/usr/bin/journalctl", "--unit=" + unit_, "--lines=" + std::to_string(max_tail_lines), "--boot",
                      "--output=cat", "--quiet", "--no-pager"});
  out.timeout = journal_timeout;
  out.output_is_prose = true;
  return out;
}

command operation::next() const {
  switch (now()) {
  case step::place: {
    auto text = std::string("# The cluster runs this unit; trouped removes this file when it stops it.\n") +
                "[Unit]\nBefore=" + daemon_unit + "\n";
    if (unit_.ends_with(".service")) text += "[Service]\nRestart=no\n";
    return program({"/usr/bin/install", "-D", "-m", "644", "/dev/stdin", drop_in()}, text);
  }
  case step::remove: return program({"/usr/bin/rm", "-f", drop_in()});
  case step::reload: return program({systemctl, "daemon-reload"});
  case step::act:
    return what_ == action::start ? program({systemctl, "--no-ask-password", "start", unit_}) : order_to_stop();
  case step::look:
  case step::compare:
  case step::judge: break;
  }
  return show(asked());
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
  pause_ = false;
  const auto* said = std::get_if<exited>(&how);
  if (answer_ && (!said || said->timed_out)) return answer_;
  if (!said) return how;
  if (said->timed_out) {
    auto late = *said;
    if (!awaited_.empty()) late.error_output = std::string(ocf::exit_reason_prefix) + awaited_ + "\n";
    return late;
  }
  switch (now()) {
  case step::look:
  case step::judge: return looked(*said);
  case step::compare:
    if (!read_state(said->output).outdated) ++at_;
    break;
  case step::act: words_ = words_of(*said); break;
  case step::place:
  case step::reload:
    if (said->status != 0 && !answer_) return as_agent(ocf::code::generic, words_of(*said));
    break;
  case step::remove: break;
  }
  return went_on();
}

std::optional<outcome> operation::looked(const exited& said) {
  auto all = read_states(said.output);
  groups_.clear();
  for (const auto& s : all)
    if (!s.group.empty()) groups_.push_back(s.group);
  invocations_.clear();
  for (const auto& s : all)
    if (!is_down(s)) invocations_ += s.invocation;
  if (all.size() != asked().size() || what_is(all.front()) == found::unknown)
    return wait("systemd does not respond: " + words_of(said));
  if (what_ == action::stop) return now() == step::look ? before_stop(all) : after_stop(all);
  const auto& unit = all.front();
  awaited_.clear();
  if (now() == step::look) return unit.load == "not-found" ? judged(all) : went_on();
  if (what_is(unit) == found::on_its_way) return wait(unit_ + " is " + text_of(unit));
  bool by_its_parts = is_down(unit) || unit.sub == "exited"; // else it has a process of its own, which counts
  if (by_its_parts && learn_parts(all)) return {};
  if (!adopts_ || !unit.lacks_drop_in || what_is(unit) != found::running) return judged(all);
  answer_ = judged(all);
  return went_on();
}

// True: there are some that have not been asked of yet.
bool operation::learn_parts(const std::vector<unit_state>& all) {
  auto known = parts_.size();
  auto learn = [&](const std::vector<std::string>& names) {
    for (const auto& name : names) {
      bool is_new = name != unit_ && name != daemon_unit && std::ranges::find(parts_, name) == parts_.end();
      if (is_new && parts_.size() < max_parts) parts_.push_back(name);
    }
  };
  for (const auto& s : all) {
    learn(s.parts);
    if (what_ == action::stop) learn(s.needed_by);
  }
  return parts_.size() > known;
}

std::optional<outcome> operation::before_stop(const std::vector<unit_state>& all) {
  const auto& daemon = all.back();
  daemon_ends_ = daemon.active == "deactivating" || daemon.job;
  if (learn_parts(std::vector<unit_state>(all.begin(), all.end() - 1))) return {};
  up_.clear();
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (counts(parts_[i]) && !is_down(all[i + 1])) up_.push_back(parts_[i]);
  awaited_ = still_up(all).value_or("");
  return went_on();
}

std::optional<outcome> operation::after_stop(const std::vector<unit_state>& all) {
  if (learn_parts(all)) return {};
  if (auto up = still_up(all)) {
    at_ = 0;
    return wait(std::move(*up));
  }
  answer_ = as_agent(ocf::code::success);
  return went_on();
}

// Whoever looks wants to know what runs. Whoever stops must not leave what may start it again: docker.socket is part of
// docker.service.
bool operation::counts(std::string_view part) const {
  return !holds_others(part) && (what_ == action::stop || !starts_others(part));
}

// What runs, or may, in words: the unit itself, or what it stands for.
std::optional<std::string> operation::still_up(const std::vector<unit_state>& all) const {
  if (!is_down(all.front())) return reason(all.front());
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (counts(parts_[i]) && !is_down(all[i + 1]))
      return unit_ + " is " + text_of(all.front()) + ", but " + parts_[i] + " is " + text_of(all[i + 1]);
  if (parts_.size() >= max_parts) return unit_ + " has too many dependent units to check";
  return {};
}

std::string operation::reason(const unit_state& s) const {
  if (what_ == action::start && what_is(s) == found::failed)
    return unit_ + " failed to start (" + failure_cause(s) + "); see `journalctl -u " + unit_ + "`";
  return unit_ + " is " + text_of(s) + (words_.empty() ? "" : "; " + words_);
}

// Runs, but has no process of its own, and of what it stands for nothing runs, because it has failed.
std::optional<std::string> operation::hollow(const std::vector<unit_state>& all) const {
  std::optional<std::string> why;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    const auto& part = all[i + 1];
    if (!counts(parts_[i])) continue;
    if (!is_down(part)) return {};
    if (what_is(part) == found::failed)
      why = unit_ + " is " + text_of(all.front()) + ", but " + parts_[i] + " is " + text_of(part);
  }
  return why;
}

outcome operation::judged(const std::vector<unit_state>& all) const {
  const auto& s = all.front();
  if (what_is(s) == found::running) {
    auto why = hollow(all);
    return why ? as_agent(ocf::code::generic, *why) : as_agent(ocf::code::success);
  }
  if (s.load == "not-found") return as_agent(ocf::code::installed, reason(s) + " on this node");
  if (what_ == action::start) return as_agent(ocf::code::generic, reason(s));
  if (auto up = is_down(s) ? still_up(all) : std::nullopt) return as_agent(ocf::code::generic, *up);
  bool rests = what_is(s) == found::stopped || (is_down(s) && what_ == action::probe);
  return as_agent(rests ? ocf::code::not_running : ocf::code::generic, reason(s));
}

} // namespace troupe::agents::systemd
