// Clones that are `ordered`: their instances start one after the other, by the names of their nodes, are promoted so, and
// stop in the inverse order. Of several that are to be promoted each may need one that is already: Galera's get their data
// from a donor, which serves one at a time. Of a cloned group an instance is all of its members on a node. So it is with the peer, whose instances
// have numbers; as there, all stop before the first one starts anew.
//
// Whose turn it is, is the first one that starts or could start now, with nothing but its turn to wait for. So whoever
// waits does it for something that happens: no circle can arise, and who waits for anything else, was lost, or pauses
// after failures is passed over. Rejected: orders between the instances, as between resources. Each would hang on all
// before it, and on what these wait for.
#include "actors/cluster/readiness.hpp"
#include "actors/supervisor/actions/pacing.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

using config::action;

// Its next start is not to be before a while after the last failure.
bool situation::pauses(const resource_name& r, const node_name& n) const {
  auto* past = s_.find(cluster::failure_key{r, n});
  return past && s_.now() < past->value.last + cluster::restart_pause(past->value.in_a_row());
}

// It is being stopped, or could be at once; promoted ones are demoted for that.
bool situation::goes_now(const resource_name& r, const node_name& n) {
  auto* h = holder(r, n);
  if (!h || stays(r, n) || !managed(r, n) || node_waits({r, 0, n})) return false;
  if (h->open) return h->open->action != action::start;
  bool stuck = std::holds_alternative<cluster::stop_failed>(h->now) && failures(r, n) > 0;
  return !stuck && !stop_waits(r, n, false);
}

// It could be started at once, or will be when it has stopped for that.
bool situation::comes_now(const resource_name& r, const node_name& n) {
  if (!place(r, n) || !managed(r, n) || pauses(r, n)) return false;
  return holder(r, n) ? goes_now(r, n) : !start_waits(r, n);
}

// It could be promoted at once.
bool situation::rises_now(const resource_name& r, const node_name& n) {
  auto* h = holder(r, n);
  auto* p = place(r, n);
  bool wanted = h && p && p->role == config::role::promoted && h->role != config::role::promoted && !h->open;
  return wanted && managed(r, n) && stays(r, n) && !pauses(r, n) && !promote_waits(r, n);
}

const situation::turn& situation::turn_of(const std::vector<resource_name>& instance) {
  auto [at, fresh] = turns_.try_emplace(instance.front());
  if (!fresh) return at->second;
  std::set<node_name> nodes;
  for (auto& r : instance) {
    for (auto& p : places(r)) nodes.insert(p.node);
    for (auto& n : held_on(r)) nodes.insert(n);
  }
  auto first = [&](auto from, auto to, auto is) {
    auto any = [&](const node_name& n) {
      return std::any_of(instance.begin(), instance.end(), [&](auto& r) { return is(r, n); });
    };
    auto found = std::find_if(from, to, any);
    return found == to ? node_name{} : *found;
  };
  auto under_way = [&](action what) {
    return [this, what](auto& r, auto& n) {
      auto* h = holder(r, n);
      return h && cluster::unfinished_action(*h) == what && cluster::acting_session(s_, n);
    };
  };
  turn next{first(nodes.begin(), nodes.end(), under_way(action::start)),
            first(nodes.rbegin(), nodes.rend(), under_way(action::stop)),
            first(nodes.begin(), nodes.end(), under_way(action::promote))};
  if (next.starts.empty())
    next.starts = first(nodes.begin(), nodes.end(), [&](auto& r, auto& n) { return comes_now(r, n); });
  if (next.stops.empty())
    next.stops = first(nodes.rbegin(), nodes.rend(), [&](auto& r, auto& n) { return goes_now(r, n); });
  if (next.promotes.empty())
    next.promotes = first(nodes.begin(), nodes.end(), [&](auto& r, auto& n) { return rises_now(r, n); });
  return at->second = next;
}

std::optional<wait> situation::turn_waits(const command::cell& at, action what) {
  auto* instance = known_.in_turn(at.resource);
  if (!instance) return std::nullopt;
  auto& next = turn_of(*instance);
  auto& whose = what == action::stop ? next.stops : what == action::promote ? next.promotes : next.starts;
  if (whose.empty() || whose == at.node) return std::nullopt;
  return wait{at, hold::turn, {}, whose};
}

// Before a promotion: whoever starts later may have the better data. Who has failed to start is not waited for.
std::optional<wait> situation::later_one_waits(const command::cell& at) {
  if (!known_.in_turn(at.resource)) return std::nullopt;
  for (auto& p : places(at.resource)) {
    auto* h = holder(at.resource, p.node);
    bool starts = h && cluster::unfinished_action(*h) == action::start;
    if (failures(at.resource, p.node) == 0 && (starts || comes_now(at.resource, p.node)))
      return wait{at, hold::turn, {}, p.node};
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
