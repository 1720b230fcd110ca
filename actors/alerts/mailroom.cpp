#include "actors/alerts/mailroom.hpp"

#include "conf/secrets.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::alerts {

static constexpr std::uint64_t last_part = ~std::uint64_t{0};

static bool is_told_by_outage(const config::alert& a, const event& e) {
  return e.repeats_outage && a.events.contains(config::alert_event::node);
}

static bool is_severe_enough(const config::alert& a, const event& e) {
  return std::max(traits_of(e.type).severity, e.ends_fault.value_or(config::alert_severity::info)) >= a.min_severity;
}

static bool is_folded_into_outage(const config::alert& a, const event& e) {
  return e.type == agents::alert::event_type::action_failed && is_told_by_outage(a, e) && a.fold_repeats != duration{};
}

// One all-clear is enough.
static event_ptr as_wanted_by(const config::alert& a, const event_ptr& e) {
  if (!e->ends_fault || !is_told_by_outage(a, *e)) return e;
  auto plain = *e;
  plain.ends_fault.reset();
  return std::make_shared<const event>(std::move(plain));
}

void mailroom::resume(lane& l, const mark& noted) {
  const auto sent = noted.sent.find(key_of(l.recipient));
  l.resumed = sent != noted.sent.end() ? sent->second : command::sent_events{};
  l.last_sent = std::max(l.last_sent, l.resumed.up_to);
}

// With too many exceptions, the record ends earlier.
command::sent_events mailroom::sent_events_of(const lane& l) {
  command::sent_events out{std::max(l.last_sent, l.done), l.queue.logged(), l.repeats.held()};
  for (const auto* list : {&out.unsent, &out.held})
    if (list->size() > command::max_sent_exceptions)
      out.up_to = std::min(out.up_to, (*list)[command::max_sent_exceptions - 1]);
  for (auto* list : {&out.unsent, &out.held}) std::erase_if(*list, [&](position each) { return each > out.up_to; });
  return out;
}

void mailroom::skip_to(lane& l, position last) {
  l.done = std::max(l.done, last);
  l.taken = std::max(l.taken, last);
  l.queue.forget_up_to(last);
}

void mailroom::configure(const std::vector<config::alert>& alerts, log_index since) {
  std::set<std::string> configured;
  for (const auto& a : alerts) {
    configured.insert(a.name.text);
    auto [at, fresh] = desks_.try_emplace(a.name.text);
    auto& d = at->second;
    if (!fresh && d.how == a) continue;
    auto noted = noted_.find(a.name.text);
    auto told = noted == noted_.end() ? mark{.all = since, .waits = false, .ahead = {}} : noted->second;
    if (fresh) d.since = told.all;
    d.how = a;
    std::vector<lane> lanes;
    for (const auto& name : a.recipients.empty() ? std::vector<std::string>{""} : a.recipients) {
      auto known = std::ranges::find(d.lanes, name, &lane::recipient);
      lane next;
      if (known == d.lanes.end())
        skip_to(next, {fresh ? position_of(told, name) : since, last_part}); // who is new is told nothing old
      else
        next = *known;
      next.recipient = name;
      if (fresh) resume(next, told);
      next.queue.retry_now();
      lanes.push_back(std::move(next));
    }
    d.lanes = std::move(lanes);
  }
  for (auto d = desks_.begin(); d != desks_.end();) {
    bool gone = !configured.contains(d->first);
    if (gone && !d->second.told.empty()) over_.insert(d->first);
    d = gone ? desks_.erase(d) : std::next(d);
  }
}

void mailroom::progress(const std::string& alert, const std::optional<mark>& to) {
  if (!to) {
    noted_.erase(alert);
    return;
  }
  noted_[alert] = *to;
  auto found = desks_.find(alert);
  if (found == desks_.end()) return;
  auto& d = found->second;
  const bool was_asked = d.asked == to;
  for (auto& l : d.lanes) {
    skip_to(l, {position_of(*to, l.recipient), last_part});
    resume(l, *to);
    if (was_asked && std::exchange(l.note_asked, false)) l.unnoted_since.reset();
  }
  if (!leads_ && d.last_dropped.at <= to->all) d.dropped = 0; // somebody else has told them
  forget_done(d);
}

void mailroom::hears_from(log_index first) {
  hears_from_ = first;
}

void mailroom::lead(bool ours) {
  bool begins = ours && !leads_;
  leads_ = ours;
  for (auto& [name, d] : desks_) {
    d.asked.reset();
    d.may_note = {};
    if (!ours) {
      d.unheard.reset();
      for (auto& l : d.lanes) { // the next leader sends these
        l.queue.forget_up_to(std::exchange(l.taken, l.done));
        l.repeats = {};
        l.failures = {};
        l.unnoted_since.reset();
        l.note_asked = false;
      }
    }
    auto noted = noted_.find(name);
    if (!begins || noted == noted_.end() || !noted->second.waits) continue;
    auto next = noted->second.all.next();
    if (next < hears_from_) d.unheard = next, d.dropped_told.reset();
  }
}

