#include "conf/cluster/set_key.hpp"

#include "conf/check.hpp"

#include <doctest/doctest.h>

namespace troupe::set_key_test {

using namespace std::chrono_literals;
using conf::with_key;

config::cluster shop() {
  config::cluster c;
  c.name = "shop";
  config::node n;
  n.name = node_name{"n1"};
  n.addresses = {{"10.0.0.1", 5410}};
  c.nodes = {n};
  config::resource site;
  site.name = resource_name{"site"};
  site.agent = {"ocf", "heartbeat", "nginx"};
  site.start_timeout = site.stop_timeout = site.promote_timeout = site.demote_timeout = 20s;
  site.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
  site.params = {{"port", "80"}};
  c.resources = {site};
  return c;
}

config::cluster after(const std::string& key, std::optional<std::string> value) {
  auto text = with_key(shop(), {key, std::move(value)});
  REQUIRE(text);
  auto read = conf::check_text(*text, conf::file_kind::cluster);
  INFO(read.found.text("f"));
  REQUIRE(read.cluster);
  return *read.cluster;
}

TEST_CASE("a key gets another value, and all else stays") {
  auto changed = shop();
  changed.resources[0].params["port"] = "8080";
  CHECK(after("resource.site.params.port", "8080") == changed);
  CHECK(after("resource.\"site\".params.\"port\"", "\"8080\"") == changed);
  CHECK(after("cluster.tolerate", "3s").tolerate == 3s);
  CHECK(after("access.standby", "[\"alice\"]").access == config::access_rights{{config::right::standby, {"alice"}}});
  CHECK(after("resource.site.target", "stopped").resources[0].target == config::role::stopped);
  CHECK(after("resource.site.params.text", "a \"b\"\nc").resources[0].params["text"] == "a \"b\"\nc");
  CHECK(after("resource.site.params.port", std::nullopt).resources[0].params.empty());
}

TEST_CASE("a value is a value, whatever stands in it") {
  CHECK(after("resource.site.params.port", "1\nname = 2").resources[0].params["port"] == "1\nname = 2");
}

TEST_CASE("a parameter is kept as it was written") {
  for (const std::string text : {"007", "1.10", "0x10", "0o644", "+5", "-0", "1_000", "1e3", "inf", "2026-12-24",
                                 "12:30:00", "5 # five", "true # yes", "[1.5]", "[1, 2]", "-7", "true"})
    CHECK(after("resource.site.params.port", text).resources[0].params["port"] == text);
  CHECK(after("resource.site.priority", "1_000").resources[0].priority == 1000); // that takes nothing but a number
  CHECK(with_key(shop(), {"resource.site.params", "{ version = 1.10 }"}).error().text ==
        "'{ version = 1.10 }' contains a fraction or a date; put that value in quotes");
}

TEST_CASE("what cannot be set, and what to do") {
  auto why = [](const char* key, std::optional<std::string> value = "1") {
    return with_key(shop(), {key, value}).error().text;
  };
  CHECK(why("resource site") == "invalid key 'resource site'; write it like resource.site.params.port");
  CHECK(why("a = 1\nb") == "invalid key 'a = 1\nb'; write it like resource.site.params.port");
  CHECK(why("resource.site") ==
        "'resource.site' is a whole section; name a key in it, as in resource.site.params.port");
  CHECK(why("resource.sit.params.port") ==
        "there is no resource 'sit'; did you mean 'site'? To add it, run `troupe resource add sit`");
  CHECK(why("fence.power.params.port") == "there is no fence 'power'; to add it, run `troupe device add power`");
  CHECK(why("group.g2.members") == "there is no group 'g2'; to add it, run `troupe group add g2`");
  CHECK(why("alert.log.program") == "there is no alert 'log'; to add it, run `troupe alert add log`");
  CHECK(why("location.site.score") ==
        "[[location]] sections have no names; change them with `troupe constraint add location --replace` or "
        "`troupe constraint remove location`");
  CHECK(why("resource.site.params.prt", std::nullopt) ==
        "'resource.site.params.prt' is not set; run `troupe config` to see the keys that are");
}

TEST_CASE("one of several monitors is selected by its index") {
  auto two = after("resource.site.monitor", "[{ interval = '1s' }, { interval = '2s' }]");
  auto monitors = [&](const std::string& key, std::optional<std::string> value) {
    auto text = with_key(two, {"resource.site." + key, std::move(value)}).value();
    return conf::check_text(text, conf::file_kind::cluster).cluster.value().resources[0].monitors;
  };
  auto expected = two.resources[0].monitors;
  CHECK(monitors("monitor[0]", std::nullopt) == std::vector{expected[1]});
  CHECK(monitors("monitor[2].interval", "3s").size() == 3);
  expected[1].on_fail = config::consequence::fence;
  CHECK(monitors("monitor[1].on-fail", "fence") == expected);
  CHECK(after("resource.site.monitor[0].interval", "1s") == after("resource.site.monitor.interval", "1s"));
  CHECK(with_key(two, {"resource.site.monitor.interval", "5s"}).error().text ==
        "'monitor' has 2 entries; select one, as in monitor[0].interval");
  for (const std::string key :
       {"resource.site.monitor[3].interval", "resource.site.monitor[", "resource.site.monitor[-1]",
        "resource.site.monitor[0]x", "resource.site.monitor[0][0]", "resource.site.params[0]", "resource.site[0]",
        "resource[0].a", "cluster[0]", "[0]", "order[0].kind", "a = {} #", ""})
    CHECK_MESSAGE(!with_key(two, {key, "1"}), key);
}

} // namespace troupe::set_key_test
