// Order graphs of up to four resources, in every state, with each single change or failure: no action breaks an order,
// and the actions end. The kernel, place(), ready() and lone_stop run; order_judge.hpp judges.
//
// A family below is enumerated completely:
//   - each connected graph of its resources and rules, once for all renumberings, with at most one rule for a pair;
//   - both layouts, unless it names one: all on n1, and spread over n1 and n2;
//   - each combination of its phases, including those that the orders forbid;
//   - each change of changes_for(): the failure, stop, ban, new parameters or removal of one resource; the removal of
//     all; the standby or loss of n1; the removal or reversal of one order or of the group, followed by a standby;
//     and the loss of quorum on n1, alone or after each change of the graph;
//   - in a family for maintenance instead, each change of maintenance_changes_for();
//   - each sequence in which the open actions end and a lost node is fenced. Sequences that reach the same state merge.
// After each step, a new leader must find nothing due that the incremental ready() has missed.
#include "actors/resource/lone_stop.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/testing/order_changes.hpp"
#include "actors/supervisor/testing/order_judge.hpp"
#include "messages/types/random.hpp"

namespace troupe::supervisor::order_check {

struct run {
  ready_test::planned c;
  std::set<command::cell> undisturbed{};
  std::string story{};
};

// All runs of one graph after one change. Each function returns what is wrong, or nothing.
class explorer {
public:
  explorer(const graph& g, const change& one)
    : g_(g)
    , change_(one) {}

  std::string explore(run now) {
    if (!strike(now.c, g_, change_, [&] { now.c.note(); })) return {};
    if (change_.after.rules != g_.rules)
      for (const auto& [key, held] : now.c.s.all<cluster::holder_key>())
        now.undisturbed.insert({key.resource, 0, key.node});
    if (change_.without_quorum) return lose_quorum(now);
    place(now);
    return continue_from(now);
  }
  [[nodiscard]] std::size_t states() const { return finished_.size(); }

private:
  static bool place(run& now) {
    const auto news = scheduler::changed(scheduler::place_cluster(now.c.s).items, now.c.s);
    if (news.empty()) return false;
    REQUIRE(now.c.say(command::assigned{news}) == refusal::none);
    now.c.note();
    return true;
  }

  // n1 knows only its own instances, and none of them is wanted any more.
  std::string lose_quorum(const run& now) {
    resource::node_view view{node_name{hosts[0]}, boot_id{cluster::test::mark(1)}};
    view.take(now.c.s);
    auto all = instances_in(now.c.s, g_);
    for (auto& [here, elsewhere] : all) {
      elsewhere = {};
      here.assigned = here.assigned_promoted = false;
    }
    finished_.insert(key_of(now));
    const auto wrong = stop_alone(now, {view.to_stop_alone(), view.model(), view.ended_orders()}, std::move(all), {});
    return wrong.empty() ? wrong : now.story + wrong;
  }

  [[nodiscard]] std::string stop_alone(const run& now, resource::lone_stop plan, instances all,
                                       std::set<std::size_t> stopping) const {
    const judge sees{g_, change_.after, all, now.undisturbed, false};
    for (const auto& due : plan.next()) {
      const auto r = g_.number_of(due.what.resource);
      if (const auto wrong = sees.objection(action::stop, r, 0); !wrong.empty())
        return fmt::format("; stop {}: {}", g_.name(r), wrong);
      stopping.insert(r);
    }
    if (const auto wrong = stopping.empty() ? sees.objection_at_rest() : ""; !wrong.empty()) return ": " + wrong;
    for (const auto r : stopping) {
      auto [next, left, others] = std::tuple(plan, all, stopping);
      next.ended({resource_name{g_.name(r)}, 0});
      left[r][0] = {};
      others.erase(r);
      if (const auto wrong = stop_alone(now, next, left, others); !wrong.empty())
        return fmt::format("; {} stops{}", g_.name(r), wrong);
    }
    return {};
  }

  [[nodiscard]] judge judge_of(const run& now) const {
    return {g_, change_.after, instances_in(now.c.s, g_), now.undisturbed};
  }

  [[nodiscard]] std::string key_of(const run& now) const {
    std::string out;
    for (const auto& resource : instances_in(now.c.s, g_))
      for (const auto& one : resource) {
        for (const bool flag :
             {one.active, one.promoted, one.healthy, one.outdated, one.online, one.assigned, one.assigned_promoted})
          out += flag ? '1' : '0';
        out += one.open ? name_of(*one.open) : "-";
      }
    for (const auto& [key, held] : now.c.s.all<cluster::holder_key>()) {
      out += std::to_string(held.value.now.index());
      out += now.undisturbed.contains({key.resource, 0, key.node}) ? 'u' : 'd';
      out += held.value.open && held.value.open->withdrawn ? 'w' : ' ';
    }
    for (const auto& [key, past] : now.c.s.all<cluster::failure_key>())
      out += key.resource.text + key.node.text + std::to_string(past.value.failed_starts);
    for (const auto* n : hosts) out += std::to_string(now.c.node(n).here.index());
    return out;
  }

