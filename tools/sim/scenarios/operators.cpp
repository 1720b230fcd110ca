#include "tools/sim/scenarios/operators.hpp"

#include "actors/env/caf.hpp"
#include "messages/promotion.hpp"
#include "tools/sim/machines/daemon.hpp"
#include "tools/sim/scenarios/wrong_plans.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

using command::directive_kind;

operators::operators(view sees, config::cluster configuration)
  : sees_(std::move(sees))
  , configuration_(std::move(configuration))
  , random_(sees_.k.random_for("operators"))
  , scores_(sees_.k.random_for("scores"))
  , ballots_(sees_.k.random_for("ballots"))
  , wrong_ones_(sees_.k.random_for("wrong plans"))
  , spans_(sees_.k.random_for("spans"))
  , longest_pause_ms_(random_.below(2) == 0 ? 1500 : 200)
  , falls_silent_(spans_.below(2) == 0)
  , lanes_(random_.below(4) == 0 ? UINT64_MAX : 16)
  , cleans_seldom_(sees_.may_leave_failures && random_.below(2) == 0)
  , lasting_(sees_.may_last && random_.below(2) == 0)
  , patience_(random_.below(2) == 0 ? std::optional<duration>(std::chrono::seconds{2}) : std::nullopt)
  , disruptive_(random_.below(3) == 0 ? 0 : 1 + random_.below(6)) {}

// Constant requests hide a cluster that does not act by itself, so most of these runs have fewer.
void operators::use_console(console_access console) {
  console_ = std::move(console);
  if (random_.below(3) != 0) longest_pause_ms_ *= 4;
}

void operators::begin() {
  sees_.k.after(forming_begins, sees_.k.world(), [this] { form(); });
}

void operators::applied(const node::applied_command& what) {
  if (!what.after || what.index <= newest_) return;
  newest_ = what.index;
  auto& s = *what.after;
  if (auto at = s.version_of(cluster::configuration_key{}); at != configured_at_) {
    configured_at_ = at;
    configuration_ = s.config().value;
  }
  directives_.clear();
  // Who leaves puts its standby again as often as somebody lifts it: nobody goes on doing that.
  bool calm = sees_.k.now() >= sees_.calm_from;
  for (auto& [key, found] : s.all<cluster::directive_key>())
    if (!calm || found.value.origin.kind != command::origin_kind::node_shutdown) directives_.push_back(key);
  for (auto& [key, found] : s.all<cluster::member_key>()) members_[key.node] = found.value;
  failures_ = !s.all<cluster::failure_key>().empty();
  if (sees_.plan_wrongly && newest_.value % wrong_plan_every == 0) wrong_plan_ = wrong_plan(s, wrong_ones_);
}

machine_index operators::somebody() {
  const machine_index drawn{static_cast<std::uint32_t>(random_.below(sees_.k.machine_count()))};
  const auto is_drawn = [&](const config::node& n) { return sees_.k.find(n.name) == drawn; };
  // A removed node answers nothing, so it cannot show that the cluster makes progress.
  if (sees_.k.now() < sees_.calm_from || std::ranges::any_of(configuration_.nodes, is_drawn)) return drawn;
  return sees_.k.find(configuration_.nodes.front().name);
}

// Again and again, at one console after the other, until one says that the cluster is formed.
void operators::form() {
  if (formed_) return;
  auto where = somebody();
  if (configuration_.nodes.size() == 1) where = sees_.k.find(configuration_.nodes.front().name);
  if (console_) {
    console_({where, console::init{configuration_}}, [this](const exchange& done) {
      bool exists = std::holds_alternative<console::formed>(done.answer) || newest_ != log_index{};
      if (exists && !std::exchange(formed_, true)) speak();
    });
  } else if (auto root = sees_.root_of(where)) {
    auto ask = [this](caf::event_based_actor* self, const caf::actor& root_of_node) {
      self->request(root_of_node, caf::infinite, node::init_cluster{configuration_})
          .then(
              [this](const node::formed_cluster&) {
                if (!std::exchange(formed_, true)) speak();
              },
              [this](const caf::error&) { // or that it is there already: the first answer went with its machine
                if (newest_ != log_index{} && !std::exchange(formed_, true)) speak();
              });
    };
    root->home_system().spawn(ask, root);
  }
  sees_.k.after(forming_again, sees_.k.world(), [this] { form(); });
}

