// The only way in which an answer reaches a client other than root or the daemon's user. One actor masks and encodes
// all of them on a worker thread, in the order of their arrival.
#pragma once

#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

struct mask_answer { // answered with framed_answer
  answer what;
  cluster::configuration_list configurations; // at least as new as `what`
  std::shared_ptr<const conf::secrets> local;
  bool with_values = false; // the reader has the right `values`
};
struct framed_answer {
  byte_buffer bytes; // of an error, if the answer is too large
  bool too_large = false;
};

framed_answer frame_answer(const answer& a);

struct reader_answers_state {
  cluster::known_secrets known;
};
using reader_answers_actor = caf::stateful_actor<reader_answers_state, watching::observed<threads::thinker>>;

caf::behavior reader_answers(reader_answers_actor* self, const watching::directory_ptr& directory);

} // namespace troupe::console
