#include "messages/console/compat/level_11/guessed_failovers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace troupe::console {

namespace failovers_detail {

using kind = event_kind;
using how = failover_step::how;

// The positions of the events with which the newest failovers begin. The loss of a node and the expiry of its address
// lease are one failover, in either order.
std::vector<std::size_t> beginnings(const std::deque<event>& events) {
  std::vector<std::size_t> out;
  std::map<node_name, kind> first_half;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const auto& d = events[i].data;
    if (events[i].refused != refusal::none) continue;
    if (d.kind == kind::node_joined || d.kind == kind::address_lease_confirmed) first_half.erase(d.node);
    if (d.kind != kind::node_lost && d.kind != kind::address_lease_expired) continue;
    const auto before = first_half.extract(d.node);
    if (!before.empty() && before.mapped() != d.kind) continue;
    first_half.emplace(d.node, d.kind);
    out.push_back(i);
  }
  if (out.size() > max_failovers) out.erase(out.begin(), out.end() - max_failovers);
  return out;
}

// Of a loss or an expiry. The limit keeps a damaged history from overflowing the date.
stamp last_contact(const event& e) {
  return e.at - std::clamp<stamp::duration>(e.data.time, {}, std::chrono::days{365});
}

// A failover without a lost node: a monitor has failed, and the resource is then started or promoted on another node.
struct takeover {
  std::size_t failure = 0; // its position among the events
  resource_name resource{};
  node_name node{}; // where it has failed
  log_index request{};
};

bool is_failed_monitor(const event_data& part) {
  return part.kind == kind::monitor_result && part.result == event_result::failed;
}

// Whatever follows such an event may have another cause than an earlier failure.
bool interrupts(const event& e) {
  return !e.user.empty() || e.data.kind == kind::node_lost || e.data.kind == kind::node_joined;
}

// The causes of a promotion often end at the agent's change of a score, so the order of events decides. A demotion
// elsewhere shows that the failed instance was not the primary.
std::optional<takeover> newest_takeover(const std::deque<event>& events) {
  struct open_failure {
    takeover found;
    bool restarted = false; // on its node; only a promotion can still take over
  };
  std::map<resource_name, open_failure> open;
  std::optional<takeover> newest;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const auto& e = events[i];
    if (e.refused != refusal::none) continue;
    if (interrupts(e)) open.clear();
    for (const auto& p : e.parts) {
      if (is_failed_monitor(p)) open[p.resource] = {{i, p.resource, p.node}};
      const auto at = open.find(p.resource);
      if (at == open.end() || at->second.found.node != p.node || p.result != event_result::ok) continue;
      if (p.kind == kind::monitor_result || p.action == event_action::promote)
        open.erase(at);
      else if (p.action == event_action::start)
        at->second.restarted = true;
    }
    const auto at = e.data.kind == kind::action_requested ? open.find(e.data.resource) : open.end();
    if (at == open.end() || at->second.found.node == e.data.node) continue;
    const bool starts = e.data.action == event_action::start;
    if (starts && at->second.restarted) continue;
    if (starts || e.data.action == event_action::promote) (newest = at->second.found)->request = e.index;
    open.erase(at);
  }
  return newest;
}

class follower { // of one loss through the events after it
public:
  follower(const event& failure, takeover found)
    : caused_{failure.index}
    , takeover_(std::move(found)) {
    out_.node = takeover_->node.text;
    out_.lost = failure.index;
    out_.from = out_.to = failure.at;
  }

  explicit follower(const event& lost) {
    out_.node = lost.data.node.text;
    out_.lost = lost.index;
    caused_.insert(lost.index);
    out_.from = last_contact(lost);
    out_.steps = {{out_.node + " not responding", out_.from, lost.at, how::done}};
    declared_lost_ = lost.data.kind == kind::node_lost;
    out_.steps.push_back(declared_lost_ ? fencing_after(lost) : expiry_at(lost));
  }