void operators::speak() {
  if (away_from_ <= sees_.k.now() && sees_.k.now() < away_until_)
    return void(sees_.k.at(away_until_, sees_.k.world(), [this] { speak(); }));
  bool calm = sees_.k.now() >= sees_.calm_from;
  if (calm || random_.below(32) == 0) switch_on();
  if (calm)
    calm_down();
  else if (sees_.k.now() < changes_from_)
    note_something();
  else
    say_something(), say_score(), say_who_votes(), work_by_hand();
  if (auto wrong = std::exchange(wrong_plan_, std::nullopt)) say(somebody(), std::move(*wrong));
  duration pause = std::chrono::milliseconds{static_cast<std::int64_t>(20 + random_.below(longest_pause_ms_))};
  if (sees_.k.now() < changes_from_) pause += std::chrono::seconds{1};
  if (calm && console_ && !directives_.empty()) pause = std::min<duration>(pause, std::chrono::seconds{1});
  // Who speaks all the time wakes whoever has overslept.
  if (calm && falls_silent_ && directives_.empty()) pause = speak_at_peace;
  sees_.k.after(sees_.seldom ? speak_seldom : pause, sees_.k.world(), [this] { speak(); });
}

// What a device has switched off and was not told to switch on again, or could not be told: at once where the cluster
// says that it is down. A majority that was shot, or lost with its disks, says nothing any more: in the end somebody
// goes and looks.
void operators::switch_on() {
  bool calm = sees_.k.now() >= sees_.calm_from;
  for (auto& [name, m] : members_) {
    auto where = sees_.k.find(name);
    if (sees_.k.hardware(where).power != power::off) {
      off_since_.erase(name);
      continue;
    }
    auto since = off_since_.try_emplace(name, sees_.k.now()).first->second;
    bool looked = calm && sees_.k.now() - since >= until_somebody_looks;
    if (looked || std::holds_alternative<cluster::down>(m.here)) sees_.power_on(where);
  }
}

// One after the other: what was asked long ago may arrive late, and is then taken back in its turn.
void operators::calm_down() {
  if (!directives_.empty()) {
    auto& one = directives_[random_.below(directives_.size())];
    return say(somebody(), command::directive{.kind = one.kind, .subject = one.subject, .lifted = true, .node = one.node});
  }
  say(somebody(), command::cleanup{});
}

void operators::say_something() {
  if (random_.below(16) < disruptive_ && !(lasting_ && directives_.size() >= most_that_last)) {
    switch (random_.below(16)) {
    case 0: return say_fence();
    case 1:
    case 2:
    case 3:
    case 4:
    case 5: return say_direction();
    case 6:
    case 7:
    case 8:
    case 9: return say_service_direction();
    case 10:
    case 11:
    case 12: return change_configuration();
    default: return vouch_for_the_dead();
    }
  }
  if (!directives_.empty() && random_.below(lasting_ ? 64 : 2) == 0) return calm_down();
  if (cleans_seldom_ && random_.below(64) != 0) return note_something();
  auto& node = configuration_.nodes[random_.below(configuration_.nodes.size())].name;
  say(somebody(), command::cleanup{{}, node});
}

// What changes nothing that runs, and leaves failures to grow old.
void operators::note_something() {
  auto& node = configuration_.nodes[random_.below(configuration_.nodes.size())].name;
  say(somebody(), command::attributes{{{node, command::lifetime::forever, "seen", std::to_string(asked_)}}});
}

