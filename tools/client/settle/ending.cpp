#include "tools/client/settle/ending.hpp"

#include "messages/console/status_rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace troupe::cli::settle {

namespace ending {

using command::directive, command::directive_kind;
using console::cluster_status, console::holder_line, console::settle_result, console::settle_verdict;

bool is_promoted(const holder_line& h) {
  return h.role == config::role::promoted || h.open == config::action::promote || h.open == config::action::demote;
}

// The instances that one request ends.
class extent {
public:
  extent(const cluster_status& c, const directive& request)
    : request_(request)
    , only_promoted_(request.kind == directive_kind::ban && request.role == config::role::promoted) {
    for (const auto& m : c.members)
      if (is_named(m, request.subject)) nodes_.insert(m.node);
    for (const auto& s : c.services)
      if (is_named(s, request.subject)) add(s);
    if (request.kind == directive_kind::move && is_cloned_ && has_arrived(c)) resources_.clear();
  }

  [[nodiscard]] bool has_node(const node_name& node) const {
    switch (request_.kind) {
    case directive_kind::standby:
    case directive_kind::fence: return nodes_.contains(node);
    case directive_kind::ban: return request_.node.empty() || node == request_.node;
    case directive_kind::move: return node != request_.to;
    default: return true;
    }
  }

  [[nodiscard]] bool has(const resource_name& r, const node_name& node, bool promoted) const {
    const bool of_nodes = request_.kind == directive_kind::standby || request_.kind == directive_kind::fence ||
                          request_.kind == directive_kind::shutdown;
    return (of_nodes || resources_.contains(r)) && has_node(node) && (promoted || !only_promoted_);
  }

private:
  void add(const console::service_line& s) {
    resources_.insert(s.resource);
    is_cloned_ = is_cloned_ || s.cloned || s.promotable;
    if (request_.kind == directive_kind::move && s.promotable && s.wanted == config::role::promoted)
      only_promoted_ = true;
  }

  // The move of a clone ends at most the one instance that makes room for that on the target.
  [[nodiscard]] bool has_arrived(const cluster_status& c) const {
    return std::ranges::any_of(c.holders, [&](const holder_line& h) {
      return resources_.contains(h.resource) && h.node == request_.to && (!only_promoted_ || is_promoted(h));
    });
  }

  const directive& request_;
  bool only_promoted_;
  bool is_cloned_ = false;
  std::set<node_name> nodes_;
  std::set<resource_name> resources_;
};

std::vector<const holder_line*> remaining(const cluster_status& c, const directive& request) {
  const extent ended(c, request);
  std::vector<const holder_line*> out;
  for (const auto& h : c.holders)
    if (ended.has(h.resource, h.node, is_promoted(h))) out.push_back(&h);
  return out;
}

// An instance may still appear: it was assigned before the request, or its node has not been probed yet.
bool may_appear(const cluster_status& c, const directive& request) {
  const extent ended(c, request);
  for (const auto& s : c.services)
    for (const auto& p : s.places)
      if (ended.has(s.resource, p.node, p.role == config::role::promoted)) return true;
  return std::ranges::any_of(c.members, [&](const console::member_line& m) {
    return m.here == console::presence::joined && m.not_probed > 0 && ended.has_node(m.node);
  });
}

std::string state_text(const holder_line& h) {
  return fmt::format("{} is still {} on {}", h.resource.text, is_promoted(h) ? "promoted" : "active", h.node.text);
}

// Maintenance, or `managed = false`. The status decides this, because the daemon may have exited since.
settle_verdict assess_deferral(const cluster_status& c, const holder_line& h) {
  const auto blocked = [&](const std::string& why) {
    return settle_verdict{settle_result::blocked, state_text(h) + ": " + why, console::usual_patience};
  };
  if (h.open) return {};
  for (const auto& d : c.directives) {
    const auto covers = [&](const auto& s) { return s.resource == h.resource && is_named(s, d.subject); };
    if (d.kind == directive_kind::maintenance &&
        (d.subject.empty() || d.subject == h.node.text || std::ranges::any_of(c.services, covers)))
      return blocked(fmt::format("{} is in maintenance. Run `{}`.", d.subject.empty() ? "the cluster" : d.subject,
                                 console::lifting(d.kind, d.subject)));
  }
  const auto s = std::ranges::find(c.services, h.resource, &console::service_line::resource);
  if (s == c.services.end() || s->managed) return {};
  return blocked(h.resource.text + " is unmanaged. Set `managed = true` in its configuration.");
}

// `undone` is pending. It becomes final when the cluster has nothing left to do for it.
settle_verdict with_prospect(const cluster_status& c, const directive& request, settle_verdict undone,
                             const settle_verdict& of_daemon) {
  if (of_daemon.kind == settle_result::pending || is_ending(c, {request})) return undone;
  return {settle_result::blocked, of_daemon.reached() ? undone.reason + ". Run `troupe status`." : of_daemon.reason,
          std::max(of_daemon.patience, console::usual_patience)};
}

settle_verdict assess_one(const cluster_status& c, const directive& request, const settle_verdict& of_daemon) {
  if (request.kind == directive_kind::fence) {
    if (!awaits_fencing(c, node_name{request.subject})) return {};
    return with_prospect(c, request, {settle_result::pending, request.subject + " is not yet fenced"}, of_daemon);
  }
  const auto active = remaining(c, request);
  for (const auto* h : active)
    if (auto v = assess_deferral(c, *h); !v.reached()) return v;
  if (!active.empty())
    return with_prospect(c, request, {settle_result::pending, state_text(*active.front())}, of_daemon);
  const bool is_cut = c.left_out > 0; // so the status may lack the instance
  if (of_daemon.kind == settle_result::pending) return is_cut || may_appear(c, request) ? of_daemon : settle_verdict{};
  const bool any_deferred =
      std::ranges::contains(c.services, console::service_state::left_alone, &console::service_line::now);
  return is_cut && any_deferred ? of_daemon : settle_verdict{};
}

} // namespace ending

