#include "actors/address/holder.hpp"

#include <doctest/doctest.h>

namespace troupe::address::holder_test {

using namespace std::chrono_literals;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name vip{"vip"};
const config::virtual_ip ip{"10.0.0.200", 24};

// The holder n1, with a host and voters that answer at once.
struct machine {
  holder core{7, {}};
  instant now = instant{} + 100s;
  std::optional<lease_record> lease = lease_record{log_index{10}, {{{n1, n2, n3}, 2s}}, {{vip, ip}}};
  log_index version{10};
  std::set<node_name> reachable{n1, n2, n3};
  duration pause_before_swap{};
  std::string firewall_error;

  gates installed;
  bool present = false;
  instant active{}, spare{};
  std::vector<instant> announcements;
  std::vector<lease_confirmed> confirmations;
  std::vector<lease_request> asked;
  std::optional<agents::exited> answer;

  [[nodiscard]] bool serves() const {
    const auto found = installed.find(ip.ip);
    return present && (found == installed.end() || (found->second == gate::leased && now < active));
  }

  void operator()(const start_timer& c) {
    if (!firewall_error.empty()) return core.host_done(failure(firewall_error), now);
    spare = now + c.length;
    core.host_done({}, now);
  }
  void operator()(const set_gates& c) {
    if (!firewall_error.empty()) return core.host_done(failure(firewall_error), now);
    if (c.swap_timers) now += std::exchange(pause_before_swap, {}), active = spare;
    installed = c.all;
    core.host_done({}, now);
  }
  void operator()(const add_address&) {
    CHECK(installed.contains(ip.ip));
    present = true;
    core.host_done({}, now);
  }
  void operator()(const remove_address& c) { present = present && c.address.ip != ip.ip, core.host_done({}, now); }
  void operator()(const inspect& c) {
    core.inspected(agents::address::survey{{c.what.addresses.size(), {present}}, {}, installed}, now);
  }
  void operator()(const open_gates& c) { installed = c.all; }
  void operator()(const announce&) { announcements.push_back(now); }
  void operator()(const call_result& r) { answer = r.how; }
  void operator()(const lease_confirmed& c) { confirmations.push_back(c), core.confirmation_ended(true, now); }
  void operator()(const requests& r) {
    asked.push_back(r.what);
    for (const auto& voter : r.to)
      if (reachable.contains(voter)) core.answered(voter, {r.what.round, r.what.length > 0s}, now);
    if (pause_before_swap > 0s) reachable.clear();
  }

