// The ledger on the leader keeps the record of what people's clocks show (calendar_watch.hpp).
//
// Cluster time stands still while all daemons are away. Whoever leads after that would write the dates of then into the
// history, for good, and place by them what has rules about dates. So a node whose calendar contradicts the record
// compares the voters' calendars first, and begins to lead when the record is right again.
#include "actors/cluster/ledger/calendar_watch.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "messages/command/command_codec.hpp"

namespace troupe::cluster::ledger_parts {

static constexpr duration compare_every = std::chrono::seconds{10};
static constexpr duration compare_again = std::chrono::minutes{1}; // after a proposal
static constexpr duration compare_soon =
    std::chrono::milliseconds{10}; // the answers to our first tick are on their way
static constexpr duration longest_dating = std::chrono::milliseconds{300}; // then it leads all the same

static void begin_to_lead(ledger_actor* self) {
  auto& dates = self->state.dates;
  dates.compare_at = env::now_of(self) + compare_every;
  change_leader(self, *std::exchange(dates.leads_then, std::nullopt));
}

void take_leadership(ledger_actor* self, consensus::leadership l) {
  auto& state = self->state;
  auto& dates = state.dates;
  if (is_importing(state)) return defer_leadership(self, l);
  if (!l.ours) dates.leads_then.reset();
  if (!l.ours || state.leads) return change_leader(self, l);
  if (std::exchange(dates.leads_then, l)) return;
  if (!contradicts_record(state.content, time_now(self), {state.set.self, state.env->calendar.now()}))
    return begin_to_lead(self);
  dates.compare_at = env::now_of(self);
  dates.leads_at = dates.compare_at + longest_dating;
  l.ours = false; // what the others bring is kept meanwhile
  change_leader(self, l);
}

static command::command command_of(ledger_actor* self, command::calendars shown) {
  command::command c;
  c.from.why = reason::result;
  c.from.by.node = self->state.set.self;
  c.from.at = time_now(self);
  c.from.level = self->state.content.constitution().level;
  c.what = std::move(shown);
  return c;
}

static void compare(ledger_actor* self, const consensus::calendar_list& told) {
  auto& state = self->state;
  auto& dates = state.dates;
  auto now = env::now_of(self);
  auto next = other_calendars(state.content, state.time.at(told.now), told.shown);
  if (state.leads && next) {
    dates.compare_at = now + compare_again;
    add_to_batch(self, command_of(self, std::move(*next)));
  } else if (dates.leads_then && next) {
    state.to_log->add(command::encode(command_of(self, std::move(*next))));
    propose_next(self);
  } else if (dates.leads_then && has_most_voters(state.content, told.shown)) {
    dates.leads_at = now;
  } else if (dates.leads_then) {
    dates.compare_at = now + compare_soon;
  }
}

std::optional<instant> watch_calendars(ledger_actor* self) {
  auto& state = self->state;
  auto& dates = state.dates;
  auto now = env::now_of(self);
  if (dates.leads_then && now >= dates.leads_at) begin_to_lead(self);
  if (!state.leads && !dates.leads_then) return {};
  if (now >= dates.compare_at) {
    dates.compare_at = now + compare_every;
    self->request(state.set.replica, compare_every, consensus::ask_calendars{})
        .then([self](const consensus::calendar_list& told) { compare(self, told), go_on(self); },
              [](const caf::error&) {}); // repeated at compare_at
  }
  return dates.leads_then ? std::min(dates.compare_at, dates.leads_at) : dates.compare_at;
}

} // namespace troupe::cluster::ledger_parts
