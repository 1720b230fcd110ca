// For tests of outages: a running cluster, and the commands of its faults.
#pragma once

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/reports/kept_news.hpp"
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/outages/text.hpp"

#include <doctest/doctest.h>

namespace troupe::outages_test {

using namespace cluster;
using namespace std::chrono_literals;
using command::act_end;
using command::directive_kind;
using outages::cause_kind;
using outages::uncertainty;
using words = std::vector<std::string>;

// db, then app in one group; solo stands alone; redis is promotable.
inline config::cluster shop(bool with_alert = true) {
  auto c = test::three_nodes();
  c.tolerate = 3s;
  c.late_margin = 1ms;
  c.boot_grace = 1min;
  c.resources[1].target = config::role::promoted;
  for (const auto* name : {"app", "solo"}) c.resources.emplace_back(config::resource(c.resources[0])).name.text = name;
  c.resources.push_back(test::address_resource());
  auto& web = c.groups.emplace_back();
  web.name.text = "web";
  web.members = {resource_name{"db"}, resource_name{"app"}};
  if (!with_alert) return c;
  auto& alert = c.alerts.emplace_back();
  alert.name.text = "pager";
  alert.program = "/a";
  alert.timeout = 1s;
  alert.events = {config::alert_event::node};
  return c;
}

inline config::cluster sorted(config::cluster c) {
  std::ranges::sort(c.resources, {}, &config::resource::name);
  return c;
}

struct site : test::script {
  explicit site(config::cluster c = shop(), std::uint32_t level = known_level)
    : script(sorted(std::move(c)), level) {
    for (const auto* name : {"n1", "n2", "n3"}) boot(name, 1);
    run("db", "n1");
    run("app", "n1");
    pass(1h);
  }
  void boot(const char* name, unsigned number, stamp last_contact = {}) {
    REQUIRE(say(command::node_joined{node_name{name}, machine_id{test::mark(unsigned(name[1]))},
                                     boot_id{test::mark(number)}, session(name), known_level, last_contact},
                name) == refusal::none);
    std::vector<command::report_item> items;
    for (const auto& [resource, configured] : s.config().resources) {
      const bool runs = held(resource.text.c_str(), name) != nullptr;
      items.emplace_back(command::probed{resource, 0, runs ? command::finding::started : command::finding::not_held});
    }
    report(name, items);
    if (s.has(feature::outage_ranges) && s.find(absence_key{node_name{name}}) != nullptr) confirm(name, last_contact);
  }
  // As the leader does: one tick for each deadline.
  void pass(stamp::duration time) {
    const auto end = clock + time;
    for (int ticks = 0; next_deadline(s) && *next_deadline(s) <= end; ++ticks) {
      REQUIRE(ticks < 1000);
      clock = std::max(clock, *next_deadline(s));
      say(command::tick{});
    }
    clock = end;
  }
  void crash(const char* resource, const char* name, stamp::duration ago = 0s) {
    report(name, {command::monitored{resource_name{resource}, 0, false, 7, "gone", {}, {.served_until = clock - ago}}});
  }
  void halt(const char* resource, const char* name) {
    stop(resource, name);
    done(resource, name);
  }
  void stop_for(const outages::cause& why, const char* resource, const char* name) {
    REQUIRE(say(command::act{
                .at = cell(resource, name), .action = config::action::stop, .session = session(name), .why = why}) ==
            refusal::none);
  }
  // The node has reported all that happened during its absence.
  void confirm(const char* name, stamp last_contact = {}) {
    const auto* absent = s.find(absence_key{node_name{name}});
    REQUIRE(absent != nullptr);
    REQUIRE(say(
                command::report{
                    node_name{name}, session(name), node(name).reports + 1, {}, {}, absent->value.entry, last_contact},
                name) == refusal::none);
  }
  void silence(const char* name, stamp::duration time) {
    say(command::node_lost{node_name{name}, session(name), "silent", time}, "n2");
  }
  // Cluster time counts the gap, unless the leader has restarted.
  void lack_quorum(stamp::duration time, bool was_off = false) {
    if (was_off)
      say(command::calendars{date_of(s, clock) - clock + time});
    else
      clock += time;
    REQUIRE(say(command::quorum_regained{time, was_off ? time : 0s, was_off}, "n2") == refusal::none);
  }
  void restart_daemon(const char* name, stamp::duration since_last_write) {
    command::command c;
    c.from = {.level = s.constitution().level, .at = clock, .why = reason::daemon_away, .by = {node_name{name}}};
    c.what = command::node_joined{node_name{name}, node(name).machine, node(name).boot_mark,
                                  session(name),   known_level,        clock - since_last_write};
    REQUIRE(apply(s, s.index().next(), c).answer.refused == refusal::none);
  }
  void fence(const char* name) {
    REQUIRE(attempt(name) == refusal::none);
    REQUIRE(prove(name) == refusal::none);
  }
  void request(directive_kind kind, const char* subject, config::role role = {}) {
    REQUIRE(operator_says(command::directive{kind, subject, false, role}) == refusal::none);
  }
  [[nodiscard]] std::vector<outages::account> all() const { return all_outages(s, clock); }
  [[nodiscard]] outages::account only() const {
    REQUIRE(all().size() == 1);
    return all().front();
  }
  [[nodiscard]] words notices() const {
    constexpr std::array kinds{"began ", "overdue ", "ended ", "passed "};
    words out;
    for (const auto& [key, kept] : s.all<news_key>())
      for (const auto& n : effects_of(kept.value).notices)
        out.push_back(kinds.at(static_cast<std::size_t>(n.kind)) + std::to_string(n.about.what.id));
    return out;
  }
  [[nodiscard]] outages::availability of(const char* resource) const {
    const auto found = availabilities(s, clock);
    return *std::ranges::find(found, resource_name{resource}, &outages::availability::resource);
  }
};

} // namespace troupe::outages_test
