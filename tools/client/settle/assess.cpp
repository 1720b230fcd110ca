#include "tools/client/settle/assess.hpp"

#include "actors/console/health/finders.hpp"
#include "messages/console/procedure_text.hpp"
#include "tools/client/settle/requests.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/sites.hpp"
#include "tools/client/views/status/status_findings.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::cli::settle {

namespace assess_detail {

using command::directive_kind;
using console::finding, console::finding_kind, console::presence, console::service_line, console::service_state;
using console::step_kind;

constexpr std::uint32_t hopeless_attempts = 3;                   // the cluster keeps trying, but the wait ends
constexpr duration promotion_patience = std::chrono::minutes{2}; // agents set scores in a later monitor
constexpr std::size_t max_chain = 256;

bool is_at_rest(service_state s) {
  return s == service_state::good || s == service_state::stopped;
}

// Stopped or demoted, as requested.
bool is_held_down(const service_line& s) {
  return s.now == service_state::stopped ||
         (s.now == service_state::good && s.promotable &&
          std::ranges::count(s.places, config::role::promoted, &command::placement::role) == 0);
}

// Replaces each site by its nodes.
goal without_sites(goal g, const console::cluster_status& c) {
  const auto drains_site = [&](const auto& d) { return d.kind == directive_kind::standby && names_site(c, d.subject); };
  for (const auto& m : c.members) {
    if (m.site.empty() || !names_site(c, m.site)) continue;
    if (std::ranges::count(g.names, m.site) > 0) g.names.push_back(m.node.text);
    const auto d = std::ranges::find(g.requests, m.site, &command::directive::subject);
    if (d != g.requests.end() && drains_site(*d) && !m.witness)
      g.requests.push_back({.subject = m.node.text, .lifted = d->lifted});
  }
  std::erase_if(g.requests, drains_site);
  return g;
}

class assessor {
public:
  assessor(const goal& wanted, const observation& seen, const std::vector<console::failure_line>& known)
    : goal_(wanted)
    , plan_(seen.plan)
    , c_(*seen.status.cluster)
    , known_(known)
    , problems_(problems(seen.status))
    , names_(wanted.names) {
    for (const auto& d : goal_.requests)
      if (!d.subject.empty()) names_.push_back(d.subject);
    for (const auto& s : c_.services) services_[s.resource] = &s;
    for (const auto& step : plan_.steps)
      if (auto*& first = steps_[step.resource]; first == nullptr || first->kind == step_kind::place) first = &step;
    if (goal_.before)
      for (const auto& s : goal_.before->services) earlier_[s.resource] = s.now;
    add_resource_findings(c_, facts_);
    add_node_findings(seen.status, facts_);
    for (const auto& node : seen.silent) facts_.push_back({.kind = finding_kind::node_unreachable, .node = node});
    retrying_ = std::ranges::any_of(facts_, is_failure) ||
                std::ranges::any_of(c_.attempts, [](const auto& a) { return a.failed || a.failures > 0; });
  }

  verdict run() {
    for (const auto& s : c_.services) consider(s);
    for (const auto& name : goal_.names) consider_node(node_name{name});
    const bool everything = names_.empty() && !goal_.before;
    for (const auto& step : plan_.steps)
      if (step.kind == step_kind::look || (step.kind == step_kind::fence && everything))
        note({result_kind::pending, step.what});
    if (plan_.cut || plan_.steps.size() >= console::max_rows)
      note({result_kind::pending, "thousands of actions remain"});
    if (c_.left_out > 0 && std::ranges::none_of(c_.services, console::is_at_rest)) // those at rest are omitted first
      note({result_kind::pending, "thousands of resources are not in their target state"});
    const auto idle = consider_requests();
    if (!failed_.reached()) return failed_;
    if (pending_count_ > 1) pending_.reason += fmt::format(" (and {} more)", pending_count_ - 1);
    if (!pending_.reached()) return pending_;
    if (blocked_.reached()) return idle;
    if (std::ranges::any_of(c_.members, [&](const auto& m) { return may_resolve_itself(m); }))
      return {result_kind::pending, blocked_.reason};
    return blocked_;
  }

private:
  static bool is_failure(const finding& f) {
    return f.kind == finding_kind::start_failed || f.kind == finding_kind::promote_failed ||
           f.kind == finding_kind::resource_failed;
  }