  void hear(const event& e) {
    if (e.refused != refusal::none) return;
    newest_ = std::max(newest_, e.at);
    end_actions(e);
    closed_ = closed_ || (lease_confirmed_ && !outcomes_.empty());
    if (takeover_)
      closed_ = closed_ || interrupts(e) || (!outcomes_.empty() && std::ranges::any_of(e.parts, is_failed_monitor));
    else if (!closed_ && e.data.node.text == out_.node && !follow_lease(e))
      follow_fencing(e);
    const bool takes_over = takeover_ && e.index == takeover_->request;
    if (closed_ ||
        !(takes_over || std::ranges::any_of(e.causes, [&](log_index cause) { return caused_.contains(cause); })))
      return;
    caused_.insert(e.index);
    bool brings_up = e.data.action == event_action::start || e.data.action == event_action::promote;
    if (e.data.kind != kind::action_requested || !brings_up) return;
    if (takeover_ && e.data.node == takeover_->node) return;                        // not part of the failover
    if (succeeded_.contains({e.data.resource, e.data.node, e.data.action})) return; // a later restart
    open_[e.index] = {out_.steps.size(), e.data};
    out_.steps.push_back({text_of(e.data) + ": in progress", e.at, e.at, how::under_way});
  }

  failover told() && {
    out_.over = true;
    for (auto& s : out_.steps) {
      if (s.end == how::under_way) s.to = std::max(s.from, newest_), out_.over = false;
      out_.to = std::max(out_.to, s.to);
    }
    for (const auto& [resource, is_up] : outcomes_) ++(is_up ? out_.recovered : out_.not_recovered);
    if (out_.steps.size() > max_steps) out_.steps.resize(max_steps);
    return std::move(out_);
  }

private:
  [[nodiscard]] std::string failed_attempts() const {
    auto count = out_.failed_attempts;
    return count == 0 ? "" : fmt::format(", {} attempt{} failed", count, count == 1 ? "" : "s");
  }

  [[nodiscard]] failover_step fencing_after(const event& loss) const {
    if (loss.data.result == event_result::clean) return {out_.node + " needs no fencing", loss.at, loss.at, how::done};
    return {out_.node + " is not fenced", loss.at, loss.at, how::under_way};
  }

  static failover_step expiry_at(const event& e) { return {label_of(e.data), e.at, e.at, how::done}; }

  // False: the event is for follow_fencing().
  bool follow_lease(const event& e) {
    const bool expiry = e.data.kind == kind::address_lease_expired;
    if (e.data.kind == kind::address_lease_confirmed) {
      lease_confirmed_ = true; // the node is well, but its addresses may not have started elsewhere yet
    } else if (expiry && lease_confirmed_) {
      closed_ = true;
    } else if (expiry) {
      caused_.insert(e.index);
      if (e.data.result == event_result::clean && out_.steps[fencing_step].end == how::under_way)
        end(fencing_step, e.at, how::done, label_of(e.data));
      else
        out_.steps.push_back(expiry_at(e));
    } else if (e.data.kind == kind::node_lost && !declared_lost_ && !lease_confirmed_) {
      declared_lost_ = true;
      out_.steps.front().from = out_.from = std::min(out_.from, last_contact(e));
      caused_.insert(e.index);
      if (e.data.result == event_result::clean) return true;
      auto first = std::exchange(out_.steps[fencing_step], fencing_after(e));
      out_.steps.push_back(std::move(first));
    } else {
      return false;
    }
    return true;
  }

  void follow_fencing(const event& e) {
    closed_ = e.data.kind == kind::node_joined || e.data.kind == kind::node_lost;
    if (out_.steps[fencing_step].end != how::under_way) return;
    if (closed_) {
      end(fencing_step, e.at, out_.failed_attempts == 0 ? how::done : how::failed,
          out_.node + " rejoined without being fenced" + failed_attempts());
    } else if (e.data.kind == kind::fence_started || e.data.kind == kind::fence_failed) {
      if (e.data.kind == kind::fence_failed) ++out_.failed_attempts;
      out_.steps[fencing_step].what = "Fencing " + out_.node + ": in progress" + failed_attempts();
    } else if (e.data.kind == kind::fenced) {
      out_.by_device = e.data.result == event_result::power || e.data.result == event_result::storage;
      end(fencing_step, e.at, how::done, label_of(e.data));
    }
  }

