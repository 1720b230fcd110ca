#include "actors/console/waits/settled.hpp"

#include "actors/console/findings/assessment.hpp"
#include "actors/diagnosis/blocker.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/console/sites.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::console {

namespace settling {

using command::directive_kind;

constexpr std::uint32_t hopeless_attempts = 3;                    // the cluster keeps trying, but the wait ends
constexpr duration promotion_patience = std::chrono::minutes{2};  // agents set scores in a later monitor
constexpr duration attribute_patience = std::chrono::seconds{30}; // agents such as ping set attributes with a delay
constexpr std::size_t max_explained = 256;

bool has_cause(const service_line& s, diagnosis::blocker_kind kind) {
  return s.cause && diagnosis::row_of(*s.cause).kind == kind;
}

bool is_failing(const service_line& s) {
  return s.cause && s.cause->resource == s.resource &&
         diagnosis::row_of(*s.cause).scope == diagnosis::blocker_scope::failure;
}

earlier_state state_of(const service_line& s) {
  using enum service_state;
  if (s.now == stopped) return earlier_state::stopped;
  if (s.now == under_way || s.now == due || s.now == waits) return earlier_state::busy;
  if (s.now != good) return earlier_state::blocked;
  const bool demoted =
      s.promotable && std::ranges::count(s.places, config::role::promoted, &command::placement::role) == 0;
  return demoted ? earlier_state::demoted : earlier_state::running;
}

// Stopped or demoted, as requested.
bool is_held_down(const service_line& s) {
  return state_of(s) == earlier_state::stopped || state_of(s) == earlier_state::demoted;
}

// Replaces each site by its nodes.
settle_question without_sites(settle_question g, const cluster_status& c) {
  const auto drains_site = [&](const auto& d) { return d.kind == directive_kind::standby && names_site(c, d.subject); };
  for (const auto& m : c.members) {
    if (m.site.empty() || !names_site(c, m.site)) continue;
    if (std::ranges::count(g.names, m.site) > 0) g.names.push_back(m.node.text);
    const auto d = std::ranges::find(g.requests, m.site, &awaited_request::subject);
    if (d != g.requests.end() && drains_site(*d) && !m.witness)
      g.requests.push_back({.subject = m.node.text, .lifted = d->lifted});
  }
  std::erase_if(g.requests, drains_site);
  return g;
}

std::set<std::string> names_in(const settle_question& g) {
  std::set<std::string> out(g.names.begin(), g.names.end());
  for (const auto& d : g.requests)
    if (!d.subject.empty()) out.insert(d.subject);
  return out;
}

bool is_on_any(const cluster_status& c, const resource_name& r, const std::set<std::string>& nodes) {
  bool there = false;
  for_each_holder(c, r, [&](const auto& h) { there = there || nodes.contains(h.node.text); });
  return there;
}

settle_verdict assess_names(const settle_question& g, const cluster_status& c) {
  if (g.scope != settle_scope::existing) return {};
  for (const auto& name : g.names)
    if (std::ranges::none_of(c.services, [&](const auto& s) { return is_named(s, name); }) &&
        std::ranges::none_of(c.members, [&](const auto& m) { return is_named(m, name); }))
      return {settle_result::blocked,
              "there is no resource, group or node '" + name + "'. Run `troupe status` to list the names."};
  return {};
}

// Between its steps, such an operation has nothing in the plan. One for nodes does not count, because the command of a
// rolling update may itself wait for the cluster.
bool acts_on_resource(const operations::summary& operation) {
  return !operation.ended && !operation.resource.empty();
}

// Its fencing was requested or is in progress. It stays online until the device has acted.
bool is_being_fenced(const cluster_status& c, const node_name& node) {
  return find_directive(c, directive_kind::fence, node.text) != nullptr ||
         std::ranges::any_of(c.attempts, [&](const auto& a) { return a.target == node && !a.failed; });
}

settle_verdict assess_idle(const plan_answer& plan, const cluster_status& c) {
  if (!plan.steps.empty()) return {settle_result::pending, plan.steps.front().what};
  for (const auto& s : c.services)
    if (s.now == service_state::under_way || s.now == service_state::due)
      return {settle_result::pending, s.cause ? s.cause->what : s.resource.text};
  for (const auto& h : c.holders)
    if (h.open) return {settle_result::pending, fmt::format("{}: {} in progress", h.resource.text, name_of(*h.open))};
  for (const auto& a : c.attempts)
    if (!a.failed) return {settle_result::pending, a.target.text + " is being fenced"};
  for (const auto& d : c.directives)
    if (d.kind == directive_kind::fence) return {settle_result::pending, d.subject + " is not yet fenced"};
  for (const auto& operation : c.operations)
    if (acts_on_resource(operation)) return {settle_result::pending, operation.title + ": " + operation.step_text};
  return {};
}

class assessor {
public:
  assessor(const settle_question& wanted, const plan_answer& plan, const node_status& status,
           const config::cluster* configuration, const diagnosis::cluster_diagnosis* found)
    : goal_(wanted)
    , plan_(plan)
    , status_(status)
    , c_(*status.cluster)
    , found_(found)
    , names_(names_in(wanted))
    , called_by_name_(wanted.names.begin(), wanted.names.end()) {
    for (const auto& s : c_.services) services_[s.resource] = &s;
    for (const auto& step : plan_.steps)
      if (auto*& first = steps_[step.resource]; first == nullptr || first->kind == step_kind::place) first = &step;
    for (const auto& step : plan_.steps)
      if (step.action == step_action::start || step.action == step_action::promote)
        next_attempts_[step.resource].push_back(&step);
    if (status.tally)
      for (const auto& each : status.tally->actions)
        if (each.count > 0) new_failures_[each.resource].push_back(&each);
    for (const auto& step : plan_.steps)
      if (names_.contains(step.node.text)) on_named_nodes_.insert(step.resource);
    for (const auto& was : goal_.before) {
      earlier_[was.resource] = was.state;
      if (was.on_named_node) on_named_nodes_.insert(was.resource);
    }
    for (const auto& m : c_.members)
      if (is_being_fenced(c_, m.node)) awaiting_fencing_.push_back(m.node);
    find_expected_stops(configuration);
    if (configuration != nullptr)
      for (const auto& l : configuration->locations)
        if (!l.where.empty()) placed_by_attributes_.insert(l.what);
    for (const auto& f : c_.findings) facts_.emplace(f.resource, f.kind);
    unreachable_.insert(goal_.silent.begin(), goal_.silent.end());
    if (std::ranges::any_of(c_.members, [](const auto& m) { return !m.cut_from.empty(); }))
      unreachable_.clear(); // a third node may relay
    retrying_ = std::ranges::any_of(c_.services, is_failing) ||
                std::ranges::any_of(c_.attempts, [](const auto& a) { return a.failed || a.failures > 0; });
  }

