#include "actors/tracking/tracker.hpp"

#include "agents/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace troupe::tracking {

using address::condition_id;
using address::verdict;

static_assert(agents::max_reason <= address::max_cause_bytes);

void tracker::configure(const std::vector<cluster::address_condition>& conditions,
                        const address::tracking_results& logged, instant now) {
  auto before = std::exchange(rows_, {});
  for (const auto& c : conditions) {
    if (rows_.contains(c.id)) continue;
    if (auto kept = before.extract(c.id)) {
      rows_.insert(std::move(kept));
      continue;
    }
    row added{.what = c, .due = now, .reported_from = now + max_first_result_wait};
    const auto found = std::ranges::lower_bound(logged.conditions, c.id, {}, &address::condition_result::id);
    if (found != logged.conditions.end() && found->id == c.id) {
      added.is = found->is;
      added.cause = found->cause;
      added.lacks_interface = found->lacks_interface;
      added.streak = found->is == verdict::falling || found->is == verdict::rising ? 1 : 0;
      added.reported_from = now;
    }
    if (auto earlier = restored_.extract(c.id)) added.spells = std::move(earlier.mapped());
    if (!c.is_check()) links_changed();
    rows_.emplace(c.id, std::move(added));
  }
}

std::vector<due_check> tracker::start_checks(instant now) {
  std::vector<std::pair<instant, condition_id>> waiting;
  for (const auto& [id, r] : rows_)
    if (r.what.is_check() && r.due <= now && !running_.contains(id)) waiting.emplace_back(r.due, id);
  std::ranges::sort(waiting); // the oldest first, so that none starves at the limit
  std::vector<due_check> out;
  for (const auto& [due, id] : waiting) {
    if (running_.size() >= max_running_checks) break;
    auto& r = rows_.at(id);
    const auto& t = r.what.track;
    r.started = now;
    r.due = now + t.interval;
    running_.insert(id);
    out.push_back({id, t, r.left_processes});
  }
  return out;
}

void tracker::note_result(row& r, verdict next, instant tested_at) {
  const bool was_failed = std::exchange(r.is, next) == verdict::failed;
  const bool has_open_spell = !r.spells.empty() && !r.spells.back().recovered_at; // also one of an earlier daemon
  if (next == verdict::holds || next == verdict::rising) {
    if (has_open_spell) r.spells.back().recovered_at = tested_at;
    r.passed_at = tested_at;
    return r.failing_since.reset();
  }
  if (!r.failing_since) r.failing_since = tested_at;
  if (next != verdict::failed || was_failed || has_open_spell) return;
  r.spells.push_back({r.passed_at, *r.failing_since});
  if (r.spells.size() <= address::max_failed_spells) return;
  const auto dropped = r.spells.front();
  r.spells.erase(r.spells.begin());
  auto& first = r.spells.front();
  const auto ended = dropped.recovered_at.value_or(dropped.failed_at);
  first.failed_at -= ended - dropped.failed_at;
  if (first.passed_at) *first.passed_at -= ended - dropped.passed_at.value_or(dropped.failed_at);
}

void tracker::check_ended(condition_id id, const std::optional<std::string>& failure, bool left_processes) {
  running_.erase(id);
  const auto found = rows_.find(id);
  if (found == rows_.end()) return; // it was removed meanwhile
  auto& r = found->second;
  r.left_processes = r.left_processes || left_processes;
  const bool fails = failure.has_value();
  const bool had_failed = address::has_failed(r.is);
  if (r.is != verdict::unknown && fails != had_failed && ++r.streak < (fails ? r.what.track.fall : r.what.track.rise)) {
    return note_result(r, fails ? verdict::falling : verdict::rising, r.started);
  }
  r.streak = 0;
  note_result(r, fails ? verdict::failed : verdict::holds, r.started);
  // The first cause stays. Later ones differ in times and port numbers, and each would be a log entry.
  if (!fails || !had_failed) r.cause = agents::sentence(failure.value_or(""));
}

std::optional<agents::address::question> tracker::start_inspection(instant now) {
  if (inspecting_ || !inspect_at_ || *inspect_at_ > now) return std::nullopt;
  inspect_at_.reset();
  agents::address::question question;
  inspection asked;
  for (const auto& [id, r] : rows_) {
    if (r.what.link) {
      question.addresses.push_back(*r.what.link);
      asked.addresses.push_back(id);
    } else if (!r.what.is_check()) {
      question.interfaces.push_back(r.what.track.interface);
      asked.interfaces.push_back(id);
    }
  }
  if (asked.addresses.empty() && asked.interfaces.empty()) return std::nullopt;
  inspecting_ = std::move(asked);
  return question;
}

void tracker::set_link(condition_id id, const agents::address::link_status& link, instant now) {
  using agents::address::link_state;
  const auto found = rows_.find(id);
  if (found == rows_.end()) return;
  auto& r = found->second;
  const auto& name = r.what.link ? link.interface : r.what.track.interface;
  std::string cause;
  if (link.state == link_state::no_carrier) cause = "interface " + name + " has no carrier";
  // Another agent may choose its interface by other rules, and reports a missing one itself.
  if (link.state == link_state::missing && !r.what.foreign)
    cause = name.empty() ? "no interface is in the network of " + config::to_text(*r.what.link)
                         : "interface " + name + " does not exist";
  if (r.passed_at && r.is == verdict::holds) r.passed_at = now; // the kernel reports a change at once
  note_result(r, cause.empty() ? verdict::holds : verdict::failed, now);
  r.cause = agents::sentence(cause);
  r.lacks_interface = r.what.link && !r.what.foreign && link.state == link_state::missing;
}

