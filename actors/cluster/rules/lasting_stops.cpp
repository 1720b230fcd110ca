#include "actors/cluster/rules/lasting_stops.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/predecessors.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace lasting_stops {

using command::origin_kind;
using config::role;
using stop = std::optional<directive>;

directive_key key_of(const std::string& subject) {
  return {command::directive_kind::target_role, subject};
}

bool outlasts(const stop& a, const stop& b) {
  if (!a || !b) return a.has_value();
  return b->expires && (!a->expires || *a->expires > *b->expires);
}

stop longer(const stop& a, const stop& b) {
  return outlasts(b, a) ? b : a;
}

// The stop by an operator or a failure policy that holds the resource down longest. `ending` requests do not count.
stop stop_of(const state& s, const resource_name& r, const std::string& group, const std::set<std::string>& ending) {
  stop out;
  for (const auto& subject : {r.text, group}) {
    const auto* found = s.find(key_of(subject));
    if (found == nullptr || ending.contains(subject)) continue;
    for (const auto* claim : claims_of(found->value)) {
      if (claim->origin.kind != origin_kind::operator_request && claim->origin.kind != origin_kind::failure_policy)
        continue;
      if (claim->role != role::stopped) return out; // the member's start overrides the group's stop
      auto copy = *claim;
      copy.other_claims.clear();
      out = longer(out, copy);
    }
  }
  return out;
}

class stop_finder {
public:
  stop_finder(const state& s, const command::config_set& change)
    : s_(s) {
    for (const auto& d : change.restored.directives)
      if (d.kind == command::directive_kind::target_role && d.lifted) ending_.insert(d.subject);
  }

  // If a rename is ambiguous, the resource stays stopped if any candidate was.
  [[nodiscard]] stop of(const predecessor_list& earlier) const {
    auto out = of_all(earlier.by_name);
    for (const auto& candidate : earlier.by_definition) out = longer(out, of_all(candidate));
    return out;
  }

  [[nodiscard]] bool are_stopped(const std::vector<const config::resource*>& all) const {
    return !all.empty() && std::ranges::all_of(all, [&](const config::resource* r) {
      return wanted_role(s_, *r, group_of(s_, r->name)) == role::stopped;
    });
  }

private:
  [[nodiscard]] stop of_all(const std::vector<const config::resource*>& all) const {
    stop shortest;
    for (const auto* r : all) {
      const auto own = stop_of(s_, r->name, group_of(s_, r->name), ending_);
      if (!own) return {};
      if (!shortest || outlasts(shortest, own)) shortest = own;
    }
    return shortest;
  }

  const state& s_;
  std::set<std::string> ending_; // a restore lifts their requests
};

// A renamed group gets one request, so that it reads and ends as before.
void stop_whole_groups(transaction& t, const earlier_stops& stops, std::map<resource_name, directive>& missing) {
  for (const auto& g : t.now().config().value.groups) {
    auto known = g.members;
    std::erase_if(known, [&](const resource_name& r) {
      const auto* own = t.now().find(key_of(r.text));
      return !stops.contains(r) || (own != nullptr && own->value.role != role::stopped); // it overrides the group's
    });
    const auto needs_same = [&](const resource_name& r) {
      return missing.contains(r) && missing.at(r) == missing.at(known.front()) &&
             t.now().find(key_of(r.text)) == nullptr;
    };
    if (known.empty() || t.now().find(key_of(g.name.text)) != nullptr || !std::ranges::all_of(known, needs_same))
      continue;
    const auto claim = missing.at(known.front());
    if (claim.origin.kind != origin_kind::operator_request) continue; // a failure policy stops only single resources
    put_claim(t, key_of(g.name.text), claim.origin, claim);
    for (const auto& r : known) missing.erase(r);
  }
}

} // namespace lasting_stops

earlier_stops find_stops(const state& s, const command::provenance& from, const command::config_set& change) {
  using namespace lasting_stops;
  earlier_stops out;
  const auto& all = s.all<directive_key>();
  const auto first = all.lower_bound(key_of(""));
  if (first == all.end() || first->first.kind != key_of("").kind) return out;
  const stop_finder finder(s, change);
  const auto earlier = predecessors(s.config().value, change.configuration);
  const config::model names(change.configuration);
  for (const auto& r : change.configuration.resources) {
    const auto found = earlier.find(r.name);
    if (found == earlier.end()) continue;
    auto& claim = out[r.name] = finder.of(found->second);
    // Its `target` has kept it stopped, and the start request of its new group would override that.
    if (!claim && r.target == role::stopped && finder.are_stopped(found->second.by_name) &&
        wanted_role(s, r, names.group_of(r.name)) != role::stopped)
      claim = directive{.role = role::stopped, .owner = from.by.user.value_or(from.by.node.text), .note = change.note};
  }
  return out;
}

void keep_stops(transaction& t, const earlier_stops& stops) {
  using namespace lasting_stops;
  if (stops.empty()) return;
  std::map<resource_name, directive> missing;
  for (const auto& [r, before] : stops)
    if (before && outlasts(before, stop_of(t.now(), r, group_of(t.now(), r), {}))) missing.emplace(r, *before);
  stop_whole_groups(t, stops, missing);
  for (const auto& [r, claim] : missing) put_claim(t, key_of(r.text), claim.origin, claim);
}

} // namespace troupe::cluster::rules
