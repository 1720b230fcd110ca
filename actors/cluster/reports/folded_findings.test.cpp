#include "actors/cluster/reports/folded_findings.hpp"

#include "actors/cluster/testing/outage_site.hpp"
#include "messages/command/command_codec.hpp"

namespace troupe::outages_test {

struct incident_site : site {
  incident_site() { silence("n3", 4s); }
  void change(bool raises, const char* kind, const char* about = "n3") {
    const command::published_finding f{
        .kind = kind, .node = node_name{about}, .level = command::finding_level::warning};
    command::findings_changed what{node_name{"n1"}, session("n1"), command::finding_source::cluster};
    (raises ? what.raised : what.cleared).push_back(f);
    REQUIRE(say(what) == refusal::none);
  }
  [[nodiscard]] words sent() const {
    words out;
    for (const auto& [key, kept] : s.all<news_key>()) {
      const auto told = command::decode(kept.value.what).value();
      const auto* changed = std::get_if<command::findings_changed>(&told.what);
      if (changed == nullptr) continue;
      for (const auto& f : changed->raised) out.push_back("+" + f.kind);
      for (const auto& f : changed->cleared) out.push_back("-" + f.kind);
    }
    return out;
  }
};

TEST_CASE("folded findings: one that ends with its incident is never sent") {
  incident_site c;
  c.change(true, "quorum-at-risk");
  c.pass(5min);
  c.boot("n3", 2);
  c.pass(1min);
  c.change(false, "quorum-at-risk");
  c.pass(1h);
  CHECK(c.sent().empty());
  CHECK(c.s.find(incident_key{}) == nullptr);
}

TEST_CASE("folded findings: one that outlasts its incident is sent, and so is its end") {
  incident_site c;
  c.change(true, "quorum-at-risk");
  auto due = longest_incident;
  SUBCASE("the node stays away") {}
  SUBCASE("the node returns") {
    c.boot("n3", 2);
    due = incident_aftermath;
  }
  c.pass(due - 1s);
  CHECK(c.sent().empty());
  c.pass(1s);
  CHECK(c.sent() == words{"+quorum-at-risk"});
  c.change(false, "quorum-at-risk");
  CHECK(c.sent() == words{"+quorum-at-risk", "-quorum-at-risk"});
}

TEST_CASE("folded findings: other faults are sent at once") {
  incident_site c;
  c.change(true, "stop-failed");
  c.change(true, "ran-twice");
  c.change(true, "link-down", "n2");
  CHECK(c.sent() == words{"+stop-failed", "+ran-twice", "+link-down"});
}

} // namespace troupe::outages_test
