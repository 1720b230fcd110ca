// The root without a cluster: taking part in a forming, leading one, looking for one.
#include "actors/cluster/rules/apply.hpp"
#include "actors/env/plant.hpp"
#include "actors/node/root.hpp"
#include "actors/node/root_certificates.hpp"
#include "messages/command/command_pieces.hpp"
#include "messages/config/node_kinds.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::node {

constexpr std::size_t longest_part = std::size_t{960} << 10; // of a genesis, which may be larger than a message

// Unset: the genesis is small enough to be sent at once.
static std::optional<formation::genesis_part> offer_for(root_actor* self, const formation::form& f) {
  auto& offered = self->state.offered;
  if (!offered || offered->first != f.of.lineage) {
    const auto whole = formation::encode(f);
    if (whole.size() <= formation::max_encoded && command::carriage_fault(whole).empty()) return std::nullopt;
    offered.emplace(f.of.lineage, formation::encode_genesis(f.of));
  }
  return formation::genesis_part{.lineage = f.of.lineage, .size = offered->second.size(), .member = f.member};
}

// To itself without the links: the own node takes part like any other.
void send_formation(root_actor* self, const node_name& to, const formation::message& m) {
  auto& state = self->state;
  if (to == state.options.name) return on_formation(self, to, m);
  if (const auto* whole = std::get_if<formation::form>(&m))
    if (auto offer = offer_for(self, *whole)) return send_formation(self, to, *offer);
  for (auto& part : command::cut(formation::encode(m), longest_part))
    self->send(state.links,
               links::post{to, transport::route::stream, transport::message_kind::joining, std::move(part)});
}

namespace {

// Who forms a cluster knows its nodes from the configuration, the others know him as a seed.
void know(root_actor* self, const config::cluster& c) {
  links::keys_changed known;
  for (auto& seed : self->state.options.seeds) known.keys.nodes[seed.name] = seed;
  for (auto& n : c.nodes) {
    transport::pinned_node peer{n.name, n.key, {}};
    for (auto& a : n.addresses)
      if (auto where = transport::make_endpoint(a.host, a.port)) peer.addresses.push_back(*where);
    if (n.name != self->state.options.name) known.keys.nodes[n.name] = peer;
  }
  self->send(self->state.links, std::move(known));
}

void carry_out_founding(root_actor* self) {
  auto& state = self->state;
  // Sending to ourselves may give the founder its last answer, so it is asked again each time.
  while (state.founding) {
    auto orders = state.founding->take_orders();
    for (auto& o : orders) send_formation(self, o.to, o.what);
    if (orders.empty()) break;
  }
  if (!state.founding || !state.founding->ended()) return;
  auto outcome = *state.founding->ended();
  state.founding.reset();
  if (auto* good = std::get_if<founder::success>(&outcome))
    state.founding_asked.deliver(formed_cluster{good->lineage});
  else
    state.founding_asked.deliver(
        caf::make_error(caf::sec::runtime_error, std::get<founder::failed>(outcome).why));
}

void take(root_actor* self, const node_name& from, const formation::reserve& r) {
  auto& state = self->state;
  if (state.old) return send_formation(self, from, formation::taken{r.round, state.old->lineage});
  if (state.formed) return send_formation(self, from, formation::taken{r.round, state.formed->lineage});
  if (!state.engaged.take(from, env::now_of(self))) return; // it asks again
  if (state.reservation_durable) return send_formation(self, from, formation::reserved{r.round, *state.reserved});
  state.waiting_reserve.emplace_back(from, r.round);
  if (state.reserved) return;
  state.reserved = journal_id{state.env->entropy.number() | 1}; // never 0
  ask_disk(self, disk_step::reservation, write_reservation(*state.reserved));
}

// Empty: the configuration knows us as we are.
std::string misnamed(root_actor* self, const config::cluster& c) {
  auto& nodes = c.nodes;
  auto us = std::find_if(nodes.begin(), nodes.end(), [&](auto& n) { return n.name == self->state.options.name; });
  if (us == nodes.end()) return "this node is not in the configuration";
  return us->key == self->state.key ? std::string{} : "this node's key does not match its key in the configuration";
}

std::string why_not(root_actor* self, const formation::form& f) {
  auto wrong = cluster::why_not(f.of);
  return wrong.empty() && !f.member ? misnamed(self, f.of.configuration) : wrong;
}

// This node has a genesis already, and `from` offers the one of `lineage`.
void answer_as_member(root_actor* self, const node_name& from, const lineage_id& lineage) {
  auto& state = self->state;
  if (state.formed->lineage != lineage)
    return send_formation(self, from, formation::refused{lineage, "it belongs to another cluster"});
  if (state.genesis_durable) return send_formation(self, from, formation::formed{lineage});
  state.waiting_formed.push_back(from);
}

void take(root_actor* self, const node_name& from, const formation::form& f) {
  auto& state = self->state;
  if (state.formed) return answer_as_member(self, from, f.of.lineage);
  if (state.old && !takes_place_of(f.of, *state.old)) return;
  if (auto wrong = why_not(self, f); !wrong.empty()) {
    say(self, env::log_level::error, fmt::format("cannot join the cluster of {}: {}", from.text, wrong));
    return send_formation(self, from, formation::refused{f.of.lineage, wrong});
  }
  if (std::exchange(state.old, std::nullopt)) {
    say(self, env::log_level::warning,
        fmt::format("discarding the local cluster state: joining the recovered cluster of {}", from.text));
    state.reserved.reset(); // of the old journal nothing counts
  }
  state.formed = f.of;
  state.waiting_formed.push_back(from);
  state.members.reset();
  auto request = write_genesis(f.of);
  request.insert(request.begin(), env::remove_file{members_file});
  ask_disk(self, disk_step::genesis, std::move(request));
}

bool is_member(const root_state& state, const node_name& name) {
  const auto* c = state.members ? &state.members->nodes : state.configuration.get();
  return c != nullptr && config::find_node(*c, name) != nullptr;
}

void take(root_actor* self, const node_name& from, const formation::seek&) {
  auto& state = self->state;
  if (!state.genesis_durable) return;
  if (is_member(state, from)) send_formation(self, from, formation::form{*state.formed, true});
}

void take(root_actor* self, const node_name& from, const formation::ask_genesis& asked) {
  const auto& offered = self->state.offered;
  if (!offered || offered->first != asked.lineage) return;
  if (!self->state.founding && !is_member(self->state, from)) return;
  if (auto part = part_of_genesis(asked.lineage, offered->second, asked.offset)) send_formation(self, from, *part);
}

void take(root_actor* self, const node_name& from, const formation::genesis_part& part) {
  auto& state = self->state;
  if (state.formed) return answer_as_member(self, from, part.lineage);
  if (state.old && state.old->lineage == part.lineage) return;
  auto step = state.download.add(from, part, env::now_of(self));
  if (step.ask) return send_formation(self, from, *step.ask);
  if (!step.whole) return;
  auto read = formation::decode_genesis(*step.whole);
  if (read) return take(self, from, formation::form{std::move(*read), step.member});
  say(self, env::log_level::error, fmt::format("cannot join the cluster of {}: {}", from.text, read.error().text));
}

void take(root_actor* self, const node_name& from, const formation::ask_certificate&) {
  on_certificate_asked(self, from);
}

void take(root_actor* self, const node_name& from, const formation::certificate& c) {
  on_certificate_issued(self, from, c.encoded);
}

template <class Answer>
void take(root_actor* self, const node_name& from, const Answer& answer) {
  auto& state = self->state;
  if (!state.founding) return;
  state.founding->receive(from, answer, env::now_of(self));
}

} // namespace

