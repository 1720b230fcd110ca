// Level 12 is released. These logs pass through the rules that it introduced, and their digests must stay.
// messages/frozen pins the bytes of its commands and records. `successors` and `departing_votes` have no rule in the
// kernel, and `agent_elections`, `last_resort_devices`, `address_hooks` and `command_agent` only add keys.
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/testing/golden_log.hpp"

#include <random>

namespace troupe::cluster::frozen_12_test {

using namespace golden;
using config::action;
using config::role;

class level_12 : public golden_log<12> {
public:
  using golden_log::golden_log;

  template <class Change>
  refusal edit(Change change) {
    auto next = s.config().value;
    change(next);
    return reconfigure(*this, next);
  }
  // As the leader does: one tick for each deadline.
  void pass(stamp::duration time) {
    constexpr int max_ticks = 1000;
    const auto end = clock + time;
    for (int ticks = 0; next_deadline(s).value_or(stamp::max()) <= end; ++ticks) {
      REQUIRE(ticks < max_ticks);
      clock = std::max(clock, next_deadline(s).value_or(clock));
      step(say(command::tick{}));
    }
    clock = std::max(clock, end);
  }
  refusal rejoin(const char* name, boot_id boot, stamp last_contact, reason why = {}) {
    const command::node_joined joined{node_name{name}, node(name).machine, boot, session(name), 12, last_contact};
    last = apply(s, s.index().next(), {{.level = 12, .at = clock, .why = why, .by = {node_name{name}}}, joined});
    return last.answer.refused;
  }
  refusal serves(const char* author, const node_name& holder, std::vector<address::served_address> addresses) {
    const address::addresses_served what{holder, std::move(addresses)};
    return say(command::address_report{node_name{author}, session(author), what}, author);
  }
  [[nodiscard]] std::vector<outages::account> outages() const { return all_outages(s, clock); }
};

// "app" follows "db" in a group that must run with the clone "proxy". "redis" has a primary, and "vip" is an address.
config::cluster shop() {
  auto c = on_one_pdu();
  c.tolerate = 3s;
  c.late_margin = 1ms;
  c.boot_grace = 1min;
  c.resources[1].target = role::promoted;
  for (const auto* name : {"app", "proxy"}) c.resources.emplace_back(three_nodes().resources[0]).name.text = name;
  c.resources.back().clone.emplace();
  c.resources.push_back(address_resource());
  std::ranges::sort(c.resources, {}, &config::resource::name);
  auto& web = c.groups.emplace_back();
  web.name.text = "web";
  web.members = {db, resource_name{"app"}};
  c.colocations.push_back({.what = "web", .what_role = {}, .with = "proxy", .with_role = {}});
  auto& alert = c.alerts.emplace_back();
  alert.name.text = "pager";
  alert.program = "/a";
  alert.timeout = 1s;
  alert.events = {config::alert_event::node, config::alert_event::resource, config::alert_event::fencing};
  return c;
}

// Faults, requests and recoveries in a fixed random order. The rules for outages have too many cases for scenarios.
// A refused command is part of the log too. Each number is drawn in its own statement, to be the same on all compilers.
class random_log : public level_12 {
public:
  explicit random_log(unsigned seed)
    : level_12(shop())
    , random_(seed) {}

  void next_event() {
    constexpr std::array nodes{"n1", "n2", "n3"};
    constexpr std::array resources{"app", "db", "proxy", "redis", "vip"};
    constexpr std::array pauses{0s, 0s, 0s, 2s, 5s, 20s, 40s, 300s};
    const auto* name = nodes.at(below(nodes.size()));
    const auto* resource = resources.at(below(resources.size()));
    const auto ago = pauses.at(below(pauses.size()));
    const auto event = below(16);
    if (event < 8)
      recover(resource, name);
    else if (event < 12)
      disturb_instance(resource, name, ago);
    else if (event < 15)
      disturb_node(name, ago);
    else
      send_request(resource, name);
    pass(pauses.at(below(pauses.size())));
  }

private:
  std::size_t below(std::size_t limit) { return (random_() >> 8U) % limit; }
  bool note(refusal outcome) {
    step(outcome, outcome);
    return outcome == refusal::none;
  }
  void try_action(action what, const char* resource, const char* name, act_end end = act_end::ok) {
    if (note(act(what, resource, name))) note(done(resource, name, end, end == act_end::ok ? 0 : 1));
  }

