#include "actors/address/grantor.hpp"

#include "actors/address/timing.hpp"
#include "conf/timers.hpp"
#include "messages/types/assert.hpp"

#include <utility>

namespace troupe::address {

static constexpr duration vote_retry_pause = std::chrono::seconds{1};

static duration longest_length(const lease_record& lease) {
  TROUPE_ASSERT(!lease.terms.empty(), "every lease has terms");
  return std::ranges::max(lease.terms, {}, &lease_terms::length).length;
}

void grantor::follow(const lease_table& leases, log_index applied, instant now) {
  advance(applied);
  for (auto& [holder, a] : accounts_)
    if (!leases.contains(holder)) a.lease.reset();
  for (const auto& [holder, lease] : leases) {
    auto& a = accounts_[holder];
    const auto lists_us = [this](const lease_terms& terms) { return std::ranges::count(terms.voters, self_) > 0; };
    const bool votes = std::ranges::any_of(lease.terms, lists_us);
    if (!votes || !a.lease || a.lease->id != lease.id) a.voter_since.reset();
    if (votes && !a.voter_since) a.voter_since = now;
    a.lease = lease;
  }
  std::erase_if(accounts_, [&](const auto& entry) {
    return !entry.second.lease && !entry.second.vote && entry.second.granted_until <= now;
  });
}

void grantor::advance(log_index applied) {
  applied_ = applied;
  for (auto& [holder, a] : accounts_)
    if (a.vote && a.vote->decided_at && *a.vote->decided_at <= applied_) a.vote.reset();
}

bool grantor::has_lapsed(const account& a) const {
  return a.lease && std::ranges::count(a.lease->lapsed_at, self_) > 0;
}

lease_answer grantor::answer(const node_name& holder, const lease_request& request, instant now) {
  const lease_answer refused{request.round, false};
  if (request.length == duration{} || request.length > conf::max_tolerate) return refused;
  auto& a = accounts_[holder];
  // No lapse of ours can name a lease that begins later in the log.
  if (request.lease <= applied_) {
    if (!a.lease || a.lease->id != request.lease || a.lease->revoked || a.lease->expired) return refused;
    a.asked_again = has_lapsed(a) || a.vote.has_value();
    if (a.asked_again) return refused;
  }
  a.granted_until = std::max(a.granted_until, now + grant_time(request.length));
  a.postponed_to.reset();
  return {request.round, true};
}

// `voter_since` stands for a grant that an earlier daemon may have made.
std::optional<instant> grantor::lapses_at(const account& a) const {
  if (!a.lease || !a.voter_since || a.lease->expired || a.vote || has_lapsed(a) || bugs_.never_lapses) return {};
  const auto length = longest_length(*a.lease);
  const auto end = std::max({a.granted_until, *a.voter_since + grant_time(length), a.postponed_to.value_or(instant{})});
  return bugs_.lapses_early ? end - length / 2 : end;
}

std::optional<lease_lapsed> grantor::next_vote(const node_name& holder, account& a, instant now) const {
  if (has_lapsed(a)) {
    if (!std::exchange(a.asked_again, false) || a.lease->expired) return {};
    a.voter_since = now; // the holder gets a full lease to ask once more
    return lease_lapsed{holder, a.lease->id, true};
  }
  const auto at = lapses_at(a);
  if (!at || now < *at) return {};
  // After a pause of this daemon, the holder's requests may be waiting in the socket.
  const auto interval = renewal_interval(longest_length(*a.lease));
  if (!a.postponed_to && now > *at + interval / 2 && !bugs_.lapses_early) {
    a.postponed_to = now + 2 * interval;
    return {};
  }
  TROUPE_ASSERT(now >= a.granted_until || bugs_.lapses_early, "a lease lapses only after its last grant has ended");
  a.asked_again = false;
  return lease_lapsed{holder, a.lease->id, false};
}

std::vector<lease_lapsed> grantor::due(instant now) {
  std::vector<lease_lapsed> votes;
  for (auto& [holder, a] : accounts_) {
    if (!a.vote) {
      if (auto vote = next_vote(holder, a, now)) votes.push_back(a.vote.emplace(open_vote{*vote}).what);
    } else if (a.vote->again_at && *a.vote->again_at <= now) {
      a.vote->again_at.reset();
      votes.push_back(a.vote->what);
    }
  }
  return votes;
}

void grantor::decided(const lease_lapsed& vote, log_index at) {
  auto& open = accounts_.at(vote.holder).vote;
  TROUPE_ASSERT(open && open->what == vote, "a vote stays open, and blocks grants, until it is decided");
  open->decided_at = at;
  advance(applied_);
}

void grantor::not_submitted(const lease_lapsed& vote, instant now) {
  accounts_.at(vote.holder).vote.value().again_at = now + vote_retry_pause;
}

std::optional<instant> grantor::next_deadline() const {
  std::optional<instant> earliest;
  for (const auto& [holder, a] : accounts_) keep_earlier(earliest, a.vote ? a.vote->again_at : lapses_at(a));
  return earliest;
}

} // namespace troupe::address
