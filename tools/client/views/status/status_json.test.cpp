// docs/reference/json.md is a promise to scripts: it has each field of `status --json`, and no other.
#include "actors/console/findings/testing.hpp"
#include "tools/client/views/status/status_text.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <set>

namespace troupe::status_json_test {

using paths = std::set<std::string>; // "status.cluster.members.node"

paths documented() {
  std::ifstream page("docs/reference/json.md");
  paths out;
  std::string heading;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("#")) heading = line.substr(line.find(' ') + 1);
    if (!heading.starts_with("`status") || !line.starts_with("| `")) continue;
    auto names = line.substr(0, line.find('|', 1));
    for (auto from = names.find('`'); from != std::string::npos;) {
      auto to = names.find('`', from + 1);
      out.insert(heading.substr(1, heading.size() - 2) + "." + names.substr(from + 1, to - from - 1));
      from = names.find('`', to + 1);
    }
  }
  return out;
}

void collect(const nlohmann::ordered_json& value, const std::string& at, paths& into) {
  if (value.is_array())
    for (const auto& each : value) collect(each, at, into);
  if (!value.is_object()) return;
  for (const auto& field : value.items()) {
    into.insert(at + "." + field.key());
    collect(field.value(), at + "." + field.key(), into);
  }
}

// Of a status that has something in each of its lists.
paths printed() {
  console::node_status s;
  auto& c = s.cluster.emplace();
  [](auto&... lists) { (lists.emplace_back(), ...); }(s.links, s.refused, c.members, c.voters, c.calendars, c.services,
                                                      c.holders, c.waits, c.overdue, c.failures, c.attempts, c.proofs,
                                                      c.directives);
  c.sync_sets.emplace_back().instances.emplace_back();
  c.services[0].places.emplace_back();
  console::test::blame(c.services[0], diagnosis::blocker_kind::stopped);
  c.directives[0].restart.emplace();
  c.directives[0].other_claims.emplace_back();
  s.replica.leader = node_name{"n1"};
  c.survives.emplace().obstacle.emplace();
  c.members[0].site = c.survives->sites.emplace_back().site = "a";
  s.last_failover.emplace();
  paths out;
  collect(cli::status_json(console::test::judged(s)), "status", out);
  return out;
}

TEST_CASE("the manual has the fields of status --json") {
  auto said = documented(), is = printed();
  for (const auto& field : is) CHECK_MESSAGE(said.contains(field), field << " is not in docs/reference/json.md");
  for (const auto& field : said) CHECK_MESSAGE(is.contains(field), field << " was promised, and is gone");
}

TEST_CASE("only released fields have hyphens") {
  auto odd = printed();
  std::erase_if(odd, [](const auto& f) { return f.find_first_not_of("abcdefghijklmnopqrstuvwxyz_.") == f.npos; });
  CHECK(odd == paths{"status.fence-troubles", "status.history-trouble", "status.kept-out"});
}

} // namespace troupe::status_json_test
