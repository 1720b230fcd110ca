// The rules that say why a resource does not serve. Each one notes what it finds, and blocker_kind has the precedence.
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/diagnosis/diagnosis.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/config/model.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/ordering.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::diagnosis {

using command::directive_kind;
using config::role;
using console::service_state;
using console::wait_reason;

static constexpr std::size_t max_dependency_chain = 256; // also ends a cycle

class cause_finder {
public:
  cause_finder(cluster_diagnosis& whole, resource_condition& c)
    : whole_(whole)
    , s_(whole.s_)
    , c_(c)
    , line_(c.line)
    , r_(c.line.resource) {}

  void run() {
    for (const auto& each : c_.instances) note_instance(each);
    for (const auto& w : c_.waits) note_wait(w);
    for (const auto& node : c_.left_down) note(whole_.maintenance_of(r_, node));
    if (lacks_node()) note_dependencies();
    note_failures();
    note_state();
    if (lacks_node() && c_.blocked_by->kind > blocker_kind::lagging) note_other_placements();
  }

private:
  using enum blocker_kind;

  void note(const std::optional<blocker>& found) {
    if (found && (!c_.blocked_by || found->kind < c_.blocked_by->kind)) c_.blocked_by = found;
  }
  void note(blocker_kind kind, const node_name& node = {}, const std::string& detail = {}) {
    note(blocker{.kind = kind, .resource = r_, .node = node, .detail = detail});
  }
  void note_need(blocker_kind kind, const resource_name& other, const console::wait_line& w = {}) {
    note(blocker{.kind = kind, .resource = r_, .node = w.node, .other = other, .detail = w.what});
    if (line_.needs_resource.empty()) line_.needs_resource = other;
  }
  void note_lost_quorum() {
    if (whole_.known_.unled) note(no_quorum, whole_.known_.self);
  }

  [[nodiscard]] bool lacks_node() const {
    return line_.now == service_state::nowhere || line_.now == service_state::not_promoted;
  }
  bool is_down(const resource_name& other) { return whole_.without_cause(other).line.now != service_state::good; }

  void note_instance(const instance& each) {
    const auto* m = cluster::member_of(s_, each.node);
    if (each.state == instance_state::checking)
      note(in_progress, each.node, r_.text + " waits for its health check on " + each.node.text);
    if (each.action)
      note(in_progress, each.node,
           fmt::format("{}: {} in progress on {}", r_.text, name_of(*each.action), each.node.text));
    if (each.doubt) note(*each.doubt, each.node);
    const auto is_untouched = [&](const auto& w) { return w.node == each.node && w.why == wait_reason::not_touched; };
    if (each.state == instance_state::stop_failed)
      note(stop_failed, each.node,
           std::ranges::any_of(c_.waits, is_untouched) ? "has failed, and on-fail forbids a stop" : "failed to stop");
    if (each.state == instance_state::unknown) note(node_unclean, each.node);
    if (each.state == instance_state::unknown || each.action) note_lost_quorum();
    if (each.action && (std::ranges::contains(whole_.known_.stalled, each.node) || !m->host.launch_error.empty()))
      note(node_not_ready, each.node, each.node.text + " cannot complete the action of " + r_.text);
  }

  void note_wait(const console::wait_line& w) {
    const auto& node = w.blocking_node.empty() ? w.node : w.blocking_node;
    switch (w.why) {
    case wait_reason::act_open:
    case wait_reason::health_check: return note(in_progress, w.node, w.what);
    case wait_reason::alone: return note(no_quorum, node);
    case wait_reason::unclean: note(node_unclean, node); break;
    case wait_reason::not_joined:
    case wait_reason::gated:
    case wait_reason::not_probed:
    case wait_reason::not_let_in:
    case wait_reason::launch_fault:
    case wait_reason::lease_expired: note(node_not_ready, node, w.what); break;
    case wait_reason::unmanaged: note(whole_.maintenance_of(r_, w.node)); break;
    case wait_reason::lagging: note(lagging, w.node); break;
    case wait_reason::ordered_stop: note(whole_.maintenance_of(w.blocking_resource)); break;
    default: break;
    }
    note_lost_quorum();
    const auto& other = w.blocking_resource;
    note_need(!other.empty() && is_down(other) ? dependency : waiting, other, w);
  }

  // An earlier member of its group, or the target of a mandatory order or colocation.
  void note_dependencies() {
    const auto& orders = s_.model().action_order();
    if (line_.now == service_state::not_promoted) {
      for (const auto& edge : orders.colocated_with(r_)) {
        const auto has_role = [&](const auto& p) {
          return edge.first_action != config::action::promote || p.role == role::promoted;
        };
        if (std::ranges::none_of(whole_.without_cause(edge.other).line.places, has_role))
          note_need(dependency, edge.other);
      }
      return;
    }
    const auto& edges = orders.predecessors(r_);
    for (const auto& edge : edges) {
      const auto is_alternative = [&](const auto& e) { return e.choice == edge.choice && !is_down(e.other); };
      const bool is_met = edge.choice != 0 && std::ranges::count_if(edges, is_alternative) >= edge.at_least;
      if (edge.mandatory && config::brings_up(edge.first_action) && !is_met && is_down(edge.other))
        note_need(dependency, edge.other);
    }
    for (const auto* k : s_.model().named(r_.text).colocations())
      for (const auto* member : k->with.members)
        if (k->rule.weight.must() && is_down(member->as_resource->name))
          note_need(dependency, member->as_resource->name);
  }

  // A failure lasts throughout the cycle of stop, pause and retry.
  [[nodiscard]] bool is_current(const node_name& node, const cluster::failures& f) const {
    const auto place = std::ranges::find(line_.places, node, &command::placement::node);
    const auto there = std::ranges::find(c_.instances, node, &instance::node);
    const bool is_placed = place != line_.places.end();
    const bool is_single = cluster::standing_of(s_, r_)->may.max == 1;
    const auto has_recovered = [&](const instance& each) {
      return works(each.state) && (is_single || each.node == node);
    };
    if (whole_.maintenance_of(r_, node)) return false;
    if (there != c_.instances.end() && there->state == instance_state::failed) return true;
    if (there != c_.instances.end() && there->state == instance_state::stop_failed) return false;
    if (f.unrecovered && (is_single ? !line_.places.empty() : is_placed) &&
        std::ranges::none_of(c_.instances, has_recovered))
      return true;
    const auto is_unclean = [](const instance& each) { return each.state >= instance_state::stop_failed; };
    if (f.count == 0 || line_.now == service_state::good || line_.now == service_state::stopped ||
        std::ranges::any_of(c_.instances, is_unclean))
      return false;
    if (line_.again) return true;
    if (f.failed_starts > 0 && (is_placed || (line_.now == service_state::nowhere && keeps_away(node)))) return true;
    return f.failed_promotes > 0 &&
           (line_.now == service_state::not_promoted || (is_placed && place->role == role::promoted));
  }

  // Only a failure on this node stands between the resource and the node.
  [[nodiscard]] bool keeps_away(const node_name& node) const {
    return line_.needs_resource.empty() && !whole_.obstacle(r_, node, line_.wanted);
  }

  void note_failures() {
    using supervisor::takeover;
    const auto* configured = cluster::configured_definition(s_, r_);
    if (configured == nullptr) return;
    const auto& all = whole_.origin_.all<cluster::failure_key>();
    const auto served = served_role(c_.instances);
    std::optional<blocker> current;
    std::optional<blocker> earlier;
    stamp newest{};
    for (auto at = all.lower_bound({r_}); at != all.end() && at->first.resource == r_; ++at) {
      const auto& node = at->first.node;
      const auto& f = at->second.value;
      const auto verdict = supervisor::judge_successor(whole_.origin_, r_, node, line_.wanted);
      const auto kind = f.failed_starts > 0               ? start_failed
                        : verdict == takeover::cannot_run ? cannot_run
                        : f.failed_promotes > 0           ? promote_failed
                                                          : failed;
      if ((!current || f.last >= newest) && is_current(node, f)) {
        current = {kind, r_, node};
        newest = f.last;
      }
      const bool is_excluded = supervisor::cannot_start(verdict) ||
                               (configured->failure_threshold > 0 && f.count >= configured->failure_threshold);
      const bool is_cause = line_.now == service_state::nowhere ? is_excluded : verdict == takeover::promote_failed;
      if (!earlier && is_cause && served < line_.wanted && keeps_away(node)) earlier = {kind, r_, node};
    }
    if (current) c_.failed_on = current->node;
    note(current ? current : earlier);
  }

  void note_state() {
    switch (line_.now) {
    case service_state::stopped:
      if (auto ticket = whole_.missing_ticket(line_, false); line_.wanted != role::stopped && !ticket.empty())
        return note(blocker{.kind = no_ticket, .resource = r_, .subject = std::move(ticket)});
      return note(blocker{.kind = stopped, .resource = r_, .subject = r_.text});
    case service_state::due: note_lost_quorum(); [[fallthrough]];
    case service_state::under_way:
    case service_state::removed: return note(in_progress, {}, r_.text + ": the next action is scheduled");
    case service_state::nowhere: return note(no_node);
    case service_state::not_promoted:
      if (const auto node = supervisor::lagging_replica(s_, r_)) note(lagging, *node);
      return note(no_score);
    case service_state::not_placed:
      for (const auto& [key, unprobed] : s_.all<cluster::inventory_key>())
        if (const auto& m = *cluster::member_of(s_, key.node);
            cluster::is_lost_or_dead(m) || std::holds_alternative<cluster::under_suspicion>(m.here))
          note(node_not_ready, key.node, r_.text + " is not yet probed on " + key.node.text);
      return note(not_placed);
    case service_state::left_alone: note(whole_.maintenance_of(r_)); return note(not_running);
    case service_state::waits:
      if (line_.unserved) note(not_served, whole_.known_.self);
      return;
    case service_state::good:
      for (const auto& p : line_.places)
        if (std::ranges::none_of(c_.instances, [&](const auto& i) { return i.node == p.node && works(i.state); }))
          note(not_running, p.node);
      return;
    }
  }

  // The scheduler decides whether a request or an offline node is the cause: it places again without them.
  void note_other_placements() {
    using enum cluster_diagnosis::assumption;
    const auto wanted = line_.now == service_state::not_promoted ? role::promoted : role::started;
    for (const auto assumed : {all_managed, no_standby, no_bans, all_online})
      for (const auto& place : whole_.places_if(assumed, r_)) {
        if (place.role < wanted) continue;
        if (const auto found = whole_.obstacle(r_, place.node, wanted)) return note(found);
        if (assumed == all_online && s_.now() < cluster::member_of(s_, place.node)->acts_from)
          return note(late_fencing, place.node);
      }
  }

  cluster_diagnosis& whole_;
  const cluster::state& s_;
  resource_condition& c_;
  console::service_line& line_;
  const resource_name& r_;
};

const resource_condition& cluster_diagnosis::of(const resource_name& r) {
  auto& c = without_cause(r);
  if (diagnosed_.insert(r).second) cause_finder(*this, c).run();
  return c;
}

std::optional<blocker> cluster_diagnosis::root_cause(const resource_name& r) {
  const auto* found = &of(r).blocked_by;
  for (std::size_t i = 0; i < max_dependency_chain && *found && (*found)->kind == blocker_kind::dependency; ++i)
    if (const auto& next = of((*found)->other).blocked_by) found = &next;
  return *found;
}

static std::optional<blocker> if_requested(const cluster::state& s, const cluster::directive_key& key, blocker b) {
  const auto* request = s.find(key);
  if (request == nullptr) return std::nullopt;
  using enum command::origin_kind;
  b.subject = key.subject;
  b.is_held = std::ranges::any_of(cluster::claims_of(request->value), [](const cluster::directive* claim) {
    return claim->origin.kind == operation || claim->origin.kind == ticket || claim->origin.kind == node_shutdown;
  });
  if (key.kind == directive_kind::ban && request->value.role == role::promoted) b.detail = "promotion on ";
  return b;
}

std::optional<blocker> cluster_diagnosis::maintenance_of(const resource_name& r, const node_name& node) const {
  std::vector<std::string> subjects{"", node.text}; // the widest first
  if (node.empty()) cluster::for_each_holder_of(s_, r, [&](auto& key, auto&) { subjects.push_back(key.node.text); });
  subjects.insert(subjects.end(), {cluster::group_of(s_, r), r.text});
  for (const auto& subject : subjects)
    if (auto found = if_requested(s_, {directive_kind::maintenance, subject}, {blocker_kind::maintenance, r, node}))
      return found;
  const auto* configured = cluster::configured_definition(s_, r);
  if (configured == nullptr || configured->managed) return std::nullopt;
  return blocker{blocker_kind::unmanaged, r, node, config::written_name(*configured)};
}

std::optional<blocker> cluster_diagnosis::obstacle(const resource_name& r, const node_name& node, role as) const {
  if (auto found = maintenance_of(r, node)) return found;
  if (!cluster::acting_session(s_, node)) return blocker{blocker_kind::node_offline, r, node};
  if (auto found = if_requested(s_, {directive_kind::standby, node.text}, {blocker_kind::standby, r, node}))
    return found;
  for (const auto& subject : {r.text, cluster::group_of(s_, r)})
    if (auto found = if_requested(s_, {directive_kind::ban, subject, node}, {blocker_kind::ban, r, node});
        found && (found->detail.empty() || as == role::promoted))
      return found;
  return std::nullopt;
}

std::optional<blocker> cluster_diagnosis::obstacle(const command::directive& request) const {
  std::optional<blocker> first;
  const auto note = [&](const std::optional<blocker>& found) {
    if (found && (!first || found->kind < first->kind)) first = found;
  };
  if (const node_name node{request.subject}; request.kind == directive_kind::standby) {
    if (!cluster::acting_session(s_, node)) note(blocker{.kind = blocker_kind::node_offline, .node = node});
    cluster::for_each_holder_on(s_, node, [&](auto& key, auto&) { note(maintenance_of(key.resource, node)); });
    return first;
  }
  const auto members = s_.model().members(request.subject);
  bool is_stopped = request.kind == directive_kind::move && !members.empty();
  for (const auto& r : members) {
    if (request.kind != directive_kind::ban || cluster::may_be_active_on(s_, r, request.node).active > 0)
      note(maintenance_of(r, request.node));
    const auto wanted = cluster::wanted_role(s_, *cluster::configured_definition(s_, r), cluster::group_of(s_, r));
    is_stopped = is_stopped && wanted == role::stopped;
    if (request.kind == directive_kind::move && wanted != role::stopped) note(obstacle(r, request.to, wanted));
  }
  if (is_stopped) note(blocker{blocker_kind::stopped, members.front(), {}, request.subject});
  return first;
}

} // namespace troupe::diagnosis
