#include "actors/cluster/outages/availability_logs.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/outages/outage_book.hpp"
#include "actors/cluster/outages/terms.hpp"
#include "messages/config/model.hpp"

namespace troupe::cluster::outage_rules {

namespace logs_detail {

using outages::availability_log;
using outages::day_totals;
using outages::periods;
using outages::spell;
using outages::spell_kind;

constexpr std::chrono::days one_day{1};

stamp day_of(stamp date) {
  return std::chrono::floor<std::chrono::days>(date);
}

periods as_dates(const state& s, periods steady) {
  const auto by = span(steady_time(s, s.now()), date_of(s, s.now()));
  for (auto& each : steady) each = {each.from + by, each.to + by};
  return steady;
}

// Time that has a spell keeps it.
void add_spells(availability_log& log, const periods& when, spell like) {
  periods taken{{stamp::min(), std::max(log.covered_from, log.summed_until)}};
  for (const auto& each : log.spells) taken.push_back({each.from, each.to});
  for (const auto& each : without(when, merged(std::move(taken)))) {
    like.from = each.from, like.to = each.to;
    log.spells.push_back(like);
  }
}

// Marks the downtime within `when` as certain, or removes it.
void revise(availability_log& log, const periods& when, bool is_down) {
  for (auto old : std::exchange(log.spells, {})) {
    const periods whole{{old.from, old.to}};
    const auto inside = old.kind == spell_kind::stopped ? periods{} : common(whole, when);
    for (const auto& each : without(whole, inside))
      log.spells.push_back({each.from, each.to, old.kind, old.is_certain, old.outage});
    for (const auto& each : is_down ? inside : periods{})
      log.spells.push_back({each.from, each.to, old.kind, true, old.outage});
  }
}

void add_downtime(const state& s, availability_log& log, const outages::downtime& more, const outages::record& of) {
  add_spells(log, as_dates(s, more.possible),
             {.kind = of.is_planned() ? spell_kind::planned : spell_kind::unplanned, .outage = of.id});
  revise(log, as_dates(s, more.certain), true);
}

void join_spells(availability_log& log) {
  std::ranges::sort(log.spells, {}, &spell::from);
  for (const auto& each : std::exchange(log.spells, {})) {
    auto* last = log.spells.empty() ? nullptr : &log.spells.back();
    if (last != nullptr && *last == spell{last->from, each.from, each.kind, each.is_certain, each.outage})
      last->to = each.to;
    else
      log.spells.push_back(each);
  }
}

day_totals& totals_of(std::vector<day_totals>& days, stamp day) {
  const auto found = std::ranges::lower_bound(days, day, {}, &day_totals::day);
  return found != days.end() && found->day == day ? *found : *days.insert(found, {day});
}

void add_to_days(availability_log& log, const spell& next) {
  for (auto from = next.from; from < next.to; from = day_of(from) + one_day) {
    auto& day = totals_of(log.days, day_of(from));
    const auto length = std::min(next.to, day.day + one_day) - from;
    (next.kind == spell_kind::stopped   ? day.stopped
     : next.kind == spell_kind::planned ? day.planned
                                        : day.unplanned) += length;
    if (next.kind != spell_kind::stopped && !next.is_certain) day.uncertain += length;
  }
  log.summed_until = next.to;
  if (next.kind == spell_kind::stopped) return;
  if (std::exchange(log.summed_outage, next.outage) != next.outage) {
    log.summed_day = day_of(next.from);
    log.summed_length = {};
    ++totals_of(log.days, log.summed_day).outages;
  }
  log.summed_length += next.to - next.from;
  auto& longest = totals_of(log.days, log.summed_day).longest;
  longest = std::max(longest, log.summed_length);
}

void keep_spells_within(availability_log& log, stamp from, stamp to) {
  for (auto& each : log.spells) each.from = std::max(each.from, from), each.to = std::min(each.to, to);
  std::erase_if(log.spells, [](const spell& each) { return each.to <= each.from; });
}

void shorten(availability_log& log, stamp today, std::size_t most_days) {
  log.covered_from = std::max(log.covered_from, day_of(today) - outages::kept_days);
  join_spells(log);
  keep_spells_within(log, log.covered_from, today + outages::kept_days); // a clock may have been far ahead
  for (; log.spells.size() > outages::max_exact_spells; log.spells.erase(log.spells.begin()))
    add_to_days(log, log.spells.front());
  if (log.days.size() > most_days)
    log.covered_from = std::max(log.covered_from, log.days[log.days.size() - most_days].day);
  std::erase_if(log.days, [&](const day_totals& each) { return each.day + one_day <= log.covered_from; });
}

template <class Visit>
void for_each_member(const state& s, const std::string& subject, Visit visit) {
  for (const auto* member : s.model().named(subject).members)
    if (const auto* known = s.find(availability_key{member->as_resource->name});
        known != nullptr && known->value.subject == subject)
      visit(known->value);
}

// With the time that no command has counted yet.
availability_log up_to_now(const state& s, availability_log log, stamp now) {
  const auto steady = steady_time(s, now);
  for_each_member(s, log.subject, [&](const outages::availability& a) {
    if (a.is != outages::service_state::down) return;
    const auto since = outages::merged({{a.since, steady}});
    add_downtime(s, log, {since, without(since, maybe_served(a.terms, steady))}, s.find(outage_key{a.outage})->value);
  });
  if (log.stopped_since != stamp{})
    add_spells(log, outages::merged({{log.stopped_since, date_of(s, now)}}), {.kind = spell_kind::stopped});
  join_spells(log);
  return log;
}

// A day that has only its sums counts as a whole.
outages::availability_line line_of(availability_log log, stamp since, stamp until, stamp today) {
  const auto is_summed = [&](stamp at) {
    return at < log.summed_until && std::ranges::contains(log.days, day_of(at), &day_totals::day);
  };
  if (is_summed(since)) since = day_of(since);
  if (is_summed(until) && until != day_of(until)) until = std::min(day_of(until) + one_day, log.summed_until);
  outages::availability_line out{log.subject, std::max({since, log.covered_from, day_of(today) - outages::kept_days})};
  out.to = std::max(out.from, until);
  std::erase_if(log.days, [&](const day_totals& each) {
    return each.day + one_day <= out.from || out.to <= each.day || log.summed_until <= out.from;
  });
  if (!std::ranges::contains(log.days, log.summed_day, &day_totals::day)) log.summed_outage = 0;
  keep_spells_within(log, out.from, out.to);
  // Each outage counts once, also if another one has interrupted it.
  std::map<std::uint64_t, std::pair<stamp, outages::span>> seen{
      {log.summed_outage, {log.summed_day, log.summed_length}}};
  for (const auto& each : log.spells) {
    if (const auto before = seen.find(each.outage); before != seen.end() && each.kind != spell_kind::stopped) {
      log.summed_outage = each.outage;
      std::tie(log.summed_day, log.summed_length) = before->second;
    }
    add_to_days(log, each);
    seen[log.summed_outage] = {log.summed_day, log.summed_length};
  }
  for (const auto& day : log.days) {
    out.sum.unplanned += day.unplanned, out.sum.planned += day.planned, out.sum.stopped += day.stopped;
    out.sum.uncertain += day.uncertain, out.sum.outages += day.outages;
    out.sum.longest = std::max(out.sum.longest, day.longest);
  }
  out.days = std::move(log.days);
  return out;
}

} // namespace logs_detail

std::string subject_of(const state& s, const resource_name& resource) {
  const auto* group = s.model().named(resource.text).parent;
  return group != nullptr && !group->numbered ? std::string(group->name) : resource.text;
}

outages::availability_log* availability_logs::edit(const std::string& subject) {
  if (const auto own = edited_.find(subject); own != edited_.end()) return &own->second;
  const auto* stored = t_.now().find(availability_log_key{subject});
  return stored != nullptr ? &edited_.emplace(subject, stored->value).first->second : nullptr;
}

void availability_logs::count(const std::string& subject, const outages::downtime& more, const outages::record& of) {
  auto* log = edit(subject);
  if (log == nullptr) return;
  logs_detail::add_downtime(t_.now(), *log, more, of);
  logs_detail::join_spells(*log);
}

void availability_logs::uncount(const std::string& subject, const outages::periods& served) {
  if (auto* log = edit(subject)) logs_detail::revise(*log, logs_detail::as_dates(t_.now(), served), false);
}

void availability_logs::check(const std::string& subject) {
  if (!subject.empty()) to_check_.insert(subject);
}

void availability_logs::commit() {
  using namespace logs_detail;
  const auto& s = t_.now();
  const auto& all = s.all<availability_log_key>();
  const auto today = date_of(s, s.now());
  for (const auto& subject : to_check_) {
    bool is_wanted = false;
    for_each_member(s, subject,
                    [&](const auto& a) { is_wanted = is_wanted || a.is != outages::service_state::unwanted; });
    auto* log = edit(subject);
    if (log == nullptr && is_wanted) edited_[subject] = {subject, today};
    if (log == nullptr || is_wanted == (log->stopped_since == stamp{})) continue;
    const auto since = std::exchange(log->stopped_since, is_wanted ? stamp{} : today);
    if (is_wanted) add_spells(*log, outages::merged({{since, today}}), {.kind = spell_kind::stopped});
  }
  for (auto& [subject, log] : edited_) {
    shorten(log, today,
            std::min<std::size_t>(outages::max_logged_days / (all.size() + 1), 2 * outages::kept_days.count()));
    t_.put(availability_log_key{subject}, std::move(log));
  }
  if (s.version_of(configuration_key{}) != s.index()) return;
  std::vector<std::pair<stamp, std::string>> removed;
  for (const auto& [key, stored] : all)
    if (s.model().named(key.subject).members.empty()) removed.emplace_back(stored.value.stopped_since, key.subject);
  std::ranges::sort(removed, std::greater{});
  for (std::size_t i = 0; i < removed.size(); ++i)
    if (i >= config::max_resources || removed[i].first < today - outages::kept_days)
      t_.erase(availability_log_key{removed[i].second});
}

std::vector<outages::availability_line> availability_report(const state& s, const std::vector<std::string>& subjects,
                                                            stamp since, stamp until, stamp now) {
  now = std::max(now, s.now());
  const auto today = date_of(s, now);
  until = std::min(until, today);
  std::map<std::string, bool> is_current;
  for (const auto& [key, stored] : s.all<availability_log_key>()) is_current[key.subject] = false;
  for (const auto& r : s.config().value.resources) is_current[subject_of(s, r.name)] = true;
  std::vector<outages::availability_line> out;
  for (const auto& [subject, current] : is_current) {
    if (!subjects.empty() && !std::ranges::contains(subjects, subject)) continue;
    const auto* stored = s.find(availability_log_key{subject});
    // A name that has left the configuration is not stopped on request.
    const bool has_ended = !current && stored->value.stopped_since != stamp{};
    const auto end = has_ended ? std::min(until, std::max(since, stored->value.stopped_since)) : until;
    auto line = stored != nullptr
                    ? logs_detail::line_of(logs_detail::up_to_now(s, stored->value, now), since, end, today)
                    : outages::availability_line{subject, until, until};
    if (current || line.counted() > outages::span{}) out.push_back(std::move(line));
  }
  return out;
}

} // namespace troupe::cluster::outage_rules