  settle_verdict run() {
    for (const auto& s : c_.services) consider(s);
    for (const auto& name : goal_.names) consider_node(node_name{name});
    const bool everything = names_.empty() && !goal_.after_change;
    for (const auto& node : awaiting_fencing_)
      if (everything || called_by_name_.contains(node.text) || hosts_named_resource(node)) consider_fencing(node);
    for (const auto& step : plan_.steps)
      if (step.kind == step_kind::look || (step.kind == step_kind::fence && everything))
        note({settle_result::pending, step.what});
    if (plan_.cut || plan_.steps.size() >= max_rows) note({settle_result::pending, "thousands of actions remain"});
    const auto idle = consider_requests();
    if (!failed_.reached()) return failed_;
    if (pending_count_ > 1) pending_.reason += fmt::format(" (and {} more)", pending_count_ - 1);
    if (!pending_.reached()) return pending_;
    if (blocked_.reached()) return idle;
    if (std::ranges::any_of(c_.members, [&](const auto& m) { return may_resolve_itself(m); }))
      return {settle_result::pending, blocked_.reason};
    return blocked_;
  }

private:
  template <class Row>
  using by_resource = std::map<resource_name, std::vector<const Row*>>;

  template <class Row>
  static const std::vector<const Row*>& rows_of(const by_resource<Row>& all, const service_line& s) {
    static const std::vector<const Row*> none;
    const auto found = all.find(s.resource);
    return found == all.end() ? none : found->second;
  }