  void note(verdict v) {
    if (v.reached()) return;
    if (v.kind == result_kind::pending) ++pending_count_;
    auto& slot = v.kind == result_kind::pending ? pending_ : v.patience == duration{} ? failed_ : blocked_;
    if (slot.reached() || v.patience > slot.patience) slot = std::move(v);
  }

  // Returns what remains pending while no action is. A blocked resource explains that better.
  verdict consider_requests() {
    verdict idle;
    for (const auto& d : goal_.requests) {
      if (d.kind == directive_kind::fence) note(failed_fencing(node_name{d.subject}));
      auto v = assess_request(c_, d);
      if (v.kind == result_kind::pending)
        idle = std::move(v);
      else if (!v.reached() && v.patience == duration{})
        failed_ = std::move(v);
      else
        note(std::move(v));
    }
    for (const auto& d : c_.directives) {
      if (!d.restart || d.restart->state != command::restart_state::running) continue;
      for (const auto& each : d.restart->awaited)
        if (const auto* s = service(each.resource); s != nullptr && is_required(*s))
          idle = {result_kind::pending, "restart of " + d.subject + " " + console::restart_text(*d.restart)};
    }
    return idle;
  }

  void consider_node(const node_name& node) {
    const auto m = std::ranges::find(c_.members, node, &console::member_line::node);
    if (m == c_.members.end()) return;
    if (!is_online(node)) note({result_kind::pending, node.text + " is not online"});
    if (find_directive(c_, directive_kind::standby, node.text) != nullptr)
      note(assess_request(c_, {.kind = directive_kind::standby, .subject = node.text}));
  }

  void consider(const service_line& s) {
    if (is_required(s)) return note(assess_service(s));
    if (!goal_.before) return;
    const auto was = earlier_.find(s.resource);
    if (was == earlier_.end() || is_at_rest(was->second)) {
      if (!has_fact(finding_kind::stopped_after_failure, s) || was == earlier_.end() ||
          was->second != service_state::stopped)
        note(assess_service(s));
      return;
    }
    // The change may have unblocked it. If it was busy already, a change to another resource need not wait for it.
    const bool was_busy = was->second == service_state::under_way || was->second == service_state::due ||
                          was->second == service_state::waits;
    if (steps_.contains(s.resource) && !retrying_ && (names_.empty() || !was_busy)) note(assess_service(s));
  }

  [[nodiscard]] bool is_required(const service_line& s) const {
    if (goal_.repairs_all || (names_.empty() && !goal_.before)) return true;
    return std::ranges::any_of(names_, [&](const std::string& name) {
      bool there = std::ranges::any_of(s.places, [&](const auto& p) { return p.node.text == name; });
      const auto check = [&](const auto& h) { there = there || h.node.text == name; };
      for_each_holder(c_, s.resource, check);
      if (goal_.before) for_each_holder(*goal_.before, s.resource, check);
      if (steps_.contains(s.resource))
        for (const auto& step : plan_.steps)
          if (step.resource == s.resource) check(step);
      return there || is_named(s, name);
    });
  }

  [[nodiscard]] verdict assess_service(const service_line& s) const {
    const auto& root = root_cause(s);
    if (auto v = keeps_failing(root); !v.reached()) return v;
    if (const auto step = steps_.find(s.resource); step != steps_.end()) {
      const auto waits = std::ranges::find(c_.waits, root.resource, &console::wait_line::resource);
      const bool unclean = waits != c_.waits.end() && waits->why == console::wait_reason::unclean;
      return {result_kind::pending, unclean || failure_of(root) != nullptr ? explain(root) : step->second->what};
    }
    if (s.now == service_state::under_way || s.now == service_state::due || s.now == service_state::not_placed)
      return {result_kind::pending, explain(s)};
    if (has_fact(finding_kind::stopped_after_failure, s)) return {result_kind::blocked, explain(s), usual_patience};
    if (is_at_rest(s.now)) return assess_resting(s);
    if (is_stopped_on_purpose(s, root)) return {};
    if (steps_.contains(root.resource)) return {result_kind::pending, explain(root)};
    return {result_kind::blocked, explain(s),
            root.now == service_state::not_promoted ? promotion_patience : usual_patience};
  }