  void recover(const char* resource, const char* name) {
    if (!acting_session(s, node_name{name})) note(rejoin(name, boot_id{mark(++boots_)}, clock - 30s));
    for (const auto& r : shop().resources)
      if (const auto* id = r.name.text.c_str(); not_inventoried(s, r.name, node_name{name}))
        note(probe(name, id, held(id, name) != nullptr ? finding::started : finding::not_held));
    const auto* h = held(resource, name);
    if (h == nullptr) return try_action(action::start, resource, name);
    if (h->open) return void(note(done(resource, name)));
    try_action(is_ready(*h) ? action::promote : action::stop, resource, name);
  }

  void disturb_instance(const char* resource, const char* name, stamp::duration ago) {
    const resource_name r{resource};
    const command::call_details call{.served_until = clock - ago};
    switch (below(6)) {
    case 0: return void(note(report(name, {command::monitored{r, 0, false, 7, "gone", {}, call}})));
    case 1: return void(note(report(name, {command::probed{r, 0, finding::not_held, 7, call}})));
    case 2: return try_action(action::start, resource, name, act_end::failed);
    case 3: return try_action(action::stop, resource, name, act_end::failed);
    case 4: return void(note(stop(resource, name)));
    default: return try_action(action::stop, resource, name);
    }
  }

  void disturb_node(const char* name, stamp::duration ago) {
    const auto* other = node_name{name} == n2 ? "n3" : "n2";
    switch (below(6)) {
    case 0: return void(note(say(command::node_lost{node_name{name}, session(name), "silent", ago}, other)));
    case 1:
      note(lose(name));
      if (note(attempt(name, other))) note(prove(name, other));
      return;
    case 2: return void(note(rejoin(name, node(name).boot_mark, clock - ago, reason::daemon_away)));
    case 3: return void(note(rejoin(name, boot_id{mark(++boots_)}, clock - ago)));
    case 4: {
      const bool was_off = below(2) == 0;
      if (!was_off) clock += ago;
      return void(note(say(command::quorum_regained{ago, was_off ? ago : 0s, was_off}, other)));
    }
    default:
      for (const auto* voter : {"n1", "n2", "n3"})
        if (s.find(address_lease_key{node_name{name}}) != nullptr) note(report_lapse(*this, voter, name));
    }
  }

  void send_request(const char* resource, const char* name) {
    const bool lifted = below(2) == 0;
    switch (below(4)) {
    case 0: return void(note(set(kind::standby, name, lifted)));
    case 1: return void(note(set(kind::maintenance, resource, lifted)));
    case 2: return void(note(operator_says(command::directive{kind::target_role, resource, lifted, role::stopped})));
    default: return void(note(operator_says(command::cleanup{})));
    }
  }

