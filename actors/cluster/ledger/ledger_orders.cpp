// Orders of operators in the ledger: void when nobody waits for them any more, and on the leader a wish first
// (wishes.hpp).
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/history/describe.hpp"
#include "conf/cluster/required_level.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cluster::ledger_parts {

// The level that a request needs, and the part of the request that needs it.
static conf::level_requirement level_needed(const command::body& what) {
  if (auto* d = std::get_if<command::directive>(&what); d && d->mode != command::fence_mode::until_fenced)
    return {level_for(feature::single_fence_tests), "a fence test"};
  auto* c = std::get_if<command::config_set>(&what);
  return c ? conf::required_level(c->configuration) : conf::level_requirement{};
}

// Members of a lower level could not read it in the log.
std::string why_not_yet(const state& s, const command::body& what) {
  auto level = s.constitution().level;
  if (level >= known_level) return {};
  auto [needs, part] = level_needed(what);
  if (needs <= oldest_level) return {};
  return fmt::format(
      "{} needs level {}, but the cluster is at level {}. Upgrade all nodes, then run `troupe raise-level`", part,
      needs, level);
}

bool may_propose(ledger_actor* self, const command::command& c) {
  auto& state = self->state;
  auto& from = c.from;
  if (!from.by.user) return true;
  if (state.to_log->knows(from.client, from.sequence)) return false; // it is proposed already
  if (std::holds_alternative<command::denied>(c.what)) return true;  // it does nothing, however late
  return state.wanted.brought({from.client, from.sequence, from.patience, from.read_to}, env::now_of(self));
}

void propose_proof(ledger_actor* self) {
  auto& state = self->state;
  if (!state.leads) return;
  auto number = state.wanted.next_proof(env::now_of(self));
  if (!number) return;
  command::command c;
  c.from.why = reason::operator_request;
  c.from.by.node = state.set.self;
  c.from.client = state.prover;
  c.from.sequence = *number;
  c.what = command::tick{};
  if (!add_to_batch(self, std::move(c))) state.wanted.proof_lost(); // no room: an applied slot is what wakes us
}

void forget_wishes(ledger_actor* self) {
  auto& state = self->state;
  state.wanted.forget();
  state.prover = client_id{state.env->entropy.number() | 1};
}

void note_order(ledger_actor* self, log_index at, const command::command& c) {
  auto& state = self->state;
  auto& from = c.from;
  if (from.by.user) return state.wanted.applied(from.client, from.sequence);
  if (from.why != reason::operator_request || !std::holds_alternative<command::tick>(c.what)) return;
  state.proof_read = true;
  if (state.leads && from.client == state.prover) state.wanted.proof_chosen(from.sequence, at);
}

// A tick is no order of anybody, and a refusal is only a word itself.
std::string name_when_lapsed(const command::body& what) {
  bool order = !std::holds_alternative<command::tick>(what) && !std::holds_alternative<command::denied>(what);
  return order ? console::cut(history::describe(what), command::max_note) : std::string{};
}

void void_orders(ledger_actor* self, std::vector<front_desk::given_up> orders) {
  auto& state = self->state;
  for (auto& o : orders) {
    auto& by = o.what.from.by;
    say(self, env::log_level::info,
        fmt::format("a request from {} expired: {}", by.user.value_or(by.node.text), history::describe(o.what.what)));
    auto promise = state.waiting.extract(o.number);
    if (promise.empty()) continue;
    promise.mapped().deliver(caf::make_error(
        request_expired,
        o.was_sent ? "the request expired before the cluster confirmed it. Run `troupe history` to check whether it "
                     "was applied at the last moment."
                   : "no quorum. The request expired and will not be applied later."));
  }
}

} // namespace troupe::cluster::ledger_parts
