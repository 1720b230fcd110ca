#include "messages/consensus_codec.hpp"

#include "messages/capnp_guard.hpp"
#include "messages/config/config.hpp"

#include <algorithm>
#include <consensus.capnp.h>
#include <limits>

namespace troupe::consensus {

namespace schema = wire::consensus;

// --- values to bytes ---

static capnp::Data::Reader data_of(const byte_buffer& b) {
  return {reinterpret_cast<const capnp::byte*>(b.data()), b.size()};
}

static capnp::Text::Reader text_of(const node_name& name) {
  return {name.text.c_str(), name.text.size()};
}

static void fill(schema::Ballot::Builder out, ballot b) {
  out.setRound(era_and_round(b));
  out.setProposer(b.proposer.value);
}

static void fill(capnp::List<schema::Voter>::Builder out, const std::vector<voter>& voters) {
  for (unsigned i = 0; i < out.size(); ++i) {
    out[i].setNode(text_of(voters[i].node));
    out[i].setJournal(voters[i].journal.value);
  }
}

static void fill(schema::Batch::Builder out, const batch& value) {
  auto list = out.initCommands(list_size(value.commands));
  for (unsigned i = 0; i < list.size(); ++i) list.set(i, data_of(value.commands[i]));
  if (!value.elects.empty()) fill(out.initElects(list_size(value.elects)), value.elects);
}

static void fill(capnp::List<schema::Contact>::Builder out, const std::vector<contact>& contacts) {
  for (unsigned i = 0; i < out.size(); ++i) {
    out[i].setNode(text_of(contacts[i].node));
    out[i].setAge(static_cast<std::uint64_t>(contacts[i].age.count()));
  }
}

static void fill(capnp::List<schema::StalledNode>::Builder out, const std::vector<stalled_node>& stalled) {
  for (unsigned i = 0; i < out.size(); ++i) {
    out[i].setNode(text_of(stalled[i].node));
    out[i].setCause(static_cast<std::uint8_t>(stalled[i].cause));
  }
}

static void fill_stalled(schema::Tick::Builder out, const std::vector<stalled_node>& all) {
  std::vector<stalled_node> replaying, others;
  for (const auto& s : all) (s.cause == stall_cause::replay ? replaying : others).push_back(s);
  if (!others.empty()) fill(out.initStalled(list_size(others)), others);
  if (replaying.empty()) return;
  auto names = out.initReplaying(list_size(replaying));
  for (unsigned i = 0; i < names.size(); ++i) names.set(i, text_of(replaying[i].node));
}

static void fill(schema::ProgressReport::Builder out, const progress_report& report) {
  out.setBlocked(report.blocked);
  out.setDiskSlow(report.disk_slow);
  out.setCause(static_cast<std::uint8_t>(report.cause));
  out.setWithdrawn(report.withdrawn);
  out.setExcludes(static_cast<std::uint8_t>(report.excludes));
  out.setUnheardMs(static_cast<std::uint32_t>(std::clamp<std::int64_t>(report.unheard.count(), 0, UINT32_MAX)));
}

using body_builder = schema::Message::Body::Builder;

static void put(body_builder out, const pre_vote& m) {
  auto b = out.initPreVote();
  b.setAttempt(m.attempt);
  b.setChosen(m.chosen.value);
  b.setRound(m.round);
  b.setLasting(m.lasting);
}

static void put(body_builder out, const pre_vote_answer& m) {
  auto b = out.initPreVoteAnswer();
  b.setAttempt(m.attempt);
  b.setGranted(m.granted);
  fill(b.initPromised(), m.promised);
  b.setChosen(m.chosen.value);
  b.setLeader(text_of(m.leader));
  fill(b.initContacts(list_size(m.contacts)), m.contacts);
  b.setRound(m.round);
  b.setSharedFrom(m.shared_from.value);
}

static void put(body_builder out, const prepare& m) {
  auto b = out.initPrepare();
  fill(b.initNumber(), m.number);
  b.setFirst(m.first.value);
  b.setChosen(m.chosen.value);
  b.setRound(m.round);
  if (m.half.empty()) return;
  auto half = b.initHalf(list_size(m.half));
  for (unsigned i = 0; i < half.size(); ++i) half.set(i, m.half[i].value);
}

static void put(body_builder out, const promise& m) {
  auto b = out.initPromise();
  fill(b.initNumber(), m.number);
  b.setFirst(m.first.value);
  b.setChosen(m.chosen.value);
  b.setMore(m.more);
  auto list = b.initAccepted(list_size(m.accepted));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setSlot(m.accepted[i].slot.value);
    fill(list[i].initNumber(), m.accepted[i].number);
    fill(list[i].initValue(), *m.accepted[i].value);
  }
}

