#include "actors/cluster/rules/operator_changes.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

// Requests that are carried out once, such as fencing or a cleanup, leave nothing that an operator must repeat.
static bool has_lasting_effect(const command::command& c) {
  using enum command::directive_kind;
  if (const auto* d = std::get_if<command::directive>(&c.what))
    return d->kind != fence && d->kind != shutdown && d->kind != restart && d->kind != rolling;
  if (const auto* a = std::get_if<command::attributes>(&c.what))
    return std::ranges::any_of(a->items, [](const auto& item) { return item.lasts == command::lifetime::forever; });
  return std::holds_alternative<command::config_set>(c.what) || std::holds_alternative<command::ticket_set>(c.what) ||
         std::holds_alternative<command::token_revoked>(c.what);
}

void note_operator_change(transaction& t, const command::command& c) {
  if (!c.from.by.user || !has_lasting_effect(c)) return;
  auto fingerprint = c.from.client.value ^ static_cast<std::uint64_t>(t.now().now().time_since_epoch().count());
  t.update(charter_key{}, [&](charter& ch) { ch.last_change = {t.at(), fingerprint}; });
}

} // namespace troupe::cluster::rules