bool operators::configured(const std::string& resource) const {
  return std::ranges::any_of(configuration_.resources, [&](auto& r) { return r.name.text == resource; });
}

bool operators::runs_services(const node_name& node) const {
  return !config::is_witness(configuration_, node);
}

const node_name& operators::some_node(random_source& random) const {
  auto& drawn = configuration_.nodes[random.below(configuration_.nodes.size())];
  return drawn.witness ? configuration_.nodes.front().name : drawn.name;
}

void operators::say_direction() {
  auto& node = some_node(random_);
  command::directive d{.subject = node.text, .note = unique_note()};
  d.kind = random_.below(3) == 0 ? directive_kind::maintenance : directive_kind::standby;
  if (d.kind == directive_kind::maintenance && random_.below(4) == 0) d.subject.clear(); // the whole cluster
  say_for_a_while(std::move(d));
}

void operators::say_service_direction() {
  auto& service = configuration_.resources[random_.below(configuration_.resources.size())].name;
  command::directive d{.subject = service.text, .note = unique_note()};
  switch (random_.below(3)) {
  case 0: d.kind = directive_kind::maintenance; break;
  case 1:
    d.kind = directive_kind::target_role;
    d.role = random_.below(2) == 0 ? config::role::stopped : config::role::started;
    break;
  default: d.kind = directive_kind::move; d.to = some_node(random_);
  }
  say_for_a_while(std::move(d));
}

// Some of it until a date, by the calendar of the machine at which it is said.
void operators::say_for_a_while(command::directive d) {
  auto where = somebody();
  auto until = sees_.k.now() + sees_.k.hardware(where).calendar_offset +
               std::chrono::seconds{static_cast<std::int64_t>(5 + spans_.below(25))};
  if (spans_.below(4) == 0 && sees_.set_deadlines)
    d.expires = calendar_start + std::chrono::floor<std::chrono::milliseconds>(until.time_since_epoch());
  say(where, std::move(d));
}