static void put(body_builder out, const accept& m) {
  auto b = out.initAccept();
  fill(b.initNumber(), m.number);
  b.setSlot(m.slot.value);
  b.setChosen(m.chosen.value);
  fill(b.initValue(), *m.value);
}

static void put(body_builder out, const accepted& m) {
  auto b = out.initAccepted();
  fill(b.initNumber(), m.number);
  b.setSlot(m.slot.value);
}

static void put(body_builder out, const refusal& m) {
  auto b = out.initRefusal();
  fill(b.initPromised(), m.promised);
  b.setChosen(m.chosen.value);
}

static void fill(schema::Tick::Builder b, const tick& m) {
  fill(b.initNumber(), m.number);
  b.setChosen(m.chosen.value);
  if (!m.silent.empty()) fill(b.initSilent(list_size(m.silent)), m.silent);
  if (!m.stalled.empty()) fill_stalled(b, m.stalled);
  if (m.mute.empty()) return;
  auto mute = b.initMute(list_size(m.mute));
  for (unsigned i = 0; i < mute.size(); ++i) mute.set(i, {m.mute[i].text.data(), m.mute[i].text.size()}); // it need not be of ours
}

static void put(body_builder out, const tick& m) {
  if (!m.compact) return fill(out.initTick(), m);
  auto b = out.initCompactTick();
  fill(b.initTick(), m);
  b.setRoster(m.compact->roster);
  b.setBits(data_of(m.compact->bits));
  auto indexes = b.initIndexes(list_size(m.compact->ages));
  auto ages = b.initAgesMs(indexes.size());
  for (unsigned i = 0; i < indexes.size(); ++i) {
    indexes.set(i, m.compact->ages[i].index);
    ages.set(i, m.compact->ages[i].milliseconds);
  }
}

static void put(body_builder out, const ack& m) {
  auto b = out.initAck();
  fill(b.initNumber(), m.number);
  b.setApplied(m.applied.value);
  if (!m.wards.empty()) fill(b.initWards(list_size(m.wards)), m.wards);
  b.setCannotVote(m.cannot_vote);
  if (m.calendar) b.setCalendar(m.calendar->time_since_epoch().count());
}

static void put(body_builder out, const learn& m) {
  out.initLearn().setFirst(m.first.value);
}

static void put(body_builder out, const learned& m) {
  auto b = out.initLearned();
  b.setFirst(m.first.value);
  b.setChosen(m.chosen.value);
  auto list = b.initValues(list_size(m.values));
  for (unsigned i = 0; i < list.size(); ++i) fill(list[i], *m.values[i]);
}

static void put(body_builder out, const snapshot_ask& m) {
  auto b = out.initSnapshotAsk();
  b.setSlot(m.slot.value);
  b.setOffset(m.offset);
}

static void put(body_builder out, const snapshot_chunk& m) {
  auto b = out.initSnapshotChunk();
  b.setSlot(m.slot.value);
  b.setSize(m.size);
  b.setOffset(m.offset);
  b.setData(data_of(m.data));
  b.setEra(m.era);
  if (!m.voters.empty()) fill(b.initVoters(list_size(m.voters)), m.voters);
}

byte_buffer encode(const message& m) {
  return encode_short_message<schema::Message>([&](schema::Message::Builder b) {
    b.setSender(m.sender.value);
    if (m.progress) fill(b.initProgress(), *m.progress);
    std::visit([&](const auto& body) { put(b.initBody(), body); }, m.body);
  });
}

// --- bytes to values; what is wrong is thrown as `malformed` and caught by the guard ---

static journal_id journal_from(std::uint64_t raw) {
  if (raw == 0) throw malformed{"a sender without a journal"};
  return journal_id{raw};
}

static slot_number slot_from(std::uint64_t raw) { // one that a batch can lie in; arithmetic on it cannot wrap
  if (raw == 0 || raw > std::numeric_limits<std::uint64_t>::max() / 2) throw malformed{"a slot out of range"};
  return slot_number{raw};
}

static slot_number up_to_from(std::uint64_t raw) { // 0: nothing yet
  return raw == 0 ? slot_number{} : slot_from(raw);
}

