// For tests: a pair with one address. Each node has the real holder and stand-in. The hosts, the network and the log
// are small models, which follow the manual.
#pragma once

#include "actors/address/holder.hpp"
#include "actors/address/stand_in.hpp"

#include <doctest/doctest.h>

#include <array>

namespace troupe::address::test_pair {

using namespace std::chrono_literals;

inline constexpr std::chrono::milliseconds tolerate = 2s;
inline const resource_name vip{"vip"};
inline const config::virtual_ip ip{"10.0.0.200", 24};
inline const std::array names{node_name{"n1"}, node_name{"n2"}};

struct linux_host { // it outlives the daemon
  gates installed;
  bool present = false;
  instant active{}, spare{};

  [[nodiscard]] bool serves(instant now) const {
    const auto found = installed.find(ip.ip);
    return present && (found == installed.end() || (found->second == gate::leased && now < active));
  }
};

struct log_entry { // the state, as far as it concerns the address
  std::optional<std::size_t> holder;
  logged phase = logged::no;
  bool is_observed = false;
  std::array<bool, 2> online{};
  std::array<std::uint64_t, 2> boots{};
  std::array<bool, 2> unfit{};
  bool operator==(const log_entry&) const = default;
};

struct daemon {
  holder holds;
  stand_in pair;
  bool has_joined = false;
  std::vector<pair_claims> inbox{};
  std::optional<std::pair<instant, std::string>> arp_answer{};
  std::optional<std::tuple<log_entry, bool, bool>> seen{}; // with has_log and the track
  std::optional<logged> acted_on{};
};

struct node {
  bool is_on = true, is_frozen = false, is_wiped = false, is_fit = true;
  std::uint64_t boot = 1;
  linux_host host;
  std::optional<daemon> runs;
  log_entry journal;

  [[nodiscard]] bool works() const { return is_on && runs && !is_frozen && !is_wiped; }
};

class world {
public:
  world(std::size_t voter, bool ignores_arp, planted_bugs bugs = {})
    : voter_(voter)
    , ignores_arp_(ignores_arp)
    , bugs_(bugs) {}

  std::array<node, 2> nodes;
  std::array<bool, 2> sends_ip{true, true}, sends_arp{true, true}; // to the other node
  std::size_t preferred = 0;
  obstacle forbidden = obstacle::none;
  log_entry log;
  std::vector<addresses_served> reports;
  instant now = instant{} + 1000s;
  duration both{}, nobody{}; // how long they have served it

  void start_daemon(std::size_t n) {
    ++daemons_;
    nodes.at(n).runs.emplace(daemon{holder{daemons_ << 32U, {}}, stand_in{names.at(n), daemons_, now, bugs_}});
  }
  void crash(std::size_t n) {
    auto& it = nodes.at(n);
    it.is_on = false;
    it.runs.reset();
    it.host = {};
  }
  void boot(std::size_t n) {
    nodes.at(n).is_on = true;
    ++nodes.at(n).boot;
    start_daemon(n);
  }
  [[nodiscard]] bool serves(std::size_t n) const { return nodes.at(n).host.serves(now); }

  void pass(duration time) {
    for (const auto end = now + time; now < end;) {
      settle();
      auto next = std::min(end, now + 250ms);
      const auto consider = [&](std::optional<instant> at) { next = at > now ? std::min(next, *at) : next; };
      for (auto& each : nodes) {
        consider(each.host.active);
        if (!each.works()) continue;
        consider(each.runs->holds.next_deadline());
        consider(each.runs->pair.next_deadline());
        if (each.runs->arp_answer) consider(each.runs->arp_answer->first);
        if (!each.runs->inbox.empty()) consider(now + 1ms);
      }
      if (serves(0) == serves(1)) (serves(0) ? both : nobody) += next - now;
      now = next;
    }
  }

private:
  [[nodiscard]] bool reaches_log(std::size_t n) const {
    return nodes.at(voter_).works() && nodes.at(n).works() && (n == voter_ || (sends_ip[0] && sends_ip[1]));
  }

  // The leader: nodes join and are lost, and the address runs on a fit node.
  void lead() {
    if (!reaches_log(voter_)) return;
    for (std::size_t n = 0; n < 2; ++n) {
      if (reaches_log(n) || !nodes.at(voter_).runs->has_joined) heard_.at(n) = now;
      if (now > heard_.at(n) + tolerate + 200ms) log.online.at(n) = false;
      if (!reaches_log(n)) continue;
      if (std::exchange(log.boots.at(n), nodes.at(n).boot) != nodes.at(n).boot && log.holder == n) free_holder();
      log.online.at(n) = nodes.at(n).runs->has_joined = true;
      log.unfit.at(n) = !nodes.at(n).is_fit;
    }
    const auto can_run = [&](std::size_t n) { return log.online.at(n) && !log.unfit.at(n); };
    if (log.phase == logged::running && log.unfit.at(*log.holder)) log.phase = logged::stopping;
    for (const auto n : {preferred, 1 - preferred})
      if (!log.holder && can_run(n) && forbidden == obstacle::none) log.holder = n, log.phase = logged::starting;
  }
  void free_holder() { log.holder.reset(), log.phase = logged::no, log.is_observed = false; }

  void apply(const addresses_served& told, std::size_t author) {
    reports.push_back(told);
    const std::size_t n = told.holder == names[0] ? 0 : 1;
    const bool serves = !told.addresses.empty() && told.addresses.front().is_served;
    if (serves && log.holder != n) log.holder = n, log.phase = logged::running, log.is_observed = false;
    if (n != author && log.holder == n) log.is_observed = serves;
  }

