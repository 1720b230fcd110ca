// One caller of the control socket: reads its requests, one after the other, asks the parts of the node, and writes the
// answers. Requests that come while one is being answered wait in its buffer, one at most: a caller that sends more is
// sent away. Its commands are a lane of the ledger's front desk, which closes when it goes. Who says how long it waits
// is told so when there is no leader that could take its order, and gets an answer when its time is over.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/service/console.hpp"
#include "actors/console/service/gathering.hpp"
#include "actors/env/clock.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"
#include "messages/console/console_codec.hpp"

namespace troupe::console {

// Of a caller that does not say how long it waits: no command waits longer, and it hangs up when it goes.
inline constexpr duration longest_wait = std::chrono::hours{1};
inline constexpr duration look_for_leader_again = std::chrono::seconds{1}; // while an order waits

struct caller_sent {
  byte_buffer data;
};

// The state that a dry run changes (dry_run.hpp).
struct trial_state {
  std::shared_ptr<cluster::state> copy{};
  stamp now{}; // cluster time
};

struct caller_state {
  env::environment* env = nullptr;
  watching::directory_ptr directory;
  console_settings set;
  transport::caller_id id;
  transport::caller_credentials who;
  bool may_all = false;    // root, or the daemon's own user
  bool publishes = false;  // it passes the answers on to others (call::read_only)
  bool sees_values = false; // it had the right `values` when it sent its present request
  std::string user;        // "alice (1000)"; of others than those: once an order was judged
  std::optional<public_key> token; // of the API token that replaces `who`
  std::size_t unwritten = 0; // answers of its watch that are being masked
  frame_reader reader{max_request};
  bool busy = false;
  bool has_lane = false; // of the ledger's front desk
  duration wait{};              // so long the caller waits for its present answer; 0: it does not say
  std::optional<instant> until; // that is, until then
  bool order_waits = false;
  bool unled_told = false; // of the present request
  caf::actor live;         // speaks to this caller while it watches
  env::alarm alarm;
  std::vector<std::function<void(answer)>> continuations; // the last one gets the next answer instead of the caller
  std::optional<trial_state> trial;                       // set during a dry run
};
using caller_actor = caf::stateful_actor<caller_state, watching::observed<threads::yielding_actor>>;

// For a request that consists of other requests. An answer goes to the last continuation, or else to the caller.
void answer_request(caller_actor* self, answer a);
void carry_out_step(caller_actor* self, request step, std::function<void(answer)> then);
// Answers with the error if there is no state.
void with_cluster_state(caller_actor* self, const std::function<void(const cluster::state_ptr&)>& use);

caf::behavior caller(caller_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     console_settings settings, transport::caller_id id, transport::caller_credentials who);

} // namespace troupe::console
