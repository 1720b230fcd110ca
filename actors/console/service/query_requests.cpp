// Requests that only read.
#include "actors/consensus/messages.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/changes.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/history/messages.hpp"
#include "actors/threads/offload.hpp"
#include "conf/reader_view.hpp"
#include "conf/secrets.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::console::serving {

constexpr duration max_search_time = std::chrono::seconds{5}; // of the history's files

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
  auto where = status_place_of(self, asked.with_survival);
  where.settling = asked.settling;
  where.tally = asked.tally;
  where.scope = asked.with_survival || asked.settling ? status_scope::whole : asked.scope;
  where.resource = asked.resource;
  where.caller = asked.caller;
  gather_status(self, where, [self](answer told) { reply(self, std::move(told)); });
}

void carry_out(caller_actor* self, ask_node& asked) {
  self->request(self->state.set.peers, part_patience + peers_patience, std::move(asked))
      .then([self](node_facts& told) { reply(self, std::move(told)); }, fail(self));
}

// When the tick has been applied here, so has everything that was committed before it.
void carry_out(caller_actor* self, const ask_status& asked) {
  if (!asked.up_to_date) return answer_status(self, asked);
  with_cluster_parts(self, [self, asked](const node::node_parts&) {
    submit_then(self, command::tick{}, {}, [self, asked](const outcome&) { answer_status(self, asked); });
  });
}

// If the files cannot be searched in time, the answer from memory says how far back it reaches.
static void answer_history(caller_actor* self, const caf::actor& keeper, const ask_history& asked) {
  auto answered = [self](event_list& events) { reply(self, std::move(events)); };
  auto from_memory = [=] { self->request(keeper, part_patience, asked).then(answered, fail(self)); };
  if (asked.filter == event_filter{}) return from_memory();
  self->request(keeper, max_search_time, history::search_history{asked})
      .then(answered, [from_memory](const caf::error&) { from_memory(); });
}

static void answer_outages(caller_actor* self, const node::node_parts& parts, const cluster::state_is& s,
                           const ask_history& asked) {
  self->request(parts.replica, part_patience, consensus::ask_status{})
      .then(
          [self, s, asked](const consensus::replica_status& replica) {
            reply(self, outage_listing(*s.whole, s.now, asked, !replica.leader.empty()));
          },
          fail(self));
}

void carry_out(caller_actor* self, const ask_history& asked) {
  if (asked.of_outages)
    return with_state(self, [self, asked](const cluster::state_ptr&, const node::node_parts& parts) {
      self->request(parts.ledger, part_patience, cluster::ask_state{})
          .then([self, parts, asked](const cluster::state_is& s) { answer_outages(self, parts, s, asked); },
                fail(self));
    });
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then([self, asked](const node::node_parts& parts) { answer_history(self, parts.history, asked); }, fail(self));
}

static void refuse_query(caller_actor* self) {
  reply(self, failed{too_many_queries, because(refusal_kind::failed)});
}

template <class Inquiry, class Question>
void inquire(caller_actor* self, Inquiry worker, Question question) {
  if (!question.place) return refuse_query(self);
  self->request(self->spawn(worker, self->state.directory, path_of(self) + "/inquiry"), inquiry_patience,
                std::move(question))
      .then([self](worked_out& told) { reply(self, told.what); }, fail(self));
}

void carry_out(caller_actor* self, const ask_why& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, s, history = parts.history](auto known) {
      self->request(history, part_patience, history::ask_kept_events{})
          .then(
              [self, asked, s, known](const history::kept_events& kept) {
                inquire(self, inquiry,
                        inquire_why{s, kept.events, asked.subject, known, self->state.set.queries.take()});
              },
              fail(self));
    });
  });
}

// Handlers are copied, so they share the question, which may contain two configurations.
void carry_out(caller_actor* self, ask_plan& received) {
  if (!received.tried.empty()) return answer_dry_run(self, std::move(received));
  const auto asked = std::make_shared<ask_plan>(std::move(received));
  const auto place = self->state.set.plans.take();
  if (!place) return refuse_query(self);
  with_state(self, [self, asked, place](const cluster::state_ptr&, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, place, ledger = parts.ledger](auto known) {
      auto plan = [self, asked, place, known](const cluster::state_is& present) {
        auto s = present;
        if (self->state.trial) s.whole = self->state.trial->copy;
        auto inquire_now = [self, asked, s, place, known] {
          prepare_plan(self, s.whole, std::move(*asked), [self, s, place, known](ask_plan prepared) {
            inquire(self, plan_inquiry, inquire_plan{s.whole, std::move(prepared), known, s.now, place});
          });
        };
        if (!asked->configuration || self->state.may_all) return inquire_now();
        const auto with_active = self->state.sees_values ? conf::with_active_secrets : conf::with_active_values;
        auto hide_guesses = [asked, with_active, active = s.whole->shared_config()] {
          asked->configuration = with_active(std::move(*asked->configuration), *active);
        };
        threads::offload_query(self, hide_guesses, inquire_now);
      };
      self->request(ledger, part_patience, cluster::ask_state{}).then(plan, fail(self));
    });
  });
}