bool ends_something(const command::directive& request) {
  using enum command::directive_kind;
  if (request.lifted) return false;
  if (request.kind == target_role) return request.role == config::role::stopped;
  return request.kind == standby || request.kind == ban || request.kind == move || request.kind == fence ||
         request.kind == shutdown;
}

console::settle_verdict assess_ending(const console::cluster_status& c, const std::vector<command::directive>& requests,
                                      const console::settle_verdict& of_daemon) {
  console::settle_verdict out;
  for (const auto& request : requests) {
    auto v = ending::assess_one(c, request, of_daemon);
    if (v.kind == console::settle_result::blocked) return v;
    if (out.reached()) out = std::move(v);
  }
  return out;
}

bool is_ending(const console::cluster_status& c, const std::vector<command::directive>& requests) {
  std::set<resource_name> awaited;
  for (const auto& request : requests)
    for (const auto* h : ending::remaining(c, request)) awaited.insert(h->resource);
  for (std::size_t known = 0; known != awaited.size();) {
    known = awaited.size();
    for (const auto& w : c.waits)
      if (awaited.contains(w.resource) && !w.blocking_resource.empty()) awaited.insert(w.blocking_resource);
  }
  return std::ranges::any_of(c.holders, [&](const console::holder_line& h) {
    const auto is_late = [&](const console::overdue_line& l) { return l.resource == h.resource && l.node == h.node; };
    return h.open && awaited.contains(h.resource) && console::has_presence(c, h.node, console::presence::joined) &&
           std::ranges::none_of(c.overdue, is_late);
  });
}

console::settle_verdict assess_leftovers(const console::cluster_status& c, const command::directive& request) {
  using console::settle_result;
  for (const auto* h : ending::remaining(c, request)) {
    if (auto v = ending::assess_deferral(c, *h); !v.reached()) return v;
    if (h->now == console::phase::stop_failed)
      return {settle_result::blocked, fmt::format("{} failed to stop on {}. Run `troupe status` on another node.",
                                                  h->resource.text, h->node.text)};
    if (console::has_presence(c, h->node, console::presence::lost))
      return {settle_result::blocked, fmt::format("{0} may still be active on {1}, which is not fenced. Power {1} off.",
                                                  h->resource.text, h->node.text)};
  }
  return {};
}

} // namespace troupe::cli::settle
