// Restricted nodes: what they may submit, and which secrets they get.
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "messages/config/trust.hpp"
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written::restricted {

const node_name own{"n3"}, other{"n1"};
const std::string nodes = node("n1") + node("n2") + node("n3", "restricted = true\nattributes = { zone = 'dmz' }\n");
const std::string with_db = nodes + dummy("vip") + dummy("db") + "params = { password = { secret = 'db' } }\n";

std::string ban(const std::string& where) {
  return "[[location]]\nresource = 'db'\nwhere = '" + where + "'\nscore = '-infinity'\n";
}

bool gets_secret(const std::string& constraints) {
  const auto c = read_text(whole(with_db + constraints, {}));
  return config::entitlement(c, c.nodes.back()).includes("db");
}

command::attributes setting(const node_name& of, const char* name) {
  return {{{of, command::lifetime::forever, name, "1"}}};
}

TEST_CASE("restricted: only reports about the node itself are accepted") {
  using namespace command;
  const world c(with_db + ban("zone == dmz"));
  const auto accepts = [&](const body& what, const std::optional<std::string>& user = {}) {
    return cluster::only_concerns_author(c.s, {{.by = {own, user}}, what});
  };
  for (const auto& about : {own, other})
    for (const auto& what : std::vector<body>{
             node_joined{about}, node_left{about}, detach{about}, report{about}, lease{about}, storage_report{about},
             fork_report{about}, directive{.subject = about.text}, setting(about, "load"), setting(about, "trouble/x")})
      CHECK_MESSAGE(accepts(what) == (about == own), what.index());
  for (const auto& what : std::vector<body>{
           config_set{}, node_lost{other}, suspected{other}, fence_attempt{other}, fence_proof{own},
           fence_failed{other}, late_power_off{other}, assigned{}, act{}, cleanup{}, level_set{}, ticket_set{},
           evacuation{own}, secret_copies{}, directive{directive_kind::maintenance, "n3"}, setting({}, "load"),
           setting(own, "zone"), setting(own, "secret/db"), setting(own, "slowest-off")})
    CHECK_MESSAGE(!accepts(what), what.index());
  CHECK_FALSE(accepts(directive{.subject = "n3"}, "root (0)"));
  CHECK(cluster::owns_client_id(own, cluster::client_id_of(own, 77)));
  CHECK_FALSE(cluster::owns_client_id(own, cluster::client_id_of(other, 77)));
  CHECK_FALSE(cluster::can_execute_fencing(c.s, own));
}

TEST_CASE("restricted: the configuration alone decides about secrets") {
  const auto vip_banned = prefers("vip", "n3", "'-infinity'");
  CHECK(gets_secret(vip_banned));
  CHECK(gets_secret(prefers("db", "n3", "-100")));
  CHECK_FALSE(gets_secret(prefers("db", "n3", "'-infinity'")));
  CHECK_FALSE(gets_secret(ban("zone == dmz") + prefers("db", "n3")));
  CHECK_FALSE(gets_secret(vip_banned + "[group.g]\nmembers = ['vip', 'db']\n"));
  CHECK_FALSE(gets_secret(vip_banned + "[[colocation]]\nresource = 'db'\nwith = 'vip'\n"));
  CHECK_FALSE(gets_secret(ban("tier != inner")));
  CHECK(gets_secret(ban("tier != inner") + prefers("db", "n3")));
}

TEST_CASE("restricted: neither an attribute nor a probe brings a withheld resource to the node") {
  world c(with_db + ban("tier != inner"));
  c.note("n3", "tier", "inner");
  c.go();
  c.probe("n3", "db", command::finding::started);
  CHECK(c.at({"db"}) == "-");
  const auto* assigned = c.s.find(cluster::assignment_key{resource_name{"db"}});
  CHECK((assigned == nullptr || assigned->value.places.empty()));
}

TEST_CASE("restricted: its on-fail policy applies, and it can neither choose another one nor undo it") {
  world c(nodes + "[resource.db]\nagent = 'ocf:heartbeat:Dummy'\nmonitor = { interval = '1s', on-fail = 'standby' }\n" +
          prefers("db", "n3"));
  c.go();
  c.fails("db", "n3", 7, config::consequence::stop);
  c.go();
  REQUIRE(c.at({"db"}) == "n3");
  c.fails("db", "n3", 7, config::consequence::standby);
  CHECK(c.say(command::directive{.subject = "n3", .lifted = true}, "n3") == refusal::no_directive);
  c.go();
  CHECK(c.at({"db"}) == "n1");
}

TEST_CASE("restricted: some voter must remain that can lead") {
  conf::diagnostics found;
  CHECK_FALSE(conf::parse_cluster_file(whole(three("restricted = true\n"), {}), found));
  CHECK(found.mentions({"node", "n1", "restricted"}));
  world c(nodes);
  auto next = c.s.config().value;
  for (auto& n : next.nodes) n.restricted = true;
  CHECK(c.operator_says(command::config_set{{}, next}) == refusal::few_voters);
}

TEST_CASE("a late copy of a secret does not replace a newer value") {
  world c(nodes);
  auto secret = setting(other, "secret/db");
  c.operator_says(secret);
  const command::secret_copies copy{{}, c.s.index(), setting(own, "secret/db").items};
  CHECK(c.say(copy) == refusal::none);
  secret.items[0].value = "2";
  c.operator_says(secret);
  CHECK(c.say(copy) == refusal::stale_if);
}

TEST_CASE("a restore applies as a whole or not at all") {
  world c(nodes);
  command::config_set restore{{}, read_text(whole(with_db, {}))};
  restore.restored = {{{directive_kind::target_role, "db"}}, setting(node_name{"gone"}, "rack").items};
  CHECK(c.operator_says(restore) == refusal::unknown_node);
  CHECK(c.s.config().resources.empty());
  restore.restored.attributes.clear();
  CHECK(c.operator_says(restore) == refusal::none);
  CHECK(c.go() == lines{"start vip on n1"});
}

} // namespace troupe::as_written::restricted
