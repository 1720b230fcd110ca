#include "tools/sim/requests/console_users.hpp"

#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/requests/typing_mistakes.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/drawn_keys.hpp"

#include <algorithm>

namespace troupe::sim {

namespace user_detail {

using namespace std::chrono_literals;

constexpr duration settles_within = 60s; // of the unattended phase
constexpr int max_removal_attempts = 3;
constexpr duration removal_pause = 15s;

template <class Command>
const Command* ordered_in(const console::request& r) {
  const auto* order = std::get_if<console::order>(&r);
  return order == nullptr ? nullptr : std::get_if<Command>(&order->what);
}

std::uint64_t draw_weight(const console::request& kind, random_source& random) {
  if (needs_operations(kind)) return 0;                              // see operation_users
  if (ordered_in<command::node_removal>(kind) != nullptr) return 0;  // only as an assurance
  if (ordered_in<command::loss_accepted>(kind) != nullptr) return 0; // only in the draw `by-position`
  const auto* directive = ordered_in<command::directive>(kind);
  const bool stops_nodes = std::holds_alternative<console::leave>(kind) ||
                           std::holds_alternative<console::fence>(kind) ||
                           (directive != nullptr && directive->kind == command::directive_kind::shutdown);
  if (stops_nodes) return one_in(random, 4) ? 1 : 0;
  return random.below(2) *
         (1 + random.below(directive != nullptr || ordered_in<command::config_set>(kind) != nullptr ? 4 : 1));
}

} // namespace user_detail

using namespace std::chrono_literals;

console_users::console_users(workplace at, instant works_from, const draws& drawn)
  : at_(std::move(at))
  , random_(at_.k.random_for("console users"))
  , longest_pause_(time_between(random_, 4s, 30s))
  , prefers_operations_(drawn.has("operations-in-faults"))
  , prefers_removal_(drawn.has("node-removal"))
  , prefers_costs_(drawn.has("request-costs")) {
  for (const auto& kind : request_kinds()) kinds_.insert(kinds_.end(), user_detail::draw_weight(kind, random_), &kind);
  auto& k = at_.k;
  k.after(5s, k.world(), [this] { monitor(); });
  if (drawn.has("agent-questions")) k.after(5s, k.world(), [this] { ask_as_agent(); });
  k.at(works_from + 10s, k.world(), [this] { work(); });
  if (auto random = k.random_for("typing mistakes"); one_in(random, 4))
    k.at(works_from + time_between(random, 10s, 40s), k.world(), [this] { make_typing_mistake(); });
  if (at_.plan.unattended_for > user_detail::settles_within)
    k.at(at_.plan.unattended_from() + user_detail::settles_within, k.world(), [this] { test_an_assurance(); });
  k.at(instant{at_.plan.faults_for}, k.world(), [this] { undo_changes(); });
}

void console_users::applied(const node::applied_command& what) {
  if (what.after == nullptr || what.index <= log_.index()) return;
  log_.follow(at_.k.now(), *what.after);
  nodes_.applied(what);
}

void console_users::monitor() {
  at_.ask({at_.k.find(pick(random_, at_.plan.machines)), console::ask_status{}}, {});
  at_.k.after(time_between(random_, 1s, 5s), at_.k.world(), [this] { monitor(); });
}

void console_users::ask_as_agent() {
  auto& random = agent_random_;
  const bool names_one = !log_.empty() && !log_.config().resources.empty() && one_in(random, 2);
  const auto id = names_one ? pick(random, log_.config().resources).name.text : std::string{};
  const std::vector<console::request> questions{
      console::ask_status{.scope = console::status_scope::nodes},
      console::ask_status{.scope = console::status_scope::records, .resource = id}, console::ask_config{.resource = id},
      console::ask_history{.only_fencing = true}};
  at_.ask({at_.k.find(pick(random, at_.plan.machines)), pick(random, questions)}, {});
  at_.k.after(time_between(random, 1s, 5s), at_.k.world(), [this] { ask_as_agent(); });
}

void console_users::work() {
  if (at_.k.now() >= at_.plan.unattended_from() || kinds_.empty()) return;
  if (!log_.empty() && !log_.config().resources.empty()) {
    const auto& kind = *pick(random_, kinds_);
    send(kind);
    if (one_in(random_, 3)) send(one_in(random_, 2) ? kind : *pick(random_, kinds_)); // the second operator
  }
  at_.k.after(time_between(random_, 100ms, longest_pause_), at_.k.world(), [this] { work(); });
}

void console_users::send(const console::request& kind) {
  const auto where = any_member();
  auto request = draw_request(kind, log_, at_.k.hardware(where).name, random_);
  if (const auto* removal = user_detail::ordered_in<command::node_removal>(request))
    return nodes_.remove(where, removal->node);
  if (request == console::request{console::leave{true}}) return nodes_.leave(where);
  console_call call{where, std::move(request), one_in(random_, 8) ? ordinary_user : root_user};
  const auto* question = std::get_if<console::ask_node>(&call.what);
  constexpr int max_check_polls = 8;
  if (question != nullptr && question->what == console::about::check) return poll_check(call, max_check_polls);
  at_.ask(std::move(call), {});
}

// Like `troupe drill`, it repeats the question until the answer is complete.
void console_users::poll_check(const console_call& call, int tries_left) {
  at_.ask(call, [this, tries_left](const exchange& done) {
    const auto* facts = std::get_if<console::node_facts>(&done.answer);
    if (facts == nullptr || !facts->check_pending || tries_left == 1) return;
    auto again = std::make_shared<console_call>(done.call); // a task has no room for a request
    at_.k.after(500ms, at_.k.world(), [this, again, tries_left] { poll_check(*again, tries_left - 1); });
  });
}

void console_users::make_typing_mistake() {
  if (log_.empty() || at_.k.now() >= at_.plan.unattended_from()) return;
  auto random = at_.k.random_for("mistyped sections");
  command::config_set change{log_.config_version(), with_typing_mistake(log_.config(), random)};
  at_.ask({at_.k.find(pick(random, at_.plan.machines)), console::order{std::move(change)}}, {});
}

void console_users::test_an_assurance() {
  if (log_.empty() || log_.config().resources.empty()) return;
  if (prefers_removal_ && operations_.are_available()) return remove_a_node(user_detail::max_removal_attempts);
  if (prefers_costs_) return test_a_cost();
  at_.ask({any_member(), console::ask_status{.with_survival = true}}, [this](const exchange& done) {
    const auto* status = std::get_if<console::node_status>(&done.answer);
    const bool promises = status != nullptr && status->cluster && status->cluster->survives &&
                          status->cluster->survives->tolerated_losses > 0;
    if (prefers_operations_ && operations_.are_available()) return operations_.play_any();
    if (promises && !one_in(random_, 4)) return cause_promised_loss(*status);
    test_a_request();
  });
}

void console_users::test_a_request() {
  const auto choice = random_.below(5);
  if (choice > 2) return operations_.play_any();
  const std::array<operations::request, 3> kinds{operations::leave{}, operations::remove_node{}, operations::restart{}};
  if (!operations_.uses_plain_request()) return operations_.play(kinds.at(choice));
  for (auto left = 1 + random_.below(2); left > 0; --left) {
    if (choice == 0) nodes_.leave(any_member());
    if (choice == 1) send(console::order{command::node_removal{}});
    if (choice == 2) send(console::order{command::directive{command::directive_kind::restart}});
  }
}

// Half of the cases are fence tests. Half of those fail, and may then be cancelled.
void console_users::test_a_cost() {
  using enum command::directive_kind;
  static constexpr std::array kinds{standby, standby, ban, move, target_role};
  const auto where = any_member();
  if (one_in(random_, 2)) {
    const console::order kind{command::directive{pick(random_, kinds)}};
    return at_.ask({where, draw_request(kind, log_, at_.k.hardware(where).name, random_)}, {});
  }
  const auto target = at_.k.hardware(any_member()).name;
  const bool fails = one_in(random_, 2);
  if (fails) at_.strike(30s, faults::fence_fails{{target}});
  at_.ask({where, console::fence{target, {}, "test"}}, {});
  if (fails && one_in(random_, 2))
    at_.k.after(time_between(random_, 1s, 10s), at_.k.world(), [this, where, subject = target.text] {
      at_.ask({where, console::order{command::directive{fence, subject, true}}}, {});
    });
}

// A lasting fault or a request of an operator often rules out the first node that is drawn.
void console_users::remove_a_node(int attempts_left) {
  if (attempts_left == 0 || log_.config().nodes.size() < at_.plan.machines.size() ||
      at_.k.now() >= instant{at_.plan.faults_for})
    return;
  if (operations_.uses_plain_request()) return send(console::order{command::node_removal{}});
  operations_.play(operations::remove_node{});
  at_.k.after(user_detail::removal_pause, at_.k.world(), [this, attempts_left] { remove_a_node(attempts_left - 1); });
}

void console_users::cause_promised_loss(const console::node_status& status) {
  std::set<node_name> lost;
  for (auto left = status.cluster->survives->tolerated_losses; left > 0; --left)
    lost.insert(one_in(random_, 2) && !status.replica.leader.empty() ? status.replica.leader
                                                                     : at_.k.hardware(any_member()).name);
  const auto now = at_.k.now().time_since_epoch();
  if (now >= at_.plan.faults_for) return;
  for (const auto& node : lost) at_.inject({now, at_.plan.faults_for - now, faults::power_loss{node, true}});
}

// The class `operators` lifts the directives.
void console_users::undo_changes() {
  at_.k.after(2s, at_.k.world(), [this] { undo_changes(); });
  if (log_.empty() || operations_.cancel_all() || nodes_.restore(any_member(), random_)) return;
  auto order = [&](command::body what) { at_.ask({any_member(), console::order{std::move(what)}}, {}); };
  if (auto next = without_obstacles(log_.config()); next != log_.config())
    order(command::config_set{log_.config_version(), std::move(next)});
  for (const auto& t : log_.config().tickets)
    if (const auto* held = log_.find(cluster::ticket_key{t.name});
        held == nullptr || held->state != command::ticket_state::granted)
      order(command::ticket_set{t.name, command::ticket_state::granted});
  for (const auto& [key, value] : log_.all<cluster::attribute_key>())
    if (key.name == health_attribute) order(command::attributes{{{key.node, key.lasts, key.name}}});
  for (auto left = log_.all<cluster::evacuation_key>().size(); left > 0; --left)
    send(console::order{command::evacuation{}});
}

} // namespace troupe::sim
