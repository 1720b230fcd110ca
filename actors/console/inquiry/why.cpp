#include "actors/console/inquiry/why.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/inquiry/causes.hpp"
#include "actors/diagnosis/diagnosis.hpp"
#include "actors/scheduler/native/conflicts.hpp"
#include "actors/scheduler/native/explain.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/replication/text.hpp"
#include "messages/console/conflict_text.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/types/for_people.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace why_detail {

constexpr std::size_t max_failure_outputs = 256;

// The agent output that the state keeps with each failure of a resource, a group or a node. Newest first.
std::vector<output_line> failure_outputs(const cluster::state& s, const std::string& subject) {
  static constexpr std::array operations{"action", "start", "stop", "promote", "demote", "monitor", "probe"};
  std::vector<output_line> out;
  for (const auto& [key, row] : s.all<cluster::failure_key>()) {
    const auto& failure = row.value;
    if (failure.output.empty()) continue;
    if (subject != key.resource.text && subject != key.node.text && subject != cluster::group_of(s, key.resource))
      continue;
    out.push_back({.node = key.node,
                   .resource = key.resource,
                   .call = operations.at(static_cast<std::size_t>(failure.operation)),
                   .age = span_within(failure.last, s.now(), {}, std::chrono::years{1}),
                   .exit_code = failure.exit_code,
                   .text = failure.output});
  }
  std::ranges::stable_sort(out, {}, &output_line::age);
  if (out.size() > max_failure_outputs) out.resize(max_failure_outputs);
  return out;
}

using agents::ocf::exit_text;
using cluster::holder_key;
using command::directive_kind;

std::string when(const cluster::state& s, stamp cluster_time) {
  return date_text(cluster::date_of(s, cluster_time));
}

std::string note_of(const std::string& note) {
  return note.empty() ? "" : ": " + note;
}

struct presence_text {
  const node_name& n;
  const cluster::state& s;

  std::string operator()(const cluster::never_seen&) const { return n.text + " has never joined"; }
  std::string operator()(const cluster::joined&) const { return n.text + " is online"; }
  std::string operator()(const cluster::detached& d) const {
    return fmt::format("{} is restarting trouped, and must rejoin by {}", n.text, when(s, d.until));
  }
  std::string operator()(const cluster::under_suspicion& u) const {
    return fmt::format("{} is suspected since {}{}", n.text, when(s, u.since), note_of(u.evidence));
  }
  std::string operator()(const cluster::lost& l) const {
    if (!cluster::is_unclean_if_lost(s, n) || cluster::waits_only_for_expiry(s, n) ||
        cluster::holds_only_pair_addresses(s, n))
      return fmt::format("{} is offline since {}{}", n.text, when(s, l.since), note_of(l.evidence));
    return fmt::format("{} is unclean (lost, not yet fenced) since {}{}", n.text, when(s, l.since), note_of(l.evidence));
  }
  std::string operator()(const cluster::down& d) const {
    return fmt::format("{} is offline since {}: fenced", n.text, when(s, d.since));
  }
  std::string operator()(const cluster::left& l) const { return fmt::format("{} is offline after a graceful shutdown "
                                                                            "at {}", n.text, when(s, l.since)); }
};

std::string directive_text(const cluster::state& s, const cluster::directive_key& key, const cluster::directive& d) {
  auto on = key.subject.empty() ? "the cluster" : key.subject;
  auto by = fmt::format(", by {}{}{}", user_text(d.owner),
                        note_of(d.note), d.expires ? " (until " + when(s, *d.expires) + ")" : "");
  switch (key.kind) {
  case directive_kind::standby: return on + " is in standby" + by;
  case directive_kind::maintenance: return on + " is in maintenance" + by;
  case directive_kind::move: return fmt::format("{} is requested to run on {}{}", on, d.to.text, by);
  case directive_kind::target_role:
    return fmt::format("{} is requested to be {}{}", on,
                       d.role == config::role::stopped   ? "stopped"
                       : d.role == config::role::started ? "started"
                                                         : "promoted",
                       by);
  case directive_kind::fence: return on + " is requested to be fenced" + by;
  case directive_kind::shutdown: return on + " is requested to shut down" + by;
  case directive_kind::ban:
    return fmt::format("{} is banned from {}{}{}", on, d.role == config::role::promoted ? "promotion on " : "", key.node.text, by);
  case directive_kind::restart: return fmt::format("restart of {} {}{}", on, restart_text(d.restart.value()), by);
  case directive_kind::rolling: return "rolling update " + rolling_text(d.rolling.value()) + by;
  }
  return on;
}

