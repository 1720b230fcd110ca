#include "messages/migrate/config_wire.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/wire_values.hpp"

#include <level_8_genesis.capnp.h>

namespace troupe::formation::level_8 {

static genesis genesis_from(wire::level_8_genesis::Genesis::Reader r) {
  genesis g;
  g.lineage = lineage_id{bytes_from<16>(r.getLineage(), "lineage")};
  g.at = stamp_from(r.getAt());
  g.configuration = config::level_8::cluster_from(r.getConfiguration());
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

genesis embedded_genesis(capnp::AnyPointer::Reader from) {
  return genesis_from(from.getAs<wire::level_8_genesis::Genesis>());
}

result<genesis> decode_genesis(byte_view bytes) {
  return decode_message<wire::level_8_genesis::Genesis>(bytes, {.max_bytes = formation::max_genesis}, genesis_from);
}

} // namespace troupe::formation::level_8
