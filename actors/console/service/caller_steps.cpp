#include "actors/console/service/caller_steps.hpp"

#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/env/plant.hpp"
#include "actors/operations/request_warnings.hpp"

namespace troupe::console::serving {

std::string path_of(const caller_actor* self) {
  return fmt::format("node/console/{}", self->state.id.value);
}

status_place status_place_of(const caller_actor* self, bool with_survival) {
  const auto& set = self->state.set;
  return {.self = set.self,
          .root = set.root,
          .directory = self->state.directory,
          .path = path_of(self),
          .survives = with_survival ? set.survives : nullptr,
          .rows = set.status_rows,
          .cache = set.cache,
          .queries = set.queries};
}

// While an order waits: whoever waits for it hears at once that there is no leader, and not only in the end.
void look_for_leader(caller_actor* self) {
  auto& state = self->state;
  if (!state.order_waits || state.unled_told || !state.until) return;
  state.alarm.set(self, env::now_of(self) + look_for_leader_again);
  auto ignore = [](const caf::error&) {}; // the alarm repeats the check
  self->request(state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, ignore](const node::node_parts& parts) {
            if (!parts.replica) return;
            self->request(parts.replica, part_patience, consensus::ask_status{})
                .then(
                    [self, ignore, replica = parts.replica](const consensus::replica_status& s) {
                      if (!s.leader.empty()) return;
                      self->request(replica, part_patience, consensus::ask_contacts{})
                          .then(
                              [self](const consensus::contact_list& c) {
                                auto& to = self->state;
                                auto now = env::now_of(self);
                                if (!to.order_waits || to.unled_told || !to.until || *to.until <= now) return;
                                to.unled_told = true;
                                to.set.socket->write(to.id,
                                                     frame(encode(waiting{now - c.leader_heard, *to.until - now})));
                              },
                              ignore);
                    },
                    ignore);
          },
          ignore);
}

// To call such a request unchanged would confirm a guessed password.
static bool sets_masked_value(const command::body& what) {
  const auto* set = std::get_if<command::attributes>(&what);
  return set != nullptr && std::ranges::any_of(set->items, [](const auto& item) {
           return item.value && cluster::masked_attribute(item.name, *item.value) != *item.value;
         });
}

operations::evaluator_parts evaluator_of(const caller_actor* self, const node::node_parts& parts) {
  const auto& state = self->state;
  return {state.set.self, parts.ledger, parts.replica, state.set.peers, state.directory, path_of(self)};
}

duration patience_of(caller_actor* self, int reserved) {
  const auto& state = self->state;
  return state.until ? *state.until - env::now_of(self) - reserved * state.wait / 3 : inquiry_patience;
}

void weigh_and_submit(caller_actor* self, command::body what, std::vector<log_index> causes,
                      const std::function<void(ordered)>& use) {
  const bool may_know = self->state.may_all || !sets_masked_value(what);
  const auto body = std::make_shared<command::body>(std::move(what)); // handlers are copied
  const auto send = [=, causes = std::move(causes)](const operations::weighing& first, const node::node_parts& parts) {
    submit_then(self, std::move(*body), causes, [=](const committed& became) {
      const auto finish = [=](std::vector<operations::explained_cause> warnings) {
        use({.what = static_cast<const outcome&>(became),
             .unchanged = may_know && became.unchanged,
             .warnings = std::move(warnings)});
      };
      if (!may_know || became.refused != refusal::none) return finish({});
      if (self->state.trial || became.unchanged) return finish(first.warnings);
      self->state.order_waits = false;
      operations::weigh_again(self, evaluator_of(self, parts), first, became.index, patience_of(self, 1), finish);
    });
  };
  if (!operations::may_have_cost(*body) || self->state.env->planted(env::plant::omit_warnings)) return send({}, {});
  with_cluster_parts(self, [self, body, send](const node::node_parts& parts) {
    const auto& state = self->state;
    const auto make = [self, body](const cluster::state& s, stamp now) {
      return as_logged(self, {{}, self->state.user, *body}, s, now);
    };
    const auto patience = patience_of(self, 2); // also after the earlier requests of a dry run
    if (patience <= duration{}) return send({{operations::unknown_cost()}}, parts);
    const auto weighed = [self, send, parts](const operations::weighing& first) {
      if (auto& trial = self->state.trial; trial && !first.state && !first.warnings.empty())
        trial->copy = std::make_shared<cluster::state>(*trial->copy); // the worker may still read the old one
      send(first, parts);
    };
    operations::weigh_request(self, evaluator_of(self, parts),
                              {make, state.trial ? state.trial->copy : nullptr, patience}, weighed);
  });
}

void submit(caller_actor* self, command::body what, std::vector<log_index> causes) {
  weigh_and_submit(self, std::move(what), std::move(causes), [self](ordered done) { reply(self, std::move(done)); });
}

void with_channel(caller_actor* self, const std::function<void(const request_channel&)>& use) {
  with_state(self, [self, use](const cluster::state_ptr&, const node::node_parts& parts) {
    const auto& state = self->state;
    use({.self = self,
         .root = state.set.root,
         .user = state.user,
         .parts = parts,
         .evaluator = evaluator_of(self, parts),
         .reply = [self](answer a) { reply(self, std::move(a)); },
         .submit =
             [self](command::body what, std::function<void(const outcome&)> then) {
               submit_then(self, std::move(what), {}, std::move(then));
             }});
  });
}

} // namespace troupe::console::serving
