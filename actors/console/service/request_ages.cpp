#include "actors/console/service/request_ages.hpp"

#include "actors/console/service/gathering.hpp"
#include "actors/history/messages.hpp"

namespace troupe::console {

// The last change of a request may have concerned another claim, which is then newer than this one.
static void set_ages(directive_line& request, const history::entry_age& change) {
  if (request.restart || request.rolling) return; // each step changes them
  const bool is_cancellation = change.kind == event_kind::standby_off || change.kind == event_kind::maintenance_off;
  request.age = change.age;
  request.may_be_older = change.index != request.version || !request.other_claims.empty() || is_cancellation ||
                         change.user != request.owner;
  for (auto& claim : request.other_claims) {
    claim.age = change.age;
    claim.may_be_older = true;
  }
}

void add_request_ages(caf::event_based_actor* self, const caf::actor& history, answer status,
                      std::function<void(answer)> then) {
  history::ask_entry_ages asked;
  if (const auto* s = std::get_if<node_status>(&status); s != nullptr && s->cluster)
    for (const auto& request : s->cluster->directives)
      if (request.version != log_index{}) asked.entries.push_back(request.version);
  if (asked.entries.empty() || !history) return then(std::move(status));
  const auto kept = std::make_shared<answer>(std::move(status));
  self->request(history, part_patience, std::move(asked))
      .then(
          [kept, then](const history::entry_ages& ages) {
            for (auto& request : std::get<node_status>(*kept).cluster->directives)
              if (const auto change = ages.found.find(request.version); change != ages.found.end())
                set_ages(request, change->second);
            then(std::move(*kept));
          },
          [kept, then](const caf::error&) { then(std::move(*kept)); });
}

} // namespace troupe::console