  void end_actions(const event& e) {
    std::erase_if(open_, [&](const auto& entry) {
      const auto& [step, request] = entry.second;
      auto part = std::ranges::find(e.parts, entry.first, &event_data::request);
      bool reported = part != e.parts.end();
      bool left_out = e.data.kind == kind::report && std::ranges::count(e.causes, entry.first) > 0;
      bool node_gone =
          (e.data.kind == kind::node_lost || e.data.kind == kind::node_joined) && e.data.node == request.node;
      if (!reported && !left_out && !node_gone) return false;
      bool is_up = reported && part->result == event_result::ok;
      outcomes_[request.resource] = is_up;
      if (is_up) succeeded_.insert({request.resource, request.node, request.action});
      end(step, e.at, is_up ? how::done : how::failed,
          reported ? label_of(*part) : text_of(request) + ": result unknown");
      return true;
    });
  }

  static std::string label_of(event_data d) {
    d.cause.clear(); // too long for a chart
    return text_of(d);
  }

  void end(std::size_t step, stamp at, how ending, std::string what) {
    auto from = out_.steps[step].from;
    out_.steps[step] = {std::move(what), from, std::max(from, at), ending};
  }

  failover out_;
  bool declared_lost_ = false;
  bool lease_confirmed_ = false;
  bool closed_ = false;        // the node has rejoined: only the open actions are followed
  std::set<log_index> caused_; // by the loss, directly or not
  std::optional<takeover> takeover_{};
  std::map<log_index, std::pair<std::size_t, event_data>> open_; // request -> its step and its data
  std::map<resource_name, bool> outcomes_;                       // whether the last action succeeded
  std::set<std::tuple<resource_name, node_name, event_action>> succeeded_;
  stamp newest_{};
};

} // namespace failovers_detail

std::vector<failover> failovers_of(const std::deque<event>& events) {
  std::vector<failover> out;
  for (const auto first : failovers_detail::beginnings(events)) {
    failovers_detail::follower story(events[first]);
    for (auto later = first + 1; later < events.size(); ++later) story.hear(events[later]);
    out.insert(out.begin(), std::move(story).told());
  }
  return out;
}

failover_summary summary_of(const failover& f) {
  return {node_name{f.node},
          f.from,
          f.to,
          f.over,
          static_cast<std::uint32_t>(f.recovered),
          static_cast<std::uint32_t>(f.not_recovered)};
}

std::optional<failover_summary> last_failover(const std::deque<event>& events) {
  const auto all = failovers_of(events);
  auto found = std::ranges::find_if(all, [](const failover& f) { return f.recovered + f.not_recovered > 0; });
  if (const auto moved = failovers_detail::newest_takeover(events);
      moved && (found == all.end() || found->lost < events[moved->failure].index)) {
    failovers_detail::follower story(events[moved->failure], *moved);
    for (auto later = moved->failure + 1; later < events.size(); ++later) story.hear(events[later]);
    auto summary = summary_of(std::move(story).told());
    summary.resource = moved->resource;
    return summary;
  }
  if (found == all.end()) found = std::ranges::find_if(all, &failover::by_device);
  return found == all.end() ? std::nullopt : std::optional{summary_of(*found)};
}

std::vector<event> events_of_failovers(const std::deque<event>& events) {
  const auto all = failovers_detail::beginnings(events);
  auto first = all.empty() ? events.size() : all.front();
  if (const auto moved = failovers_detail::newest_takeover(events)) first = std::min(first, moved->failure);
  return {events.begin() + static_cast<std::ptrdiff_t>(first), events.end()};
}

} // namespace troupe::console
