#include "actors/consensus/compact_ticks.hpp"

#include "messages/consensus_codec.hpp"
#include "transport/peer_link.hpp"

#include <doctest/doctest.h>

#include <set>

namespace troupe::consensus::compact_ticks_test {

using namespace std::chrono_literals;

std::vector<node_name> longest_names(std::size_t count) {
  std::vector<node_name> out;
  for (std::size_t i = 0; i < count; ++i) out.push_back(node_name{std::string(59, 'n') + std::to_string(1000 + i)});
  return out;
}

tick over_the_wire(const tick& sent) {
  const auto bytes = encode_for_peer({message{journal_id{1}, sent, progress_report{}}, log_summary{}});
  CHECK(bytes.size() <= transport::max_datagram_payload);
  return std::get<tick>(std::get<message>(decode_from_peer(bytes).value().body).body);
}

TEST_CASE("a tick with 1,023 silent nodes fits a datagram, and 16 ticks carry all exact ages") {
  const auto nodes = longest_names(public_limits::nodes);
  const tick_roster roster(nodes);
  tick full{{1, journal_id{1}}, slot_number{7}, {}};
  for (std::size_t i = 1; i < nodes.size(); ++i) full.silent.push_back({nodes[i], static_cast<int>(i) * 1001ms});
  std::set<std::size_t> exact;
  for (std::uint64_t turn = 0; turn < 16; ++turn) {
    auto got = over_the_wire(roster.compact(full, max_compact_ages, turn));
    roster.expand(got, nodes[0], nodes[1]);
    REQUIRE(std::ranges::equal(got.silent, full.silent, {}, &contact::node, &contact::node));
    for (std::size_t i = 0; i < got.silent.size(); ++i) {
      if (got.silent[i].age == never_heard) continue;
      CHECK(got.silent[i].age == full.silent[i].age);
      exact.insert(i);
    }
  }
  CHECK(exact.size() == 1023);
}

TEST_CASE("a compact tick keeps a silent node that is no longer configured, and names no node that was heard") {
  const auto nodes = longest_names(20);
  const tick_roster roster(nodes);
  const tick full{
      {1, journal_id{1}}, slot_number{7}, {{node_name{"gone"}, 9s}, {nodes[8], 2s}, {nodes[19], never_heard}}};
  auto got = over_the_wire(roster.compact(full, max_compact_ages, 3));
  roster.expand(got, nodes[0], nodes[1]);
  CHECK(got == full);
}

TEST_CASE("a compact tick for another configuration confirms contact with no third node") {
  const auto nodes = longest_names(4);
  auto got = tick_roster(longest_names(5)).compact({{1, journal_id{1}}, slot_number{7}, {}}, max_compact_ages, 0);
  tick_roster(nodes).expand(got, nodes[0], nodes[1]);
  CHECK(got.silent == std::vector<contact>{{nodes[2], never_heard}, {nodes[3], never_heard}});
}

} // namespace troupe::consensus::compact_ticks_test
