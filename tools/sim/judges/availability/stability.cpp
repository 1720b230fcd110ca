// I12: the plan of the state in which some of a plan has been carried out is the rest of it. So nothing that the
// cluster does makes it want something else, and it comes to rest. Judged on states that a run comes through, every so
// often: a plan costs more than all else that happens in a moment. Which part is carried out follows from the index.
//
// What a plan cannot foresee is no part of this: a service that fails, an operator, nodes that shoot each other, of
// which a plan lets both hit; a node that could not be fenced, which may be of use again before the next attempt; and
// which instance of a clone is up first, while others are: what needs one may go there. Nor is a guest that
// is about to boot or to fall silent: only the plan that has started or stopped its machine knows that it will.
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/scheduler/native/companions.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace troupe::sim {

namespace {

constexpr std::uint64_t judged_every = 64; // commands
constexpr std::uint64_t stride = 16; // so that which part is carried out varies

using step = std::tuple<supervisor::step_kind, resource_name, node_name, supervisor::step_action, std::string>;

// Which waves they are in is no matter: a wave that is half done is two.
std::vector<step> steps_from(const supervisor::plan& p, std::size_t first) {
  std::vector<step> all;
  for (auto at = first; at < p.steps.size(); ++at) {
    auto& s = p.steps[at];
    all.emplace_back(s.kind, s.resource, s.node, s.action, s.text);
  }
  std::sort(all.begin(), all.end());
  return all;
}

std::string text_of_difference(const std::vector<step>& all, const std::vector<step>& others) {
  std::vector<step> only;
  std::set_difference(all.begin(), all.end(), others.begin(), others.end(), std::back_inserter(only));
  std::string out;
  for (auto& each : only) out += (out.empty() ? "" : ", ") + std::get<std::string>(each);
  return out.empty() ? "nothing" : out;
}

std::string text_of(const supervisor::plan& p) {
  std::string out;
  for (auto& each : p.steps) out += (out.empty() ? "" : "; ") + each.text;
  return out;
}

class stability_observer final : public log_observer {
  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (newest().value % judged_every != 0 || fencing_is_open(after)) return;
    auto self = somebody(after);
    if (!self) return;
    auto whole = supervisor::make_plan(after, {}, *self);
    if (whole.cut || whole.steps.empty()) return;
    supervisor::plan_question some;
    some.steps = 1 + newest().value / stride % whole.steps.size();
    auto part = supervisor::make_plan(after, some, *self);
    if (comes_up_one_by_one(after) || comes_up_one_by_one(part.after)) return;
    if (mends_a_failure(whole, after) || opens_a_node(whole, after)) return;
    if (guest_lags(after) || guest_lags(part.after)) return;
    auto then = supervisor::make_plan(part.after, {}, *self);
    auto expected = steps_from(whole, part.steps.size()), planned = steps_from(then, 0);
    count_case();
    if (planned == expected) return;
    report(at, "I12",
           fmt::format("after {} of {} steps of the plan at index {} the plan is another: no longer {}; but now {}. "
                       "It was: {}",
                       part.steps.size(), whole.steps.size(), newest().value, text_of_difference(expected, planned),
                       text_of_difference(planned, expected), text_of(whole)));
  }

  static bool fencing_is_open(const cluster::state& s) {
    using end = cluster::attempt::end;
    auto ended = [&](const node_name& n) {
      auto* a = s.find(cluster::attempt_key{n});
      return a ? a->value.ended : end::proved;
    };
    auto& all = s.all<cluster::attempt_key>();
    return std::any_of(all.begin(), all.end(), [&](auto& a) {
      auto how = ended(a.first.target);
      bool in_vain = how == end::failed || how == end::executor_lost;
      return in_vain || (how == end::open && ended(a.second.value.executor) == end::open);
    });
  }

  static bool comes_up_one_by_one(const cluster::state& s) {
    auto& c = s.config().value;
    auto is_up = [&](const scheduler::companions::one& need, const command::placement& p) {
      auto* m = cluster::member_of(s, p.node);
      auto* h = m ? s.find(cluster::holder_key{c.resources[need.resource].name, p.ordinal, p.node, m->boot}) : nullptr;
      auto* runs = h ? std::get_if<cluster::running>(&h->value.now) : nullptr;
      return runs && runs->healthy && (!need.promoted || h->value.role == config::role::promoted);
    };
    for (auto& follower : scheduler::followers_of_clones(c))
      for (auto& need : follower.needs) {
        auto* assigned = s.find(cluster::assignment_key{c.resources[need.resource].name});
        if (!assigned) continue;
        auto& places = assigned->value.places;
        auto up = std::ranges::count_if(places, [&](auto& p) { return is_up(need, p); });
        if (up > 0 && static_cast<std::size_t>(up) < places.size()) return true;
      }
    return false;
  }

  // The same on the way: one more instance comes up, and who needs one has another node to choose from.
  static bool opens_a_node(const supervisor::plan& p, const cluster::state& s) {
    auto& c = s.config().value;
    for (auto& follower : scheduler::followers_of_clones(c))
      for (auto& need : follower.needs) {
        auto& clone = c.resources[need.resource].name;
        auto rises = [&](auto& one) {
          return one.kind == supervisor::step_kind::act && one.resource == clone &&
                 one.action == (need.promoted ? supervisor::step_action::promote : supervisor::step_action::start);
        };
        auto there = cluster::may_be_active(s, clone);
        if ((need.promoted ? there.promoted : there.active) > 0 && std::ranges::any_of(p.steps, rises)) return true;
      }
    return false;
  }

  // A start that succeeds where some have failed makes that node as good as others again.
  static bool mends_a_failure(const supervisor::plan& p, const cluster::state& s) {
    return std::ranges::any_of(p.steps, [&](auto& one) {
      auto* past = s.find(cluster::failure_key{one.resource, one.node});
      return past && past->value.failed_starts > 0 &&
             (one.action == supervisor::step_action::start || one.action == supervisor::step_action::migrate_from);
    });
  }

  static bool guest_lags(const cluster::state& s) {
    return std::ranges::any_of(s.config().value.nodes, [&](auto& n) {
      auto& m = *cluster::member_of(s, n.name);
      return !n.runs_in.empty() && (cluster::machine_is_off(s, n.name) ? cluster::is_present(m) : cluster::is_away(m));
    });
  }

  static std::optional<node_name> somebody(const cluster::state& s) {
    for (auto& [key, member] : s.all<cluster::member_key>())
      if (cluster::acting_session(s, key.node)) return key.node;
    return std::nullopt;
  }
};

} // namespace

std::unique_ptr<observer> stability() {
  return std::make_unique<stability_observer>();
}

} // namespace troupe::sim