  [[nodiscard]] verdict assess_resting(const service_line& s) const {
    for (const auto& f : c_.findings)
      if (f.kind == finding_kind::reload_pending &&
          (f.more_resources > 0 || std::ranges::count(f.resources, s.resource) > 0))
        return {result_kind::pending, f.what};
    for (const auto& p : s.places)
      if (!is_online(p.node) && s.managed && find_directive(c_, directive_kind::maintenance, p.node.text) == nullptr)
        return {result_kind::pending,
                fmt::format("the state of {} is unknown: {} is not responding", s.resource.text, p.node.text)};
    const bool misplaced = has_fact(finding_kind::move_blocked, s) || has_fact(finding_kind::move_target_standby, s);
    if (misplaced && !goal_.before && is_called_by_name(s)) return {result_kind::blocked, explain(s), usual_patience};
    return {};
  }

  [[nodiscard]] bool is_called_by_name(const service_line& s) const {
    return std::ranges::any_of(goal_.names, [&](const auto& name) { return is_named(s, name); });
  }

  // It follows a resource that an operator has stopped or demoted.
  [[nodiscard]] bool is_stopped_on_purpose(const service_line& s, const service_line& root) const {
    if (goal_.may_stop.contains(s.resource)) return true;
    if (!goal_.before && is_called_by_name(s)) return false;
    if (is_held_down(root)) return true;
    // The status does not always name the cause.
    return goal_.before && std::ranges::count(c_.holders, s.resource, &console::holder_line::resource) == 0 &&
           !is_called_by_name(s) && std::ranges::any_of(goal_.before->services, [&](const auto& was) {
             const auto* now = service(was.resource);
             return now != nullptr && is_held_down(*now) && (!is_held_down(was) || was.now != now->now);
           });
  }

  [[nodiscard]] const service_line& root_cause(const service_line& s) const {
    const auto* at = &s;
    for (std::size_t i = 0; i < max_chain && !is_at_rest(at->now) && failure_of(*at) == nullptr; ++i) {
      const auto* next = service(at->needs_resource);
      for (const auto& w : c_.waits)
        if (next == nullptr && w.resource == at->resource) next = service(w.blocking_resource);
      if (next == nullptr || next == at) break;
      at = next;
    }
    return *at;
  }

  [[nodiscard]] verdict keeps_failing(const service_line& s) const {
    for (const auto& w : c_.waits)
      if (w.resource == s.resource)
        if (auto v = failed_fencing(w.blocking_node.empty() ? w.node : w.blocking_node); !v.reached()) return v;
    const auto* current = s.again ? failure_of(s) : nullptr;
    const auto moves = [&](const auto& step) { return step.resource == s.resource && step.kind == step_kind::place; };
    if (current == nullptr) return {};
    for (const auto& f : c_.failures) {
      if (f.resource != s.resource || f.node != current->node) continue;
      const bool old = std::ranges::any_of(
          known_, [&](const auto& k) { return k.resource == f.resource && k.node == f.node && k.count == f.count; });
      const auto needed = std::ranges::any_of(plan_.steps, moves) ? 2 * hopeless_attempts : hopeless_attempts;
      if (!old && std::max(f.failed_starts, f.failed_promotes) >= needed) return {result_kind::blocked, explain(s)};
    }
    return {};
  }

  [[nodiscard]] verdict failed_fencing(const node_name& node) const {
    const auto a = std::ranges::find(c_.attempts, node, &console::attempt_line::target);
    // Each node and each fencing level gets its turn.
    if (a == c_.attempts.end() || a->failures < 2 * hopeless_attempts ||
        std::ranges::count(plan_.self_fencing, node) > 0)
      return {};
    return {result_kind::blocked, fmt::format("fencing of {} has failed {} times: {}. Run `troupe status`.", node.text,
                                              a->failures, a->last_error)};
  }

