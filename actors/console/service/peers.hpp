// Questions of operators that only a node itself can answer: which actors it has, whom it hears, what its agents said,
// how its fence devices are. This actor answers them for its own node, takes them to others, and brings the answers
// together.
//
// Between nodes they travel as messages of their own kind. Only these questions are answered to another node, and at
// most max_asked_by_nodes at a time.
// While somebody wants to see links, every node that is asked sends each other one a short datagram a second, whose way
// back is measured.
//
// Rejected: subscriptions at other nodes. They would have to end when the asker is lost; to be asked again each second
// costs one message, and only while somebody looks.
#pragma once

#include "actors/console/service/round_trips.hpp"
#include "actors/env/clock.hpp"
#include "actors/links/messages.hpp"
#include "actors/node/node_main.hpp"
#include "actors/operations/evaluator.hpp"
#include "actors/watching/observed.hpp"
#include "messages/console/console.hpp"

#include <map>
#include <set>

namespace troupe::console {

inline constexpr duration peers_patience = std::chrono::milliseconds{1500}; // for the answers of other nodes
inline constexpr std::size_t max_asked_by_nodes = 64;                       // at a time; more are dropped
inline constexpr duration measured_for = std::chrono::seconds{5};           // after somebody asked for links
inline constexpr duration measure_every = std::chrono::seconds{1};

// A message between two nodes: one byte that says which, the question's number, and what it holds.
struct letter {
  enum class is : std::uint8_t { asks = 1, tells = 2, there = 3, back = 4 } what = is::there;
  std::uint64_t number = 0;
  byte_buffer content;
};
byte_buffer encode(const letter& l);
std::optional<letter> decode_letter(byte_view bytes);
// The same with fewer lines, until its answer fits into `max` bytes.
node_facts fitting(node_facts f, std::size_t max);
void append(node_facts& to, node_facts more);

struct open_question {
  std::function<void(node_facts)> then;
  node_facts so_far;
  std::set<node_name> missing;
  instant ends;
};

struct peers_state {
  watching::directory_ptr directory;
  node_name self;
  std::string build;
  caf::actor root;
  caf::actor checker;
  node::node_parts parts; // as of the last question
  bool reads_links = false;
  std::map<std::uint64_t, open_question> open;
  std::uint64_t last_number = 0;
  std::size_t asked_by_nodes = 0;
  std::map<node_name, round_trips> trips;
  instant measures_until{}, measures_at{};
  env::alarm alarm;
};
using peers_actor = caf::stateful_actor<peers_state, watching::observed<caf::event_based_actor>>;

// Answers ask_node with node_facts; an error says which node there is not.
caf::behavior peers(peers_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                    caf::actor checker, std::string build);

} // namespace troupe::console
