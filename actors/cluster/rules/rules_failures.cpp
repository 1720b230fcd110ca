// What follows when an operation fails, beside that it is counted, where its definition says so (on-fail). Else
// whatever has failed is stopped and started again.
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/command/directive_owners.hpp"

namespace troupe::cluster::rules {

using config::consequence;

consequence consequence_of(const state& s, const resource_name& resource, log_index defined_at, config::action failed) {
  auto* d = definition_of(s, resource, defined_at);
  return d ? config::on_fail(*d, failed) : consequence::usual;
}

// An order that the cluster gives itself, in the words of `what`. Operators lift it like their own.
static void order(transaction& t, const directive_key& key, const std::string& what,
                  const char* by = command::on_fail_owner) {
  const command::directive_origin origin{command::origin_kind::failure_policy};
  if (find_claim(t.now(), key, origin) == nullptr) put_claim(t, key, origin, {config::role::stopped, {}, by, what, {}});
}

void answer_failure(transaction& t, const holder_key& at, consequence then, std::int32_t exit_code) {
  if (left_alone(t.now(), at.resource, at.node, {})) return;
  // Without a device nobody would come for the node, and all else there may as well go on.
  bool fenced = t.now().config().value.fencing == config::fencing_policy::devices || is_guest(t.now(), at.node);
  auto what = at.resource.text + " failed on " + at.node.text;
  switch (then) {
  case consequence::usual:
  case consequence::ignore: return;
  case consequence::fence:
    if (!fenced) return;
    [[fallthrough]];
  case consequence::block: return t.update(at, [&](holder& h) { h.now = stop_failed{exit_code, false, then}; });
  case consequence::demote: // what does not run any more cannot run on
    if (exit_code == static_cast<std::int32_t>(agents::ocf::code::not_running)) return;
    return t.update(at, [&](holder& h) {
      if (h.role == config::role::promoted) h.now = running{false, exit_code, true};
    });
  case consequence::stop: return order(t, {command::directive_kind::target_role, at.resource.text}, what);
  case consequence::standby: return order(t, {command::directive_kind::standby, at.node.text}, what);
  }
}

void answer_twice(transaction& t, const resource_name& resource) {
  auto* configured = standing_of(t.now(), resource);
  auto* d = configured ? definition_of(t.now(), resource, configured->defined_at) : nullptr;
  if (!d || !d->on_twice || configured->may != allowance{}) return;
  std::vector<holder_key> seen;
  auto group = group_of(t.now(), resource);
  for_each_holder_of(t.now(), resource, [&](const holder_key& key, const holder& h) {
    auto* m = member_of(t.now(), key.node);
    bool runs = m && m->boot == key.boot && is_present(*m) && std::holds_alternative<running>(h.now);
    if (runs && !left_alone(t.now(), resource, key.node, group)) seen.push_back(key);
  });
  if (seen.size() < 2) return;
  auto what = resource.text + " was found running on " + seen[0].node.text + " and on " + seen[1].node.text;
  switch (*d->on_twice) {
  case config::twice_policy::keep: return;
  case config::twice_policy::stop:
    return order(t, {command::directive_kind::target_role, resource.text}, what, command::on_twice_owner);
  case config::twice_policy::block:
    return order(t, {command::directive_kind::maintenance, resource.text}, what, command::on_twice_owner);
  case config::twice_policy::restart:
    for (auto& key : seen) t.update(key, [](holder& h) { h.now = failed{}; });
  }
}

} // namespace troupe::cluster::rules
