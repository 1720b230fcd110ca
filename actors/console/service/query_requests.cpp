// Requests that only read.
#include "actors/console/inquiry/backup_view.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/console/inquiry/token_list.hpp"
#include "actors/console/inquiry/versions.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/changes.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/history/messages.hpp"

namespace troupe::console::serving {

static caf::actor start_inquiry(caller_actor* self) {
  return self->spawn(inquiry, self->state.directory, path_of(self) + "/inquiry");
}

void carry_out(caller_actor* self, const ask_actors&) {
  auto now = env::now_of(self);
  actor_list out;
  for (auto& row : self->state.directory->list()) {
    if (out.actors.size() == max_rows) {
      ++out.left_out;
      continue;
    }
    out.actors.push_back({row.path, row.kind, row.waiting, row.handled, {}});
    if (row.busy_since) out.actors.back().busy = now - *row.busy_since;
  }
  reply(self, out);
}

static void answer_status(caller_actor* self, const ask_status& asked) {
  auto survives = asked.with_survival ? self->state.set.survives : nullptr;
  const auto& set = self->state.set;
  gather_status(self,
                {set.self, set.root, self->state.directory, path_of(self), survives, set.status_rows, asked.settling},
                [self](answer told) { reply(self, told); });
}

void carry_out(caller_actor* self, ask_node& asked) {
  self->request(self->state.set.peers, part_patience + peers_patience, std::move(asked))
      .then([self](node_facts& told) { reply(self, std::move(told)); }, fail(self));
}

// When the tick has been applied here, so has everything that was committed before it.
void carry_out(caller_actor* self, const ask_status& asked) {
  if (!asked.up_to_date) return answer_status(self, asked);
  submit_then(self, command::tick{}, {}, [self, asked](const outcome&) { answer_status(self, asked); });
}

void carry_out(caller_actor* self, const ask_history& asked) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, asked](const node::node_parts& parts) {
            self->request(parts.history, part_patience, asked)
                .then([self](event_list& events) { reply(self, std::move(events)); }, fail(self));
          },
          fail(self));
}

template <class Question>
void inquire(caller_actor* self, Question question) {
  self->request(start_inquiry(self), inquiry_patience, std::move(question))
      .then([self](worked_out& told) { reply(self, told.what); }, fail(self));
}

void carry_out(caller_actor* self, const ask_why& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, s, history = parts.history](auto known) {
      self->request(history, part_patience, history::ask_kept_events{})
          .then(
              [self, asked, s, known](const history::kept_events& kept) {
                inquire(self, inquire_why{s, kept.events, asked.subject, known});
              },
              fail(self));
    });
  });
}

void carry_out(caller_actor* self, const ask_plan& asked) {
  with_state(self, [self, asked](const cluster::state_ptr&, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, ledger = parts.ledger](auto known) {
      auto plan = [self, asked, known](const cluster::state_is& s) {
        auto question = asked;
        if (question.configuration && !self->state.may_all)
          question.configuration = conf::with_active_secrets(*asked.configuration, s.whole->config().value);
        prepare_plan(self, s.whole, std::move(question), [self, s, known](ask_plan prepared) {
          inquire(self, inquire_plan{s.whole, std::move(prepared), known, s.now});
        });
      };
      self->request(ledger, part_patience, cluster::ask_state{}).then(plan, fail(self));
    });
  });
}

// A daemon that has not joined may still replay an evacuation that ended long ago, and an agent would act on it.
void carry_out(caller_actor* self, const ask_evacuations&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts& parts) {
    if (!parts.session)
      return reply(self, failed{"this node has not joined the cluster. Run `troupe status`.",
                                because(refusal_kind::node_offline, {{"node", self->state.set.self.text}})});
    evacuation_list out;
    for (const auto& [key, found] : s->all<cluster::evacuation_key>()) out.items.push_back(found.value);
    reply(self, std::move(out));
  });
}

void carry_out(caller_actor* self, const ask_backup&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts&) { reply(self, backup_of(*s)); });
}

void carry_out(caller_actor* self, const reseal& asked) {
  with_state(self, [self, asked](const cluster::state_ptr&, const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::reseal_secret{asked})
        .then([self](const cluster::resealed_secret& done) { reply(self, attribute_value{done.sealed}); }, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_tokens&) {
  with_state(self, [self](const cluster::state_ptr&, const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::ask_state{})
        .then([self](const cluster::state_is& s) { reply(self, list_tokens(*s.whole, s.now)); }, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_versions&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts& parts) {
    auto told = [self, s](std::optional<stamp> at) { inquire(self, inquire_versions{s, at}); };
    self->request(parts.history, part_patience, history::ask_kept_events{})
        .then([told](const history::kept_events& kept) { told(formed_at(*kept.events)); },
              [told](const caf::error&) { told({}); });
  });
}

void carry_out(caller_actor* self, const ask_config& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    if (asked.version && *asked.version != s->version_of(cluster::configuration_key{})) {
      auto kept = find_version(*s, *asked.version);
      if (!kept)
        return reply(
            self, failed{cut(kept.error().text, max_shown),
                         because(refusal_kind::unknown_version, {{"version", std::to_string(asked.version->value)}})});
      return reply(self, std::move(*kept));
    }
    auto told = [self, s](const std::vector<event>& kept) {
      config_answer out{s->version_of(cluster::configuration_key{}), s->config().value, {}};
      auto applied = std::find_if(kept.begin(), kept.end(), [&](const event& e) { return e.index == out.version; });
      if (applied != kept.end()) out.applied = *applied;
      reply(self, std::move(out));
    };
    self->request(parts.history, part_patience, history::ask_kept_events{})
        .then([told](const history::kept_events& kept) { told(*kept.events); },
              [told](const caf::error&) { told({}); }); // who applied it matters less than what
  });
}

} // namespace troupe::console::serving
