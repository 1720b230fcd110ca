// Logs of level 12 with operators' requests and configuration changes. Their digests must stay.
#include "actors/cluster/failures/failure_pauses.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/testing/golden_log.hpp"

namespace troupe::cluster::frozen_12_requests_test {

using namespace golden;
using config::role;

class level_12 : public golden_log<12> {
public:
  using golden_log::golden_log;

  refusal want(const char* subject, role wanted, std::optional<stamp> expires = {}) {
    return operator_says(
        command::directive{.kind = kind::target_role, .subject = subject, .role = wanted, .expires = expires});
  }
  refusal move(const char* subject, const node_name& to) {
    return operator_says(command::directive{.kind = kind::move, .subject = subject, .to = to});
  }
  refusal request_fencing(const char* name) {
    return operator_says(command::directive{.kind = kind::fence, .subject = name, .boot = node(name).boot});
  }
  refusal redis_exits(const char* name, std::int32_t exit_code) {
    return report(name, {command::monitored{redis, 0, false, exit_code, {}, {}, {.end = command::call_end::exited}}});
  }
  template <class Change>
  refusal edit(Change change) {
    auto next = s.config().value;
    change(next);
    return reconfigure(*this, next);
  }

  // Of the directives of this kind, separated by spaces.
  [[nodiscard]] std::string subjects(kind what) const {
    std::string out;
    for (const auto& [key, found] : s.all<directive_key>())
      if (key.kind == what) out += (out.empty() ? "" : " ") + key.subject;
    return out;
  }
  [[nodiscard]] std::vector<node_name> voters_of_lease(const node_name& holder) const {
    return s.all<address_lease_key>().at({holder}).value.terms.back().voters;
  }
};

TEST_CASE("level 12: the pause after failed starts is a deadline") {
  level_12 c;
  c.step(c.perform(config::action::start, "db", "n1", act_end::failed));
  c.step(c.stopped("db", "n1"));
  const auto end = c.s.all<failure_key>().at({db, n1}).value.last + 5min;
  CHECK(next_failure_pause_end(c.s) == end);
  c.clock = end;
  c.step(c.say(command::tick{}));
  CHECK_FALSE(next_failure_pause_end(c.s).has_value());
  CHECK(c.log_digest() == "e6efe42a");
}

TEST_CASE("level 12: a version is kept for the stop order of removed resources") {
  level_12 c;
  c.step(c.edit([](config::cluster& next) { next.orders.push_back({.first = "db", .then = "redis"}); }));
  const kept_version_key ordered{c.s.version_of(configuration_key{})};
  for (const auto* resource : {"db", "redis"}) c.step(c.started(resource, "n1"));
  c.step(c.edit([](config::cluster& next) {
    next.orders.clear();
    next.resources.clear();
  }));
  const auto change_margin = [](config::cluster& next) { next.late_margin += 1s; };
  for (std::size_t i = 0; i < max_kept_versions; ++i) c.step(c.edit(change_margin));
  CHECK(c.s.find(ordered) != nullptr);
  for (const auto* resource : {"redis", "db"}) c.step(c.stopped(resource, "n1"));
  c.step(c.edit(change_margin));
  CHECK(c.s.find(ordered) == nullptr);
  CHECK(c.log_digest() == "682a1427");
}

TEST_CASE("level 12: redundant supplies") {
  auto rebooting = on_two_pdus();
  for (auto& device : rebooting.devices) device.reboot = true;
  level_12 c(rebooting);
  const auto awaits_power_on = [&] {
    return c.s.all<plug_key>().at({n1, device_name{"pdu"}}).value.power_on.has_value();
  };
  c.step(c.plug_of_n1(plug_event::supply_on, c.node("n1").boot));
  c.step(c.plug_of_n1(plug_event::supply_on, c.node("n1").boot), refusal::nothing_changes);
  c.step(c.started("db", "n1"));
  c.step(c.lose("n1"));
  c.step(c.attempt("n1"));
  c.step(c.join("n2", 2));
  CHECK(awaits_power_on());
  c.step(c.operator_says(command::fence_proof{n1, c.node("n1").boot, config::proof_kind::operator_word, {}, "off"}));
  CHECK_FALSE(awaits_power_on());
  CHECK(c.log_digest() == "0095efd5");
}

TEST_CASE("level 12: the newest request wins") {
  level_12 c(with_site_and_group());
  c.step(c.want("db", role::stopped));
  c.step(c.want("db", role::started));
  CHECK(c.subjects(kind::target_role).empty());
  c.step(c.set(kind::target_role, "db", true));
  c.step(c.want("db", role::stopped));
  c.step(c.want("shop", role::stopped));
  CHECK(c.subjects(kind::target_role) == "db shop");
  c.step(c.want("app", role::started));
  c.step(c.want("shop", role::started));
  CHECK(c.subjects(kind::target_role).empty());
  c.step(c.move("db", n1));
  c.step(c.move("shop", n2));
  CHECK(c.subjects(kind::move) == "shop");
  c.step(c.move("app", n3));
  CHECK(c.subjects(kind::move) == "app");
  CHECK(c.log_digest() == "1d539b7a");
}

TEST_CASE("level 12: stops outlast changes and a rollback") {
  auto distinct = with_site_and_group();
  distinct.resources[0].params["data"] = "app";
  level_12 c(distinct);
  c.step(c.want("shop", role::stopped));
  c.step(c.want("app", role::stopped, c.clock + 1h));
  c.step(c.want("app", role::started));
  c.step(c.edit([](config::cluster& next) { next.groups[0].name.text = "store"; }));
  CHECK(c.subjects(kind::target_role) == "app store");
  c.step(c.edit([](config::cluster& next) { next.groups.clear(); }));
  CHECK(c.subjects(kind::target_role) == "app db");
  c.step(c.edit([](config::cluster& next) { next.resources[1].name.text = "pg"; }));
  CHECK(c.subjects(kind::target_role) == "app pg");
  const auto version = c.s.version_of(configuration_key{});
  command::config_set back{.configuration = c.s.config().value};
  c.step(c.edit([](config::cluster& next) { next.resources.erase(next.resources.begin() + 1); }));
  back.replaces = c.s.version_of(configuration_key{});
  back.restored.directives = requests_for_rollback(c.s, version);
  c.step(c.operator_says(back));
  CHECK(c.subjects(kind::target_role) == "app pg");
  CHECK(c.log_digest() == "e588ca52");
}

TEST_CASE("level 12: roles that were changed by hand") {
  constexpr std::int32_t unpromoted = 0, not_running = 7, promoted = 8;
  level_12 c;
  for (const auto* name : {"n1", "n2", "n3"}) c.step(c.started("redis", name));
  c.step(c.perform(config::action::promote, "redis", "n1"));
  c.step(c.set(kind::maintenance, "redis"));
  c.step(c.redis_exits("n1", unpromoted));
  CHECK(c.held("redis", "n1")->role == role::started);
  c.step(c.redis_exits("n2", promoted));
  c.step(c.redis_exits("n2", not_running));
  c.step(c.redis_exits("n3", promoted));
  CHECK(c.held("redis", "n2")->role == role::started);
  c.step(c.set(kind::maintenance, "redis", true));
  CHECK(not_inventoried(c.s, redis, n1));
  c.step(c.probe("n1", "redis", finding::started));
  for (const bool managed : {false, true})
    c.step(c.edit([&](config::cluster& next) { next.resources[1].managed = managed; }));
  CHECK(not_inventoried(c.s, redis, n1));
  CHECK(c.log_digest() == "ad80320f");
}

TEST_CASE("level 12: a rolling update keeps its history") {
  level_12 c;
  c.step(c.request(operations::rolling_update{.client_pid = 7}));
  auto progress = std::get<operations::rolling_update_progress>(c.operation().step);
  progress.history = {.without_fallback = {{db}}, .patched = {{n1, c.clock}}, .scores = {{redis, n1, 10}}};
  c.step(c.advance({.step = progress}));
  c.step(c.client_reports(operations::rolling_event::logged_in));
  c.step(c.cancel());
  CHECK(std::get<operations::rolling_update_progress>(c.operation().step).history == progress.history);
  CHECK(c.log_digest() == "8e0bbfd4");
}

TEST_CASE("level 12: a voter gives up its vote before it is fenced on request") {
  level_12 c;
  c.step(c.say(command::node_left{n3, c.session("n3")}, "n3"));
  c.step(c.request_fencing("n1"));
  CHECK(gives_up_vote(c.s, n1));
  const command::fence_attempt wanted{n1, c.node("n1").boot, n2, c.session("n2"), 1};
  CHECK(fence_conflict_or_delay(c.s, wanted, c.s.now()).has_value());
  c.step(c.say(command::voters_elected{{{n2, journal_id{2}}}}, "n2"));
  CHECK_FALSE(fence_conflict_or_delay(c.s, wanted, c.s.now()).has_value());
  c.step(c.attempt("n1"));
  c.step(c.prove("n1"));
  CHECK(c.log_digest() == "3049ffb2");
}

TEST_CASE("level 12: a delayed deletion takes effect at a rejoin") {
  level_12 c;
  c.step(c.say(command::attributes{{{n1, lifetime::reboot, "pingd", "1"}, {n1, lifetime::reboot, "load", "1"}}}));
  c.step(c.say(command::attribute_delayed{n1, "pingd", command::delayed_value{{}, 5s}}));
  c.step(c.say(command::attribute_delayed{n1, "load", command::delayed_value{"2", 5s}}));
  c.step(c.join("n1"));
  CHECK(c.s.find(attribute_key{n1, lifetime::reboot, "pingd"}) == nullptr);
  CHECK(c.s.find(delayed_key{n1, "load"}) != nullptr);
  CHECK(c.log_digest() == "d9f000ab");
}

TEST_CASE("level 12: neighbours, required tracks and unmonitored resources") {
  level_12 c(address_cluster());
  const auto link = conditions_of(c.s.config().value.resources[0]).at(0).id;
  const address::neighbourhood network{link, "10.0.0.1", "02:00:00:00:00:01", {n2}, {n3}, true, "02:00:00:00:00:02"};
  const auto reports = [&](std::vector<address::neighbourhood> networks) {
    const address::tracking_results results{{{link, address::verdict::holds}}, std::move(networks)};
    return c.say(command::address_report{n1, c.session("n1"), results});
  };
  c.step(c.started("vip", "n1"));
  c.step(reports({network}));
  c.step(reports({network, network}), refusal::bad_config);
  auto crowded = network;
  crowded.reached = {n1, n2, n3};
  c.step(reports({crowded}), refusal::too_large);
  c.step(c.edit([](config::cluster& next) {
    auto& track = next.resources[0].tracks.emplace_back(http_track());
    track.required = true;
    track.nodes = {n1, n2};
    auto& job = *next.resources.insert(next.resources.begin(), three_nodes().resources[0]);
    job.monitored = false;
  }));
  c.step(report_tracking(c, "n1", "vip", {address::verdict::holds, address::verdict::failed}));
  CHECK(c.s.all<tracking_key>().at({n1}).value.networks.size() == 1);
  c.step(c.edit([](config::cluster& next) { next.resources.pop_back(); }));
  CHECK(c.s.all<tracking_key>().empty());
  CHECK(c.log_digest() == "149a6076");
}

TEST_CASE("level 12: the leases of a lone holder and of a pair") {
  level_12 c(address_cluster());
  c.step(c.started("vip", "n1"));
  c.step(c.lose("n2"));
  c.step(c.say(command::node_left{n3, c.session("n3")}, "n3"));
  CHECK(c.voters_of_lease(n1) == std::vector{n1});
  confirm_lease(c, "n1");
  c.step(c.join("n2"));
  CHECK(c.voters_of_lease(n1) == std::vector{n1, n2, n3});
  c.step(c.edit([](config::cluster& next) { next.nodes.pop_back(); }));
  c.step(c.say(command::voters_elected{{{n2, journal_id{2}}}}));
  CHECK(c.voters_of_lease(n1) == std::vector{n1, n2});
  confirm_lease(c, "n1");
  c.step(c.lose("n1"));
  c.step(report_lapse(c, "n2", "n1"));
  CHECK(c.log_digest() == "17e2cc58");
}

} // namespace troupe::cluster::frozen_12_requests_test