  std::string commit(run& now, const step& due) const {
    const auto* act = std::get_if<command::act>(&due.what);
    const auto r = g_.number_of(due.at.resource);
    const auto objection = act ? judge_of(now).objection(act->action, r, due.at.node.text == hosts[0] ? 0 : 1) : "";
    const auto answer = now.c.say(due.what);
    now.c.note();
    if (answer == refusal::stale_if) return now.c.ready.again(due.at.resource), "";
    now.story +=
        fmt::format("; {} {} on {}", act ? name_of(act->action) : "withdraw", due.at.resource.text, due.at.node.text);
    now.undisturbed.erase(due.at);
    return answer == refusal::none ? objection : std::string(name_of(answer));
  }

  std::string commit_due_actions(run& now) const {
    for (bool any = true; std::exchange(any, false);)
      for (const auto& advised : now.c.ready.take(now.c.s))
        for (const auto& due : advised.steps) {
          any = true;
          if (auto wrong = commit(now, due); !wrong.empty()) return wrong;
        }
    return {};
  }

  static std::string missed_action(const run& now) {
    readiness new_leader;
    new_leader.begin(now.c.s);
    for (const auto& advised : new_leader.take(now.c.s))
      if (!advised.steps.empty()) return "only a new leader finds an action for " + advised.resource.text;
    return {};
  }

  static void fence(run& now, const char* n) {
    if (cluster::acting_session(now.c.s, node_name{n})) now.c.tell(&script::lose, n);
    REQUIRE(now.c.tell(&script::attempt, n, "n3") == refusal::none);
    REQUIRE(now.c.tell(&script::prove, n, "n3") == refusal::none);
    now.story += fmt::format("; {} is fenced", n);
    place(now);
  }

  static std::vector<run> next_runs(const run& now) {
    std::vector<run> out;
    for (const auto& [key, held] : now.c.s.all<cluster::holder_key>()) {
      if (!held.value.open || !cluster::acting_session(now.c.s, key.node)) continue;
      auto& next = out.emplace_back(now);
      next.c.end(key.resource.text.c_str(), key.node.text.c_str());
      next.undisturbed.erase({key.resource, 0, key.node});
      next.story += fmt::format("; {} on {} ends", key.resource.text, key.node.text);
    }
    for (const auto* n : hosts)
      if (cluster::needs_proof(now.c.s, node_name{n})) fence(out.emplace_back(now), n);
    return out;
  }

  std::string continue_from(run& now) {
    const auto told = [&](const std::string& wrong) { return wrong.empty() ? wrong : now.story + ": " + wrong; };
    if (auto wrong = commit_due_actions(now); !wrong.empty()) return told(wrong);
    const auto key = key_of(now);
    if (finished_.contains(key)) return {};
    if (!open_.insert(key).second) return told("the actions never end");
    if (auto wrong = missed_action(now); !wrong.empty()) return told(wrong);
    auto next = next_runs(now);
    if (next.empty() && place(now)) next.push_back(now);
    if (auto wrong = next.empty() ? judge_of(now).objection_at_rest() : ""; !wrong.empty()) return told(wrong);
    for (auto& one : next)
      if (auto wrong = continue_from(one); !wrong.empty()) return wrong;
    finished_.insert(open_.extract(key));
    return {};
  }

