#include "messages/command/genesis.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/wire_format.hpp"
#include "messages/wire_values.hpp"

#include <formation.capnp.h>

namespace troupe::formation {

namespace {

using wire_message = wire::formation::Message;

void fill(wire::formation::Genesis::Builder w, const genesis& g) {
  set_bytes(w.initLineage(16), g.lineage.bytes);
  w.setAt(to_wire(g.at));
  config::fill(w.initConfiguration(), g.configuration);
  auto voters = w.initVoters(list_size(g.voters));
  for (unsigned i = 0; i < voters.size(); ++i) {
    voters[i].setNode(g.voters[i].node.text);
    voters[i].setJournal(g.voters[i].journal.value);
  }
  w.setLevel(g.level);
  if (!g.recovered) return;
  auto r = w.initRecovered();
  auto after = r.initAfter(list_size(g.recovered->after));
  for (unsigned i = 0; i < after.size(); ++i)
    set_bytes(after.init(i, 16), g.recovered->after[i].bytes);
  auto& state = g.recovered->state;
  r.setState(kj::arrayPtr(reinterpret_cast<const kj::byte*>(state.data()), state.size()));
}

genesis genesis_from(wire::formation::Genesis::Reader r, config::cluster_reader read_cluster = config::cluster_from) {
  genesis g;
  g.lineage = lineage_id{bytes_from<16>(r.getLineage(), "lineage")};
  g.at = stamp_from(r.getAt());
  g.configuration = read_cluster(r.getConfiguration());
  bounded(r.getVoters().size(), config::max_voters, "voters");
  for (auto v : r.getVoters())
    g.voters.push_back({name_from<node_name>(v.getNode(), "node"), journal_id{v.getJournal()}});
  g.level = r.getLevel();
  if (!r.hasRecovered()) return g;
  auto from = r.getRecovered();
  bounded(from.getAfter().size(), max_ancestors, "ancestors");
  genesis::recovery made;
  for (auto a : from.getAfter()) made.after.push_back(lineage_id{bytes_from<16>(a, "lineage")});
  auto state = from.getState();
  auto* bytes = reinterpret_cast<const std::byte*>(state.begin());
  made.state.assign(bytes, bytes + state.size());
  g.recovered = std::move(made);
  return g;
}

// Up to level 8 a genesis had the same fields, with the old configuration and with 1 as the default of `level`.
genesis level_8_genesis_from(wire::formation::Genesis::Reader r) {
  auto g = genesis_from(r, config::level_8::cluster_from);
  g.level ^= 1U; // Cap'n Proto stores a number XOR its default
  return g;
}

void fill_body(wire_message::Builder b, const reserve& m) {
  b.setRound(m.round);
  b.setReserve();
}
void fill_body(wire_message::Builder b, const reserved& m) {
  b.setRound(m.round);
  b.setReserved(m.journal.value);
}
void fill_body(wire_message::Builder b, const taken& m) {
  b.setRound(m.round);
  set_bytes(b.initLineage(16), m.lineage.bytes);
  b.setTaken();
}
void fill_body(wire_message::Builder b, const form& m) {
  fill(b.initForm(), m.of);
  b.setMember(m.member);
}
void fill_body(wire_message::Builder b, const formed& m) {
  set_bytes(b.initLineage(16), m.lineage.bytes);
  b.setFormed();
}
void fill_body(wire_message::Builder b, const refused& m) {
  set_bytes(b.initLineage(16), m.lineage.bytes);
  b.setRefused(m.why);
}
void fill_body(wire_message::Builder b, const seek&) { b.setSeek(); }
void fill_body(wire_message::Builder b, const ask_certificate&) { b.setAskCertificate(); }
void fill_body(wire_message::Builder b, const certificate& m) {
  b.setCertificate(kj::arrayPtr(reinterpret_cast<const kj::byte*>(m.encoded.data()), m.encoded.size()));
}
void fill_body(wire_message::Builder b, const genesis_part& m) {
  set_bytes(b.initLineage(16), m.lineage.bytes);
  b.setMember(m.member);
  auto part = b.initGenesisPart();
  part.setSize(m.size);
  part.setOffset(m.offset);
  set_bytes(part.initData(list_size(m.data)), m.data);
}
void fill_body(wire_message::Builder b, const ask_genesis& m) {
  set_bytes(b.initLineage(16), m.lineage.bytes);
  b.setAskGenesis(m.offset);
}

genesis_part part_from(const lineage_id& lineage, wire::formation::GenesisPart::Reader r, bool member) {
  auto data = r.getData();
  const auto size = r.getSize(), offset = r.getOffset();
  if (size == 0 || size > max_genesis || offset > size || data.size() > size - offset)
    throw malformed{"a part outside of its genesis"};
  const auto* bytes = reinterpret_cast<const std::byte*>(data.begin());
  return {lineage, size, offset, byte_buffer(bytes, bytes + data.size()), member};
}

message message_from(wire_message::Reader r) {
  auto lineage = [&] { return lineage_id{bytes_from<16>(r.getLineage(), "lineage")}; };
  switch (r.which()) {
  case wire_message::RESERVE: return reserve{r.getRound()};
  case wire_message::RESERVED: return reserved{r.getRound(), journal_id{r.getReserved()}};
  case wire_message::TAKEN: return taken{r.getRound(), lineage()};
  case wire_message::LEVEL8_FORM:
    return form{level_8_genesis_from(r.getLevel8Form().getAs<wire::formation::Genesis>()), r.getMember()};
  case wire_message::FORM: return form{genesis_from(r.getForm()), r.getMember()};
  case wire_message::FORMED: return formed{lineage()};
  case wire_message::REFUSED: return refused{lineage(), text_from(r.getRefused(), 1024, "reason")};
  case wire_message::GENESIS_PART: return part_from(lineage(), r.getGenesisPart(), r.getMember());
  case wire_message::ASK_GENESIS: return ask_genesis{lineage(), r.getAskGenesis()};
  case wire_message::SEEK: return seek{};
  case wire_message::ASK_CERTIFICATE: return ask_certificate{};
  case wire_message::CERTIFICATE: {
    auto data = r.getCertificate();
    const auto* bytes = reinterpret_cast<const std::byte*>(data.begin());
    return certificate{byte_buffer(bytes, bytes + data.size())};
  }
  }
  throw malformed{"unknown message of a formation"};
}

} // namespace

byte_buffer encode(const message& m) {
  return encode_message<wire_message>([&](wire_message::Builder b) {
    std::visit([&](auto& body) { fill_body(b, body); }, m);
  });
}

result<message> decode(byte_view bytes) {
  return decode_message<wire_message>(bytes, {.max_bytes = max_encoded}, message_from);
}

byte_buffer encode_genesis(const genesis& g) {
  return encode_canonical<wire::formation::Genesis>([&](wire::formation::Genesis::Builder b) { fill(b, g); });
}

result<genesis> decode_genesis(byte_view bytes) {
  if (!has_canonical_marker(bytes))
    return decode_message<wire::formation::Genesis>(bytes, {.max_bytes = max_genesis}, level_8_genesis_from);
  return decode_canonical<wire::formation::Genesis>(bytes, {.max_bytes = max_genesis},
                                                    [](auto r) { return genesis_from(r); });
}

} // namespace troupe::formation
