#include "actors/console/health/request_results.hpp"

#include "actors/console/health/status_rows.hpp"
#include "messages/console/procedure_text.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace request_detail {

using command::directive_kind;

// The functions below return an obstacle and its fix, or nothing.
std::string maintenance_of(const cluster_status& c, const std::string& subject) {
  if (find_directive(c, directive_kind::maintenance, "") != nullptr)
    return "the cluster is in maintenance. Run `troupe maintenance off`.";
  if (find_directive(c, directive_kind::maintenance, subject) != nullptr)
    return fmt::format("{0} is in maintenance. Run `troupe maintenance off {0}`.", subject);
  return {};
}

std::string resource_obstacle(const cluster_status& c, const service_line& s) {
  for (const auto& subject : {s.resource.text, s.group})
    if (auto why = maintenance_of(c, subject); !why.empty()) return why;
  return s.managed ? "" : s.resource.text + " is unmanaged. Set `managed = true` in its configuration.";
}

std::string node_obstacle(const cluster_status& c, const node_name& node) {
  if (!has_presence(c, node, presence::joined)) return node.text + " is not online. Check `troupe status`.";
  return maintenance_of(c, node.text);
}

std::string obstacle(const cluster_status& c, const command::directive& asked) {
  bool moves = asked.kind == directive_kind::move;
  for (const auto& s : c.services) {
    if (s.resource.text != asked.subject && s.group != asked.subject) continue;
    if (auto why = resource_obstacle(c, s); !why.empty()) return why;
    if (moves && s.wanted == config::role::stopped)
      return fmt::format("{} is stopped. Run `troupe start {}`.", s.resource.text, asked.subject);
  }
  if (!moves) return asked.node.empty() ? "" : maintenance_of(c, asked.node.text);
  if (const auto* ban = ban_against_move(c, asked.subject, asked.to))
    return fmt::format("{0} is banned from {1}. Run `troupe unban {0} {1}`.", ban->subject, ban->node.text);
  if (find_directive(c, directive_kind::standby, asked.to.text) != nullptr)
    return fmt::format("{0} is in standby. Run `troupe unstandby {0}`.", asked.to.text);
  return node_obstacle(c, asked.to);
}

std::string drain_obstacle(const cluster_status& c, const node_name& node) {
  auto why = node_obstacle(c, node);
  for (const auto& h : c.holders) {
    if (h.node != node) continue;
    auto s = std::ranges::find(c.services, h.resource, &service_line::resource);
    if (why.empty() && s != c.services.end()) why = resource_obstacle(c, *s);
  }
  return why;
}

settle_verdict unmet(const cluster_status& c, const command::directive& asked, const resource_name& r,
                     const std::string& state) {
  const auto why = request_obstacle(c, asked);
  const auto rest = why.empty() ? fmt::format(". Run `troupe why {}`.", r.text) : ": " + why;
  return {settle_result::blocked, r.text + " " + state + rest, usual_patience};
}

// An empty node stands for any node.
bool is_active(const cluster_status& c, const service_line& s, const node_name& node, bool promoted) {
  const auto fits = [&](const auto& at) {
    return (node.empty() || at.node == node) && (!promoted || at.role == config::role::promoted);
  };
  bool found = c.left_out > 0 && std::ranges::any_of(s.places, fits); // the list of holders may be cut
  for_each_holder(c, s.resource, [&](const auto& h) { found = found || fits(h); });
  return found;
}

// What is wrong with one resource of the request; empty: nothing.
std::string shortfall(const cluster_status& c, const command::directive& d, const service_line& s) {
  const bool promoted = s.promotable && d.role == config::role::promoted;
  switch (d.kind) {
  case directive_kind::target_role:
    if (d.role == config::role::stopped) return is_active(c, s, {}, false) ? "is still active" : "";
    if (!is_active(c, s, {}, false)) return "is not running";
    if (promoted == is_active(c, s, {}, true)) return {};
    return promoted ? "is not promoted" : "is still promoted";
  case directive_kind::ban:
    if (!is_active(c, s, d.node, d.role == config::role::promoted)) return {};
    return (promoted ? "is still promoted on " : "is still active on ") + d.node.text;
  default: return {};
  }
}

