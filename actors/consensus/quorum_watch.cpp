#include "actors/consensus/quorum_watch.hpp"

#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::consensus {

std::string text_of(const quorum_change& c) {
  auto votes = fmt::format("{} of {} votes, {} needed.", c.votes, c.voters, c.needed);
  if (c.quorate && c.at_start) return "quorum reached: " + votes;
  if (c.quorate)
    return fmt::format("quorum regained after {} s: {}", std::chrono::round<std::chrono::seconds>(c.outage).count(),
                       votes);
  auto text = (c.at_start ? "no quorum yet: " : "quorum lost: ") + votes;
  if (c.votes >= c.needed)
    return text + " Enough voters respond, but this node has no leader. Check the network and the data disks.";
  auto missing = join_names(c.unreachable);
  return text + " No vote from " + missing + ". Resources cannot be started or recovered here without quorum.";
}

bool contact_history::heard(instant at, duration silence) {
  const bool follows_silence = at > heard_at_ + silence;
  if (follows_silence) {
    silent_from_ = last_contact();
    resumed_at_ = at;
  } else {
    total_ += std::max(at - heard_at_, {});
    if (at > resumed_at_ + silence) silent_from_.reset();
  }
  heard_at_ = std::max(heard_at_, at);
  return follows_silence;
}

void quorum_watch::heard(const replica& core, const node_name& from, journal_id journal, instant now) {
  auto is_sender = [&](const voter& v) { return v.node == from && v.journal == journal; };
  if (leaderless_ && std::ranges::any_of(core.log().voters().voters, is_sender)) heard_[journal] = now;
}

quorum_change quorum_watch::count(const replica& core, bool quorate, instant now) const {
  const auto& voters = core.log().voters().voters;
  quorum_change out{.quorate = quorate, .at_start = !had_quorum_, .voters = static_cast<std::uint32_t>(voters.size())};
  out.needed = out.voters / 2 + 1;
  if (leaderless_) out.outage = now - leaderless_->last_contact;
  auto recently = now - 2 * core.limits().leader_silence;
  auto contacts = quorate ? core.leader_contact() : std::vector<member_contact>{}; // includes those of the leader
  for (const auto& v : voters) {
    auto direct = heard_.find(v.journal);
    auto relayed = std::ranges::find(contacts, v.node, &member_contact::node);
    if (v.journal == core.journal() || (direct != heard_.end() && direct->second >= recently) ||
        (relayed != contacts.end() && !relayed->learner && relayed->heard >= recently))
      ++out.votes;
    else
      out.unreachable.push_back(v.node);
  }
  if (quorate) out.votes = std::max(out.votes, out.needed); // a new follower may not know yet who elected the leader
  return out;
}

std::optional<quorum_change> quorum_watch::check(const replica& core, instant now) {
  if (core.leader_lost(now)) {
    if (!leaderless_) leaderless_ = {core.leader_heard(now), now};
    auto silence = core.limits().leader_silence;
    // The second limit gives the voters time to answer after this process was paused.
    if (loss_ || now < leaderless_->last_contact + 3 * silence || now < leaderless_->noticed + silence)
      return std::nullopt;
    return loss_ = count(core, false, now);
  }
  // The winner of an even split has no quorum until it has changed the voters.
  const bool resumes = (core.may_propose() || !core.is_leading()) &&
                       contact_.heard(core.leader_heard(now), core.limits().leader_silence);
  bool is_news = loss_ || !had_quorum_;
  if (resumes && !is_news) resumption_ = {contact_.last_contact()};
  if (is_news && !core.may_propose() && core.is_leading()) return std::nullopt;
  auto change = is_news ? std::optional(count(core, true, now)) : std::nullopt;
  had_quorum_ = true;
  loss_.reset();
  leaderless_.reset();
  heard_.clear();
  return change;
}

} // namespace troupe::consensus