static answer list_evacuations(const cluster::state& s, stamp) {
  evacuation_list out;
  for (const auto& [key, found] : s.all<cluster::evacuation_key>()) out.items.push_back(found.value);
  return out;
}

// A daemon that has not joined may still replay an evacuation that ended long ago, and an agent would act on it.
void carry_out(caller_actor* self, const ask_evacuations&) {
  with_cluster_parts(self, [self](const node::node_parts& parts) {
    auto answered = [self, has_joined = parts.session.has_value()](cluster::state_read& found) {
      if (has_joined) return reply(self, std::move(found.what));
      reply(self, failed{"this node has not joined the cluster. Run `troupe status`.",
                         because(refusal_kind::node_offline, {{"node", self->state.set.self.text}})});
    };
    self->request(parts.ledger, part_patience, cluster::read_state{list_evacuations}).then(answered, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_backup&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts&) { reply(self, backup_of(*s)); });
}

void carry_out(caller_actor* self, const reseal& asked) {
  self->request(self->state.set.root, part_patience, cluster::reseal_secret{asked})
      .then([self](const cluster::resealed_secret& done) { reply(self, attribute_value{done.sealed}); }, fail(self));
}

void carry_out(caller_actor* self, const ask_tokens&) {
  with_state(self, [self](const cluster::state_ptr&, const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::ask_state{})
        .then([self](const cluster::state_is& s) { reply(self, list_tokens(*s.whole, s.now)); }, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_versions&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts& parts) {
    auto told = [self, s](std::optional<stamp> at) {
      inquire(self, inquiry, inquire_versions{s, at, self->state.set.queries.take()});
    };
    self->request(parts.history, part_patience, history::ask_kept_events{})
        .then([told](const history::kept_events& kept) { told(formed_at(*kept.events)); },
              [told](const caf::error&) { told({}); });
  });
}

static answer read_config(const cluster::state& s, const ask_config& asked, const node_name& self) {
  const auto active = s.version_of(cluster::configuration_key{});
  if (asked.version && *asked.version != active) {
    auto kept = find_version(s, *asked.version);
    if (kept) return std::move(*kept);
    return failed{cut(kept.error().text, max_shown),
                  because(refusal_kind::unknown_version, {{"version", std::to_string(asked.version->value)}})};
  }
  const auto c = configuration_for_agent(s, asked.caller, self);
  return config_answer{.version = active,
                       .configuration = asked.resource.empty() ? *c : excerpt_of(*c, asked.resource),
                       .origin = active_version(s)};
}

// Version 0 is no entry of the log: see formed_at().
static void answer_with_event(caller_actor* self, const caf::actor& keeper, config_answer active) {
  const auto out = std::make_shared<config_answer>(std::move(active));
  const bool is_first = out->version == log_index{};
  self->request(keeper, part_patience, history::ask_event{is_first ? log_index{1} : out->version})
      .then(
          [self, out, is_first](history::found_event& found) {
            if (is_first && found.what && !out->origin->at) out->origin->at = found.what->at;
            if (!is_first) out->applied = std::move(found.what);
            reply(self, std::move(*out));
          },
          [self, out](const caf::error&) { reply(self, std::move(*out)); }); // who applied it matters less than what
}

void carry_out(caller_actor* self, const ask_config& asked) {
  with_cluster_parts(self, [self, asked](const node::node_parts& parts) {
    auto read = [asked, node = self->state.set.self](const cluster::state& s, stamp) {
      return read_config(s, asked, node);
    };
    auto answered = [self, keeper = parts.history](cluster::state_read& found) {
      auto* configured = std::get_if<config_answer>(&found.what);
      if (configured == nullptr || configured->past) return reply(self, std::move(found.what));
      answer_with_event(self, keeper, std::move(*configured));
    };
    self->request(parts.ledger, part_patience, cluster::read_state{read}).then(answered, fail(self));
  });
}

} // namespace troupe::console::serving