// A member of a group that an operator has stopped does not count, and one instance of a numbered clone is enough.
settle_verdict runs_as_requested(const cluster_status& c, const command::directive& d) {
  const bool promoted = d.kind == directive_kind::move && std::ranges::any_of(c.services, [&](const auto& s) {
                          return is_named(s, d.subject) && s.promotable && s.wanted == config::role::promoted;
                        });
  if (std::ranges::any_of(c.services,
                          [&](const auto& s) { return is_named(s, d.subject) && is_active(c, s, d.to, promoted); }))
    return {};
  return unmet(c, d, resource_name{d.subject},
               (promoted ? "is not promoted" : "is not running") + (d.to.empty() ? std::string() : " on " + d.to.text));
}

settle_verdict restarted(const cluster_status& c, const command::directive& d) {
  const auto* stored = find_directive(c, d.kind, d.subject);
  if (stored == nullptr || !stored->restart) return runs_as_requested(c, d);
  const auto& p = *stored->restart;
  auto text = fmt::format("restart of {} {}", d.subject, restart_text(p));
  if (p.state == command::restart_state::running) return {settle_result::pending, text};
  for (const auto& f : c.failures)
    if (p.state == command::restart_state::resource_failed && f.resource == p.resource && f.node == p.node)
      text += fmt::format(" ({}, exit code {}{})", f.operation, f.exit_code, f.note.empty() ? "" : ": " + f.note);
  if (!p.remaining.empty()) text += fmt::format(". Instances not restarted: {}", p.remaining.size());
  return {settle_result::blocked,
          fmt::format("{}. Run `troupe why {}`.", text, p.resource.empty() ? p.node.text : p.resource.text)};
}

} // namespace request_detail

const directive_line* ban_against_move(const cluster_status& c, const std::string& subject, const node_name& to) {
  for (const auto& d : c.directives) {
    if (d.kind != command::directive_kind::ban || d.node != to) continue;
    const auto is_affected = [&](const service_line& s) { return is_named(s, subject) && is_named(s, d.subject); };
    if (d.subject == subject || std::ranges::any_of(c.services, is_affected)) return &d;
  }
  return nullptr;
}

std::string request_obstacle(const cluster_status& c, const command::directive& asked) {
  if (asked.kind == command::directive_kind::standby)
    return request_detail::drain_obstacle(c, node_name{asked.subject});
  return request_detail::obstacle(c, asked);
}

settle_verdict assess_request(const cluster_status& c, const command::directive& asked) {
  using namespace request_detail;
  if (asked.lifted) return {};
  if (asked.kind == directive_kind::restart) return restarted(c, asked);
  if (asked.kind == directive_kind::move) return runs_as_requested(c, asked);
  const node_name node{asked.subject};
  if (asked.kind == directive_kind::standby) {
    if (find_directive(c, asked.kind, asked.subject) == nullptr)
      return {settle_result::blocked,
              "the standby of " + node.text + " was cancelled or has expired. Check `troupe history`."};
    const auto left = std::ranges::find(c.holders, node, &holder_line::node);
    return left == c.holders.end() ? settle_verdict{}
                                   : unmet(c, asked, left->resource, "is still active on " + node.text);
  }
  if (asked.kind == directive_kind::fence) {
    const auto goes_on = [&](const attempt_line& a) {
      return a.target == node && !(a.failed && has_presence(c, node, presence::joined));
    };
    const bool open = find_directive(c, asked.kind, asked.subject) != nullptr ||
                      (needs_fencing(c, node) && std::ranges::any_of(c.attempts, goes_on));
    return open ? settle_verdict{settle_result::pending, node.text + " is not yet fenced"} : settle_verdict{};
  }
  for (const auto& s : c.services)
    if (auto state = is_named(s, asked.subject) ? shortfall(c, asked, s) : ""; !state.empty())
      return unmet(c, asked, s.resource, state);
  return {};
}

} // namespace troupe::console