std::string instance_text(const cluster::state& s, const resource_name& r, const diagnosis::instance& each) {
  using enum cluster::instance_state;
  const auto* h = cluster::holder_on(s, r, each.node);
  const auto* unstopped = h != nullptr ? std::get_if<cluster::stop_failed>(&h->now) : nullptr;
  const auto result = exit_text(each.exit_code);
  const auto* last = cluster::acting_session(s, each.node) ? "" : " (last report)";
  const auto runs = fmt::format("{} runs on {}{}", r.text, each.node.text,
                                each.role == config::role::promoted ? " (promoted)" : "");
  switch (each.state) {
  case starting: return fmt::format("{} is starting on {}", r.text, each.node.text);
  case checking: return runs + ", but its health check has not passed yet";
  case serving: return runs;
  case changing: return fmt::format("{}; {} in progress", runs, name_of(*each.action));
  case failed:
    return fmt::format("{} failed on {} ({}){}{}", r.text, each.node.text, result, last,
                       each.action ? fmt::format("; {} in progress", name_of(*each.action)) : "");
  case stop_failed:
    if (unstopped != nullptr && unstopped->instead != config::consequence::usual)
      return fmt::format("{} failed on {} ({}), and on-fail = \"{}\"{}", r.text, each.node.text, result,
                         name_of(unstopped->instead), last);
    return fmt::format("{} failed to stop on {} ({}){}", r.text, each.node.text,
                       unstopped != nullptr && unstopped->stuck ? "the agent cannot be killed" : result, last);
  case unknown: break;
  }
  return fmt::format("{} was last seen on {}; its state is unknown", r.text, each.node.text);
}

class explainer {
public:
  explainer(diagnosis::cluster_diagnosis& d, const std::vector<event>& history, const std::string& subject)
    : d_(d)
    , s_(d.state())
    , self_(d.knowledge().self)
    , pair_(d.sightings())
    , subject_(subject)
    , back_(history, cluster::find_group(s_, subject) ? std::string() : subject) { // a group: of its members everything counts
    out_.subject = subject;
  }

  // Its members, one after the other; scores in numbers only in the answers about each.
  std::optional<explanation> group() {
    auto* g = cluster::find_group(s_, subject_);
    if (!g) return std::nullopt;
    auto placed = scheduler::place_cluster(s_);
    for (auto& r : g->members) {
      about(r);
      if (auto why = scheduler::explain(placed, r); why && !pair_.contains(r)) add_lines(with_lags(*why));
    }
    add_conflicts(placed, g->members);
    directives({"", subject_});
    back_.follow(out_);
    return std::move(out_);
  }

  std::optional<explanation> resource() {
    resource_name r{subject_};
    if (!about(r)) return std::nullopt;
    directives({"", subject_, cluster::group_of(s_, r)});
    if (cluster::standing_of(s_, r) && !pair_.contains(r)) placement(r);
    back_.follow(out_);
    return std::move(out_);
  }

  std::optional<explanation> node() {
    node_name n{subject_};
    auto* m = s_.find(cluster::member_key{n});
    if (!m) return std::nullopt;
    for (const auto& [resource, ordinal] : d_.knowledge().stopped.instances)
      if (n == self_) say(stopped_text(resource, n, d_.knowledge().stopped.why), {});
    member(n);
    dead_boot(n, m->value.boot);
    spared(n, m->value);
    directives({"", subject_});
    std::set<resource_name> held;
    cluster::for_each_holder_on(s_, n, [&](const holder_key& key, const auto&) { held.insert(key.resource); });
    for (const auto& r : held)
      for (const auto& each : d_.instances_of(r))
        if (each.node == n && !pair_.contains(r) && out_.now.size() < max_rows / 2) say(instance_text(s_, r, each), {});
    for (const auto& [r, seen] : pair_)
      if (seen.serving == n || (seen.why && n == self_)) say(text_of(r, seen, self_), {});
    if (auto* unseen = s_.find(cluster::inventory_key{n}))
      say(fmt::format("{} resources are not yet probed on this node", unseen->value.pending.size()), {});
    fencing(n);
    back_.follow(out_);
    return std::move(out_);
  }

