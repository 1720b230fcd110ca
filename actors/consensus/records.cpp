#include "actors/consensus/records.hpp"

#include "messages/command/command_pieces.hpp"

#include <algorithm>
#include <optional>

namespace troupe::consensus {

static constexpr std::size_t ballot_bytes = 16;

static void put_ballot(byte_buffer& out, ballot b) {
  put_le(out, era_and_round(b));
  put_le(out, b.proposer.value);
}

static ballot get_ballot(byte_view in) {
  return ballot_of(get_le<std::uint64_t>(in, 0), journal_id{get_le<std::uint64_t>(in, 8)});
}

static void put_voters(byte_buffer& out, const std::vector<voter>& voters) {
  put_le(out, static_cast<std::uint32_t>(voters.size()));
  for (const auto& v : voters) {
    put_le(out, v.journal.value);
    put_le(out, static_cast<std::uint32_t>(v.node.text.size()));
    auto name = view_of(v.node.text);
    out.insert(out.end(), name.begin(), name.end());
  }
}

// Takes them from the front of `in`.
static std::optional<std::vector<voter>> get_voters(byte_view& in) {
  if (in.size() < 4) return std::nullopt;
  auto count = get_le<std::uint32_t>(in, 0);
  if (count > max_voters) return std::nullopt;
  in = in.subspan(4);
  std::vector<voter> list;
  for (std::uint32_t i = 0; i < count; ++i) {
    if (in.size() < 12) return std::nullopt;
    journal_id journal{get_le<std::uint64_t>(in, 0)};
    auto length = get_le<std::uint32_t>(in, 8);
    if (in.size() - 12 < length) return std::nullopt;
    std::string name(reinterpret_cast<const char*>(in.data()) + 12, length);
    list.push_back({node_name{std::move(name)}, journal});
    in = in.subspan(12 + std::size_t{length});
  }
  if (!list.empty() && !fault_of(list).empty()) return std::nullopt;
  return list;
}

static void put_batch(byte_buffer& out, const batch& value) {
  out.reserve(out.size() + size_of(value));
  put_le(out, static_cast<std::uint32_t>(value.commands.size()));
  for (const auto& c : value.commands) {
    put_le(out, static_cast<std::uint32_t>(c.size()));
    out.insert(out.end(), c.begin(), c.end());
  }
  if (!value.elects.empty()) put_voters(out, value.elects);
}

static std::optional<shared_batch> get_batch(byte_view in) {
  if (in.size() < 4) return std::nullopt;
  auto count = get_le<std::uint32_t>(in, 0);
  if (count > max_batch_commands) return std::nullopt;
  in = in.subspan(4);
  batch value;
  value.commands.reserve(count);
  for (std::uint32_t i = 0; i < count; ++i) {
    if (in.size() < 4) return std::nullopt;
    auto length = get_le<std::uint32_t>(in, 0);
    if (in.size() - 4 < length) return std::nullopt;
    auto bytes = in.subspan(4, length);
    value.commands.emplace_back(bytes.begin(), bytes.end());
    in = in.subspan(4 + std::size_t{length});
  }
  if (!in.empty()) {
    auto elected = get_voters(in);
    if (!elected || elected->empty() || !in.empty()) return std::nullopt;
    value.elects = std::move(*elected);
  }
  return std::make_shared<const batch>(std::move(value));
}

journal_record identity_record(journal_id journal) {
  journal_record r{record_kind::identity, slot_number{}, {}};
  put_le(r.payload, journal.value);
  return r;
}

journal_record promise_record(ballot promised) {
  journal_record r{record_kind::promise, slot_number{}, {}};
  put_ballot(r.payload, promised);
  return r;
}

journal_record accepted_record(slot_number slot, ballot number, const batch& value) {
  journal_record r{record_kind::accepted, slot, {}};
  r.payload.reserve(ballot_bytes + size_of(value));
  put_ballot(r.payload, number);
  put_batch(r.payload, value);
  return r;
}

bool accepts_import(const journal_record& r) {
  const auto value = r.kind == record_kind::accepted ? get_batch(byte_view(r.payload).subspan(ballot_bytes)) : std::nullopt;
  return value && std::ranges::any_of((*value)->commands, command::is_import_piece);
}

journal_record chosen_record(slot_number up_to) {
  return {record_kind::chosen, up_to, {}};
}

journal_record snapshot_record(slot_number slot, const configuration& voters, const byte_buffer& state) {
  journal_record r{record_kind::snapshot, slot, {}};
  r.payload.reserve(state.size() + 256);
  put_le(r.payload, voters.era);
  put_voters(r.payload, voters.voters);
  r.payload.insert(r.payload.end(), state.begin(), state.end());
  return r;
}

static std::unexpected<error> damaged(const journal_record& r, const char* what) {
  return failure("journal: " + std::string(what) + " (slot " + std::to_string(r.slot.value) + ")");
}

// Empty when `r` was taken in, else what is wrong with it.
static const char* take(recovered& state, const journal_record& r) {
  switch (r.kind) {
  case record_kind::identity:
    if (r.payload.size() != 8) return "an identity record of a wrong size";
    state.journal = journal_id{get_le<std::uint64_t>(r.payload, 0)};
    return nullptr;
  case record_kind::promise:
    if (r.payload.size() != ballot_bytes) return "a promise record of a wrong size";
    state.promised = std::max(state.promised, get_ballot(r.payload));
    return nullptr;
  case record_kind::accepted: {
    if (r.payload.size() < ballot_bytes) return "an accepted record that is too short";
    auto value = get_batch(byte_view(r.payload).subspan(ballot_bytes));
    if (!value) return "an accepted record whose batch cannot be read";
    if (r.slot > state.log.chosen()) state.log.put(r.slot, get_ballot(r.payload), *value);
    return nullptr;
  }
  case record_kind::chosen:
    if (!r.payload.empty()) return "a chosen record with a payload";
    while (state.log.chosen() < r.slot) {
      if (state.log.find(state.log.chosen().next()) == nullptr) return "a chosen slot's value is missing";
      state.log.choose_next();
    }
    return nullptr;
  case record_kind::snapshot: {
    if (r.slot < state.log.snapshot_slot()) return nullptr;
    if (r.payload.size() < 4) return "a snapshot that is too short";
    auto rest = byte_view(r.payload).subspan(4);
    auto voters = get_voters(rest);
    if (!voters) return "a snapshot whose voters cannot be read";
    configuration of{std::move(*voters), get_le<std::uint32_t>(r.payload, 0)};
    if (of.voters.empty() && of.era > 0) return "a snapshot of an era without voters";
    state.log.install(r.slot, std::make_shared<const byte_buffer>(rest.begin(), rest.end()), std::move(of));
    return nullptr;
  }
  }
  return "a record of an unknown kind";
}

result<recovered> recover(std::span<const journal_record> records) {
  recovered state;
  for (const auto& r : records)
    if (const char* what = take(state, r)) return damaged(r, what);
  if (!records.empty() && state.journal.value == 0)
    return failure("journal: the identity record is missing");
  return state;
}

} // namespace troupe::consensus
