#include "actors/attributes/finding_publisher.hpp"

#include "actors/attributes/book.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::finding_publisher_test {

using command::finding_source;
using console::finding;
using console::finding_kind;
using lines = std::vector<std::string>;

const node_name n1{"n1"};
const finding full_disk{.kind = finding_kind::disk_space_low, .node = n1};
const finding silent_n2{.kind = finding_kind::peer_unreachable, .node = n1, .name = "n2", .cause = "10.0.0.2:5410"};

struct scene : cluster::test::script {
  explicit scene(config::cluster c = cluster::test::three_nodes())
    : script(std::move(c)) {
    assemble();
  }

  // Returns the number of commands.
  int settle() {
    publisher.take(s);
    int commands = 0;
    while (auto next = publisher.next()) {
      const auto sent = command::decode(command::encode({{.level = s.constitution().level}, *next}));
      REQUIRE(say(sent.value().what) == refusal::none);
      publisher.answered(last.answer);
      publisher.take(s);
      ++commands;
    }
    return commands;
  }
  int observe(finding_source source, std::vector<finding> findings) {
    publisher.take(s);
    publisher.set(source, std::move(findings));
    return settle();
  }
  // As a node sees them that has only a snapshot.
  [[nodiscard]] lines kinds() const {
    lines out;
    for (const auto& f : cluster::findings_of(cluster::decode_snapshot(cluster::encode_snapshot(s)).value(), n1))
      out.emplace_back(entry_of(f.kind).name);
    return out;
  }
  [[nodiscard]] lines listed_attributes() const {
    attributes::book notes;
    notes.take(s);
    lines out;
    for (const auto& [key, value] : notes.all()) out.push_back(key.name);
    return out;
  }

  attributes::finding_publisher publisher{n1};
};

TEST_CASE("published findings: only a change is a command, and the finding is also listed as an attribute") {
  scene c;
  CHECK(c.observe(finding_source::host, {full_disk}) == 1);
  CHECK(c.observe(finding_source::host, {full_disk}) == 0);
  CHECK(c.observe(finding_source::devices, {}) == 0);
  CHECK(c.kinds() == lines{"disk-space-low"});
  CHECK(c.listed_attributes() == lines{"trouble/data/space"});
  CHECK(c.s.all<cluster::attribute_key>().empty());
  CHECK(c.observe(finding_source::host, {}) == 1);
  CHECK(c.kinds().empty());
}

TEST_CASE("published findings: a record replaces the attribute that imported data has") {
  scene c;
  REQUIRE(c.say(command::attributes{{{n1, command::lifetime::reboot, "trouble/data/space", "full"}}}) == refusal::none);
  CHECK(c.observe(finding_source::host, {full_disk}) == 2);
  CHECK(c.kinds() == lines{"disk-space-low"});
  CHECK(c.s.all<cluster::attribute_key>().empty());
}

TEST_CASE("published findings: they end with the loss of the node, and return when it rejoins") {
  scene c;
  c.observe(finding_source::host, {full_disk});
  c.lose("n1");
  CHECK(c.settle() == 0);
  CHECK(c.kinds().empty());
  c.join("n1");
  c.settle();
  CHECK(c.kinds() == lines{"disk-space-low"});
}

TEST_CASE("published findings: a voter is reported after three failed checks within its session") {
  scene c;
  c.publisher.take(c.s);
  auto check = [&] {
    c.publisher.set(finding_source::links, {silent_n2});
    return c.publisher.next();
  };
  CHECK_FALSE(check());
  CHECK_FALSE(check());
  c.join("n2", 2);
  c.publisher.take(c.s);
  CHECK_FALSE(check());
  CHECK_FALSE(check());
  REQUIRE(c.say(check().value()) == refusal::none);
  CHECK(c.kinds() == lines{"peer-unreachable"});
}

TEST_CASE("published findings: a non-voter reports silent voters only if it depends on a single voter") {
  auto nodes = cluster::test::three_nodes();
  nodes.nodes.emplace_back(config::node(nodes.nodes.back())).name = node_name{"n4"};
  nodes.nodes.front().light = true;
  scene c{nodes};
  REQUIRE(c.join("n4") == refusal::none);
  auto reported = [&](const std::vector<finding>& silent) {
    c.publisher = attributes::finding_publisher{n1};
    c.publisher.take(c.s);
    for (unsigned i = 0; i < attributes::checks_to_report_peer; ++i) c.publisher.set(finding_source::links, silent);
    const auto next = c.publisher.next();
    return next ? std::get<command::findings_changed>(*next).raised.size() : 0;
  };
  auto silent_n3 = silent_n2;
  silent_n3.name = "n3";
  CHECK(reported({silent_n3}) == 0);
  CHECK(reported({silent_n2, silent_n3}) == 2);
  c.lose("n2");
  CHECK(reported({silent_n3}) == 1);
}

TEST_CASE("published findings: a node reports only about itself, in its own session") {
  scene c;
  const command::findings_changed about_n2{n1, c.session("n1"), {}, {{"disk-space-low", node_name{"n2"}}}};
  CHECK(c.operator_says(about_n2) == refusal::not_its_own);
  CHECK(c.say(about_n2) == refusal::none);
  CHECK(cluster::findings_of(c.s, n1).at(0).node == n1);
  CHECK(cluster::only_concerns_author(c.s, {{.by = {n1}}, about_n2}));
  CHECK_FALSE(
      cluster::only_concerns_author(c.s, {{.by = {n1}}, command::findings_changed{n1, {}, finding_source::cluster}}));
  c.join("n1");
  CHECK(c.say(about_n2) == refusal::stale_if);
}

TEST_CASE("published findings: an unknown kind is shown by its name") {
  scene c;
  const command::published_finding newer{
      .kind = "fan-failed", .level = command::finding_level::warning, .cause = "0 rpm"};
  c.say(command::findings_changed{n1, c.session("n1"), {}, {newer}});
  const auto shown = describe(cluster::findings_of(c.s, n1).at(0));
  CHECK(shown.what == "fan-failed on n1: 0 rpm");
  CHECK(shown.how == console::severity::pending);
}

} // namespace troupe::finding_publisher_test
