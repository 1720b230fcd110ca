#include "actors/supervisor/actions/outlook.hpp"

#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

// A start or promotion that has failed there may be tried for ever.
static bool is_retry(const cluster::state& s, const step& one) {
  const auto* act = std::get_if<command::act>(&one.what);
  const auto* past = s.find(cluster::failure_key{one.at.resource, one.at.node});
  if (act == nullptr || past == nullptr) return false;
  return (act->action == config::action::start && past->value.failed_starts > 0) ||
         (act->action == config::action::promote && past->value.failed_promotes > 0);
}

static void add_wait(situation& sees, const wait& w, bool for_dependents, outlook& to) {
  bool under_way = w.why == hold::act_open && cluster::acting_session(sees.state(), w.at.node);
  bool looks =
      w.why == hold::not_probed && cluster::acting_session(sees.state(), w.other.empty() ? w.at.node : w.other);
  to.moves = to.moves || under_way || looks;
  if (!w.resource.empty()) to.awaits.push_back({w.resource, for_dependents ? std::optional(w.at) : std::nullopt});
  if (w.why == hold::predecessor)
    for (const auto& e : sees.known().predecessors(w.at.resource))
      if (e.choice != 0) to.awaits.push_back({e.other}); // any of them may be the one that is missing
  if (w.why == hold::turn)
    for (const auto& part : *sees.known().in_turn(w.at.resource)) to.awaits.push_back({part});
}

outlook outlook_of(situation& sees, const advice& due, const std::optional<wait>& passage,
                   const std::optional<command::cell>& migrant) {
  outlook out;
  out.moves = !std::ranges::all_of(due.steps, [&](const step& one) { return is_retry(sees.state(), one); });
  for (const auto& w : due.waits) add_wait(sees, w, w.why == hold::ordered_stop, out);
  if (passage) add_wait(sees, *passage, false, out);
  out.may_give_up = migrant.has_value();
  if (migrant) out.obstructs = sees.obstructed_by(*migrant);
  return out;
}

} // namespace troupe::supervisor
