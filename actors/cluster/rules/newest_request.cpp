#include "actors/cluster/rules/newest_request.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace newest_request {

using command::directive_kind;
using config::role;

std::vector<resource_name> resources_of(const state& s, const std::string& subject) {
  const auto* group = find_group(s, subject);
  return group != nullptr ? group->members : std::vector{resource_name{subject}};
}

// A resource that cannot be promoted is only started.
bool is_same_role(const state& s, const resource_name& r, role a, role b) {
  return a == b || (standing_of(s, r)->may.promoted_max == 0 && a != role::stopped && b != role::stopped);
}

void end_operator_claim_if(transaction& t, const directive_key& key, const auto& ends) {
  if (const auto* claim = find_claim(t.now(), key, {}); claim != nullptr && ends(*claim)) drop_claim(t, key, {});
}

// A member keeps a request that agrees with its group's if it may still be needed when that one ends.
void end_target_roles(transaction& t, const command::directive& request) {
  const auto* group = find_group(t.now(), request.subject);
  if (group == nullptr) return;
  const bool is_temporary = request.role == role::stopped || request.expires;
  for (const auto& member : group->members)
    end_operator_claim_if(t, {directive_kind::target_role, member.text}, [&](const directive& older) {
      return !is_temporary || !is_same_role(t.now(), member, older.role, request.role);
    });
}

// The members of a group run on one node. The instances of a numbered clone move independently of each other.
void end_moves(transaction& t, const command::directive& request) {
  const auto* group = find_group(t.now(), request.subject);
  const bool names_group = group != nullptr;
  if (!names_group) group = find_group(t.now(), group_of(t.now(), resource_name{request.subject}));
  if (group == nullptr) return;
  std::vector<std::string> related{group->name.text};
  if (names_group || !group->numbered)
    for (const auto& member : group->members) related.push_back(member.text);
  for (const auto& subject : related)
    if (subject != request.subject)
      end_operator_claim_if(t, {directive_kind::move, subject},
                            [&](const directive& older) { return older.to != request.to; });
}

} // namespace newest_request

void end_overruled_requests(transaction& t, const command::directive& request) {
  if (request.lifted) return;
  if (request.kind == command::directive_kind::target_role) newest_request::end_target_roles(t, request);
  if (request.kind == command::directive_kind::move) newest_request::end_moves(t, request);
}

// The group's request may end at any time, so the configuration must agree too.
bool is_needless_start(const state& s, const command::directive& request) {
  using namespace newest_request;
  if (request.kind != directive_kind::target_role) return false;
  if (request.lifted || request.role == role::stopped) return false;
  const auto* of_group = s.find(directive_key{request.kind, group_of(s, resource_name{request.subject})});
  return std::ranges::all_of(resources_of(s, request.subject), [&](const resource_name& r) {
    return is_same_role(s, r, definition_of(s, r, standing_of(s, r)->defined_at)->target, request.role) &&
           (of_group == nullptr || is_same_role(s, r, of_group->value.role, request.role));
  });
}

bool follows_configured_target(const state& s, const std::string& subject) {
  const auto has_request = [&](const std::string& name) {
    return s.find(directive_key{command::directive_kind::target_role, name}) != nullptr;
  };
  return !has_request(subject) && !has_request(group_of(s, resource_name{subject})) &&
         std::ranges::all_of(newest_request::resources_of(s, subject), [&](const resource_name& r) {
           return standing_of(s, r) != nullptr && !has_request(r.text);
         });
}

} // namespace troupe::cluster::rules