  // What was said of it, and how it failed, outlives its place in the configuration.
  std::optional<explanation> left_behind() {
    say(subject_ + " is no longer configured", s_.version_of(cluster::configuration_key{}));
    auto before = out_.now.size();
    failures(resource_name{subject_});
    directives({subject_});
    if (out_.now.size() == before) return std::nullopt;
    back_.follow(out_);
    return std::move(out_);
  }

private:
  // False: there is no such resource.
  bool about(const resource_name& r) {
    auto* configured = cluster::standing_of(s_, r);
    if (!configured && !cluster::is_held(s_, r)) return false;
    if (const auto root = d_.root_cause(r); root && !out_.cause) out_.cause = cause_of(*root);
    const auto& c = d_.of(r);
    cluster::for_each_holder_of(s_, r, [&](const holder_key& key, const cluster::holder& h) {
      back_.from(s_.version_of(key));
      if (h.open) back_.from(h.open->id);
    });
    if (pair_.contains(r)) return say(text_of(r, pair_.at(r), self_), {}), failures(r), true;
    for (const auto& each : c.instances) {
      say(instance_text(s_, r, each), {});
      if (!cluster::acting_session(s_, each.node) || d_.is_silent(each.node)) member(each.node);
    }
    replicas(r);
    if (configured)
      assignment(r);
    else
      say(r.text + " is no longer configured", s_.version_of(cluster::configuration_key{}));
    failures(r);
    if (const auto why = why_no_plain_pair(s_); !why.empty() && cluster::has_pair_failover(s_, r))
      if (const auto note = "`pair-failover` is set, but does not act: " + why; std::ranges::count(out_.now, note) == 0)
        say(note, {});
    if (cluster::first_promotion_waits(s_, r))
      out_.others.push_back(r.text + ": promotion waits for the starts in progress");
    if (c.line.now == service_state::due && c.failed_on && !d_.knowledge().unled)
      out_.others.push_back(fmt::format("{0} will be retried after a delay that grows with its fail count. Fix the "
                                        "cause, then run `troupe cleanup {0}` to retry now.",
                                        r.text));
    for (const auto& w : c.waits)
      if (w.why == wait_reason::alone)
        out_.now.insert(out_.now.begin(), w.what);
      else if (out_.waits.size() < max_rows)
        out_.waits.push_back(w);
    return true;
  }

  void failures(const resource_name& r) {
    auto gone = cluster::standing_of(s_, r)
                    ? ""
                    : fmt::format(" (no longer configured; run `troupe cleanup {}` to clear it)", r.text);
    for (auto& [key, f] : s_.all<cluster::failure_key>())
      if (key.resource == r) {
        const auto times = f.value.count > 0 ? f.value.count : f.value.failed_starts; // the count may have expired
        say(fmt::format("{} failed {} on {}, last {}{}{}", r.text,
                        times == 1 ? "once" : fmt::format("{} times", times), key.node.text,
                        when(s_, f.value.last), note_of(cluster::failure_detail(f.value)), gone),
            f.version);
        if (f.value.operation != cluster::failed_operation::monitor) first_failure(key);
      }
  }

  // The record has only the last failure, which may be a consequence of a failed monitor.
  void first_failure(const cluster::failure_key& key) {
    if (auto [e, monitor] = back_.unrecovered_monitor(key.resource, key.node); e)
      say(fmt::format("before that, the monitor of {} failed on {} (#{}): {}{}", key.resource.text, key.node.text,
                      e->index.value, exit_text(monitor->exit_code), note_of(monitor->cause)),
          e->index);
  }

  void say(std::string sentence, log_index by) {
    if (out_.now.size() < max_rows) out_.now.push_back(cut(std::move(sentence), max_shown));
    back_.from(by);
  }

  void replicas(const resource_name& r) {
    const auto* set = cluster::sync_set_of(s_, r);
    if (set == nullptr) return;
    for (const auto& node : set->instances) {
      const auto* copy = cluster::copy_state_of(*set, node);
      if (node != set->primary && !set->primary.empty())
        say(fmt::format("Replica on {}: {}", node.text, replication::state_text(*set, node)), {});
      if (copy != nullptr && !copy->obstacle.empty()) say(node.text + " cannot follow: " + copy->obstacle, {});
      if (copy != nullptr && !copy->kept.empty()) say(node.text + " keeps earlier data in " + join_names(copy->kept), {});
    }
  }

