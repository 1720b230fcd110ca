// A claim on a directive ends only by its expiry, by its own origin, or by an operator who lifts or overrules it.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace claim_judge {

using cluster::directive_key;
using command::directive_kind;
using command::origin_kind;

bool may_have_several_claims(directive_kind kind) {
  return kind == directive_kind::standby || kind == directive_kind::maintenance || kind == directive_kind::move ||
         kind == directive_kind::target_role || kind == directive_kind::ban;
}

struct ended_claim {
  const directive_key& key;
  const cluster::directive& claim;
  bool beside_operator; // an operator's own claim stood too
};

// A start ends the subject's request. A newer request ends a contrary one of a member, or a move within its group.
bool is_overruled(const ended_claim& ended, const command::directive& d, const config::cluster& c) {
  if (ended.claim.origin.kind != origin_kind::operator_request || d.kind != ended.key.kind || d.lifted) return false;
  const auto unit_of = [&](const std::string& name) {
    const auto* group = group_of(c, name);
    return group != nullptr ? group->name.text : name;
  };
  const auto& older = ended.key.subject;
  if (d.kind == directive_kind::move) return unit_of(older) == unit_of(d.subject) && ended.claim.to != d.to;
  const bool both_stop = d.role == config::role::stopped && ended.claim.role == config::role::stopped;
  return d.kind == directive_kind::target_role && !both_stop && (older == d.subject || unit_of(older) == d.subject);
}

bool is_ended_by_request(const ended_claim& ended, const command::provenance& from, const command::directive& d,
                         const config::cluster& c) {
  const auto& key = ended.key;
  const auto& origin = ended.claim.origin;
  if (origin.kind == origin_kind::shutdown_lock && d.kind == directive_kind::standby) return true;
  if (d.kind != key.kind) return false;
  if (key.kind == directive_kind::target_role && origin.kind != origin_kind::operator_request) {
    const auto* group = group_of(c, key.subject);
    const bool named = d.subject == key.subject || (group != nullptr && d.subject == group->name.text);
    return named && (d.lifted || d.role != config::role::stopped);
  }
  if (!d.lifted) return false;
  if (d.subject != key.subject) return d.subject == origin.name; // a site, or a former group
  if (!from.by.user && from.by.node.text == d.subject) return origin.kind == origin_kind::node_shutdown;
  return origin.kind == origin_kind::operator_request || !ended.beside_operator;
}

// A resource waits only for a node that has left gracefully.
bool names_as_failed(const command::body& what, const node_name& node) {
  const auto* lost = std::get_if<command::node_lost>(&what);
  const auto* proof = std::get_if<command::fence_proof>(&what);
  return (lost != nullptr && lost->node == node) || (proof != nullptr && proof->target == node);
}

// `rolling --resume` takes back the standby that the interrupted update has left to the operator.
bool is_taken_over(const directive_key& key, const command::body& what, const cluster::state& s) {
  const auto* asked = std::get_if<command::operation_requested>(&what);
  const auto* update = asked != nullptr ? std::get_if<operations::rolling_update>(&asked->what) : nullptr;
  return update != nullptr && update->resumes &&
         cluster::find_claim(s, key, cluster::origin_of_operation(s.index())) != nullptr;
}

class claim_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    for (const auto& [key, before] : before_) {
      if (!may_have_several_claims(key.kind)) continue;
      const auto claims = cluster::claims_of(before.value);
      if (claims.size() > 1 && after.version_of(key) != before.version) count_case();
      const bool has_operator =
          std::ranges::any_of(claims, [](const auto* c) { return c->origin.kind == origin_kind::operator_request; });
      for (const auto* claim : claims)
        if (cluster::find_claim(after, key, claim->origin) == nullptr &&
            !may_end({key, *claim, has_operator}, what, after))
          report(at, "I14",
                 fmt::format("the claim of {} on a directive about '{}' was erased", claim->owner, key.subject));
    }
    before_ = after.all<directive_key>();
  }

  [[nodiscard]] bool may_end(const ended_claim& ended, const command::command& what, const cluster::state& s) const {
    const auto& origin = ended.claim.origin;
    if (ended.claim.expires && *ended.claim.expires <= s.now()) return true;
    if (s.version_of(cluster::configuration_key{}) == s.index() || !is_configured(s, ended.key.subject)) return true;
    if (origin.kind == origin_kind::operation)
      return s.version_of(cluster::operation_key{origin.operation}) == s.index();
    if (origin.kind == origin_kind::former_group && !s.find(directive_key{ended.key.kind, origin.name})) return true;
    if (const auto* ticket = s.find(cluster::ticket_key{origin.name}); origin.kind == origin_kind::ticket && ticket)
      if (ticket->value.state != command::ticket_state::revoked) return true;
    if (origin.kind == origin_kind::shutdown_lock && names_as_failed(what.what, ended.claim.to)) return true;
    if (origin.kind == origin_kind::operator_request && is_taken_over(ended.key, what.what, s)) return true;
    if (const auto* d = std::get_if<command::directive>(&what.what))
      return is_ended_by_request(ended, what.from, *d, s.config().value) || is_overruled(ended, *d, s.config().value);
    // A restore lifts directives, and so does the end of a rolling update that began as a directive.
    const directive_key update{directive_kind::rolling};
    return std::holds_alternative<command::config_set>(what.what) ||
           (origin.kind == origin_kind::operator_request && before_.contains(update) && s.find(update) == nullptr);
  }

  static bool is_configured(const cluster::state& s, const std::string& subject) {
    const auto& groups = s.config().value.groups;
    return subject.empty() || cluster::member_of(s, node_name{subject}) != nullptr ||
           cluster::standing_of(s, resource_name{subject}) != nullptr ||
           std::ranges::count(groups, config::group_name{subject}, &config::group::name) > 0;
  }

  cluster::table<directive_key> before_;
};

} // namespace claim_judge

std::unique_ptr<observer> claims_end_by_their_origin() {
  return std::make_unique<claim_judge::claim_observer>();
}

} // namespace troupe::sim