// Its recipients would get that event only after the failure has ended.
static bool is_about_failure_of(const event& e, const std::string& alert) {
  auto has = [&](const char* fact, std::string_view value) {
    return e.facts.contains(fact) && e.facts.at(fact) == value;
  };
  return has("finding", entry_of(console::finding_kind::alert_failing).name) && has("name", alert);
}

void mailroom::take(const event& e) {
  auto shared = std::make_shared<const event>(e);
  for (auto& [name, d] : desks_) {
    if (!d.how.events.contains(e.kind) || is_about_failure_of(e, name)) continue;
    if (e.is_local) {
      for (auto& l : d.lanes)
        if (is_severe_enough(d.how, e)) l.queue.push(shared);
      continue;
    }
    auto noted = noted_.find(name);
    auto begin = noted == noted_.end() ? d.since : std::max(d.since, noted->second.all);
    if (e.at <= begin) continue;
    if (!d.waits.empty() && e.position() <= d.waits.back()->position()) continue; // the log is read anew
    d.waits.push_back(as_wanted_by(d.how, shared));
    if (d.waits.size() > max_kept) drop(d, d.waits.front()->position());
  }
}

void mailroom::drop(desk& d, position what) {
  for (auto& l : d.lanes) skip_to(l, what);
  ++d.dropped;
  d.last_dropped = what;
  d.dropped_told.reset();
  forget_done(d);
}

event_ptr mailroom::next_of(const desk& d, const lane& l) {
  auto found = std::ranges::find_if(d.waits, [&](const auto& e) { return e->position() > l.done; });
  return found == d.waits.end() ? nullptr : *found;
}

// All events up to this command have been told: of one that is told in part, the command before it. Where one cannot be
// told, it is the next one, so that whoever leads then can say whether it knows that one.
log_index mailroom::up_to(const desk& d, const lane& l) {
  auto next = next_of(d, l);
  return next && (next->at == l.done.at || l.queue.has_failed()) ? log_index{next->at.value - 1} : l.done.at;
}

mark mailroom::mark_of(const std::string& alert, const desk& d) const {
  mark out{.all = up_to(d, d.lanes.front()), .waits = false, .ahead = {}};
  for (const auto& l : d.lanes) out.all = std::min(out.all, up_to(d, l));
  auto noted = noted_.find(alert);
  bool waited = noted != noted_.end() && noted->second.waits && noted->second.all == out.all;
  for (const auto& l : d.lanes) {
    auto at = up_to(d, l);
    if (at > out.all) out.ahead.emplace(key_of(l.recipient), at);
    if (l.last_sent.at > at) out.sent.emplace(key_of(l.recipient), sent_events_of(l));
    if (at == out.all && next_of(d, l)) out.waits = out.waits || waited || l.queue.has_failed();
  }
  return out;
}

void mailroom::forget_done(desk& d) {
  auto slowest = std::ranges::min_element(d.lanes, {}, &lane::done);
  while (!d.waits.empty() && d.waits.front()->position() <= slowest->done) d.waits.pop_front();
}

void mailroom::ended(instant now, std::uint64_t number, const call_result& result) {
  for (auto& [name, d] : desks_)
    for (auto& l : d.lanes) {
      if (l.open != number) continue;
      l.open = 0;
      if (const auto& sent = *l.queue.open_call(); result.failure.empty() && !sent.is_local) {
        l.last_sent = std::max(l.last_sent, sent.position());
        l.note_asked = false;
        if (leads_) l.unnoted_since = now;
      }
      l.queue.ended(now, result);
    }
}

void mailroom::feed(instant now, const desk& d, lane& l) {
  // A held event keeps all later ones in the backlog. Release it before the backlog overflows.
  auto held = l.repeats.first_held();
  bool crowded = held && d.waits.size() > max_kept / 2 && *held < d.waits[d.waits.size() - max_kept / 2]->position();
  for (auto& e : l.repeats.close_due(now, crowded ? duration{} : d.how.fold_repeats)) l.queue.push(std::move(e));
  auto fresh = std::ranges::upper_bound(d.waits, l.taken, {}, [](const event_ptr& e) { return e->position(); });
  for (; fresh != d.waits.end(); ++fresh) {
    l.taken = (*fresh)->position();
    if (is_folded_into_outage(d.how, **fresh)) continue;
    const auto next = l.failures.take(*fresh);
    if (!is_severe_enough(d.how, *next)) continue;
    if (l.taken <= l.resumed.up_to && !std::ranges::binary_search(l.resumed.unsent, l.taken)) {
      if (std::ranges::binary_search(l.resumed.held, l.taken)) l.repeats.hold(now, next);
      continue;
    }
    for (auto& e : l.repeats.take(now, d.how.fold_repeats, next)) l.queue.push(std::move(e));
  }
}