  // How the node is, said once; and the attempts to prove it dead.
  void member(const node_name& n) {
    if (!members_.insert(n).second) return;
    auto* m = s_.find(cluster::member_key{n});
    if (!m) return;
    if (cluster::is_given_up(s_, n))
      return say(n.text + " was declared permanently lost by `troupe recover`", cluster::recovery_of(s_)->version);
    // A member's record is written by its reports as well: who has joined is explained by the join.
    bool here = std::holds_alternative<cluster::joined>(m->value.here);
    say(here && d_.is_silent(n) ? n.text + " is unreachable" : std::visit(presence_text{n, s_}, m->value.here),
        here ? log_index{m->value.session.value} : m->version);
    if (auto found = storage_finding(s_, n)) say(found->what, s_.version_of(cluster::storage_key{n}));
    lease(n);
    auto* a = s_.find(cluster::attempt_key{n});
    if (!a || a->value.boot != m->value.boot) return;
    bool dead = m->value.dead_up_to && m->value.boot <= *m->value.dead_up_to;
    using end = cluster::attempt::end;
    auto ended = a->value.ended;
    auto text = ended == end::open     ? "in progress"
                : ended == end::proved ? (dead ? "succeeded" + note_of(cluster::attempt_detail(a->value))
                                               : "storage access revoked")
                : ended == end::failed ? "failed" + note_of(cluster::attempt_detail(a->value))
                                       : "no result: " + cluster::attempt_detail(a->value);
    say(fmt::format("fencing of {} by {} (attempt {}, level {}): {}", n.text, a->value.executor.text, a->value.id.value,
                    a->value.level, text),
        a->version);
    back_.from(a->value.id);
  }

  void lease(const node_name& n) {
    const auto* found = s_.find(cluster::address_lease_key{n});
    if (found == nullptr) return;
    if (found->value.expired) return say("the address lease of " + n.text + " has expired", found->version);
    for (const auto& voter : found->value.lapsed_at)
      say(fmt::format("the address lease of {} has lapsed at {}", n.text, voter.text), found->version);
  }

  // It is here, and gets less than other nodes.
  void spared(const node_name& n, const cluster::member& m) {
    if (std::holds_alternative<cluster::joined>(m.here) && s_.now() < m.acts_from)
      say(fmt::format("{} runs no actions until {}: an earlier fence action may still power it off", n.text, when(s_, m.acts_from)), {});
    if (auto until = cluster::rests_until(s_, n))
      say(fmt::format("{0} was lost three times within an hour, so resources avoid it until {1}. Run `troupe cleanup "
                      "--node {0}` to clear the penalty.",
                      n.text, when(s_, *until)),
          {});
  }

  // Whoever asks about a node that is back wants to know why it was gone.
  void dead_boot(const node_name& n, log_index boot) {
    auto* a = s_.find(cluster::attempt_key{n});
    if (!a || a->value.boot == boot || a->value.ended == cluster::attempt::end::open) return;
    auto* became = a->value.ended == cluster::attempt::end::proved ? "was fenced" : "could not be fenced";
    say(fmt::format("its earlier boot {} {}: fencing of {} by {} (attempt {})", a->value.boot.value, became, n.text,
                    a->value.executor.text, a->value.id.value),
        a->version);
    back_.from(a->value.id);
  }

  void fencing(const node_name& n) {
    const bool is_optional = cluster::waits_only_for_expiry(s_, n) || cluster::holds_only_pair_addresses(s_, n);
    if (is_optional && has_no_power_fencing(s_, n)) return;
    supervisor::fence_plan fences;
    (void)fences.look(s_, node_name{}, instant{});
    for (auto& f : fences.waiting())
      if (f.target == n) out_.others.push_back(cut(f.target.text + ": " + f.text, max_shown));
  }

  void assignment(const resource_name& r) {
    auto* a = s_.find(cluster::assignment_key{r});
    if (!a)
      return say(r.text + (d_.of(r).line.now == service_state::not_placed ? " is not placed yet"
                                                                          : " is not assigned to any node"),
                 s_.version_of(cluster::configuration_key{}));
    std::string where;
    for (auto& p : a->value.places)
      where += (where.empty() ? "" : ", ") + p.node.text + (p.role == config::role::promoted ? " (promoted)" : "");
    say(where.empty() ? r.text + " is not assigned to any node" : r.text + " is assigned to " + where, a->version);
  }