static ballot ballot_or_none(schema::Ballot::Reader in) {
  auto b = ballot_of(in.getRound(), journal_id{in.getProposer()});
  if (b.none() != (b.proposer.value == 0)) throw malformed{"a ballot with half of its parts"};
  if (b.era > max_era || b.round > max_told_round) throw malformed{"a ballot out of range"};
  return b;
}

static ballot ballot_from(schema::Ballot::Reader in) {
  auto b = ballot_or_none(in);
  if (b.none()) throw malformed{"no ballot"};
  return b;
}

static byte_buffer bytes_of(capnp::Data::Reader in) {
  auto* at = reinterpret_cast<const std::byte*>(in.begin());
  return {at, at + in.size()};
}

static std::vector<voter> voters_from(capnp::List<schema::Voter>::Reader in) {
  if (in.size() > config::max_voters) throw malformed{"too many voters"};
  std::vector<voter> list;
  for (auto v : in) {
    list.push_back({node_name{text_from(v.getNode(), config::max_name, "voter")}, journal_id{v.getJournal()}});
  }
  if (auto why = fault_of(list); !list.empty() && !why.empty()) throw malformed{std::string(why)};
  return list;
}

static shared_batch batch_from(schema::Batch::Reader in) {
  auto list = in.getCommands();
  if (list.size() > max_batch_commands) throw malformed{"too many commands in a batch"};
  batch value;
  value.commands.reserve(list.size());
  for (auto c : list) value.commands.push_back(bytes_of(c));
  value.elects = voters_from(in.getElects());
  return std::make_shared<const batch>(std::move(value));
}

static std::vector<contact> contacts_from(capnp::List<schema::Contact>::Reader in) {
  if (in.size() > max_contacts) throw malformed{"too many contacts"};
  std::vector<contact> list;
  for (auto c : in) {
    auto age = c.getAge();
    if (age > static_cast<std::uint64_t>(never_heard.count()))
      throw malformed{"an age of more than a year"};
    auto name = text_from(c.getNode(), config::max_name, "node");
    if (name.empty()) throw malformed{"a contact without a name"};
    list.push_back({node_name{std::move(name)}, duration{static_cast<duration::rep>(age)}});
  }
  return list;
}

static pre_vote_answer from(schema::PreVoteAnswer::Reader in) {
  return {in.getAttempt(),
          in.getGranted(),
          ballot_or_none(in.getPromised()),
          up_to_from(in.getChosen()),
          node_name{text_from(in.getLeader(), config::max_name, "leader")},
          contacts_from(in.getContacts()),
          in.getRound(),
          up_to_from(in.getSharedFrom())};
}

static prepare from(schema::Prepare::Reader in) {
  prepare p{ballot_from(in.getNumber()), slot_from(in.getFirst()), up_to_from(in.getChosen()), in.getRound(), {}};
  if (in.getHalf().size() > config::max_voters) throw malformed{"too many voters"};
  for (auto raw : in.getHalf()) p.half.push_back(journal_from(raw));
  return p;
}

static std::vector<node_name> mute_from(capnp::List<capnp::Text>::Reader in) {
  if (in.size() > config::max_voters) throw malformed{"too many voters"};
  std::vector<node_name> list;
  for (auto name : in) {
    list.emplace_back(text_from(name, config::max_name, "voter"));
    if (list.back().empty()) throw malformed{"a voter without a name"};
  }
  return list;
}

static stall_cause stall_cause_from(std::uint8_t raw) {
  if (raw > static_cast<std::uint8_t>(stall_cause::network)) throw malformed{"an unknown cause of a stall"};
  return static_cast<stall_cause>(raw);
}

static std::vector<stalled_node> stalled_from(schema::Tick::Reader whole) {
  const auto in = whole.getStalled();
  if (std::size_t{in.size()} + whole.getReplaying().size() > max_stalled) throw malformed{"too many stalled nodes"};
  std::vector<stalled_node> list;
  for (auto s : in)
    list.push_back({node_name{text_from(s.getNode(), config::max_name, "node")}, stall_cause_from(s.getCause())});
  for (auto name : whole.getReplaying())
    list.push_back({node_name{text_from(name, config::max_name, "node")}, stall_cause::replay});
  return list;
}