  void settle() {
    for (auto out = core.next(now); !out.empty(); out = core.next(now))
      for (const auto& each : out) std::visit(*this, each);
  }
  void apply() {
    version = version.next();
    core.follow(lease ? &*lease : nullptr, version, version, now);
    settle();
  }
  // Returns whether the address was served all the time.
  bool pass(duration time) {
    bool served = serves();
    for (const auto end = now + time; now < end; settle()) {
      const auto deadline = core.next_deadline().value_or(end);
      REQUIRE(deadline > now);
      now = std::min(deadline, end);
      served = served && serves();
    }
    return served;
  }
  std::optional<int> run(action what) {
    answer.reset();
    core.request(1, {what, vip, ip, 20s, version}, now);
    settle();
    return answer ? std::optional(answer->status) : std::nullopt;
  }
  void start() {
    apply();
    REQUIRE(run(action::start) == 0);
  }
  void expire() {
    lease->addresses.clear();
    lease->expired = true;
    apply();
  }
};

TEST_CASE("an address is served without a gap while half of the voters grant") {
  machine m;
  m.start();
  CHECK(m.announcements == std::vector{m.now});
  m.reachable = {n1, n3};
  CHECK(m.pass(10s));
  CHECK(m.run(action::monitor) == 0);
  CHECK(m.run(action::stop) == 0);
  CHECK_FALSE(m.present);
  CHECK(m.installed.empty());
}

TEST_CASE("an address that another program has removed returns only while it is guarded and its lease runs") {
  machine m;
  m.start();
  bool returns = false;
  SUBCASE("guarded") {
    returns = true;
  }
  SUBCASE("in maintenance") {
    m.lease->addresses.at(0).how = protection::pinned;
    m.apply();
  }
  SUBCASE("stopped") {
    REQUIRE(m.run(action::stop) == 0);
  }
  SUBCASE("without grants") {
    m.reachable = {n1};
  }
  m.pass(3s);
  m.present = false;
  m.core.links_changed();
  m.settle();
  CHECK(m.present == returns);
}

TEST_CASE("a recent survey answers the monitor of an address that is served") {
  machine m;
  m.start();
  const auto passes = [&](const config::virtual_ip& address = ip) {
    return m.core.passes_by_survey({action::monitor, vip, address, 20s, m.version}, m.now);
  };
  m.pass(1s);
  REQUIRE(passes());
  CHECK_FALSE(passes({ip.ip, 16}));
  CHECK_FALSE(m.core.renews_survey(m.now));
  SUBCASE("it is too old") {
    m.pass(3s);
    CHECK_FALSE(passes());
    CHECK(m.core.renews_survey(m.now));
    m.settle();
    CHECK(passes());
    return;
  }
  SUBCASE("it has not seen the address") {
    m.present = false;
    m.core.links_changed();
    REQUIRE(std::holds_alternative<inspect>(m.core.next(m.now).back()));
    m(inspect{{.addresses = {ip}}});
  }
  SUBCASE("a stop is waiting") {
    m.core.request(1, {action::stop, vip, ip, 20s, m.version}, m.now);
  }
  SUBCASE("the address is stopped") {
    m.run(action::stop);
  }
  SUBCASE("the lease has expired") {
    m.expire();
  }
  CHECK_FALSE(passes());
}

TEST_CASE("a start waits for the grants, and fails with the cause") {
  machine m;
  m.reachable = {n1};
  m.apply();
  CHECK_FALSE(m.run(action::start));
  m.pass(20s);
  CHECK_FALSE(m.present);
  CHECK(m.answer.value().status == 1);

  m.firewall_error = "no nftables";
  m.reachable = {n1, n2, n3};
  m.pass(1s);
  CHECK(m.run(action::start) == 1);
  CHECK(m.answer.value().error_output.find("no nftables") != std::string::npos);
}

TEST_CASE("a pause between the grants and the swap does not extend the lease") {
  machine m;
  m.start();
  m.pause_before_swap = 1min;
  m.pass(200ms);
  CHECK(m.present);
  CHECK_FALSE(m.serves());
}

TEST_CASE("an answer to another round grants nothing") {
  machine m;
  m.reachable = {n1};
  m.apply();
  m.core.answered(n2, {m.asked.back().round - 1, true}, m.now);
  m.core.answered(node_name{"n4"}, {m.asked.back().round, true}, m.now);
  CHECK_FALSE(m.run(action::start));
}

TEST_CASE("a holder that is cut off lets the lease lapse, and announces the address when it resumes") {
  machine m;
  m.start();
  m.pass(10s);
  m.reachable = {n1};
  CHECK_FALSE(m.pass(4s));
  CHECK(m.asked.back().length == 0s);
  CHECK(m.core.is_starved(m.now));
  m.announcements.clear();
  m.reachable = {n1, n2, n3};
  m.pass(200ms);
  CHECK(m.serves());
  CHECK_FALSE(m.announcements.empty());
}

TEST_CASE("after an expiry the address is removed, and the confirmation waits for the voters") {
  machine m;
  m.start();
  m.reachable = {n1};
  m.expire();
  CHECK_FALSE(m.present);
  CHECK(m.installed.empty());
  CHECK(m.run(action::start) == 1);
  m.pass(5s);
  CHECK(m.confirmations.empty());
  m.reachable = {n1, n2};
  m.pass(1s);
  CHECK(m.confirmations == std::vector{lease_confirmed{m.version}});
}

TEST_CASE("a new daemon changes nothing before its join, and then removes an address that it no longer holds") {
  machine m;
  m.present = true;
  m.installed = {{ip.ip, gate::leased}};
  CHECK_FALSE(m.run(action::monitor));
  CHECK(m.present);
  m.lease.reset();
  m.apply();
  CHECK(m.answer.value().status == 7);
  CHECK_FALSE(m.present);
}

TEST_CASE("an address that was found is gated without a gap, and then confirmed") {
  machine m;
  m.present = true;
  m.reachable = {n1};
  m.lease->addresses.front().how = protection::unguarded;
  m.apply();
  CHECK(m.pass(1s));
  CHECK(m.confirmations.empty());
  m.reachable = {n1, n2};
  CHECK(m.pass(3s));
  CHECK(m.installed.contains(ip.ip));
  CHECK(m.confirmations.size() == 1);
}

TEST_CASE("an address in maintenance needs no lease, and a released one stays") {
  machine m;
  m.start();
  SUBCASE("maintenance") {
    m.lease->addresses.front().how = protection::pinned;
  }
  SUBCASE("release") {
    m.lease.reset();
  }
  m.reachable.clear();
  m.apply();
  CHECK(m.pass(10s));
}

TEST_CASE("a node that is removed from the cluster does not keep its addresses") {
  machine m;
  m.start();
  m.core.give_up_addresses();
  m.lease.reset();
  m.apply();
  CHECK_FALSE(m.present);
}

TEST_CASE("an address that began during a partition is announced when the missing voter answers") {
  machine m;
  m.reachable = {n1, n2};
  m.start();
  m.pass(10s);
  m.announcements.clear();
  m.reachable.insert(n3);
  m.pass(200ms);
  CHECK_FALSE(m.announcements.empty());
}

TEST_CASE("a stray instance gets no lease") {
  machine m;
  m.start();
  m.lease->addresses.front().how = protection::surplus;
  m.apply();
  CHECK_FALSE(m.serves());
}

TEST_CASE("new voters are confirmed only when they have granted") {
  machine m;
  m.start();
  m.reachable = {n1, n3};
  m.lease->terms.push_back({{n2}, 2s});
  m.apply();
  m.pass(500ms);
  CHECK(m.confirmations.empty());
  m.reachable = {n2};
  CHECK(m.pass(5s));
  CHECK(m.confirmations.size() == 1);
}

const resource_name pair_vip{"pair-vip"};
const config::virtual_ip pair_ip{"10.0.0.201", 24};

orders serving_pair_vip() {
  return {{{pair_ip.ip, {pair_vip, pair_ip, order_kind::serve}}}, 2s};
}

TEST_CASE("a timer that no voter has granted serves only the ordered address") {
  machine m;
  m.start();
  m.core.obey(serving_pair_vip(), m.now);
  m.settle();
  CHECK(m.pass(5s));
  m.reachable = {n1};
  m.pass(2s);
  for (int i = 0; i < 50; ++i) {
    m.pass(100ms);
    REQUIRE_FALSE(m.serves());
    REQUIRE(m.core.service_of(pair_vip, pair_ip.ip, m.now).is_active);
    REQUIRE(m.now < m.active);
  }
  SUBCASE("until the voters grant again") {
    m.reachable = {n1, n2};
    m.pass(1s);
    CHECK(m.serves());
    CHECK(m.pass(5s));
  }
  SUBCASE("also when the next daemon finds that timer") {
    m.core = holder{70, {}};
    m.apply();
    CHECK(m.now < m.active);
    CHECK_FALSE(m.serves());
  }
}

TEST_CASE("an ordered address stays active when the lease expires, and a longer lease closes no other gate") {
  machine m;
  m.start();
  auto longer = serving_pair_vip();
  longer.length = 10s;
  m.core.obey(longer, m.now);
  m.settle();
  CHECK(m.installed.at(ip.ip) == gate::leased);
  m.lease->addresses.clear();
  m.lease->expired = true;
  m.core.follow(&*m.lease, m.version.next(), m.version.next(), m.now);
  CHECK(m.core.service_of(pair_vip, pair_ip.ip, m.now).is_active);
}

TEST_CASE("a withdrawn address has not failed, and returns when the order ends") {
  machine m;
  m.start();
  m.core.obey({{{ip.ip, {vip, ip, order_kind::withdraw}}}}, m.now);
  m.settle();
  CHECK_FALSE(m.present);
  CHECK(m.run(action::monitor) == 0);
  bool is_stopped = false;
  SUBCASE("as it is") {}
  SUBCASE("unless it was stopped meanwhile") {
    is_stopped = true;
    REQUIRE(m.run(action::stop) == 0);
  }
  m.core.obey({}, m.now);
  m.settle();
  m.pass(1s);
  CHECK(m.serves() != is_stopped);
}

} // namespace troupe::address::holder_test