  void directives(const std::vector<std::string>& subjects) {
    for (auto& [key, d] : s_.all<cluster::directive_key>())
      if (std::find(subjects.begin(), subjects.end(), key.subject) != subjects.end() ||
          (!key.node.empty() && key.node.text == out_.subject))
        for (const auto* claim : cluster::claims_of(d.value))
          say(directive_text(s_, key, *claim) +
                  (speaks_of_something(key.subject)
                       ? ""
                       : fmt::format(" (no longer configured; run `{}` to clear it)", lifting(key.kind, key.subject))),
              d.version);
  }

  [[nodiscard]] bool speaks_of_something(const std::string& subject) const {
    auto* m = s_.find(cluster::member_key{node_name{subject}});
    return subject.empty() || (m && m->value.configured) || cluster::standing_of(s_, resource_name{subject}) ||
           cluster::find_group(s_, subject);
  }

  template <class Explanation>
  void add_lines(const Explanation& why) {
    for (auto& line : scheduler::lines_of(why))
      if (out_.placement.size() < max_rows) out_.placement.push_back(cut(std::move(line), max_shown));
  }

  // The scheduler sees a replica that lags with the score -infinity.
  [[nodiscard]] scheduler::placement_reasons with_lags(scheduler::placement_reasons why) const {
    const auto* set = cluster::sync_set_of(s_, why.resource);
    for (auto& n : why.nodes) {
      if (set != nullptr ? cluster::score_by_position(s_, *set, n.node).has_value()
                         : !cluster::is_lagging(s_, why.resource, n.node))
        continue;
      if (set == nullptr)
        n.drawbacks.push_back("lags and is not promoted (" + cluster::fall_text(s_, why.resource, n.node) + ")");
      else if (n.chosen)
        n.drawbacks.push_back("not promoted (" + cluster::position_obstacle(*set, n.node) + ")");
      n.promotable = false;
      n.promotion.reset();
    }
    return why;
  }

  void add_conflicts(const scheduler::placement_result& placed, const std::vector<resource_name>& resources) {
    auto add = [&](std::string line) {
      if (out_.placement.size() < max_rows) out_.placement.push_back(cut(std::move(line), max_shown));
    };
    for (auto r : placed.repairs.undecided)
      if (auto& name = s_.config().value.resources[r].name; std::ranges::count(resources, name) > 0)
        add(fmt::format("The search for a node for {} has reached its limit. A placement may exist.", name.text));
    for (auto& each : scheduler::find_conflicts(s_, placed, scheduler::outlook::as_it_is, resources)) {
      add(conflict_heading(each));
      for (auto& rule : each.rules) add("  " + rule);
    }
    for (auto& each : scheduler::find_offers(s_, placed, resources)) add(text_of(finding_of(each)));
  }

  void placement(const resource_name& r) {
    auto placed = scheduler::place_cluster(s_);
    auto why = scheduler::explain(placed, r);
    if (!why) return;
    add_lines(with_lags(*why));
    add_conflicts(placed, {r});
    for (auto& n : why->nodes) {
      node_score score{
          n.node, std::string(name_of(n.use)), n.out != scheduler::ruled_out::no, n.total, n.failed_starts, n.chosen,
          {}};
      for (auto& p : n.parts)
        if (score.parts.size() < max_score_parts) score.parts.push_back({cut(p.rule, max_noted), p.value});
      out_.nodes.push_back(std::move(score));
    }
  }

  diagnosis::cluster_diagnosis& d_;
  const cluster::state& s_;
  node_name self_;
  const pair_sightings& pair_;
  std::string subject_;
  causes back_;
  std::set<node_name> members_;
  explanation out_;
};

} // namespace why_detail

std::optional<explanation> explain(const cluster::state& s, const std::vector<event>& history,
                                   const std::string& subject, const own_knowledge& known) {
  using why_detail::explainer;
  diagnosis::cluster_diagnosis d(s, known, s.now());
  auto found = explainer(d, history, subject).resource();
  if (!found) found = explainer(d, history, subject).group();
  if (!found) found = explainer(d, history, subject).node();
  if (!found) found = explainer(d, history, subject).left_behind();
  if (!found) return found;
  found->outputs = why_detail::failure_outputs(s, subject);
  if (known.unled) found->unled = cluster::date_of(s, s.now());
  if (found->now.size() > max_rows) found->now.resize(max_rows);
  return found;
}

} // namespace troupe::console
