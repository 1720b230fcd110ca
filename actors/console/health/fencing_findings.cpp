// Findings about fence attempts, and about nodes that still have to be fenced.
#include "actors/console/health/finders.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

namespace fencing_finder {

using command::directive_kind;

constexpr duration failure_is_recent = std::chrono::hours{1};

// An earlier failure is reported during each retry, too. Otherwise a slow device that always fails looks healthy.
// Of several devices, the executor reports the one that has failed (fence_target_failing).
void add_attempt(const cluster_status& c, const attempt_line& a, finding_list& out) {
  if (!a.failed)
    out.push_back({.kind = finding_kind::fencing_in_progress, .node = a.target, .nodes = {a.executor}, .time = a.age});
  if (!a.failed && a.failures == 0) {
    // The retries of the first attempt can take a minute.
    if (!a.last_error.empty())
      out.push_back(
          {.kind = finding_kind::fence_call_failed, .node = a.target, .device = a.device, .cause = a.last_error});
    return;
  }
  finding f{.kind = finding_kind::fencing_failed,
            .node = a.target,
            .device = a.device,
            .count = a.failures,
            .cause = a.failed ? a.note : a.last_error};
  const auto needed = std::ranges::find(c.proofs, a.target, &proof_line::node);
  if (needed != c.proofs.end()) {
    if (needed->devices.size() == 1) f.device = needed->devices.front();
  } else if (find_directive(c, directive_kind::fence, a.target.text) == nullptr) {
    if (a.age >= failure_is_recent) return;
    f.kind = finding_kind::fencing_failed_earlier;
    f.time = a.age;
  }
  out.push_back(std::move(f));
}

void add_unfenced(const cluster_status& c, const proof_line& p, finding_list& out) {
  const auto report = [&](finding_kind kind) {
    out.push_back({.kind = kind, .node = p.node, .resources = p.held, .more_resources = p.more});
  };
  if (p.attempt) return;
  if (p.obstacle) return out.push_back(*p.obstacle);
  if (p.left_over) return report(finding_kind::confirmation_needed);
  if (find_directive(c, directive_kind::maintenance, "") != nullptr) return report(finding_kind::fencing_suspended);
  const bool assumed = c.fencing == config::fencing_policy::off && !p.here;
  if (p.devices.empty() && !assumed) return report(finding_kind::no_fence_device);
  if (p.last_failure.empty()) return report(finding_kind::fencing_pending);
  if (std::ranges::count(c.attempts, p.node, &attempt_line::target) == 0) // its executor was lost
    out.push_back({.kind = finding_kind::fencing_failed, .node = p.node, .cause = p.last_failure});
}

} // namespace fencing_finder

finding_list policy_findings(config::fencing_policy policy, bool fails_over_by_lease) {
  if (fails_over_by_lease) return {};
  switch (policy) {
  case config::fencing_policy::none: return {{.kind = finding_kind::fencing_not_configured}};
  case config::fencing_policy::off: return {{.kind = finding_kind::fencing_disabled}};
  case config::fencing_policy::devices: break;
  }
  return {};
}

void add_fencing_findings(const node_status& s, finding_list& out) {
  const auto& c = *s.cluster;
  for (auto& f : policy_findings(c.fencing, c.fails_over_by_lease)) out.push_back(std::move(f));
  for (const auto& a : c.attempts) fencing_finder::add_attempt(c, a, out);
  for (const auto& p : c.proofs) fencing_finder::add_unfenced(c, p, out);
  for (const auto& w : c.waits)
    if (w.why == wait_reason::fence_ordered)
      out.push_back({.kind = finding_kind::fencing_requested,
                     .node = w.node,
                     .what = w.what,
                     .next_command = lifting(command::directive_kind::fence, w.node.text)});
}

} // namespace troupe::console