  void follow(std::size_t n) {
    auto& it = nodes.at(n);
    auto& d = *it.runs;
    if (reaches_log(n)) it.journal = log;
    const auto& known = it.journal;
    const bool has_log = d.has_joined && known.online.at(n) && known.unfit.at(n) != it.is_fit;
    if (std::exchange(d.seen, std::tuple{known, has_log, it.is_fit}) == d.seen) return;
    const bool is_here = known.holder == n && known.boots.at(n) == it.boot;
    pair_address a{vip, ip, vip, ignores_arp_, "eth0", names.at(1 - n).text, forbidden};
    a.unfit = it.is_fit ? obstacle::none : obstacle::track_failed;
    a.here = is_here ? known.phase : logged::no;
    a.peer_holds = known.holder == 1 - n;
    a.is_observed = a.peer_holds && known.is_observed;
    a.may_adopt = a.peer_may_adopt = true;
    pair_view view{names.at(1 - n), n == 0, tolerate, n == voter_, has_log, known.online.at(1 - n), false, {a}};
    view.knows_seniority = true;
    d.pair.follow(std::move(view), now);
    if (!d.has_joined) return;
    lease_record lease{log_index{1}, {{{names[0], names[1]}, tolerate}}, {{vip, ip}}};
    lease.revoked = !known.online.at(n);
    d.holds.follow(is_here ? &lease : nullptr, log_index{1}, log_index{1}, now);
    if (std::exchange(d.acted_on, a.here) == a.here || (a.here != logged::starting && a.here != logged::stopping))
      return;
    const auto id = static_cast<std::uint64_t>(a.here);
    d.holds.request(id, {a.here == logged::starting ? action::start : action::stop, vip, ip, 1h, log_index{1}}, now);
  }

  struct carry_out {
    world& w;
    std::size_t n;
    linux_host& host;
    holder& core;

    void operator()(const start_timer& c) { host.spare = w.now + c.length, core.host_done({}, w.now); }
    void operator()(const set_gates& c) {
      if (c.swap_timers) host.active = host.spare;
      host.installed = c.all;
      core.host_done({}, w.now);
    }
    void operator()(const add_address&) {
      REQUIRE(host.installed.contains(ip.ip));
      host.present = true;
      core.host_done({}, w.now);
    }
    void operator()(const remove_address&) { host.present = false, core.host_done({}, w.now); }
    void operator()(const inspect&) {
      core.inspected(agents::address::survey{{{host.present}}, {}, host.installed}, w.now);
    }
    void operator()(const open_gates& c) { host.installed = c.all; }
    void operator()(const announce&) {}
    void operator()(const call_result& r) {
      if (r.how.status == 0) w.done_.at(n) = static_cast<logged>(r.id);
    }
    void operator()(const lease_confirmed&) { core.confirmation_ended(true, w.now); }
    void operator()(const requests& r) { core.answered(names.at(n), {r.what.round, true}, w.now); }
  };

  // Returns whether anything has happened.
  bool step(std::size_t n) {
    auto& it = nodes.at(n);
    auto& other = nodes.at(1 - n);
    auto& d = *it.runs;
    follow(n);
    auto out = d.pair.next([&](const pair_address&) { return d.holds.service_of(vip, ip.ip, now); }, now);
    d.holds.obey(out.to_holder, now);
    constexpr std::size_t socket_buffer = 5;
    if (out.to_peer && sends_ip.at(n) && other.runs && !other.is_wiped && other.runs->inbox.size() < socket_buffer)
      other.runs->inbox.push_back(*out.to_peer);
    if (out.to_ask) {
      const bool is_answered = sends_arp[0] && sends_arp[1] && serves(1 - n);
      d.arp_answer = {now + out.to_ask->wait, is_answered ? names.at(1 - n).text : ""};
    }
    if (out.to_report) {
      if (reaches_log(n)) apply(*out.to_report, n);
      d.pair.report_ended(reaches_log(n), now);
    }
    const auto calls = d.holds.next(now);
    for (const auto& each : calls) std::visit(carry_out{*this, n, it.host, d.holds}, each);
    if (reaches_log(n) && log.holder == n && std::exchange(done_.at(n), std::nullopt) == log.phase) {
      log.phase == logged::stopping ? free_holder() : void(log.phase = logged::running);
      return true;
    }
    return !calls.empty() || out.to_report;
  }

  void settle() {
    for (auto& each : nodes) {
      if (!each.works()) continue;
      auto& d = *each.runs;
      for (const auto& told : std::exchange(d.inbox, {})) d.pair.receive(told, now);
      if (d.arp_answer && d.arp_answer->first <= now)
        d.pair.arp_answered(std::vector{std::exchange(d.arp_answer, std::nullopt)->second}, now);
    }
    for (int rounds = 0;; ++rounds) {
      if (rounds == 100) FAIL("the nodes never come to rest");
      lead();
      bool is_busy = false;
      for (std::size_t n = 0; n < 2; ++n) is_busy = (nodes.at(n).works() && step(n)) || is_busy;
      if (!is_busy) return;
    }
  }

  std::size_t voter_;
  bool ignores_arp_;
  planted_bugs bugs_;
  std::uint64_t daemons_ = 0;
  std::array<instant, 2> heard_{};
  std::array<std::optional<logged>, 2> done_;
};

// Both nodes run, and `first` serves the address.
inline world running_pair(std::size_t voter, std::size_t first, bool ignores_arp = false, planted_bugs bugs = {}) {
  world w(voter, ignores_arp, bugs);
  w.preferred = first;
  w.start_daemon(0);
  w.start_daemon(1);
  w.pass(1030ms);
  REQUIRE(w.serves(first));
  REQUIRE_FALSE(w.serves(1 - first));
  w.both = w.nobody = {};
  return w;
}

} // namespace troupe::address::test_pair
