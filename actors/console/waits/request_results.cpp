// Whether the requests of a wait have had their effect, and what has failed meanwhile.
#include "actors/console/waits/settled.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/console/status_rows.hpp"

#include <fmt/format.h>

#include <map>
#include <tuple>
#include <utility>

namespace troupe::console {

namespace request_detail {

using command::directive_kind;

settle_verdict unmet(const diagnosis::cluster_diagnosis* found, const command::directive& asked, const resource_name& r,
                     const std::string& state) {
  const auto why = found != nullptr ? found->obstacle(asked) : std::nullopt;
  const auto rest = why ? ": " + text_of(cause_of(*why)) : fmt::format(". Run `troupe why {}`.", r.text);
  return {settle_result::blocked, r.text + " " + state + rest, usual_patience};
}

// An empty node stands for any node.
bool is_active(const cluster_status& c, const service_line& s, const node_name& node, bool promoted) {
  const auto fits = [&](const auto& at) {
    return (node.empty() || at.node == node) && (!promoted || at.role == config::role::promoted);
  };
  bool found = false;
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
settle_verdict runs_as_requested(const cluster_status& c, const diagnosis::cluster_diagnosis* found,
                                 const command::directive& d) {
  const bool promoted = d.kind == directive_kind::move && std::ranges::any_of(c.services, [&](const auto& s) {
                          return is_named(s, d.subject) && s.promotable && s.wanted == config::role::promoted;
                        });
  if (std::ranges::any_of(c.services,
                          [&](const auto& s) { return is_named(s, d.subject) && is_active(c, s, d.to, promoted); }))
    return {};
  return unmet(found, d, resource_name{d.subject},
               (promoted ? "is not promoted" : "is not running") + (d.to.empty() ? std::string() : " on " + d.to.text));
}

settle_verdict restarted(const cluster_status& c, const diagnosis::cluster_diagnosis* found,
                         const command::directive& d) {
  const auto* stored = find_directive(c, d.kind, d.subject);
  if (stored == nullptr || !stored->restart) return runs_as_requested(c, found, d);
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

settle_verdict assess_request(const cluster_status& c, const diagnosis::cluster_diagnosis* found,
                              const command::directive& asked) {
  using namespace request_detail;
  if (asked.lifted) return {};
  if (asked.kind == directive_kind::restart) return restarted(c, found, asked);
  if (asked.kind == directive_kind::move) return runs_as_requested(c, found, asked);
  const node_name node{asked.subject};
  if (asked.kind == directive_kind::standby) {
    if (find_directive(c, asked.kind, asked.subject) == nullptr)
      return {settle_result::blocked,
              "the standby of " + node.text + " was cancelled or has expired. Check `troupe history`."};
    const auto left = std::ranges::find(c.holders, node, &holder_line::node);
    return left == c.holders.end() ? settle_verdict{}
                                   : unmet(found, asked, left->resource, "is still active on " + node.text);
  }
  if (asked.kind == directive_kind::fence)
    return awaits_fencing(c, node) ? settle_verdict{settle_result::pending, node.text + " is not yet fenced"}
                                   : settle_verdict{};
  for (const auto& s : c.services)
    if (auto state = is_named(s, asked.subject) ? shortfall(c, asked, s) : ""; !state.empty())
      return unmet(found, asked, s.resource, state);
  return {};
}

static bool has_succeeded_since(const cluster_status& c, const failed_action& failed) {
  bool found = false;
  for_each_holder(c, failed.resource, [&](const holder_line& h) {
    const bool has_role = !failed.promotion || h.role == config::role::promoted;
    found = found || (h.node == failed.node && h.now == phase::running && !h.open && has_role);
  });
  return found;
}

failure_tally updated_tally(const failure_tally& earlier, const cluster_status& c, bool begins) {
  std::map<std::tuple<resource_name, node_name, bool>, failed_action> all;
  for (const auto& each : earlier.actions) all[{each.resource, each.node, each.promotion}] = each;
  for (const auto& f : c.failures) {
    const bool promotion = f.failed_starts == 0;
    const std::tuple key{f.resource, f.node, promotion};
    if ((promotion && f.failed_promotes == 0) || (all.size() >= max_rows && !all.contains(key))) continue;
    auto& seen = all.try_emplace(key, failed_action{f.resource, f.node, promotion}).first->second;
    if (std::exchange(seen.last, f.last) != f.last && !begins) ++seen.count;
  }
  failure_tally out{.earlier_fencing = earlier.earlier_fencing};
  for (auto& [key, each] : all) {
    if (has_succeeded_since(c, each)) each.count = 0;
    out.actions.push_back(std::move(each));
  }
  for (const auto& a : c.attempts)
    if (begins && out.earlier_fencing.size() < max_rows) out.earlier_fencing.push_back({a.target, a.failures});
  return out;
}

} // namespace troupe::console