static std::optional<progress_report> progress_from(schema::Message::Reader whole) {
  if (!whole.hasProgress()) return std::nullopt;
  auto in = whole.getProgress();
  if (in.getExcludes() > static_cast<std::uint8_t>(exclusion::deaf)) throw malformed{"an unknown exclusion"};
  return progress_report{in.getBlocked(), in.getDiskSlow(), stall_cause_from(in.getCause()), in.getWithdrawn(),
                         static_cast<exclusion>(in.getExcludes()), std::chrono::milliseconds{in.getUnheardMs()}};
}

static promise from(schema::Promise::Reader in) {
  promise p{ballot_from(in.getNumber()), slot_from(in.getFirst()), up_to_from(in.getChosen()), in.getMore(), {}};
  if (in.getAccepted().size() > max_values) throw malformed{"too many accepted values"};
  for (auto v : in.getAccepted()) {
    auto slot = slot_from(v.getSlot());
    if (slot < p.first || slot <= p.chosen || (!p.accepted.empty() && slot <= p.accepted.back().slot))
      throw malformed{"accepted values out of order"};
    p.accepted.push_back({slot, ballot_from(v.getNumber()), batch_from(v.getValue())});
  }
  if (p.more && p.accepted.empty()) throw malformed{"an empty chunk that is not the last"};
  return p;
}

static learned from(schema::Learned::Reader in) {
  learned l{slot_from(in.getFirst()), {}, up_to_from(in.getChosen())};
  if (in.getValues().size() > max_values) throw malformed{"too many values"};
  for (auto v : in.getValues()) l.values.push_back(batch_from(v));
  if (l.values.size() > l.chosen.plus(1).value - std::min(l.first, l.chosen.plus(1)).value)
    throw malformed{"values beyond what is chosen"};
  return l;
}

static snapshot_chunk from(schema::SnapshotChunk::Reader in) {
  snapshot_chunk c{slot_from(in.getSlot()), in.getSize(), in.getOffset(),
                   bytes_of(in.getData()),  in.getEra(),  voters_from(in.getVoters())};
  if (c.era > max_era || (c.era > 0 && c.voters.empty())) throw malformed{"an era without voters"};
  if (c.offset > c.size || c.data.size() > c.size - c.offset) throw malformed{"a chunk outside of its snapshot"};
  return c;
}

static tick from(schema::Tick::Reader in) {
  return {ballot_from(in.getNumber()), up_to_from(in.getChosen()), contacts_from(in.getSilent()),
          mute_from(in.getMute()), stalled_from(in)};
}

static tick from(schema::CompactTick::Reader in) {
  auto indexes = in.getIndexes();
  auto ages = in.getAgesMs();
  if (indexes.size() != ages.size() || ages.size() > max_compact_ages) throw malformed{"a wrong number of ages"};
  silence_map map{in.getRoster(), bytes_of(in.getBits()), {}};
  for (unsigned i = 0; i < ages.size(); ++i) map.ages.push_back({indexes[i], ages[i]});
  auto out = from(in.getTick());
  out.compact = std::move(map);
  return out;
}

static message_body body_from(schema::Message::Body::Reader in) {
  switch (in.which()) {
  case schema::Message::Body::PRE_VOTE:
    return pre_vote{in.getPreVote().getAttempt(), up_to_from(in.getPreVote().getChosen()), in.getPreVote().getRound(),
                    in.getPreVote().getLasting()};
  case schema::Message::Body::PRE_VOTE_ANSWER: return from(in.getPreVoteAnswer());
  case schema::Message::Body::PREPARE: return from(in.getPrepare());
  case schema::Message::Body::PROMISE: return from(in.getPromise());
  case schema::Message::Body::ACCEPT: {
    auto m = in.getAccept();
    return accept{ballot_from(m.getNumber()), slot_from(m.getSlot()), up_to_from(m.getChosen()),
                  batch_from(m.getValue())};
  }
  case schema::Message::Body::ACCEPTED:
    return accepted{ballot_from(in.getAccepted().getNumber()), slot_from(in.getAccepted().getSlot())};
  case schema::Message::Body::REFUSAL:
    return refusal{ballot_from(in.getRefusal().getPromised()), up_to_from(in.getRefusal().getChosen())};
  case schema::Message::Body::TICK: return from(in.getTick());
  case schema::Message::Body::COMPACT_TICK: return from(in.getCompactTick());
  case schema::Message::Body::ACK: {
    auto m = in.getAck();
    ack a{ballot_from(m.getNumber()), up_to_from(m.getApplied()), contacts_from(m.getWards()), m.getCannotVote()};
    if (auto at = m.getCalendar(); at != 0) a.calendar = stamp{std::chrono::milliseconds{at}};
    return a;
  }
  case schema::Message::Body::LEARN: return learn{slot_from(in.getLearn().getFirst())};
  case schema::Message::Body::LEARNED: return from(in.getLearned());
  case schema::Message::Body::SNAPSHOT_ASK:
    return snapshot_ask{slot_from(in.getSnapshotAsk().getSlot()), in.getSnapshotAsk().getOffset()};
  case schema::Message::Body::SNAPSHOT_CHUNK: return from(in.getSnapshotChunk());
  case schema::Message::Body::FORK_NOTICE: break; // see decode_from_peer
  }
  throw malformed{"an unknown kind of message"};
}

