#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

#include <fstream>
#include <set>

namespace troupe::finding_catalog_test {

using namespace console;

TEST_CASE("findings: the reference lists exactly the kinds of the catalog") {
  std::set<std::string> documented;
  std::ifstream page("docs/reference/findings.md");
  bool in_table = false;
  for (std::string line; std::getline(page, line);) {
    in_table = line.starts_with("| Kind |") || (in_table && line.starts_with("|"));
    if (in_table && line.starts_with("| `")) documented.insert(line.substr(3, line.find('`', 3) - 3));
  }
  for (const auto& entry : finding_catalog()) {
    const std::string name(entry.name);
    CHECK_MESSAGE(documented.erase(name) == 1, name);
  }
  CHECK(documented.empty());
}

TEST_CASE("findings: the text of an alert needs no time, because the log has none") {
  for (const auto& entry : finding_catalog()) {
    if (entry.label > urgency::warning || entry.scope == finding_scope::quorum) continue;
    CAPTURE(std::string(entry.name));
    for (const auto pattern : {entry.what, entry.impact, entry.way_out}) {
      const auto at = pattern.find("{time}");
      CHECK((at == std::string_view::npos || pattern.find('>', at) < pattern.find('<', at)));
    }
  }
}

TEST_CASE("findings: every kind has a unique name and a valid text") {
  for (const auto& entry : finding_catalog()) {
    CAPTURE(std::string(entry.name));
    CHECK(finding_kind_named(entry.name) == entry.kind);
    const auto f = describe({.kind = entry.kind, .cause = "x"});
    CHECK_FALSE(f.what.empty());
    CHECK(text_of(f).find_first_of("{}<>") == std::string::npos);
    CHECK(f.way_out.find(f.next_command) != std::string::npos);
    CHECK(f.way_out.find("``") == std::string::npos);
    CHECK(urgency_of(f) == entry.label);
  }
  CHECK(finding_kind_named("from-a-newer-daemon") == finding_kind::other);
}

TEST_CASE("findings: optional parts are omitted, and a cause is copied literally") {
  finding f{.kind = finding_kind::fencing_failed, .node = node_name{"n3"}, .count = 1, .cause = "<b>{node}"};
  CHECK(describe(f).what == "Fencing of n3 failed: <b>{node}");
  f.count = 5;
  CHECK(describe(f).what == "Fencing of n3 failed 5 times: <b>{node}");
}

TEST_CASE("findings: long lists are counted") {
  const auto f = describe({.kind = finding_kind::resources_blocked, .resources = std::vector(100, resource_name{"r"})});
  CHECK(f.resources.size() == max_finding_subjects);
  CHECK(f.what == "100 resources (r, r, r, r, ...) are blocked");
  CHECK(describe(f) == f);
}

TEST_CASE("findings: advice that changes the cluster needs quorum") {
  const std::set<std::string> without_quorum{"why", "status", "actors", "plan", "recover", "init", "takeover", "alert"};
  for (const auto& entry : finding_catalog()) {
    // A confirmation has its own rule, and the other nodes have quorum while a disk stalls.
    if (!entry.next_command.starts_with("troupe ") || entry.next_command.contains("--confirmed-off") ||
        entry.kind == finding_kind::disk_stalled)
      continue;
    const auto words = entry.next_command.substr(std::string_view("troupe ").size());
    if (without_quorum.contains(std::string(words.substr(0, words.find(' ')))) || words.starts_with("device test"))
      continue;
    CHECK_MESSAGE(entry.needs == advice_needs::quorum, std::string(entry.name));
  }
}

} // namespace troupe::finding_catalog_test