void tracker::inspection_ended(const result<agents::address::survey>& found, instant now) {
  TROUPE_ASSERT(inspecting_, "an inspection was started");
  const auto asked = *std::exchange(inspecting_, std::nullopt);
  if (!found) { // an error says nothing about the links, so their results stay
    if (!inspect_at_) inspect_at_ = now + inspection_retry;
    return;
  }
  TROUPE_ASSERT(found->addresses.size() == asked.addresses.size() &&
                    found->interfaces.size() == asked.interfaces.size(),
                "a survey answers the whole question");
  for (std::size_t i = 0; i < asked.addresses.size(); ++i) {
    const auto& status = found->addresses[i];
    set_link(asked.addresses[i], status.link, now);
    const auto at = rows_.find(asked.addresses[i]);
    if (at == rows_.end()) continue;
    auto& r = at->second;
    r.network.reset();
    if (!r.what.foreign && r.is == verdict::holds && !status.mac.empty())
      r.network = own_network{r.what.id, r.what.link->ip, status.link.interface, status.own_ip, status.mac};
  }
  for (std::size_t i = 0; i < asked.interfaces.size(); ++i) set_link(asked.interfaces[i], found->interfaces[i], now);
}

void tracker::inspection_unsupported() {
  inspecting_.reset();
  for (auto& [id, r] : rows_) {
    if (r.what.is_check() || r.what.foreign) continue;
    r.is = verdict::failed;
    r.cause = "this trouped cannot manage network interfaces";
  }
}

address::tracking_results tracker::results(instant now) const {
  address::tracking_results out;
  std::size_t causes = 0;
  for (const auto& [id, r] : rows_) {
    // Nothing waits for a foreign address, so only its failure is worth a log entry.
    if (r.what.foreign ? !address::has_failed(r.is) : r.is == verdict::unknown && now < r.reported_from) continue;
    const bool with_cause = !r.cause.empty() && ++causes <= address::max_causes;
    out.conditions.push_back({id, r.is, with_cause ? r.cause : std::string{}, {}, r.lacks_interface});
  }
  return out;
}

static stamp date_of(std::optional<instant> at, instant now, stamp date) {
  return at ? date - std::chrono::floor<stamp::duration>(now - *at) : stamp{};
}

void tracker::add_spells(address::tracking_results& to, instant now, stamp date) const {
  for (auto& each : to.conditions)
    if (const auto found = rows_.find(each.id); found != rows_.end() && !found->second.what.foreign)
      for (const auto& own : found->second.spells)
        each.spells.push_back({date_of(own.passed_at, now, date), date_of(own.failed_at, now, date),
                               date_of(own.recovered_at, now, date)});
}

const std::string& tracker::saved_spells(instant now, stamp date) {
  auto all = rows_.empty() ? restored_ : spells_by_id{};
  for (const auto& [id, r] : rows_)
    if (!r.spells.empty() && !r.what.foreign) all.emplace(id, r.spells);
  if (std::exchange(saved_, all) == all) return saved_text_;
  const auto ms = [&](std::optional<instant> at) { return date_of(at, now, date).time_since_epoch().count(); };
  saved_text_.clear();
  for (const auto& [id, spells] : all)
    for (const auto& each : spells)
      saved_text_ +=
          fmt::format("{} {} {} {}\n", id.value, ms(each.passed_at), ms(each.failed_at), ms(each.recovered_at));
  return saved_text_;
}

void tracker::restore_spells(const std::string& text, instant now, stamp date) {
  constexpr stamp::duration oldest = std::chrono::days{365};
  const auto today = date.time_since_epoch().count();
  const auto instant_of = [&](std::int64_t ms) {
    return ms > today - oldest.count() && ms > 0 && ms <= today ? std::optional(now - stamp::duration{today - ms})
                                                                : std::nullopt;
  };
  std::istringstream words(text);
  std::uint64_t id = 0;
  for (std::int64_t passed = 0, failed = 0, recovered = 0; words >> id >> passed >> failed >> recovered;) {
    const auto found = rows_.find(condition_id{id});
    if (!instant_of(failed) || (found != rows_.end() && found->second.is != verdict::unknown)) continue;
    auto& spells = found != rows_.end() ? found->second.spells : restored_[condition_id{id}];
    if (spells.size() < address::max_failed_spells)
      spells.push_back({instant_of(passed), *instant_of(failed), instant_of(recovered)});
  }
}

void tracker::spells_sent(const address::tracking_results& report) {
  for (auto& [id, r] : rows_) r.spells_sent = 0;
  for (const auto& each : report.conditions)
    if (const auto found = rows_.find(each.id); found != rows_.end()) found->second.spells_sent = each.spells.size();
}

void tracker::spells_accepted() {
  for (auto& [id, r] : rows_) {
    const auto sent = std::min(std::exchange(r.spells_sent, 0), r.spells.size());
    r.spells.erase(r.spells.begin(), r.spells.begin() + static_cast<std::ptrdiff_t>(sent));
  }
}

std::vector<own_network> tracker::networks() const {
  std::vector<own_network> out;
  for (const auto& [id, r] : rows_)
    if (r.network) out.push_back(*r.network);
  return out;
}

std::optional<instant> tracker::next_deadline(instant now) const {
  auto first = inspecting_ ? std::nullopt : inspect_at_;
  const auto consider = [&](instant at) { first = std::min(first.value_or(at), at); };
  for (const auto& [id, r] : rows_) {
    if (r.what.is_check() && !running_.contains(id) && running_.size() < max_running_checks) consider(r.due);
    if (r.is == verdict::unknown && r.reported_from > now) consider(r.reported_from);
  }
  return first;
}

} // namespace troupe::tracking
