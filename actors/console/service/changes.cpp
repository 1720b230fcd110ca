#include "actors/console/service/changes.hpp"

#include "actors/console/checks/change_preparation.hpp"
#include "actors/console/service/change_queue.hpp"
#include "actors/env/plant_hooks.hpp"
#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace changing {

constexpr unsigned max_attempts = 1'000; // each lost one means that another change has succeeded

struct pending_change {
  command::config_set change;
  change_terms terms;
  unsigned attempts = 0;
};
using pending_ptr = std::shared_ptr<pending_change>;

std::vector<std::string> shown(std::vector<std::string> conflicts) {
  if (const auto all = conflicts.size(); all > max_named_conflicts) {
    conflicts.resize(max_named_conflicts - 1);
    conflicts.push_back(fmt::format("{} more", all - conflicts.size()));
  }
  for (auto& each : conflicts) each = cut(std::move(each), max_noted);
  return conflicts;
}

void prepare(caller_actor* self, checks::prepare_change asked,
             const std::function<void(checks::prepared_change&)>& use) {
  const auto& state = self->state;
  const auto preparer = self->spawn(checks::change_preparation, state.env, state.directory,
                                    fmt::format("node/console/{}/preparation", state.id.value),
                                    checks::installed_agents{state.set.resource_agents, state.set.fence_agents});
  self->request(preparer, inquiry_patience, std::move(asked))
      .then([use](checks::prepared_change& prepared) { use(prepared); },
            [self](const caf::error& e) { answer_request(self, failed{cut(text_of(self, e), max_shown)}); });
}

bool is_overtaken(const answer& a) {
  const auto* done = std::get_if<ordered>(&a);
  return done != nullptr && (done->what.refused == refusal::stale_config || done->what.refused == refusal::stale_if);
}

void attempt(caller_actor* self, const pending_ptr& pending);

// The outcome comes when this node has applied the entry, so the next attempt sees the change that has won.
void submit_prepared(caller_actor* self, const pending_ptr& pending, log_index active,
                     checks::prepared_change& prepared) {
  const auto replaces = prepared.change.replaces;
  carry_out_step(self, order{std::move(prepared.change)},
                 [self, pending, replaces, is_ahead = replaces > active](answer a) {
                   const bool has_time = !self->state.until || env::now_of(self) < *self->state.until;
                   const auto limit = is_ahead ? 2 : max_attempts; // such a version may not exist at all
                   if (is_overtaken(a) && has_time && ++pending->attempts < limit) return attempt(self, pending);
                   if (auto* done = std::get_if<ordered>(&a)) done->replaced = replaces;
                   answer_request(self, std::move(a));
                 });
}

void attempt(caller_actor* self, const pending_ptr& pending) {
  with_cluster_state(self, [self, pending](const cluster::state_ptr& s) {
    if (const auto* plants = self->state.env->plants) plants->before_change_attempt(*s, pending->change);
    checks::prepare_change asked{s, {pending, &pending->change}, {pending, &pending->terms}};
    prepare(self, std::move(asked), [self, pending, s](checks::prepared_change& prepared) {
      const auto active = s->version_of(cluster::configuration_key{});
      if (prepared.conflicts.empty()) return submit_prepared(self, pending, active, prepared);
      const auto why = prepared.change.replaces < active ? refusal::stale_config : refusal::stale_if;
      answer_request(self, ordered{{s->index(), why}, shown(std::move(prepared.conflicts))});
    });
  });
}

} // namespace changing

// A change that has waited for half of its time goes out of turn, so one that hangs does not hold up the others.
void apply_change(caller_actor* self, command::config_set change, change_terms terms) {
  auto& state = self->state;
  const auto pending =
      std::make_shared<changing::pending_change>(changing::pending_change{std::move(change), std::move(terms)});
  state.continuations.emplace_back([self](answer a) {
    self->send(self->state.set.changes, end_turn{});
    answer_request(self, std::move(a));
  });
  const duration patience = (state.until ? state.wait : longest_wait) / 2;
  self->request(state.set.changes, patience, await_turn{})
      .then([self, pending](turn_begun) { changing::attempt(self, pending); },
            [self, pending](const caf::error&) { changing::attempt(self, pending); });
}

// A read-only user has seen masked passwords, which the merge would take for changes.
void prepare_plan(caller_actor* self, const cluster::state_ptr& s, ask_plan asked, std::function<void(ask_plan)> use) {
  if (!asked.terms || !asked.configuration) return use(std::move(asked));
  auto terms = *std::exchange(asked.terms, std::nullopt);
  if (!self->state.may_all) terms.basis.reset();
  const auto active = s->version_of(cluster::configuration_key{});
  command::config_set change{terms.basis ? log_index{} : active, *std::exchange(asked.configuration, std::nullopt)};
  changing::prepare(self,
                    {s, std::make_shared<const command::config_set>(std::move(change)),
                     std::make_shared<const change_terms>(std::move(terms))},
                    [self, asked = std::move(asked), use = std::move(use)](checks::prepared_change& prepared) {
                      if (!prepared.conflicts.empty()) {
                        const auto keys =
                            fmt::format("{}", fmt::join(changing::shown(std::move(prepared.conflicts)), ", "));
                        return answer_request(self, failed{cut(conflict_text(keys), max_shown),
                                                           because(refusal_kind::conflict, {{"changed", keys}})});
                      }
                      auto question = asked;
                      question.configuration = std::move(prepared.change.configuration);
                      question.reloadable = std::move(prepared.change.reloadable);
                      use(std::move(question));
                    });
}

} // namespace troupe::console
