#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/testing/claim_script.hpp"
#include "messages/config/numbered.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::lasting_stops_test {

using namespace std::chrono_literals;
using config::role;
using kind = command::directive_kind;
using names = std::vector<std::string>;

// "a" is a resource, "a=b" one with the parameters of b, "a*2" a numbered clone, and "a!" has target = "stopped".
config::cluster layout(const names& resources, const std::map<std::string, names>& groups = {}) {
  auto c = test::three_nodes();
  const auto pattern = c.resources.front();
  c.resources.clear();
  for (const auto& text : resources) {
    auto r = pattern;
    r.name.text = text.substr(0, 1);
    r.params["data"] = text.find('=') == 1 ? text.substr(2, 1) : r.name.text;
    if (text.ends_with('!')) r.target = role::stopped;
    if (text.find('*') == std::string::npos) {
      c.resources.push_back(r);
      continue;
    }
    r.clone = config::clone_options{.max = static_cast<std::uint32_t>(text.back() - '0')};
    config::add_numbered(c, r);
  }
  for (const auto& [name, members] : groups) {
    auto& g = c.groups.emplace_back();
    g.name.text = name;
    for (const auto& member : members) g.members.push_back(resource_name{member});
  }
  return c;
}

struct changes : test::claim_script {
  changes(const config::cluster& first, const names& stops)
    : claim_script(first) {
    for (const auto& subject : stops) REQUIRE(set(kind::target_role, subject.c_str()) == refusal::none);
  }

  changes& apply(const config::cluster& next) {
    REQUIRE(operator_says(command::config_set{s.version_of(configuration_key{}), next}) == refusal::none);
    CHECK(survives_snapshot());
    return *this;
  }
  changes& start(const char* subject) {
    REQUIRE(set(kind::target_role, subject, role::started) == refusal::none);
    return *this;
  }
  changes& roll_back_to_first() {
    const auto& [key, first] = *s.all<kept_version_key>().begin();
    command::config_set back{s.version_of(configuration_key{}), *first.value.what};
    back.restored.directives = requests_for_rollback(s, key.version);
    REQUIRE(operator_says(back) == refusal::none);
    return *this;
  }

  [[nodiscard]] names stopped() const {
    names out;
    for (const auto& r : s.config().value.resources)
      if (wanted_role(s, r, group_of(s, r.name)) == role::stopped) out.push_back(r.name.text);
    return out;
  }
  [[nodiscard]] names subjects() const {
    names out;
    for (const auto& [key, found] : s.all<directive_key>()) out.push_back(key.subject);
    return out;
  }
};

const names abc{"a", "b", "c"};
config::cluster grouped() {
  return layout(abc, {{"g", {"a", "b"}}});
}

TEST_CASE("lasting stops: the members of a stopped group stay stopped, and others keep running") {
  for (const auto& next : {layout(abc), layout(abc, {{"g", {"a"}}}), layout(abc, {{"h", {"a", "b"}}}),
                           layout(abc, {{"g", {"a"}}, {"h", {"c", "b"}}}), layout(abc, {{"h", {"c", "a", "b"}}})})
    CHECK(changes(grouped(), {"g"}).apply(next).stopped() == names{"a", "b"});
  CHECK(changes(grouped(), {"g"}).start("a").apply(layout(abc, {{"h", {"a", "b"}}})).stopped() == names{"b"});
}

TEST_CASE("lasting stops: a renamed group has one request, and an unrelated change adds none") {
  CHECK(changes(grouped(), {"g"}).apply(layout(abc, {{"h", {"a", "b"}}})).subjects() == names{"h"});
  CHECK(changes(grouped(), {"g"}).start("a").apply(layout(abc, {{"h", {"a", "b"}}})).subjects() == names{"a", "h"});
  CHECK(changes(grouped(), {"g"}).apply(layout({"a", "b"}, {{"g", {"b", "a"}}})).subjects() == names{"g"});
  CHECK(changes(grouped(), {"g"}).apply(layout(abc)).start("a").start("b").subjects().empty());
}