  static bool is_among(const service_line& s, const std::set<std::string>& names) {
    return names.contains(s.resource.text) || (!s.group.empty() && names.contains(s.group));
  }

  void find_expected_stops(const config::cluster* configuration) {
    std::set<resource_name> running;
    for (const auto& s : c_.services) {
      if (s.now == service_state::good) running.insert(s.resource);
      if (is_held_down(s) && earlier_.contains(s.resource) && !was_in_state(s, state_of(s)))
        expected_stops_.insert(s.resource);
    }
    if (configuration != nullptr)
      expected_stops_ = possible_dependents(*configuration, expected_stops_, running);
    else if (!expected_stops_.empty())
      for (const auto& s : c_.services) expected_stops_.insert(s.resource);
  }

  void note(settle_verdict v) {
    if (v.reached()) return;
    if (v.kind == settle_result::pending) ++pending_count_;
    auto& slot = v.kind == settle_result::pending ? pending_ : v.patience == duration{} ? failed_ : blocked_;
    if (slot.reached() || v.patience > slot.patience) slot = std::move(v);
  }

  // Returns what remains pending while no action is. A blocked resource explains that better.
  settle_verdict consider_requests() {
    settle_verdict idle;
    for (const auto& d : goal_.requests) {
      if (d.kind == directive_kind::fence && !d.lifted) note(hopeless_fencing(node_name{d.subject}));
      auto v = assess_request(
          c_, found_,
          {.kind = d.kind, .subject = d.subject, .lifted = d.lifted, .role = d.role, .to = d.to, .node = d.node});
      if (v.kind == settle_result::pending)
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
          idle = {settle_result::pending, "restart of " + d.subject + " " + restart_text(*d.restart)};
    }
    for (const auto& operation : c_.operations)
      if (acts_on_resource(operation) && std::ranges::any_of(c_.services, [&](const auto& s) {
            return is_named(s, operation.resource.text) && is_required(s);
          }))
        idle = {settle_result::pending, operation.title + ": " + operation.step_text};
    return idle;
  }

  void consider_node(const node_name& node) {
    const auto m = std::ranges::find(c_.members, node, &member_line::node);
    if (m == c_.members.end()) return;
    if (!is_online(node)) note({settle_result::pending, node.text + " is not online"});
    if (find_directive(c_, directive_kind::standby, node.text) != nullptr)
      note(assess_request(c_, found_, {.kind = directive_kind::standby, .subject = node.text}));
  }

  [[nodiscard]] bool hosts_named_resource(const node_name& node) const {
    return std::ranges::any_of(c_.holders, [&](const holder_line& h) {
      const auto* s = h.node == node ? service(h.resource) : nullptr;
      return s != nullptr && is_called_by_name(*s);
    });
  }

  void consider_fencing(const node_name& node) {
    note(hopeless_fencing(node));
    if (is_online(node)) note({settle_result::pending, node.text + " is not yet fenced"});
  }

  void consider(const service_line& s) {
    if (is_required(s)) return note(assess_service(s));
    if (!goal_.after_change) return;
    const auto was = earlier_.find(s.resource);
    const auto state = was == earlier_.end() ? earlier_state::running : was->second;
    if (state != earlier_state::busy && state != earlier_state::blocked) {
      if (!has_fact(finding_kind::stopped_after_failure, s) || state != earlier_state::stopped) note(assess_service(s));
      return;
    }
    // The change may have unblocked it. If it was busy already, a change to another resource need not wait for it.
    const bool was_busy = state == earlier_state::busy;
    if (steps_.contains(s.resource) && !retrying_ && (names_.empty() || !was_busy)) note(assess_service(s));
  }

  [[nodiscard]] bool is_required(const service_line& s) const {
    if (goal_.scope == settle_scope::all || (names_.empty() && !goal_.after_change)) return true;
    return is_among(s, names_) || on_named_nodes_.contains(s.resource) || is_on_any(c_, s.resource, names_) ||
           std::ranges::any_of(s.places, [&](const auto& p) { return names_.contains(p.node.text); });
  }

