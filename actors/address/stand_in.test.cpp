// The promises of docs/guide/virtual-ips.md about a pair, for all combinations of one fault and cut links.
#include "actors/address/test_pair.hpp"
#include "actors/address/timing.hpp"
#include "messages/embedded/codec.hpp"
#include "transport/peer_link.hpp"

#include <fmt/format.h>

namespace troupe::address::stand_in_test {

using namespace test_pair;

enum class fault : std::uint8_t { none, crash, freeze, kill, reboot, restart, unfit, wipe, power_cut };
constexpr std::array faults{fault::none,    fault::crash, fault::freeze, fault::kill,     fault::reboot,
                            fault::restart, fault::unfit, fault::wipe,   fault::power_cut};

struct situation {
  std::size_t voter = 0, holder = 0, victim = 0;
  bool ignores_arp = false;
  unsigned cuts = 0; // bits: IP from n1, IP from n2, ARP from n1, ARP from n2
  fault what{};
  bool cuts_first = false;

  [[nodiscard]] bool claims_pass() const { return (cuts & 3U) == 0; }
  [[nodiscard]] bool some_claims_pass() const { return (cuts & 3U) != 3; }
  [[nodiscard]] bool arp_passes() const { return (cuts & 12U) == 0 && !ignores_arp; }
};

void cut(world& w, unsigned cuts) {
  w.sends_ip = {(cuts & 1U) == 0, (cuts & 2U) == 0};
  w.sends_arp = {(cuts & 4U) == 0, (cuts & 8U) == 0};
}

void begin_fault(world& w, fault what, std::size_t n) {
  auto& it = w.nodes.at(n);
  switch (what) {
  case fault::none: return;
  case fault::crash: return w.crash(n);
  case fault::freeze: return void(it.is_frozen = true);
  case fault::kill: return it.runs.reset();
  case fault::reboot: return w.crash(n), w.boot(n);
  case fault::restart: return w.start_daemon(n);
  case fault::unfit: return void(it.is_fit = false);
  case fault::wipe: return w.crash(n), w.boot(n), void(it.is_wiped = true);
  case fault::power_cut: return w.crash(0), w.crash(1), w.boot(0), w.boot(1);
  }
}

void end_faults(world& w) {
  for (std::size_t n = 0; n < 2; ++n) {
    auto& it = w.nodes.at(n);
    it.is_frozen = false;
    it.is_fit = true;
    if (!it.is_on) w.boot(n);
    if (std::exchange(it.is_wiped, false) || !it.runs) w.start_daemon(n);
  }
}

duration longest_gap(const situation& s) {
  if (s.what == fault::power_cut) return 2 * grant_time(tolerate) + 100ms;
  if (s.what == fault::none || (s.victim != s.holder && (s.claims_pass() || s.arp_passes()))) return 0ms;
  if (s.cuts == 0 && s.what == fault::crash) return tolerate + 500ms;
  return s.claims_pass() ? tolerate + 1s : 2 * grant_time(tolerate) + 1s;
}

void check_situation(const situation& s) {
  INFO(fmt::format("voter n{}, holder n{}, fault {} of n{}, cuts {:04b}{}, ignore-arp {}", s.voter + 1, s.holder + 1,
                   static_cast<int>(s.what), s.victim + 1, s.cuts, s.cuts_first ? " first" : "", s.ignores_arp));
  auto w = running_pair(s.voter, s.holder, s.ignores_arp);
  const bool is_exclusive = s.claims_pass() || s.arp_passes();
  cut(w, s.cuts);
  if (s.cuts_first) w.pass(6100ms);
  begin_fault(w, s.what, s.victim);
  w.pass(9s);
  CHECK(w.nobody <= longest_gap(s));
  // The old gate of a restarted holder closes at about the time when its new daemon may begin.
  const bool can_tie = !s.claims_pass() && s.what == fault::restart && s.victim == s.holder;
  if (is_exclusive) CHECK(w.both <= (can_tie ? 1s : 0s));
  CHECK((w.serves(0) || w.serves(1)));
  if (is_exclusive || s.some_claims_pass()) CHECK(w.serves(0) != w.serves(1));

  // Whoever serves keeps serving when the other node returns.
  w.both = w.nobody = {};
  end_faults(w);
  w.pass(9s);
  if (is_exclusive) CHECK(w.both + w.nobody == 0ms);

  w.both = w.nobody = {};
  cut(w, 0);
  w.pass(3s);
  CHECK(w.both <= (is_exclusive ? 0ms : 500ms));
  CHECK(w.nobody == 0ms);
  REQUIRE(w.serves(0) != w.serves(1));
  CHECK(w.log.holder == (w.serves(0) ? 0 : 1));
  CHECK(w.log.phase == logged::running);
  CHECK_FALSE(w.log.is_observed);
}

void check_all(const std::vector<unsigned>& all_cuts) {
  for (const auto cuts : all_cuts)
    for (const auto what : faults)
      for (unsigned bits = 0; bits < 32; ++bits) {
        const situation s{bits & 1U, (bits >> 1U) & 1U, (bits >> 2U) & 1U, (bits & 8U) != 0, cuts, what, bits >= 16};
        if (cuts != 0 || !s.cuts_first) check_situation(s);
      }
}

TEST_CASE("a pair keeps one holder through each fault, also behind a firewall") {
  check_all({0b0000, 0b0011});
}

TEST_CASE("a pair keeps its promises with each link cut in each direction" * doctest::test_suite("slow")) {
  check_all({1, 2, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15});
}

TEST_CASE("when only ARP returns after a total split, the second node yields within three seconds") {
  for (std::size_t voter = 0; voter < 2; ++voter) {
    auto w = running_pair(voter, 1);
    cut(w, 0b1111);
    w.pass(10s);
    REQUIRE((w.serves(0) && w.serves(1)));
    cut(w, 0b0011);
    w.pass(3s);
    CHECK(w.serves(0));
    CHECK_FALSE(w.serves(1));
    CHECK(w.nobody == 0ms);
  }
}

TEST_CASE("when a total split heals, the node that has served throughout keeps the address") {
  for (const auto what : {fault::none, fault::reboot, fault::restart, fault::power_cut})
    for (const auto claims_are_late_by : {0ms, 1500ms})
      for (unsigned bits = 0; bits < 8; ++bits) {
        const std::size_t voter = bits & 1U, holder = (bits >> 1U) & 1U, other = 1 - holder;
        INFO(fmt::format("fault {}, bits {:03b}, late by {} ms", static_cast<int>(what), bits,
                         claims_are_late_by.count()));
        auto w = running_pair(voter, holder, bits >= 4);
        cut(w, 0b1111);
        if (what == fault::power_cut) { // the holder boots first, and stands in too
          w.crash(0), w.crash(1), w.boot(holder);
          w.pass(20s);
          w.boot(other);
        } else {
          begin_fault(w, what, other);
        }
        w.pass(15s);
        REQUIRE((w.serves(0) && w.serves(1)));
        cut(w, 0b0011);
        w.pass(claims_are_late_by);
        cut(w, 0);
        w.both = {};
        for (auto passed = 0ms; passed < 8s; passed += 20ms) {
          w.pass(20ms);
          REQUIRE(w.serves(holder));
        }
        CHECK(w.both <= 500ms);
        CHECK(w.log.holder == holder);
      }
}

TEST_CASE("a senior holder yields after all if the newcomer cannot hear it") {
  auto w = running_pair(0, 1);
  cut(w, 0b1111);
  w.pass(15s);
  cut(w, 0b1110);
  w.pass(longest_conflict + 500ms);
  CHECK(w.serves(0));
  CHECK_FALSE(w.serves(1));
  CHECK(w.nobody == 0ms);
}

TEST_CASE("a stand-in without a log yields to a machine that keeps answering, even as the first node") {
  auto w = running_pair(1, 1);
  w.crash(1);
  w.pass(5s);
  REQUIRE(w.serves(0));
  w.nodes[1].host.present = true; // the peer has a newer configuration, and no longer takes part
  w.pass(7s);
  CHECK_FALSE(w.serves(0));
  w.nodes[1].host.present = false;
  w.pass(3s);
  CHECK(w.serves(0));
}

TEST_CASE("a survivor stands in only if it is allowed, and an override replaces that rule") {
  auto w = running_pair(0, 0);
  w.forbidden = obstacle::banned;
  w.nodes[1].runs->seen.reset();
  w.crash(0);
  w.pass(10s);
  CHECK_FALSE(w.serves(1));
  auto& core = w.nodes[1].runs->pair;
  local_status status{{{vip, {}}}};
  core.describe(status, w.now);
  CHECK(status.addresses.at(vip).why_not == obstacle::banned);

  core.set_overrides({{{vip, true}}});
  w.pass(2s);
  CHECK(w.serves(1));
  w.nodes[1].is_fit = false;
  w.pass(10ms);
  CHECK_FALSE(w.nodes[1].host.present);
  w.nodes[1].is_fit = true;
  w.pass(2s);
  CHECK(w.serves(1));
  core.set_overrides({{{vip, false}}});
  w.pass(10ms);
  CHECK_FALSE(w.nodes[1].host.present);
}

TEST_CASE("a stand-in reports all its downtime when the voter returns") {
  auto w = running_pair(0, 0);
  w.crash(0);
  w.pass(10s);
  w.nodes[1].is_fit = false;
  w.pass(5s);
  w.nodes[1].is_fit = true;
  w.pass(20s);
  w.boot(0);
  w.pass(1s);
  REQUIRE(w.reports.size() == 1);
  const auto gap = w.reports[0].addresses.at(0).gap;
  CHECK(std::chrono::abs(gap.downtime - w.nobody) <= renewal_interval(tolerate));
  CHECK(std::chrono::abs(gap.since - 35s) < 500ms);
  CHECK(std::chrono::abs(gap.ended_ago - 19s) < 1s);
  CHECK_FALSE(gap.is_estimated);
}

TEST_CASE("a stand-in that has rebooted reports the saved downtime, and not the time in which it served") {
  auto w = running_pair(0, 0);
  w.crash(0);
  w.pass(1min);
  const stamp date{1000h};
  const auto saved = write_saved_gaps(w.nodes[1].runs->pair.unreported_gaps(w.now), w.now, date);
  w.crash(1);
  w.pass(5s);
  w.boot(1);
  w.pass(1ms);
  CHECK(read_saved_gaps(saved, w.now, date - 1s).empty());
  CHECK(read_saved_gaps("address-gaps-1 0\nvip 5 9 0\nother x", w.now, stamp{1s}).empty());
  w.nodes[1].runs->pair.restore_gaps(read_saved_gaps(saved, w.now, date + 5s));
  w.pass(20s);
  w.boot(0);
  w.pass(1s);
  REQUIRE(w.reports.size() == 1);
  CHECK(std::chrono::abs(w.reports[0].addresses.at(0).gap.downtime - w.nobody) <= renewal_interval(tolerate));
  CHECK(w.nodes[1].runs->pair.unreported_gaps(w.now).empty());
}

TEST_CASE("a voter that was paused reports its gap when the log stops the address") {
  auto w = running_pair(0, 0);
  w.crash(1);
  w.nodes[0].is_frozen = true;
  w.pass(10s);
  w.nodes[0].is_frozen = false;
  w.pass(1s);
  w.nodes[0].is_fit = false;
  w.pass(1s);
  REQUIRE(w.reports.size() == 1);
  CHECK_FALSE(w.reports[0].addresses.at(0).is_served);
  CHECK(std::chrono::abs(w.reports[0].addresses.at(0).gap.downtime - 9s) <= renewal_interval(tolerate));
}

TEST_CASE("the voter reports a peer that serves behind a firewall, and later its own takeover") {
  auto w = running_pair(0, 1);
  cut(w, 0b0011);
  w.pass(tolerate);
  CHECK(w.log.is_observed); // before the node is lost, so that no outage begins
  w.pass(10s);
  CHECK(w.reports.size() == 1);
  w.crash(1);
  w.pass(3s);
  CHECK(w.log.holder == 0);
  CHECK(w.reports.size() == 2);
}

TEST_CASE("a stand-in removes its address when the daemon shuts down") {
  auto w = running_pair(0, 0);
  w.crash(0);
  w.pass(3s);
  REQUIRE(w.serves(1));
  w.nodes[1].runs->pair.stand_down();
  w.pass(5s);
  CHECK_FALSE(w.nodes[1].host.present);
  CHECK(w.nodes[1].host.installed.empty());
}

TEST_CASE("the claims for all addresses of a cluster fit one datagram") {
  pair_claims all{{1, 1s}, {2, 2s}, true, 1, std::vector<address_id>(config::max_virtual_ips, 7), 1s, true};
  const auto bytes = embedded::encode(lease_message{all});
  CHECK(bytes.size() <= transport::max_datagram_payload);
  CHECK(embedded::decode<lease_message>(bytes).value() == lease_message{all});
  CHECK(id_of(ip) == 1100533076U); // frozen
}

} // namespace troupe::address::stand_in_test
