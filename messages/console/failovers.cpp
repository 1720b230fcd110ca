#include "messages/console/failovers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::console {

namespace failovers_detail {

using kind = event_kind;
using how = failover_step::how;

bool is_loss(const event& e) {
  return e.data.kind == kind::node_lost && e.refused == refusal::none;
}

class follower { // of one loss through the events after it
public:
  explicit follower(const event& lost) {
    out_.node = lost.data.node.text;
    out_.lost = lost.index;
    caused_.insert(lost.index);
    out_.from = lost.at - std::clamp<stamp::duration>(lost.data.time, {}, std::chrono::hours{1});
    out_.steps = {{out_.node + " not responding", out_.from, lost.at, how::done},
                  {out_.node + " is not fenced", lost.at, lost.at, how::under_way}};
  }

  void hear(const event& e) {
    if (e.refused != refusal::none) return;
    newest_ = std::max(newest_, e.at);
    end_actions(e);
    if (!closed_ && e.data.node.text == out_.node) follow_fencing(e);
    if (closed_ || std::ranges::none_of(e.causes, [&](log_index cause) { return caused_.contains(cause); })) return;
    caused_.insert(e.index);
    bool brings_up = e.data.action == event_action::start || e.data.action == event_action::promote;
    if (e.data.kind != kind::action_requested || !brings_up) return;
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
  bool closed_ = false;        // the node has rejoined: only the open actions are followed
  std::set<log_index> caused_; // by the loss, directly or not
  std::map<log_index, std::pair<std::size_t, event_data>> open_; // request -> its step and its data
  std::map<resource_name, bool> outcomes_;                       // whether the last action succeeded
  stamp newest_{};
};

} // namespace failovers_detail

std::vector<failover> failovers_of(const std::deque<event>& events) {
  std::vector<failover> out;
  for (auto lost = events.rbegin(); lost != events.rend() && out.size() < max_failovers; ++lost) {
    if (!failovers_detail::is_loss(*lost)) continue;
    failovers_detail::follower story(*lost);
    for (auto later = lost.base(); later != events.end(); ++later) story.hear(*later);
    out.push_back(std::move(story).told());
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
  if (found == all.end()) found = std::ranges::find_if(all, &failover::by_device);
  return found == all.end() ? std::nullopt : std::optional{summary_of(*found)};
}

std::vector<event> events_of_failovers(const std::deque<event>& events) {
  auto first = events.rbegin();
  std::size_t losses = 0;
  for (auto e = events.rbegin(); e != events.rend() && losses < max_failovers; ++e)
    if (failovers_detail::is_loss(*e)) {
      first = std::next(e);
      ++losses;
    }
  return {first.base(), events.end()};
}

} // namespace troupe::console
