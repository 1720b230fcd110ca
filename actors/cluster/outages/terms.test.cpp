#include "actors/cluster/outages/terms.hpp"

#include <doctest/doctest.h>

namespace troupe::terms_test {

using namespace cluster::outage_rules;
using namespace std::chrono_literals;
using outages::periods;

constexpr unsigned ticks = 6;

// Each bit is one second.
periods periods_of(unsigned bits) {
  periods out;
  for (unsigned i = 0; i < ticks; ++i)
    if ((bits >> i & 1U) != 0) out.push_back({stamp{i * 1s}, stamp{(i + 1) * 1s}});
  return outages::merged(std::move(out));
}

TEST_CASE("periods: the operations agree with those of bit sets") {
  for (unsigned a = 0; a < 1U << ticks; ++a)
    for (unsigned b = 0; b < 1U << ticks; ++b) {
      REQUIRE(outages::united(periods_of(a), periods_of(b)) == periods_of(a | b));
      REQUIRE(outages::common(periods_of(a), periods_of(b)) == periods_of(a & b));
      REQUIRE(outages::without(periods_of(a), periods_of(b)) == periods_of(a & ~b));
    }
}

TEST_CASE("terms: two interruptions reveal the same downtime in either order, and none twice") {
  const node_name n1{"n1"};
  const stamp now{ticks * 1s};
  std::vector<outages::period> all;
  for (unsigned from = 0; from < ticks; ++from)
    for (unsigned to = from + 1; to <= ticks; ++to) all.push_back({stamp{from * 1s}, stamp{to * 1s}});
  for (const auto& a : all)
    for (const auto& b : all) {
      term_list terms{{n1, {}, outages::term::open, outages::term::open}};
      outages::span revealed{};
      for (const auto& each : {a, b, a})
        revealed += length_of(cut_terms(terms, n1, each.from, each.from, each.to, now).possible);
      REQUIRE(revealed == length_of(outages::merged({a, b})));
      REQUIRE(served(terms, now) == outages::without({{{}, now}}, outages::merged({a, b})));
      REQUIRE(has_open_term(terms, n1));
    }
}

} // namespace troupe::terms_test
