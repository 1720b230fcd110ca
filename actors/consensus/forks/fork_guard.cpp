#include "actors/consensus/forks/fork_guard.hpp"

#include "actors/env/clock.hpp"
#include "messages/consensus_codec.hpp"

#include <fmt/format.h>

namespace troupe::consensus {

namespace {

constexpr std::size_t max_deferred = 64; // messages; the senders repeat what is dropped
constexpr duration power_read_interval = std::chrono::seconds{5};
constexpr int elections_before_yielding = 4; // times leader_silence

// The length of the log, from the messages that a waiting sole voter gets.
std::optional<slot_number> chosen_in(const message_body& body) {
  if (const auto* answer = std::get_if<pre_vote_answer>(&body)) return answer->chosen;
  if (const auto* question = std::get_if<pre_vote>(&body)) return question->chosen;
  if (const auto* heartbeat = std::get_if<tick>(&body)) return heartbeat->chosen;
  return std::nullopt;
}

} // namespace

fork_guard::fork_guard(caf::event_based_actor* owner, env::environment& env, replica& core, settings set)
  : owner_(owner)
  , env_(env)
  , core_(core)
  , set_(std::move(set))
  , check_(set_.self, env.host.boot)
  , forks_(core.attempt())
  , started_at_(env::now_of(owner)) {
  if (core_.log().chosen() != slot_number{}) replay_until_ = core_.log().chosen();
  if (!set_.skips_wait) wait_.emplace();
  core_.hold_sole_voter(wait_.has_value());
}

log_position fork_guard::position() const {
  const auto& voting = core_.log().voters();
  bool sole = voting.voters.size() == 1 && voting.find(set_.self, core_.journal()).has_value();
  return {core_.log().chosen(), voting.era, sole, core_.may_propose()};
}

fork_resolution::side fork_guard::side_against(const node_name& peer) const {
  auto ours = position();
  const auto& voting = core_.log().voters();
  // A peer that yields gives up its vote with its journal. One of two voters can then continue (tie.hpp).
  bool other_half = voting.voters.size() == 2 && voting.find(set_.self, core_.journal()).has_value() &&
                    std::ranges::count(voting.voters, peer, &voter::node) > 0 && check_.joined_in_this_boot();
  return {.journal = core_.journal(),
          .log = check_.summary(ours),
          .can_lead = ours.leads || ours.sole_voter || other_half,
          .has_leader = !core_.leader_lost(env::now_of(owner_)) && !forks_.has(core_.leader()),
          .last_change = check_.last_change()};
}

void fork_guard::applied(const applied_up_to& progress) {
  check_.applied(progress.index, progress.is_provisional);
  if (replay_until_ && progress.slot >= *replay_until_) replay_until_.reset();
  if (!progress.history) return;
  check_.update(*progress.history);
  if (progress.history->configuration) forks_.keep_only(progress.history->configuration->nodes);
}

void fork_guard::is_off(const node_name& peer) {
  if (wait_) wait_->is_off(peer);
}

void fork_guard::fencing_is(caf::actor fencing) {
  fencing_ = std::move(fencing);
  if (!reported_.awaited.empty()) owner_->send(fencing_, read_power{reported_.awaited});
}

bool fork_guard::defers(const links::delivered& incoming) {
  if (!replay_until_) return false;
  if (deferred_.size() < max_deferred) deferred_.push_back(incoming);
  if (env::now_of(owner_) >= started_at_ + unannounced_replay) announce_replay(incoming);
  return true;
}

// Without a summary, because the state is that of an earlier time.
void fork_guard::announce_replay(const links::delivered& incoming) {
  const auto read = decode_from_peer(incoming.payload);
  const auto* asked = read ? std::get_if<message>(&read->body) : nullptr;
  if (asked == nullptr || !std::holds_alternative<tick>(asked->body)) return;
  post(incoming.from, encode_for_peer({message{core_.journal(), pre_vote{}}, std::nullopt, true}));
}

std::vector<links::delivered> fork_guard::take_deferred() {
  if (replay_until_) return {};
  return std::exchange(deferred_, {});
}

byte_buffer fork_guard::encode(message outgoing) const {
  return encode_for_peer({std::move(outgoing), check_.summary(position())});
}

const message* fork_guard::admit(const node_name& from, const peer_message& incoming) {
  const auto& theirs = incoming.summary;
  auto sender = std::visit([](const auto& body) { return body.sender; }, incoming.body);
  forks_.heard(from, sender);
  if (const auto* notice = std::get_if<fork_notice>(&incoming.body)) {
    on_notice(from, *notice, theirs.value());
    return nullptr;
  }
  if (theirs && !set_.merges_forks && check_.has_forked(from, *theirs, position()))
    add_fork(from, sender, theirs->session);
  if (!may_send_to(from)) return nullptr;
  if (incoming.replaying) {
    if (replaying_.counts(from, env::now_of(owner_))) core_.peer_replays(from, env::now_of(owner_));
    return nullptr;
  }
  const auto& admitted = std::get<message>(incoming.body);
  if (std::holds_alternative<ack>(admitted.body)) replaying_.replay_ended(from);
  if (std::holds_alternative<tick>(admitted.body) && !core_.may_propose()) replaying_.forget();
  if (auto chosen = chosen_in(admitted.body); chosen && wait_)
    wait_->heard(from, *chosen, theirs ? theirs->era : 0, env::now_of(owner_));
  return &admitted;
}

void fork_guard::add_fork(const node_name& peer, journal_id journal, session_id session) {
  if (wait_) wait_->heard_forked(peer, env::now_of(owner_));
  if (forks_.has(peer)) return;
  forks_.add(peer, journal);
  if (session != session_id{}) owner_->send(set_.root, session_is_foreign{peer, session});
  env_.log.write(env::log_level::error, "replica",
                 fmt::format("Split brain: the logs of {} and {} have forked. A node was probably restored from a "
                             "snapshot or backup. The logs will not be merged.",
                             set_.self.text, peer.text));
  notify(peer);
}

void fork_guard::on_notice(const node_name& from, const fork_notice& notice, const log_summary& theirs) {
  // The peer sends nothing but notices until it learns of this node's new journal.
  if (notice.receiver != core_.journal() && !forks_.has(from))
    return post(from, encode({core_.journal(), pre_vote{.chosen = core_.log().chosen()}}));
  if (notice.receiver != core_.journal()) return;
  add_fork(from, notice.sender, theirs.session);
  auto ours = side_against(from);
  bool stores_log = check_.is_full_node() || core_.log().voters().find(set_.self, core_.journal()).has_value();
  ours.keeps_log = stores_log && notice.last_change && check_.has_only_changes(*notice.last_change);
  auto patience = elections_before_yielding * core_.limits().leader_silence;
  switch (forks_.receive(from, notice, theirs, ours, env::now_of(owner_), patience)) {
  case fork_resolution::verdict::open: return;
  case fork_resolution::verdict::offered: return notify(from);
  case fork_resolution::verdict::peer_yields:
    owner_->send(set_.root, fork_decided{from, notice.sender});
    return notify(from);
  case fork_resolution::verdict::we_yield: return owner_->send(set_.root, fork_decided{set_.self, ours.journal});
  }
}

void fork_guard::notify(const node_name& peer) {
  auto ours = side_against(peer);
  post(peer, encode_for_peer({forks_.notice_for(peer, ours), ours.log}));
}

void fork_guard::post(const node_name& to, byte_buffer payload) {
  owner_->send(set_.links,
               links::post{to, transport::route::datagram, transport::message_kind::consensus, std::move(payload)});
}

// Ends the wait when no peer is left.
std::vector<node_name> fork_guard::awaited_peers(instant now) {
  if (!wait_ || replay_until_) return {};
  if (!check_.joined_in_this_boot()) {
    auto ours = position();
    if (!ours.sole_voter) return {}; // it may still become the sole voter as it catches up
    auto found = wait_->check(check_.peers_to_ask(), ours, now, check_.boot_grace());
    if (!found.awaited.empty()) return std::move(found.awaited);
    for (const auto& peer : found.timed_out)
      env_.log.write(
          env::log_level::warning, "replica",
          fmt::format("{0} did not answer within boot-grace and is not known to be off. Starting without {0}.",
                      peer.text));
  }
  wait_.reset();
  core_.hold_sole_voter(false);
  return {};
}

instant fork_guard::step() {
  auto now = env::now_of(owner_);
  forks_.expire_offer(now);
  start_is_blocked blocked{awaited_peers(now), forks_.peers(), forks_.keeps_log()};
  if (blocked.awaited != reported_.awaited || (!blocked.awaited.empty() && now >= read_power_at_)) {
    if (fencing_) owner_->send(fencing_, read_power{blocked.awaited});
    read_power_at_ = now + power_read_interval;
  }
  if (blocked != reported_) {
    reported_ = blocked;
    owner_->send(set_.root, blocked);
  }
  if (blocked.awaited.empty() && blocked.forked.empty()) return instant::max();
  if (now < send_at_) return send_at_;
  for (const auto& peer : blocked.forked) notify(peer);
  // A pre-vote binds nobody, and daemons of every version answer it with the length of their log.
  for (const auto& peer : blocked.awaited)
    if (may_send_to(peer)) post(peer, encode({core_.journal(), pre_vote{.chosen = core_.log().chosen()}}));
  return send_at_ = now + core_.limits().tick;
}

} // namespace troupe::consensus
