// What the handlers of requests share: answering the caller, reading the state, and submitting a command.
#pragma once

#include "actors/console/service/caller.hpp"
#include "actors/console/service/dry_run.hpp"
#include "actors/console/service/operation_requests.hpp"
#include "actors/node/node_main.hpp"
#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console::serving {

void reply(caller_actor* self, answer a);
std::string path_of(const caller_actor* self);
status_place status_place_of(const caller_actor* self, bool with_survival);
void look_for_leader(caller_actor* self);
operations::evaluator_parts evaluator_of(const caller_actor* self, const node::node_parts& parts);
// The caller's time that remains if `reserved` thirds of it are kept for later steps.
duration patience_of(caller_actor* self, int reserved);
// Commits the request, and calls use() with its outcome and its cost. submit() answers the caller with them.
void weigh_and_submit(caller_actor* self, command::body what, std::vector<log_index> causes,
                      const std::function<void(ordered)>& use);
void submit(caller_actor* self, command::body what, std::vector<log_index> causes = {});
void with_channel(caller_actor* self, const std::function<void(const request_channel&)>& use);

inline auto fail(caller_actor* self) {
  return [self](const caf::error& e) { reply(self, failed{cut(text_of(self, e), max_shown)}); };
}

struct committed : outcome {
  bool unchanged = false; // see cluster::request_effect
};

// Calls use(committed) with what became of it.
template <class Use>
void submit_then(caller_actor* self, command::body what, std::vector<log_index> causes, Use use) {
  auto& state = self->state;
  state.has_lane = true;
  const bool only_catches_up = std::holds_alternative<command::tick>(what);
  node::operator_command said{fmt::format("console/{}", state.id.value), state.user, std::move(what)};
  said.causes = std::move(causes);
  said.patience = state.until ? std::max(*state.until - env::now_of(self), duration{}) : longest_wait;
  // Users' rights are checked before the request is sent, so this refusal is the leader's.
  auto answered = [self, use](const cluster::told_outcome& told) {
    if (told.answer.refused != refusal::not_allowed) return use(committed{told.answer, told.unchanged});
    reply(self, failed{"permission denied: " + self->state.set.self.text +
                           " is a restricted node. Run this command on an unrestricted node.",
                       because(refusal_kind::permission_denied, {{"node", self->state.set.self.text}})});
  };
  if (state.trial) return apply_to_copy(self, std::move(said), answered);
  self->request(state.set.root, caf::infinite, std::move(said)).then(answered, [=](const caf::error& e) {
    auto& s = self->state;
    auto why = only_catches_up && e == cluster::request_expired
                   ? std::string("no quorum, so this node may be out of date. Nothing was changed.")
                   : text_of(self, e);
    if (s.until && env::now_of(self) >= *s.until)
      why = fmt::format("no answer within {}s: {}", std::chrono::ceil<std::chrono::seconds>(s.wait).count(), why);
    reply(self, failed{cut(std::move(why), max_shown),
                       because(e == cluster::request_expired ? refusal_kind::expired : refusal_kind::failed)});
  });
  state.order_waits = true;
  look_for_leader(self);
}

// Calls use(parts) if this node has a ledger.
template <class Use>
void with_cluster_parts(caller_actor* self, Use use) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, use](const node::node_parts& parts) {
            if (!parts.ledger)
              return reply(self, failed{"this node is not in a cluster yet. Run `troupe init` to "
                                        "create one.",
                                        because(refusal_kind::no_cluster)});
            use(parts);
          },
          fail(self));
}

// Calls use(state, parts) with a copy of the state. In a dry run, it has the earlier commands of that run.
template <class Use>
void with_state(caller_actor* self, Use use) {
  with_cluster_parts(self, [self, use](const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::ask_state{})
        .then(
            [self, use, parts](const cluster::state_is& s) {
              use(self->state.trial ? cluster::state_ptr(self->state.trial->copy) : s.whole, parts);
            },
            fail(self));
  });
}

} // namespace troupe::console::serving
