#include "tools/client/views/claim_text.hpp"

#include "messages/types/for_people.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace claim_view {

using command::directive_kind;
using command::origin_kind;

std::string_view origin_name(origin_kind kind) {
  switch (kind) {
  case origin_kind::operator_request: return "operator";
  case origin_kind::site: return "site";
  case origin_kind::node_shutdown: return "node_shutdown";
  case origin_kind::failure_policy: return "failure_policy";
  case origin_kind::shutdown_lock: return "shutdown_lock";
  case origin_kind::ticket: return "ticket";
  case origin_kind::operation: return "operation";
  case origin_kind::former_group: break;
  }
  return "former_group";
}

std::string state_text(const console::directive_line& claim) {
  switch (claim.kind) {
  case directive_kind::standby: return "is still in standby";
  case directive_kind::maintenance: return "is still in maintenance";
  case directive_kind::move: return "is still requested to run on " + claim.to.text;
  case directive_kind::ban: return "is still banned from " + claim.node.text;
  default: return "still has the target role " + std::string(name_of(claim.role));
  }
}

std::string next_step(const console::directive_line& claim) {
  const auto& name = claim.origin.name;
  const auto lift = console::lifting(claim.kind, claim.subject);
  switch (claim.origin.kind) {
  case origin_kind::site: return fmt::format("Run `troupe unstandby {}`, or `{}` for this node only", name, lift);
  case origin_kind::ticket: return fmt::format("Grant ticket {}, or run `{}` to let it stop", name, lift);
  case origin_kind::node_shutdown: return "This ends when trouped starts there again";
  case origin_kind::operation:
    return fmt::format("Wait for the operation, or run `troupe operation cancel {}`", claim.origin.operation.value);
  default: return fmt::format("Run `{}` to end that too", lift);
  }
}

} // namespace claim_view

std::vector<console::directive_line> claims_in(const console::directive_line& d) {
  std::vector<console::directive_line> claims{d};
  claims.front().other_claims.clear();
  claims.insert(claims.end(), d.other_claims.begin(), d.other_claims.end());
  return claims;
}

std::string claimant_text(const console::directive_line& claim) {
  using command::origin_kind;
  const auto by = "by " + user_text(claim.owner);
  switch (claim.origin.kind) {
  case origin_kind::site: return by + " for site " + claim.origin.name;
  case origin_kind::former_group: return by + " for its former group " + claim.origin.name;
  case origin_kind::operation: return fmt::format("{} for operation {}", by, claim.origin.operation.value);
  default: return by; // the owner or the note names the origin
  }
}

nlohmann::ordered_json origin_json(const command::directive_origin& origin) {
  using nlohmann::ordered_json;
  return {{"kind", claim_view::origin_name(origin.kind)},
          {"name", origin.name.empty() ? ordered_json() : ordered_json(origin.name)},
          {"operation", origin.operation == log_index{} ? ordered_json() : ordered_json(origin.operation.value)}};
}

nlohmann::ordered_json claim_json(const console::directive_line& claim) {
  using nlohmann::ordered_json;
  const auto left = std::chrono::floor<std::chrono::milliseconds>(claim.left.value_or(duration{}));
  return {{"subject", claim.subject},
          {"role", name_of(claim.role)},
          {"to", claim.to.empty() ? ordered_json() : ordered_json(claim.to.text)},
          {"owner", claim.owner},
          {"note", claim.note},
          {"left_ms", claim.left ? ordered_json(left.count()) : ordered_json()},
          {"origin", origin_json(claim.origin)}};
}

std::vector<console::directive_line> claims_after(const console::cluster_status& cluster,
                                                  const command::directive& lift) {
  std::set<std::string> subjects{lift.subject};
  const bool names_node = std::ranges::count(cluster.members, node_name{lift.subject}, &console::member_line::node) > 0;
  for (const auto& m : cluster.members)
    if (lift.kind == command::directive_kind::standby && !names_node && m.site == lift.subject)
      subjects.insert(m.node.text);
  std::vector<console::directive_line> out;
  for (const auto& d : cluster.directives)
    if (d.kind == lift.kind && subjects.contains(d.subject) && (lift.node.empty() || d.node == lift.node))
      for (auto& claim : claims_in(d)) out.push_back(std::move(claim));
  return out;
}

std::string remaining_claim_text(const console::directive_line& claim) {
  return fmt::format("{} {}, {}{}. {}.", claim.subject.empty() ? "The cluster" : claim.subject,
                     claim_view::state_text(claim), claimant_text(claim),
                     claim.note.empty() ? "" : " (" + claim.note + ")", claim_view::next_step(claim));
}

} // namespace troupe::cli