// Of a machine that may be well: somebody wants it switched off and on.
void operators::say_fence() {
  auto m = members_.begin();
  if (m == members_.end()) return;
  std::advance(m, static_cast<std::ptrdiff_t>(random_.below(members_.size())));
  command::directive order{.kind = directive_kind::fence, .subject = m->first.text, .boot = m->second.boot};
  order.note = unique_note();
  say(somebody(), order, {m->second.boot});
  if (spans_.below(3) != 0) return;
  auto soon = std::chrono::milliseconds{static_cast<std::int64_t>(100 + spans_.below(3'000))};
  sees_.k.after(soon, sees_.k.world(), [this, subject = order.subject] { // it was the wrong one
    say(somebody(), command::directive{.kind = directive_kind::fence, .subject = subject, .lifted = true});
  });
}

// What maintenance is for. Nobody but the monitors may take notice.
void operators::work_by_hand() {
  if (!lasting_ || random_.below(32) != 0) return;
  for (auto& d : directives_)
    if (d.kind == directive_kind::maintenance && configured(d.subject)) return sees_.end_service(d.subject);
}

// How well an instance would do if it were promoted: what agents say otherwise. Never so little that it may not be.
void operators::say_score() {
  if (scores_.below(24) != 0) return;
  std::vector<resource_name> promotable;
  for (auto& r : configuration_.resources)
    if (r.promotable) promotable.push_back(r.name);
  if (promotable.empty()) return;
  auto& service = promotable[scores_.below(promotable.size())];
  auto& node = some_node(scores_);
  auto lasts = scores_.below(4) == 0 ? command::lifetime::forever : command::lifetime::reboot;
  auto where = machine_index{static_cast<std::uint32_t>(scores_.below(sees_.k.machine_count()))};
  command::attribute_item item{node, lasts, promotion_attribute(service), std::nullopt};
  if (scores_.below(4) != 0) item.value = std::to_string(scores_.below(10));
  say(where, command::attributes{{item}});
}

// Three of them or all. As with all of them, a majority has disks that forget nothing.
void operators::say_who_votes() {
  if (ballots_.below(24) != 0 || configuration_.nodes.size() < 5) return;
  auto next = configuration_;
  std::vector<config::node*> all;
  for (auto& n : next.nodes) {
    if (n.witness || n.light) continue;
    n.voter.reset();
    all.push_back(&n);
  }
  if (ballots_.below(3) != 0) {
    // Of those whose disks forget only ever the same one: between two such choices voters of both may vote together.
    std::size_t chosen = 0;
    while (chosen < 3) {
      auto& n = *all[ballots_.below(all.size())];
      if (n.voter || (sees_.forgetful.contains(n.name) && n.name != *sees_.forgetful.begin())) continue;
      n.voter = true;
      ++chosen;
    }
  }
  say(machine_index{static_cast<std::uint32_t>(ballots_.below(sees_.k.machine_count()))},
      command::config_set{configured_at_, std::move(next)});
}

void operators::vouch_for_the_dead() {
  for (auto& [name, m] : members_) {
    if (m.dead_up_to && *m.dead_up_to >= m.boot) continue;
    if (sees_.k.hardware(sees_.k.find(name)).power != power::off) continue;
    return say(somebody(), command::fence_proof{name, m.boot, config::proof_kind::operator_word, {}, "I looked"});
  }
}

void operators::change_configuration() {
  say(somebody(), command::config_set{configured_at_, draw_change(configuration_, random_)});
}

void operators::say_at_console(machine_index where, command::body what, bool unique) {
  console_call call{where, console::order{what}, root_user, patience_.value_or(duration{})};
  const auto* directive = std::get_if<command::directive>(&what);
  if (const auto* proof = std::get_if<command::fence_proof>(&what))
    call.what = console::fence{proof->target, proof->boot, proof->note};
  if (directive != nullptr && directive->kind == directive_kind::fence && !directive->lifted)
    call.what = console::fence{node_name{directive->subject}, {}, directive->note};
  auto said = std::holds_alternative<console::order>(call.what) ? request_label(what) : "";
  console_(std::move(call), [this, said, unique](const exchange& done) {
    if (said.empty()) return;
    const auto* ordered = std::get_if<console::ordered>(&done.answer);
    if (ordered == nullptr) return sees_.given_up({done.asked_at, said, unique});
    ++answered_;
    if (ordered->what.refused != refusal::nothing_changes) sees_.told({done.call.where, done.asked_at, ordered->what, said});
  });
}

void operators::say(machine_index where, command::body what, std::vector<log_index> causes) {
  auto root = sees_.root_of(where);
  if (!root) return;
  const auto* directive = std::get_if<command::directive>(&what);
  bool unique = directive != nullptr && directive->note == unique_note();
  ++asked_;
  // An action is no request. It stands for a faulty planner.
  if (console_ && !std::holds_alternative<command::act>(what)) return say_at_console(where, std::move(what), unique);
  auto said = request_label(what);
  node::operator_command order{fmt::format("operator {}", asked_ % lanes_), "root (0)", std::move(what)};
  order.causes = std::move(causes);
  order.patience = patience_;
  auto since = sees_.k.now();
  auto ask = [this, where, since, order, said, unique](caf::event_based_actor* self, const caf::actor& root_of_node) {
    self->request(root_of_node, caf::infinite, order)
        .then(
            [this, where, since, said](const cluster::told_outcome& told) {
              ++answered_;
              sees_.told({where, since, told.answer, said});
            },
            [this, since, said, unique](const caf::error& e) {
              if (e == cluster::request_expired) sees_.given_up({since, said, unique});
            });
  };
  root->home_system().spawn(ask, root);
}

} // namespace troupe::sim