result<message> decode(byte_view bytes) {
  return decode_message<schema::Message>(bytes, {.max_bytes = max_encoded_bytes}, [](schema::Message::Reader in) {
    return message{journal_from(in.getSender()), body_from(in.getBody()), progress_from(in)};
  });
}

// --- with a log summary ---

static void put_summary(schema::LogSummary::Builder b, const log_summary& s) {
  b.setApplied(s.applied.value);
  b.setMilestoneIndex(s.latest.index.value);
  b.setMilestoneFingerprint(s.latest.fingerprint);
  b.setSession(s.session.value);
  b.setBoot({reinterpret_cast<const capnp::byte*>(s.boot.bytes.data()), s.boot.bytes.size()});
  b.setBootIsRunning(s.boot_is_running);
  b.setSoleVoter(s.sole_voter);
  b.setChosen(s.chosen.value);
  b.setEra(s.era);
}

static log_summary summary_from(schema::LogSummary::Reader in) {
  return {.applied = log_index{in.getApplied()},
          .latest = {log_index{in.getMilestoneIndex()}, in.getMilestoneFingerprint()},
          .session = session_id{in.getSession()},
          .boot = boot_id{bytes_from<16>(in.getBoot(), "boot")},
          .boot_is_running = in.getBootIsRunning(),
          .sole_voter = in.getSoleVoter(),
          .chosen = up_to_from(in.getChosen()),
          .era = in.getEra()};
}

byte_buffer encode_for_peer(const peer_message& m) {
  return encode_short_message<schema::Message>([&](schema::Message::Builder b) {
    if (m.summary) put_summary(b.initSummary(), *m.summary);
    if (const auto* plain = std::get_if<message>(&m.body)) {
      b.setSender(plain->sender.value);
      if (plain->progress) fill(b.initProgress(), *plain->progress);
      std::visit([&](const auto& body) { put(b.initBody(), body); }, plain->body);
      if (m.replaying && b.getBody().isPreVote()) b.getBody().getPreVote().setReplaying(true);
      return;
    }
    const auto& notice = std::get<fork_notice>(m.body);
    b.setSender(notice.sender.value);
    auto out = b.initBody().initForkNotice();
    out.setReceiver(notice.receiver.value);
    out.setCanLead(notice.can_lead);
    out.setOffer(notice.offer);
    out.setAccepted(notice.accepted);
    out.setKeepsLog(notice.keeps_log);
    if (!notice.last_change) return;
    out.setHasLastChange(true);
    out.setLastChangeIndex(notice.last_change->index.value);
    out.setLastChangeFingerprint(notice.last_change->fingerprint);
  });
}

result<peer_message> decode_from_peer(byte_view bytes) {
  return decode_message<schema::Message>(bytes, {.max_bytes = max_encoded_bytes}, [](schema::Message::Reader in) {
    auto sender = journal_from(in.getSender());
    auto summary = in.hasSummary() ? std::optional(summary_from(in.getSummary())) : std::nullopt;
    const bool replaying = in.getBody().isPreVote() && in.getBody().getPreVote().getReplaying();
    if (!in.getBody().isForkNotice())
      return peer_message{message{sender, body_from(in.getBody()), progress_from(in)}, summary, replaying};
    if (!summary) throw malformed{"a fork notice without a log summary"};
    auto n = in.getBody().getForkNotice();
    fork_notice notice{sender, journal_from(n.getReceiver()), n.getCanLead(), n.getOffer(), n.getAccepted()};
    if (n.getHasLastChange())
      notice.last_change = milestone{log_index{n.getLastChangeIndex()}, n.getLastChangeFingerprint()};
    notice.keeps_log = n.getKeepsLog();
    return peer_message{notice, summary};
  });
}

} // namespace troupe::consensus
