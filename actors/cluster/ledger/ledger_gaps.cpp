// What the ledger tells the log about this node's times without quorum, and the file that keeps their begin across a
// restart (contact_gap.hpp). A failed write of that file is retried until the gap is over.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/outages/onset.hpp"
#include "actors/consensus/options.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster::ledger_parts {

static constexpr const char* mark_file = "no-quorum-since"; // milliseconds since 1970, in 8 bytes
static constexpr std::chrono::seconds recent_for{1};        // the precision of the dates in the log
static constexpr std::chrono::seconds mark_retry_pause{1};

// A node that does not stand for election keeps its leader without quorum, even through that leader's reboot.
void follow_quorum(ledger_actor* self, const consensus::quorum_change& change) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  if (state.leader.empty() || state.leader == state.set.self) return;
  if (!change.quorate) return state.gap.lost(now - change.outage, now, state.env->calendar.now());
  state.gap.regained(now);
  state.desk->stream_lost(state.leader);
}

void read_mark(ledger_actor* self) {
  self->state.env->disk.submit({env::read_all{mark_file}}, env::reply_as<mark_answered>(self, true));
}

void on_mark(ledger_actor* self, const mark_answered& answer) {
  auto& state = self->state;
  state.mark.is_busy = false;
  if (!answer.is_read && state.mark.saved && !std::holds_alternative<env::disk_answer>(answer.outcome))
    state.mark.retry_at = env::now_of(self) + mark_retry_pause;
  const auto* read = answer.is_read ? std::get_if<env::disk_answer>(&answer.outcome) : nullptr;
  if (read == nullptr || !read->found.at(0)) return;
  const auto& bytes = read->results.at(0);
  state.mark.saved = stamp{stamp::duration{bytes.size() == 8 ? get_le<std::uint64_t>(bytes, 0) : 0}};
  if (span(*state.mark.saved, state.env->calendar.now()) < outage_rules::longest_age)
    state.gap.restore(*state.mark.saved);
}

std::optional<instant> keep_mark(ledger_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  const auto grace = state.content.config().value.tolerate;
  const auto wanted = state.gap.mark(now, grace);
  if (!state.mark.is_busy && (wanted != state.mark.saved || now >= state.mark.retry_at)) {
    env::disk_request request{env::remove_file{mark_file}, env::sync_folder{}};
    if (wanted) {
      byte_buffer bytes;
      put_le(bytes, static_cast<std::uint64_t>(wanted->time_since_epoch().count()));
      request = {env::write_at{mark_file, 0, std::move(bytes)}, env::sync_file{mark_file}, env::sync_folder{}};
    }
    state.mark.is_busy = true;
    state.mark.saved = wanted;
    state.mark.retry_at = instant::max();
    state.env->disk.submit(std::move(request), env::reply_as<mark_answered>(self, false));
  }
  const auto change = state.gap.mark_changes_at(grace);
  const auto next = std::min(change > now ? change : instant::max(), state.mark.retry_at);
  return next != instant::max() ? std::optional(next) : std::nullopt;
}

// A node that is catching up also finds earlier gaps, and its leader may have lost quorum since. No leader logs a gap
// before any resource has served.
void note_logged_gap(ledger_actor* self, const command::command& applied) {
  auto& state = self->state;
  const auto& s = state.content;
  const auto is_recent = [&] {
    return state.leads || std::chrono::abs(span(date_of(s, s.now()), state.env->calendar.now())) <= recent_for;
  };
  if ((std::holds_alternative<command::quorum_regained>(applied.what) && is_recent()) ||
      s.all<availability_key>().empty())
    state.gap.note_logged();
}

void add_last_contact(ledger_actor* self, command::body& what) {
  auto& state = self->state;
  auto* joins = std::get_if<command::node_joined>(&what);
  auto* report = std::get_if<command::report>(&what);
  if (joins == nullptr && (report == nullptr || report->confirms == log_index{})) return;
  const auto& s = state.content;
  const bool had_no_log =
      config::is_light(s.config().value, state.set.self) || state.env->disk.last_written() == stamp{};
  const auto contact = state.gap.last_contact(env::now_of(self), had_no_log);
  state.mark.has_sent = true;
  (joins != nullptr ? joins->last_contact : report->last_contact) = contact;
  // The services of a daemon that has announced its exit go on.
  if (joins != nullptr && contact != stamp{} && state.gap.follows_sudden_end() && acting_session(s, state.set.self))
    joins->ended_by =
        contact + std::chrono::ceil<stamp::duration>(consensus::longest_idle_pause) + outage_rules::tolerate_of(s);
}

void note_gap_reports(ledger_actor* self, const command::command& accepted) {
  auto& state = self->state;
  const auto* report = std::get_if<command::report>(&accepted.what);
  const bool tells =
      report != nullptr ? report->confirms != log_index{} : std::holds_alternative<command::node_joined>(accepted.what);
  if (tells && accepted.from.by.node == state.set.self && std::exchange(state.mark.has_sent, false) &&
      state.content.has(feature::outage_ranges))
    state.gap.note_reported();
}

command::quorum_regained quorum_gap_of(ledger_actor* self) {
  auto& state = self->state;
  const auto& s = state.content;
  auto gap = state.gap.as_command(env::now_of(self));
  // The dates may just have been corrected by the time for which cluster time stood still (ledger_calendars.cpp).
  const auto* clock = s.find(steady_clock_key{});
  const auto step = clock != nullptr && clock->version == s.index() ? clock->value.last_step : stamp::duration{};
  // If the log has this node's departure, the others had quorum for some of that time: at least until the last command.
  // An idle log may have had none for hours. The other nodes then tell when they lost quorum.
  if (const auto* own = member_of(s, state.set.self); own == nullptr || !is_trusted(*own)) {
    const auto counted = span(s.now(), time_now(self));
    const auto by_date = span(date_of(s, s.now()), state.env->calendar.now()) + step;
    gap.missing = std::min(gap.missing, std::max(counted, by_date));
    if (!s.has(feature::outage_ranges)) gap.missing = std::min<stamp::duration>(gap.missing, std::chrono::seconds{30});
    gap.uncounted = std::max(gap.missing - counted, stamp::duration{});
    gap.is_estimated = gap.was_away = true;
  }
  // The others may have gone on after this node's last write. Cluster time lacks only what it is behind the date.
  if (gap.is_estimated && clock != nullptr) {
    const auto behind = span(date_of(s, time_now(self)), state.env->calendar.now()) + step;
    gap.uncounted = std::clamp(behind, stamp::duration{}, gap.uncounted);
  }
  return gap.missing > outage_rules::longest_age ? command::quorum_regained{.is_estimated = true} : gap;
}

} // namespace troupe::cluster::ledger_parts
