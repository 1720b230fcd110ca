#include "actors/supervisor/actions/pacing.hpp"

#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace {

bool is_start(const step& s) { // a live migration is a start on its target
  auto* act = std::get_if<command::act>(&s.what);
  return act && (act->action == config::action::start || act->migrate_to);
}

} // namespace

const node_name& pacing::paced_by(const step& s) {
  auto* act = std::get_if<command::act>(&s.what);
  return act && act->migrate_to ? *act->migrate_to : s.at.node;
}

std::optional<stamp> pacing::paused_until(const step& s, const cluster::failures& past, stamp now) {
  auto until = past.last + std::chrono::ceil<stamp::duration>(cluster::restart_pause(past.in_a_row()));
  return is_start(s) && now < until ? std::optional(until) : std::nullopt;
}

void pacing::advised(std::vector<step> steps, const std::map<node_name, past_failures>& past, instant now) {
  if (steps.empty() && on_its_way_.empty()) strange_ = strange_tries_ = 0; // the planner has come to see it as the kernel does
  std::map<command::cell, timed> next;
  for (auto& s : steps) {
    auto crosses = [&](auto& sent) { return sent.first.node.empty() != s.at.node.empty(); };
    // Its outcome brings new advice. An act and a turn of its round of notices were each advised without the other.
    if (on_its_way_.contains(s.at) || std::ranges::any_of(on_its_way_, crosses)) continue;
    auto due = now;
    if (auto failed = past.find(paced_by(s)); is_start(s) && failed != past.end()) {
      due = std::max(now, failed->second.last + cluster::restart_pause(failed->second.count));
      // When the calendar was set back the failure seems to be as young as before.
      auto before = waiting_.find(s.at);
      if (before != waiting_.end() && is_start(before->second.what)) due = std::min(due, before->second.at);
    }
    auto at = s.at;
    next.emplace(at, timed{std::move(s), due});
  }
  waiting_ = std::move(next);
}

std::vector<step> pacing::due(instant now) {
  std::vector<step> out;
  if (again_at_ && now < *again_at_) return out;
  for (auto at = waiting_.begin(); at != waiting_.end();) {
    if (now < at->second.at) {
      ++at;
      continue;
    }
    on_its_way_[at->first] = at->second.what.what.index();
    out.push_back(std::move(at->second.what));
    at = waiting_.erase(at);
  }
  return out;
}

bool pacing::told(const command::cell& at, std::optional<refusal> how, instant now) {
  on_its_way_.erase(at);
  if (how == refusal::none) {
    strange_ = strange_tries_ = 0;
    return false;
  }
  bool pauses = again_at_ && now < *again_at_;
  if (how && !is_ordinary(*how) && !pauses) ++strange_tries_;
  if (!how)
    again_at_ = now + first_pause;
  else if (!is_ordinary(*how))
    again_at_ = now + backoff_delay(first_pause, strange_++, longest);
  else
    again_at_ = now;
  return true;
}

std::optional<instant> pacing::next_deadline() const {
  auto first = again_at_;
  for (auto& [at, each] : waiting_)
    if (!first || each.at < *first) first = std::max(each.at, again_at_.value_or(each.at));
  return first;
}

bool pacing::ask_again(instant now) {
  if (!again_at_ || now < *again_at_) return false;
  again_at_.reset();
  return true;
}

} // namespace troupe::supervisor
