#include "messages/legacy/config_wire.hpp"
#include "messages/legacy/legacy.hpp"
#include "messages/wire_values.hpp"

#include <legacy_genesis.capnp.h>

namespace troupe::formation::legacy {

static void fill(wire::legacy_genesis::Genesis::Builder w, const genesis& g) {
  set_bytes(w.initLineage(16), g.lineage.bytes);
  w.setAt(to_wire(g.at));
  config::legacy::fill(w.initConfiguration(), g.configuration);
  auto voters = w.initVoters(list_size(g.voters));
  for (unsigned i = 0; i < voters.size(); ++i) {
    voters[i].setNode(g.voters[i].node.text);
    voters[i].setJournal(g.voters[i].journal.value);
  }
  w.setLevel(g.level);
  if (!g.recovered) return;
  auto r = w.initRecovered();
  auto after = r.initAfter(list_size(g.recovered->after));
  for (unsigned i = 0; i < after.size(); ++i) set_bytes(after.init(i, 16), g.recovered->after[i].bytes);
  auto& state = g.recovered->state;
  r.setState(kj::arrayPtr(reinterpret_cast<const kj::byte*>(state.data()), state.size()));
}

static genesis genesis_from(wire::legacy_genesis::Genesis::Reader r) {
  genesis g;
  g.lineage = lineage_id{bytes_from<16>(r.getLineage(), "lineage")};
  g.at = stamp_from(r.getAt());
  g.configuration = config::legacy::cluster_from(r.getConfiguration());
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

void embed(capnp::AnyPointer::Builder to, const genesis& g) {
  fill(to.initAs<wire::legacy_genesis::Genesis>(), g);
}

genesis embedded_genesis(capnp::AnyPointer::Reader from) {
  return genesis_from(from.getAs<wire::legacy_genesis::Genesis>());
}

byte_buffer encode_genesis(const genesis& g) {
  return encode_message<wire::legacy_genesis::Genesis>([&](wire::legacy_genesis::Genesis::Builder b) { fill(b, g); });
}

result<genesis> decode_genesis(byte_view bytes) {
  return decode_message<wire::legacy_genesis::Genesis>(bytes, {.max_bytes = formation::max_genesis}, genesis_from);
}

} // namespace troupe::formation::legacy
