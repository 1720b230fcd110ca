#include "tools/client/views/forecast/agent_times.hpp"

#include "conf/timers.hpp"

#include <algorithm>

namespace troupe::cli {

length_of_time operator+(length_of_time a, length_of_time b) {
  return {a.is + b.is, a.assumed || b.assumed};
}

length_of_time longer(length_of_time a, length_of_time b) {
  return b.is > a.is ? b : a;
}

static std::optional<config::action> timed_action(const console::event_data& d) {
  if (d.kind != console::event_kind::action_requested) return std::nullopt;
  switch (d.action) {
  case console::event_action::start: return config::action::start;
  case console::event_action::stop: return config::action::stop;
  case console::event_action::promote: return config::action::promote;
  case console::event_action::demote: return config::action::demote;
  default: return std::nullopt;
  }
}

// From the loss of a node until a device has fenced it.
static std::optional<duration> longest_fencing(const std::vector<console::event>& history) {
  using console::event_kind, console::event_result;
  std::optional<duration> longest;
  std::map<node_name, stamp> unclean_since;
  for (const auto& e : history) {
    const auto& d = e.data;
    if (e.refused != refusal::none) continue;
    if (d.kind == event_kind::node_joined || d.kind == event_kind::node_lost) unclean_since.erase(d.node);
    if (d.kind == event_kind::node_lost && d.result != event_result::clean) unclean_since[d.node] = e.at;
    if (d.kind != event_kind::fenced) continue;
    const auto loss = unclean_since.extract(d.node);
    if (!loss.empty() && (d.result == event_result::power || d.result == event_result::storage))
      longest = std::max(longest.value_or(duration{}), duration{span(loss.mapped(), e.at)});
  }
  return longest;
}

agent_times::agent_times(const config::cluster& c, const std::vector<console::event>& history)
  : config_(c)
  , proof_(longest_fencing(history)) {
  struct begun {
    seen_act what;
    stamp at;
  };
  std::map<log_index, begun> open;
  for (const auto& e : history) {
    if (e.refused != refusal::none) continue;
    if (auto action = timed_action(e.data)) open.emplace(e.index, begun{{*action, e.data.resource}, e.at});
    if (e.data.kind != console::event_kind::report) continue;
    for (auto cause : e.causes)
      if (auto found = open.find(cause); found != open.end()) {
        auto& longest = acts_[found->second.what];
        longest = std::max(longest, duration{std::max(span(found->second.at, e.at), stamp::duration{})});
        open.erase(found);
      }
  }
}

length_of_time agent_times::noticed() const {
  return {conf::timers_of(config_).lost_if_suspected, false};
}

length_of_time agent_times::proved() const {
  if (config_.fencing == config::fencing_policy::off) return {};
  if (proof_) return {*proof_, false};
  duration call{};
  for (const auto& d : config_.devices) call = std::max(call, d.timeout);
  return {call, true};
}

length_of_time agent_times::of(config::action what, const resource_name& r) const {
  if (auto found = acts_.find({what, resource_name{r.text.substr(0, r.text.find(':'))}}); found != acts_.end())
    return {found->second, false};
  auto defined = std::ranges::find(config_.resources, r, &config::resource::name);
  return {defined == config_.resources.end() ? duration{} : timeout_of(*defined, what), true};
}

} // namespace troupe::cli