TEST_CASE("lasting stops: a stopped resource joins a group that has a start request") {
  const auto joined = [](const char* c) { return layout({"a!", "b", c}, {{"g", {"a", "b", "c"}}}); };
  CHECK(changes(layout({"a!", "b", "c"}, {{"g", {"a", "b"}}}), {"c"}).start("g").apply(joined("c")).stopped() ==
        names{"c"});
  CHECK(changes(layout({"a!", "b", "c!"}, {{"g", {"a", "b"}}}), {}).start("g").apply(joined("c!")).stopped() ==
        names{"c"});
}

TEST_CASE("lasting stops: numbered clones") {
  CHECK(changes(layout({"a"}), {"a"}).apply(layout({"a*2"})).stopped() == names{"a:0", "a:1"});
  CHECK(changes(layout({"a"}, {{"g", {"a"}}}), {"g"}).apply(layout({"a*2"})).subjects() == names{"a"});
  CHECK(changes(layout({"a*1"}), {"a"}).apply(layout({"a*2"})).stopped() == names{"a:0", "a:1"});
  CHECK(changes(layout({"a*2"}), {"a:0", "a:1"}).apply(layout({"a*3"})).stopped() == names{"a:0", "a:1", "a:2"});
  CHECK(changes(layout({"a*2"}), {"a:0", "a:1"}).apply(layout({"a"})).stopped() == names{"a"});
  CHECK(changes(layout({"a*2"}), {"a:1"}).apply(layout({"a*3"})).stopped() == names{"a:1"});
  CHECK(changes(layout({"a*2"}), {"a:1"}).apply(layout({"a"})).stopped().empty());
  CHECK(changes(layout({"a*2"}), {"a:1"}).apply(layout({"b=a*2"})).stopped() == names{"b:1"});
}

TEST_CASE("lasting stops: a renamed resource is recognized by its agent and parameters") {
  CHECK(changes(layout({"a", "b"}), {"a"}).apply(layout({"x=a", "y=b"})).stopped() == names{"x"});
  CHECK(changes(layout({"a"}), {"a"}).apply(layout({"x"})).stopped().empty());
  CHECK(changes(layout({"a"}), {"a"}).apply(layout({"a", "x=a"})).stopped() == names{"a"});
  CHECK(changes(grouped(), {"g"}).apply(layout({"x=a", "y=b"}, {{"h", {"x", "y"}}})).subjects() == names{"h"});
}

TEST_CASE("lasting stops: the longer of two stops counts") {
  changes c(grouped(), {"g"});
  c.operator_says(command::directive{.kind = kind::target_role, .subject = "a", .expires = c.clock + 3s});
  c.apply(layout(abc));
  c.clock += 3s;
  c.say(command::tick{});
  CHECK(c.stopped() == names{"a", "b"});
}

TEST_CASE("lasting stops: a rollback brings back what was stopped, and stops nothing that was started since") {
  changes regrouped(layout(abc), {});
  regrouped.apply(grouped()).set(kind::target_role, "g");
  CHECK(changes(regrouped).roll_back_to_first().stopped() == names{"a", "b"});
  CHECK(changes(regrouped).apply(layout({"c"})).roll_back_to_first().stopped() == names{"a", "b"});
  CHECK(changes(regrouped).apply(layout({"a"}, {{"g", {"a"}}})).roll_back_to_first().stopped() == names{"a", "b"});

  CHECK(changes(grouped(), {"g"}).apply(layout({"c"})).roll_back_to_first().subjects() == names{"g"});
  CHECK(changes(grouped(), {"g"}).apply(layout({"a", "c"})).roll_back_to_first().stopped() == names{"a", "b"});
  CHECK(changes(grouped(), {"g"}).apply(layout(abc)).start("a").roll_back_to_first().stopped() == names{"b"});
  CHECK(
      changes(grouped(), {"g"}).apply(layout({"a"}, {{"g", {"a"}}})).start("g").roll_back_to_first().stopped().empty());
  CHECK(changes(layout({"a"}), {"a"}).apply(layout({"x=a"})).start("x").roll_back_to_first().stopped().empty());
}

} // namespace troupe::cluster::lasting_stops_test