  [[nodiscard]] settle_verdict assess_service(const service_line& s) const {
    const auto& root = s.cause ? *service(s.cause->resource) : s;
    if (auto v = keeps_failing(root); !v.reached()) return v;
    if (const auto step = steps_.find(s.resource); step != steps_.end()) {
      const bool is_held_up = has_cause(s, diagnosis::blocker_kind::node_unclean) || is_failing(root);
      return {settle_result::pending, is_held_up ? explain(root) : step->second->what};
    }
    if (s.now == service_state::under_way || s.now == service_state::due || s.now == service_state::not_placed)
      return {settle_result::pending, explain(s)};
    if (has_fact(finding_kind::stopped_after_failure, s)) return {settle_result::blocked, explain(s), usual_patience};
    if (is_at_rest(s)) return assess_resting(s);
    if (is_stopped_on_purpose(s, root)) return {};
    if (steps_.contains(root.resource)) return {settle_result::pending, explain(root)};
    if (root.now == service_state::nowhere && is_among(root, placed_by_attributes_))
      return {settle_result::blocked, explain(s), attribute_patience};
    return {settle_result::blocked, explain(s),
            root.now == service_state::not_promoted ? promotion_patience : usual_patience};
  }

  [[nodiscard]] settle_verdict assess_resting(const service_line& s) const {
    for (const auto& f : c_.findings)
      if (f.kind == finding_kind::reload_pending &&
          (f.more_resources > 0 || std::ranges::count(f.resources, s.resource) > 0))
        return {settle_result::pending, f.what};
    for (const auto& p : s.places)
      if (!is_online(p.node) && s.managed && find_directive(c_, directive_kind::maintenance, p.node.text) == nullptr)
        return {settle_result::pending,
                fmt::format("the state of {} is unknown: {} is not responding", s.resource.text, p.node.text)};
    const bool misplaced = has_fact(finding_kind::move_blocked, s) || has_fact(finding_kind::move_target_standby, s);
    if (misplaced && !goal_.after_change && is_called_by_name(s))
      return {settle_result::blocked, explain(s), usual_patience};
    return {};
  }

  [[nodiscard]] bool is_called_by_name(const service_line& s) const { return is_among(s, called_by_name_); }

  [[nodiscard]] bool was_in_state(const service_line& s, earlier_state state) const {
    const auto was = earlier_.find(s.resource);
    return was != earlier_.end() && was->second == state;
  }

  // It follows a resource that an operator has stopped or demoted.
  [[nodiscard]] bool is_stopped_on_purpose(const service_line& s, const service_line& root) const {
    if (goal_.may_stop.contains(s.resource)) return true;
    if (!goal_.after_change && is_called_by_name(s)) return false;
    const bool expected = expected_stops_.contains(s.resource);
    if (const auto* awaited = service(root.needs_resource); is_held_down(root) || (awaited && is_held_down(*awaited)))
      return expected || !(was_in_state(s, earlier_state::running) || was_in_state(s, earlier_state::demoted));
    // The status does not always name the cause.
    bool active = false;
    for_each_holder(c_, s.resource, [&](const auto&) { active = true; });
    return expected && (!active || s.now == service_state::not_promoted) && !is_called_by_name(s);
  }

  [[nodiscard]] settle_verdict keeps_failing(const service_line& s) const {
    if (s.cause && diagnosis::row_of(*s.cause).scope == diagnosis::blocker_scope::node)
      if (auto v = hopeless_fencing(s.cause->node); !v.reached()) return v;
    if (auto v = has_failed_everywhere(s); !v.reached()) return v;
    const auto moves = [&](const auto& step) { return step.resource == s.resource && step.kind == step_kind::place; };
    if (!s.again || !is_failing(s)) return {};
    for (const auto& f : c_.failures) {
      if (f.resource != s.resource || f.node != s.cause->node) continue;
      const bool old = goal_.with_baseline ||
                       std::ranges::count(goal_.known_failures, failure_count{f.resource, f.node, f.count}) > 0;
      const auto needed = std::ranges::any_of(plan_.steps, moves) ? 2 * hopeless_attempts : hopeless_attempts;
      if (!old && std::max(f.failed_starts, f.failed_promotes) >= needed) return {settle_result::blocked, explain(s)};
    }
    return {};
  }