void mailroom::call_next(instant now, desk& d, lane& l, outputs& out) {
  if (leads_) feed(now, d, l);
  if (l.unnoted_since && now >= *l.unnoted_since + longest_note_wait) l.unnoted_since.reset();
  if (auto next = l.unnoted_since ? nullptr : l.queue.next(now))
    out.emplace_back(call{l.open = ++calls_, d.how, l.recipient, next});
  if (auto dropped = l.queue.take_dropped(); dropped > 0) {
    d.dropped += dropped;
    d.last_dropped = l.taken;
    d.dropped_told.reset();
  }
  auto queued = l.queue.first_logged(), held = l.repeats.first_held();
  for (const auto& e : d.waits) {
    auto at = e->position();
    if (at > l.taken || (queued && at >= *queued) || (held && at >= *held)) break;
    l.done = std::max(l.done, at);
  }
}

// When the log is to hear how far it has come; nothing: it knows.
std::optional<instant> mailroom::note_due(const std::string& alert, const desk& d) const {
  auto noted = noted_.find(alert);
  auto to = mark_of(alert, d);
  if (noted != noted_.end() && noted->second == to) return std::nullopt;
  if (d.asked == to) return d.may_note - note_every + note_again;
  // One note at a time, or a lane could wait for a note that a newer one has replaced.
  const auto awaits = [&](bool asked) {
    return std::ranges::any_of(d.lanes, [&](const lane& l) { return l.unnoted_since && l.note_asked == asked; });
  };
  if (awaits(true)) return std::nullopt;
  return awaits(false) ? instant{} : d.may_note;
}

std::string mailroom::failure_of(const desk& d) {
  for (const auto& l : d.lanes) {
    auto why = l.queue.lasting_failure();
    if (why.empty()) continue;
    conf::secrets known;
    known.learn(d.how);
    // Every reader sees this text, and a recipient may be a token or a telephone number.
    const auto& all = d.how.recipients;
    const auto position = std::ranges::find(all, l.recipient) - all.begin() + 1;
    const auto whom = all.size() < 2 ? "its recipient" : fmt::format("recipient {} of {}", position, all.size());
    if (!l.recipient.empty()) known.learn_value(l.recipient);
    return fmt::format("Alert {} does not reach {}: {}", d.how.name.text, whom, known.masked(why));
  }
  return {};
}

std::string mailroom::losses_of(instant now, desk& d) {
  if (d.dropped_told && now - *d.dropped_told >= report_losses_for) {
    d.dropped = 0;
    d.unheard.reset();
  }
  if (d.dropped == 0 && !d.unheard)
    d.dropped_told.reset();
  else if (!d.dropped_told)
    d.dropped_told = now;
  std::string out;
  if (d.dropped > 0)
    out = fmt::format("Alert {} dropped {} undelivered event{}", d.how.name.text, d.dropped, d.dropped == 1 ? "" : "s");
  if (d.unheard)
    out += fmt::format("{}Alert {} may have missed events from history entry {} until this node started",
                       out.empty() ? "" : ". ", d.how.name.text, d.unheard->value);
  return out;
}

void mailroom::tell_trouble(instant now, outputs& out) {
  for (const auto& name : std::exchange(over_, {})) out.emplace_back(trouble{name, {}});
  for (auto& [name, d] : desks_) {
    auto text = failure_of(d), losses = leads_ ? losses_of(now, d) : std::string();
    text += (text.empty() || losses.empty() ? "" : ". ") + losses;
    d.tells_later = !text.empty() && !d.told.empty() && text != d.told && now < d.may_tell;
    if (text == d.told || d.tells_later) continue;
    d.told = text;
    d.may_tell = now + trouble_every;
    out.emplace_back(trouble{name, std::move(text), !losses.empty()});
  }
}

mailroom::outputs mailroom::step(instant now) {
  outputs out;
  for (auto& [name, d] : desks_) {
    for (auto& l : d.lanes) call_next(now, d, l, out);
    forget_done(d);
  }
  tell_trouble(now, out);
  if (!leads_) return out;
  for (auto at = noted_.begin(); at != noted_.end();) {
    bool gone = !desks_.contains(at->first);
    if (gone) out.emplace_back(note{at->first, std::nullopt});
    at = gone ? noted_.erase(at) : std::next(at);
  }
  for (auto& [name, d] : desks_) {
    if (auto due = note_due(name, d); !due || *due > now) continue;
    d.asked = mark_of(name, d);
    d.may_note = now + note_every;
    for (auto& l : d.lanes) l.note_asked = l.unnoted_since.has_value();
    out.emplace_back(note{name, d.asked});
  }
  return out;
}

std::optional<instant> mailroom::next_deadline() const {
  std::optional<instant> out;
  auto at = [&](instant when) { out = out ? std::min(*out, when) : when; };
  for (const auto& [name, d] : desks_) {
    for (const auto& l : d.lanes)
      for (auto due : {l.unnoted_since ? *l.unnoted_since + longest_note_wait : l.queue.next_deadline(),
                       l.repeats.next_deadline(d.how.fold_repeats)})
        if (due) at(*due);
    if (d.tells_later) at(d.may_tell);
    if (!leads_) continue;
    if (auto due = note_due(name, d)) at(*due);
    if (d.dropped_told) at(*d.dropped_told + report_losses_for);
  }
  return out;
}

} // namespace troupe::alerts