  [[nodiscard]] bool may_resolve_itself(const console::member_line& m) const {
    if (m.here == presence::lost)
      return !m.witness && !m.unprovable && std::ranges::count(c_.proofs, m.node, &console::proof_line::node) > 0;
    const bool boots = !m.runs_in.empty() && m.here != presence::joined &&
                       std::ranges::count(c_.holders, m.runs_in, &console::holder_line::resource) > 0;
    return boots || m.here == presence::suspected || (m.here == presence::never_seen && m.not_probed > 0);
  }

  [[nodiscard]] bool is_online(const node_name& node) const {
    const bool relayed = std::ranges::any_of(c_.members, [](const auto& m) { return !m.cut_from.empty(); });
    return has_presence(c_, node, presence::joined) && (relayed || std::ranges::none_of(facts_, [&](const auto& f) {
                                                          return f.kind == finding_kind::node_unreachable &&
                                                                 f.node == node;
                                                        }));
  }

  [[nodiscard]] std::string explain(const service_line& s) const {
    const auto concerns = [&](const finding& f) {
      return f.resource == s.resource || std::ranges::count(f.resources, s.resource) > 0;
    };
    for (const auto& p : problems_) {
      if (p.label == console::urgency::notice) continue;
      if (concerns(p.cause)) return console::text_of(p.cause);
      if (std::ranges::any_of(p.consequences, concerns)) return s.resource.text + ": " + console::text_of(p.cause);
    }
    const auto w = std::ranges::find(c_.waits, s.resource, &console::wait_line::resource);
    return fmt::format("{}. Run `troupe why {}`.",
                       w != c_.waits.end() ? w->what : s.resource.text + ": " + state_text(c_, s), s.resource.text);
  }

  [[nodiscard]] const finding* failure_of(const service_line& s) const {
    const auto f =
        std::ranges::find_if(facts_, [&](const auto& each) { return is_failure(each) && each.resource == s.resource; });
    return f == facts_.end() ? nullptr : &*f;
  }
  [[nodiscard]] bool has_fact(finding_kind kind, const service_line& s) const {
    return std::ranges::any_of(facts_, [&](const auto& f) { return f.kind == kind && f.resource == s.resource; });
  }
  [[nodiscard]] const service_line* service(const resource_name& name) const {
    const auto found = services_.find(name);
    return found == services_.end() ? nullptr : found->second;
  }

  const goal& goal_;
  const console::plan_answer& plan_;
  const console::cluster_status& c_;
  const std::vector<console::failure_line>& known_;
  std::vector<problem> problems_;
  std::vector<std::string> names_; // including the subjects of requests
  console::finding_list facts_;
  std::map<resource_name, const service_line*> services_;
  std::map<resource_name, const console::step_line*> steps_; // the next one of each resource
  std::map<resource_name, service_state> earlier_;
  bool retrying_ = false; // the plan assumes success, so it may never run out of steps
  verdict failed_, pending_, blocked_;
  std::size_t pending_count_ = 0;
};

} // namespace assess_detail

std::string_view result_name(result_kind kind) {
  switch (kind) {
  case result_kind::reached: return "reached";
  case result_kind::pending: return "pending";
  case result_kind::blocked: return "blocked";
  case result_kind::timeout: return "timeout";
  case result_kind::unreachable: return "unreachable";
  }
  return "unknown";
}

verdict assess_quorum(const console::node_status& s) {
  if (!s.cluster) return {result_kind::pending, why_no_cluster(s)};
  if (!s.cluster->halted.empty()) return {result_kind::blocked, s.node.text + " has halted: " + s.cluster->halted};
  if (s.unled) return {result_kind::pending, s.node.text + " has no quorum"};
  if (!s.session) return {result_kind::pending, s.node.text + " has not joined the cluster"};
  if (s.replica.chosen < s.replica.newest_known) return {result_kind::pending, s.node.text + " is catching up"};
  return {};
}

verdict assess(const goal& wanted, const observation& seen, const std::vector<console::failure_line>& known) {
  if (auto v = assess_quorum(seen.status); !v.reached()) return v;
  if (seen.plan.unled || seen.plan.leaderless) return {result_kind::pending, "the cluster has no quorum"};
  if (!seen.plan.refused.empty()) return {result_kind::pending, seen.plan.refused};
  return assess_detail::assessor(assess_detail::without_sites(wanted, *seen.status.cluster), seen, known).run();
}

} // namespace troupe::cli::settle