  // The plan only repeats attempts that have failed during this wait.
  [[nodiscard]] settle_verdict has_failed_everywhere(const service_line& s) const {
    const auto& failed = rows_of(new_failures_, s);
    const auto& next = rows_of(next_attempts_, s);
    std::uint64_t attempts = 0;
    std::set<node_name> nodes;
    for (const auto* each : failed) {
      attempts += each->count;
      nodes.insert(each->node);
    }
    // The promotion of an instance that cannot start is no new attempt, and it may not have a node yet.
    const auto is_repeated = [&](const step_line* step) { return step->node.empty() || nodes.contains(step->node); };
    if (attempts < hopeless_attempts || next.empty() || !std::ranges::all_of(next, is_repeated)) return {};
    if (is_failing(s)) return {settle_result::blocked, explain(s)};
    return {settle_result::blocked,
            fmt::format("{0} has failed {1} times, on {2}. The cluster keeps trying. Run `troupe why {0}`.",
                        s.resource.text, attempts, join_names(std::vector(nodes.begin(), nodes.end())))};
  }

  // The operator may have fixed the device before repeating the request.
  [[nodiscard]] bool deserves_another_attempt(const attempt_line& a) const {
    const auto is_request = [&](const awaited_request& d) {
      return d.kind == directive_kind::fence && !d.lifted && d.subject == a.target.text;
    };
    return status_.tally && std::ranges::any_of(goal_.requests, is_request) &&
           std::ranges::count(status_.tally->earlier_fencing, failed_fencing{a.target, a.failures}) > 0;
  }

  [[nodiscard]] settle_verdict hopeless_fencing(const node_name& node) const {
    const auto a = std::ranges::find(c_.attempts, node, &attempt_line::target);
    // Each node and each fencing level gets its turn.
    if (a == c_.attempts.end() || a->failures < 2 * hopeless_attempts || !needs_fencing(c_, node) ||
        deserves_another_attempt(*a) || std::ranges::count(plan_.self_fencing, node) > 0)
      return {};
    return {settle_result::blocked, fmt::format("fencing of {} has failed {} times: {}. Run `troupe status`.",
                                                node.text, a->failures, a->last_error)};
  }

  [[nodiscard]] bool may_resolve_itself(const member_line& m) const {
    if (m.here == presence::lost)
      return !m.witness && !m.unprovable && std::ranges::count(c_.proofs, m.node, &proof_line::node) > 0;
    // A node that is fenced on request stays online until its device has acted. hopeless_fencing() limits the retries.
    if (const auto a = std::ranges::find(c_.attempts, m.node, &attempt_line::target); a != c_.attempts.end())
      if (!a->failed || find_directive(c_, directive_kind::fence, m.node.text) != nullptr) return true;
    const bool boots = !m.runs_in.empty() && m.here != presence::joined &&
                       std::ranges::count(c_.holders, m.runs_in, &holder_line::resource) > 0;
    return boots || m.here == presence::suspected || (m.here == presence::never_seen && m.not_probed > 0);
  }

  [[nodiscard]] bool is_online(const node_name& node) const {
    return has_presence(c_, node, presence::joined) && !unreachable_.contains(node);
  }