  std::minstd_rand random_;
  unsigned boots_ = 1;
};

TEST_CASE("level 12: outages and their alerts in random logs") {
  constexpr unsigned logs = 12, events = 200;
  std::string digests;
  std::set<outages::cause_kind> causes;
  for (unsigned seed = 1; seed <= logs; ++seed) {
    random_log c(seed);
    for (unsigned i = 0; i < events; ++i) c.next_event();
    for (const auto& outage : c.outages()) causes.insert(outage.what.why.kind);
    digests += c.log_digest();
  }
  CHECK(causes.size() >= 10);
  CHECK(to_hex(byte_view(digest_of({view_of(digests)})).first(4)) == "739f1f56");
}

TEST_CASE("level 12: the new keys, and the outages of changes") {
  level_12 c(shop());
  for (const auto* resource : {"proxy", "db", "app", "vip"}) c.step(c.started(resource, "n1"));
  c.step(c.edit([](config::cluster& next) {
    next.resources[0].agent = {"ocf", "troupe", "command"};
    next.resources[3].promotable->agent_elects = true;
    next.resources[4].pair_failover = next.resources[4].ignore_arp = true;
    next.resources[4].hooks = {{.on = {config::hook_state::active}, .command = {"/hook"}}};
    next.devices[0].last_resort = true;
  }));
  c.step(c.stopped("app", "n1"));
  c.pass(1min);
  c.step(c.started("app", "n1"));
  c.pass(1h);
  c.step(c.operator_says(command::directive{.kind = kind::move, .subject = "vip", .to = n2}));
  c.step(c.stopped("vip", "n1"));
  c.step(c.edit([](config::cluster& next) { next.resources.pop_back(); }));
  c.pass(1h);
  CHECK(c.outages().size() == 2);
  CHECK(c.log_digest() == "99bef121");
}

TEST_CASE("level 12: failed starts outlast failure-timeout until the resource runs") {
  auto forgetful = on_one_pdu();
  forgetful.resources[0].failure_timeout = 10s;
  level_12 c(forgetful);
  c.step(c.perform(action::start, "db", "n3", act_end::failed));
  c.step(c.stopped("db", "n3"));
  c.pass(1min);
  CHECK(c.s.all<failure_key>().at({db, n3}).value.count == 0);
  c.step(c.started("db", "n1"));
  c.pass(1s);
  CHECK(c.s.all<failure_key>().empty());
  CHECK(c.log_digest() == "d8956000");
}

TEST_CASE("level 12: a cleanup excuses only the stops that it concerns") {
  level_12 c;
  c.step(c.started("db", "n1"));
  c.step(c.stopped("db", "n1", act_end::failed));
  for (const auto& node : {n2, n1}) {
    c.step(c.operator_says(command::cleanup{}));
    c.step(c.stop("db", "n1"));
    c.step(c.operator_says(command::cleanup{{}, node}));
    c.step(c.done("db", "n1", act_end::failed, 1));
    CHECK(c.s.all<failure_key>().empty() == (node == n1));
  }
  CHECK(c.log_digest() == "2e6cccb1");
}

TEST_CASE("level 12: the end of a warning, and the deliveries of an alert") {
  level_12 c(shop());
  const command::published_finding full{.kind = "disk-full", .node = n3, .level = command::finding_level::warning};
  c.step(c.say(command::findings_changed{n3, c.session("n3"), {}, {full}}, "n3"));
  c.step(c.lose("n3"));
  c.step(c.rejoin("n3", boot_id{mark(2)}, {}));
  CHECK(c.s.all<former_findings_key>().size() == 1);
  c.pass(1min);
  CHECK(c.s.all<former_findings_key>().empty());
  const command::sent_events sent{{c.s.index(), 1}, {{log_index{2}, 0}}, {{log_index{3}, 0}}};
  c.step(c.say(command::alert_progress{"pager", command::alert_position{.sent = {{"recipient", sent}}}}));
  CHECK(c.log_digest() == "69dcb4f6");
}

TEST_CASE("level 12: a repeated slowest-off gets its new author") {
  level_12 c;
  const command::attribute_item slowest{n1, lifetime::forever, std::string(slowest_off_attribute), "3s"};
  for (const auto* author : {"n2", "n3"}) c.step(c.say(command::attributes{{slowest}}, author));
  CHECK(c.s.version_of(attribute_key{n1, slowest.lasts, slowest.name}) == c.s.index());
  CHECK(c.log_digest() == "7cc0abec");
}

TEST_CASE("level 12: an attempt that has sent no off closes no gate") {
  level_12 c;
  c.step(c.started("db", "n1"));
  c.step(c.lose("n1"));
  c.step(c.attempt("n1"));
  c.step(c.say(command::fence_failed{.target = n1, .attempt = c.attempt_id("n1"), .sent_no_off = true}, "n2"));
  CHECK(c.node("n1").acts_from <= c.s.now());
  c.step(c.attempt("n1"));
  c.step(c.join("n2"));
  CHECK(c.node("n1").acts_from > c.s.now());
  c.step(c.plug_of_n1(plug_event::no_off_sent, c.attempt_id("n1")));
  CHECK(c.node("n1").acts_from <= c.s.now());
  c.step(c.say(command::late_power_off{n1}));
  c.step(c.plug_of_n1(plug_event::no_off_sent, c.attempt_id("n1")), refusal::nothing_changes);
  CHECK(c.log_digest() == "35bf1132");
}

TEST_CASE("level 12: a proven plug that reads off") {
  level_12 c;
  const auto plugs = level_identity(c.s.config().value, n1, 1);
  const auto reads_off = [&] {
    return c.say(command::node_lost{.node = n1, .session = c.session("n1"), .off_plugs = plugs}, "n2");
  };
  c.step(reads_off(), refusal::proof_not_accepted);
  c.step(c.operator_says(command::directive{.kind = kind::fence, .subject = "n1", .boot = c.node("n1").boot}));
  c.step(c.attempt("n1"));
  c.step(c.say(command::fence_proof{n1, c.node("n1").boot, config::proof_kind::power, c.attempt_id("n1"), "off", plugs},
               "n2"));
  c.step(c.rejoin("n1", boot_id{mark(2)}, {}));
  c.step(reads_off());
  CHECK(proven_levels(c.s, n1).size() == 1);
  c.step(c.edit([](config::cluster& next) { next.devices[0].params["ip"] = "192.0.2.9"; }));
  CHECK(proven_levels(c.s, n1).empty());
  CHECK(c.log_digest() == "cee6bc35");
}

TEST_CASE("level 12: the stand-in of a pair") {
  const resource_name vip{"vip"};
  auto with_key = address_cluster();
  with_key.resources[0].pair_failover = true;
  level_12 c(with_key);
  c.step(c.say(command::node_left{n3, c.session("n3")}, "n3"));
  c.step(c.edit([](config::cluster& next) { next.nodes.pop_back(); }));
  c.step(c.say(command::voters_elected{{{n1, journal_id{1}}}}));
  c.step(c.started("vip", "n2"));
  c.step(c.serves("n1", n2, {{vip}}));
  c.step(c.lose("n2"));
  CHECK(c.outages().empty());
  c.step(c.say(command::assigned{{{vip, {command::placement{n1}}}}}));
  c.step(c.join("n2"));
  c.step(c.lose("n2"));
  c.step(c.serves("n1", n2, {}));
  c.step(c.serves("n1", n1, {{vip, {5s, 2s, 3s}}}));
  CHECK(c.held("vip", "n2") == nullptr);
  c.step(c.join("n2"));
  c.pass(2h);
  c.step(c.rejoin("n1", boot_id{mark(2)}, {}));
  c.step(c.serves("n2", n2, {{vip, {1h, 1s, 0s, true}, false}}));
  c.step(c.serves("n2", n2, {{vip, {1h, 3s, 1h - 3s}}}));
  CHECK(c.held("vip", "n2") != nullptr);
  CHECK(c.log_digest() == "6e81639f");
}

TEST_CASE("level 12: an API token admits no node") {
  level_12 c;
  const public_key key{};
  c.step(c.operator_says(command::token_created{.key = key, .grant = {.api = "ci"}, .lifetime = 24h * 365}));
  const command::config_set join{.replaces = c.s.version_of(configuration_key{}),
                                 .configuration = c.s.config().value,
                                 .token = command::id_of_token(key)};
  c.step(c.operator_says(join), refusal::not_allowed);
  c.step(c.operator_says(command::token_revoked{join.token}));
  CHECK(c.log_digest() == "f7d5c667");
}

} // namespace troupe::cluster::frozen_12_test