  const graph& g_;
  const change& change_;
  std::set<std::string> open_, finished_; // states on the current path, and those whose runs are all judged
};

struct family {
  std::size_t size;
  std::vector<kind> kinds;
  std::vector<rule> rules;
  bool only_chains;
  std::vector<phase> phases; // `promoted` counts only for a promotable resource
  std::vector<bool> spread{false, true};
  std::vector<change> (*changes)(const graph&) = changes_for;
};

// The cluster in each combination of phases. Its readiness has examined everything, and nothing is committed yet.
std::vector<run> beginnings(const graph& g, const std::vector<phase>& phases) {
  static constexpr std::array names{"stopped", "running", "starting", "stopping", "failed", "promoted"};
  ready_test::planned assigned(configuration_of(g));
  REQUIRE(assigned.say(command::assigned{scheduler::place_cluster(assigned.s).items}) == refusal::none);
  std::vector<run> out;
  for_each_number(g.kinds.size(), phases.size(), [&](const auto& digits) {
    std::vector<phase> chosen;
    std::string story;
    for (std::size_t r = 0; r < digits.size(); ++r) {
      chosen.push_back(phases[digits[r]]);
      if (chosen[r] == phase::promoted && g.kinds[r] != kind::promotable) return;
      story += fmt::format("; {} is {}", g.name(r), names.at(static_cast<std::size_t>(chosen[r])));
    }
    auto& one = out.emplace_back(run{assigned, {}, story});
    enter(one.c, g, chosen);
    one.c.ready.begin(one.c.s);
    for (const auto& advised : one.c.ready.take(one.c.s))
      if (!advised.steps.empty()) one.c.ready.again(advised.resource);
  });
  return out;
}

// Returns the number of states. `is_chosen()` decides on each change.
template <class Chosen>
std::size_t check_graph(const graph& g, const family& f, Chosen is_chosen) {
  auto changes = f.changes(g);
  std::erase_if(changes, [&](const change&) { return !is_chosen(); });
  if (changes.empty()) return 0;
  const auto all = beginnings(g, f.phases);
  std::size_t states = 0;
  for (const auto& one : changes) {
    explorer runs(g, one);
    std::string wrong;
    for (auto begin = all.begin(); begin != all.end() && wrong.empty(); ++begin) wrong = runs.explore(*begin);
    CHECK_MESSAGE(wrong.empty(), text_of(g), " ", one.text, wrong);
    states += runs.states();
  }
  return states;
}

template <class Chosen>
std::size_t check_family(const family& f, Chosen is_chosen) {
  std::size_t states = 0;
  for (auto g : all_graphs(f.size, f.kinds, f.rules, f.only_chains))
    for (const bool spread : f.spread) {
      g.spread = spread;
      states += check_graph(g, f, is_chosen);
    }
  return states;
}

std::vector<family> families() {
  using enum phase;
  const rule mandatory{0, 1}, group{0, 1, tie::group}, optional{0, 1, tie::optional}, one_way{0, 1, tie::one_way},
      stops_with{0, 1, tie::stops_only}, stops_against{1, 0, tie::stops_only},
      after_promotion{0, 1, tie::mandatory, true}, before_promotion{0, 1, tie::mandatory, false, true},
      promotions{0, 1, tie::mandatory, true, true}, alternative{0, 1, tie::alternative};
  const std::vector only_plain{kind::plain}, all_kinds{kind::plain, kind::clone, kind::promotable},
      loose{kind::plain, kind::loose_clone}, clones{kind::plain, kind::clone, kind::loose_clone};
  return {
      {2,
       all_kinds,
       {mandatory, group, optional, one_way, stops_with, after_promotion, before_promotion, promotions},
       false,
       {stopped, running, starting, stopping, failed, promoted}},
      {3, only_plain, {mandatory, group}, false, {stopped, running, starting, stopping}},
      {3, only_plain, {mandatory, optional, stops_with, stops_against}, false, {stopped, running}},
      {3,
       all_kinds,
       {mandatory, group, after_promotion, before_promotion},
       true,
       {stopped, running, promoted},
       {false}},
      {4, only_plain, {mandatory}, false, {stopped, running}},
      {4, only_plain, {mandatory, group}, true, {stopped, running}},
      {2, clones, {mandatory, optional}, false, {stopped, running, starting, stopping, failed}},
      {3, loose, {mandatory}, true, {stopped, running}},
      {3, loose, {alternative}, false, {stopped, running, stopping}},
      {4, only_plain, {alternative}, false, {stopped, running}},
      {2,
       clones,
       {mandatory, group, optional, one_way},
       false,
       {stopped, running, starting, failed},
       {false, true},
       maintenance_changes_for},
      {3,
       only_plain,
       {mandatory, group, optional, alternative},
       false,
       {stopped, running},
       {false, true},
       maintenance_changes_for},
      {3, clones, {mandatory, group}, true, {stopped, running}, {false, true}, maintenance_changes_for},
  };
}

TEST_CASE("all orders: the enumeration has each connected acyclic graph once") {
  const auto count = [](std::size_t size) { return all_graphs(size, {kind::plain}, {{0, 1}}, false).size(); };
  CHECK(std::vector{count(2), count(3), count(4)} == std::vector<std::size_t>{1, 4, 24});
}

TEST_CASE("all orders: a sample") {
  random_source random{1};
  for (const auto& f : families()) CHECK(check_family(f, [&] { return random.below(40) == 0; }) > 0);
}

TEST_CASE("all orders: every graph, state and change" * doctest::test_suite("slow")) {
  for (const auto& f : families()) CHECK(check_family(f, [] { return true; }) > 0);
}

} // namespace troupe::supervisor::order_check