  // The problem under which `status` lists the resource. Only the first reason of each kind is shown, and the search
  // is too slow for thousands of resources.
  [[nodiscard]] std::string explain(const service_line& s) const {
    if (++explained_ == 1) problems_ = assess_health(status_).problems;
    const auto concerns = [&](const finding& f) {
      return f.resource == s.resource || std::ranges::contains(f.resources, s.resource);
    };
    const auto blocks = [&](const finding& f) {
      return is_impact(f) && std::ranges::contains(f.resources, s.resource);
    };
    const auto lists = [&](const problem& p) {
      return p.label != urgency::notice && (concerns(p.cause) || std::ranges::any_of(p.consequences, concerns));
    };
    auto p = problems_.end();
    if (explained_ <= max_explained) {
      p = std::ranges::find_if(problems_, [&](auto& each) { return std::ranges::any_of(each.consequences, blocks); });
      if (p == problems_.end()) p = std::ranges::find_if(problems_, lists);
    }
    if (p != problems_.end()) return (concerns(p->cause) ? "" : s.resource.text + ": ") + text_of(p->cause);
    return fmt::format("{0}: {1}. Run `troupe why {0}`.", s.resource.text,
                       s.cause ? s.cause->what : "not as requested");
  }

  [[nodiscard]] bool has_fact(finding_kind kind, const service_line& s) const {
    return facts_.contains({s.resource, kind});
  }
  [[nodiscard]] const service_line* service(const resource_name& name) const {
    const auto found = services_.find(name);
    return found == services_.end() ? nullptr : found->second;
  }

  const settle_question& goal_;
  const plan_answer& plan_;
  const node_status& status_;
  const cluster_status& c_;
  const diagnosis::cluster_diagnosis* found_;
  std::set<std::string> names_; // including the subjects of requests
  std::set<std::string> called_by_name_;
  std::set<resource_name> on_named_nodes_; // before the change, or in a step of the plan
  std::set<node_name> unreachable_;
  std::vector<node_name> awaiting_fencing_;
  mutable std::vector<problem> problems_;
  mutable std::size_t explained_ = 0;
  std::set<std::pair<resource_name, finding_kind>> facts_;
  by_resource<step_line> next_attempts_;    // the starts and promotions of the plan
  by_resource<failed_action> new_failures_; // during this wait
  std::map<resource_name, const service_line*> services_;
  std::map<resource_name, const step_line*> steps_; // the next one of each resource
  std::map<resource_name, earlier_state> earlier_;
  std::set<std::string> placed_by_attributes_; // resources and groups
  std::set<resource_name> expected_stops_;     // those that the change has stopped or demoted, and their dependents
  bool retrying_ = false;                      // the plan assumes success, so it may never run out of steps
  settle_verdict failed_, pending_, blocked_;
  std::size_t pending_count_ = 0;
};

settle_verdict verdict_on(const settle_question& asked, const plan_answer& plan, const node_status& status,
                          const config::cluster* configuration, const diagnosis::cluster_diagnosis* found) {
  if (auto v = assess_quorum(status); !v.reached()) return v;
  if (plan.unled || plan.leaderless) return {settle_result::pending, "the cluster has no quorum"};
  if (!plan.refused.empty()) return {settle_result::pending, plan.refused};
  if (auto v = assess_names(asked, *status.cluster); !v.reached()) return v;
  if (asked.scope == settle_scope::idle) return assess_idle(plan, *status.cluster);
  return assessor(without_sites(asked, *status.cluster), plan, status, configuration, found).run();
}

} // namespace settling

settle_baseline baseline_of(const settle_question& asked, const cluster_status& c) {
  const auto names = settling::names_in(settling::without_sites(asked, c));
  settle_baseline out;
  for (const auto& s : c.services)
    if (out.resources.size() < max_baseline_rows)
      out.resources.push_back({s.resource, settling::state_of(s), settling::is_on_any(c, s.resource, names)});
  for (const auto& f : c.failures)
    if (out.failures.size() < max_baseline_rows && (f.failed_starts > 0 || f.failed_promotes > 0))
      out.failures.push_back({f.resource, f.node, f.count});
  return out;
}

settle_answer assess_goal(const settle_question& asked, const plan_answer& plan, const node_status& status,
                          const config::cluster* configuration, const diagnosis::cluster_diagnosis* found) {
  settle_answer out{settling::verdict_on(asked, plan, status, configuration, found)};
  out.verdict.reason = cut(std::move(out.verdict.reason), max_shown);
  if (asked.with_baseline && status.cluster) out.baseline = baseline_of(asked, *status.cluster);
  return out;
}

} // namespace troupe::console
