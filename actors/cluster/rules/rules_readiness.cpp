// How the wait for a health check begins and ends (readiness.hpp).
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/rules/results.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/actions.hpp"
#include "messages/types/assert.hpp"

namespace troupe::cluster::rules {

static bool is_checked(const state& s, const resource_name& resource, const holder& h) {
  const auto* defined = definition_of(s, resource, h.definition);
  return defined != nullptr && has_check(*defined, h.role);
}

bool needs_check_after_action(const state& s, const resource_name& resource, const holder& h) {
  return h.open && brings_up(h.open->action) && h.open->debug == command::debug_mode::none &&
         is_checked(s, resource, h);
}

void begin_check_wait(transaction& t, const holder_key& key, command::check_after after) {
  const auto& h = t.now().find(key)->value;
  const auto* up = std::get_if<running>(&h.now);
  if (up == nullptr || !up->healthy || !is_checked(t.now(), key.resource, h)) return;
  if (up->unready && !action_of(after)) return; // the earlier wait keeps its meaning and its deadline
  t.update(key, [&](holder& now) { std::get<running>(now.now).unready = check_wait{t.at(), after}; });
}

void fail_unconfirmed_action(transaction& t, const holder_key& key, reported_failure failure) {
  const auto before = t.now().find(key)->value;
  const auto action = unconfirmed_action(before).value_or(config::action::stop);
  TROUPE_ASSERT(brings_up(action), "only a start or a promotion waits for a check");
  failure.operation = operation_of(action);
  count_failure(t, {key.resource, key.node}, failure);
  t.update(key, [&](holder& h) { h.now = failed{failure.exit_code}; });
  answer_failure(t, key, consequence_of(t.now(), key.resource, before.definition, action), failure.exit_code);
}

static void pass_check(transaction& t, const holder_key& key, command::check_after after) {
  t.update(key, [](holder& h) { std::get<running>(h.now).unready.reset(); });
  if (const auto action = action_of(after)) note_success(t, key, *action);
  if (after == command::check_after::promote) forget_outdated_scores(t, key.resource);
}

std::optional<command::monitored> apply_check_result(transaction& t, const holder_key& key, const command::checked& c) {
  const auto* found = t.now().find(key);
  if (found == nullptr) return std::nullopt;
  if (c.result == command::check_result::pending && c.wait == log_index{} && !found->value.open)
    begin_check_wait(t, key, command::check_after::unit_restart);
  const auto* wait = check_wait_of(t.now().find(key)->value);
  if (wait == nullptr || (wait->id != c.wait && wait->id != t.at())) return std::nullopt;
  if (c.result == command::check_result::pending) {
    auto noted = *wait;
    noted.error = c.note;
    t.update(key, [&](holder& h) { std::get<running>(h.now).unready = noted; });
  } else if (wait->id != c.wait) {
    return std::nullopt;
  } else if (c.result == command::check_result::passed) {
    pass_check(t, key, wait->after);
  } else {
    return command::monitored{c.resource, c.ordinal, false, c.exit_code, c.note, c.on_fail, c.call};
  }
  return std::nullopt;
}

} // namespace troupe::cluster::rules