void begin_founding(root_actor* self, init_cluster& order, caf::response_promise promise) {
  auto& state = self->state;
  auto refuse = [&](const std::string& why) { promise.deliver(caf::make_error(caf::sec::runtime_error, why)); };
  if (!state.charter_read) return refuse("this node is starting; try again");
  if (state.formed || state.old) return refuse("this node already belongs to a cluster");
  if (state.founding) return refuse("`troupe init` is already in progress on this node");
  // Before anybody is asked: the others would form it without us.
  if (auto wrong = misnamed(self, order.configuration); !wrong.empty()) return refuse(wrong);
  know(self, order.configuration);
  lineage_id lineage;
  state.env->entropy.fill(lineage.bytes);
  const founding_options options{.level = state.options.founding_level,
                                 .skips_non_voters = state.env->planted(plant::found_without_asking)};
  state.founding = std::make_unique<founder>(std::move(order.configuration), lineage, state.env->entropy.number(),
                                             state.env->calendar.now(), env::now_of(self), options);
  state.founding_asked = std::move(promise);
  carry_out_founding(self);
}

void on_formation(root_actor* self, const node_name& from, const formation::message& m) {
  if (!self->state.charter_read) return; // whoever asked asks again
  std::visit([&](auto& body) { take(self, from, body); }, m);
  carry_out_founding(self);
}

void on_formation_time(root_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (state.founding) {
    state.founding->on_time(now);
    carry_out_founding(self);
  }
  if (!state.charter_read || state.formed || now < state.seek_at) return;
  for (auto& seed : state.options.seeds) send_formation(self, seed.name, formation::seek{});
  if (state.old)
    for (auto& heir : state.heirs) send_formation(self, heir, formation::seek{});
  state.seek_at = now + seek_interval;
}

void on_reservation_durable(root_actor* self) {
  auto& state = self->state;
  state.reservation_durable = true;
  for (auto& [who, round] : std::exchange(state.waiting_reserve, {}))
    send_formation(self, who, formation::reserved{round, *state.reserved});
  carry_out_founding(self);
}

void on_genesis_durable(root_actor* self) {
  auto& state = self->state;
  state.genesis_durable = true;
  for (auto& who : std::exchange(state.waiting_formed, {}))
    send_formation(self, who, formation::formed{state.formed->lineage});
  carry_out_founding(self);
  start_cluster(self);
}

} // namespace troupe::node
