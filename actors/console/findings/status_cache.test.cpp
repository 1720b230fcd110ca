#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::console::status_cache_test {

using namespace supervisor::ready_test;

TEST_CASE("an analysis is used again only for the same state, and not while a service is due") {
  planned p(of({plain("db")}));
  status_cache cache;
  const auto is_current = [&] {
    const auto later = p.s.now() + std::chrono::minutes{1};
    diagnosis::cluster_diagnosis d(p.s, {}, later);
    return whole_status(d, later, cache) == whole_status(p.s, later);
  };
  const auto is_reused = [&] {
    diagnosis::cluster_diagnosis d(p.s, {}, p.s.now());
    const auto first = cache.analysis(d, p.s.now());
    return cache.analysis(d, p.s.now()) == first;
  };
  p.assign("db", {"n1"});
  CHECK_FALSE(is_reused());
  CHECK(is_current());
  p.settle();
  CHECK(is_reused());
  CHECK(is_current());
  diagnosis::cluster_diagnosis without_quorum(p.s, {node_name{"n2"}, true, {}, {}});
  CHECK(cache.analysis(without_quorum, p.s.now())->resources.lines.at(0).cause.value().kind == "no-quorum");
  CHECK(is_current());
  const auto losses = cache.next_losses(p.s);
  CHECK((cache.next_losses(p.s) == losses));
  p.monitor_fails("db", "n1");
  CHECK(is_current());
  CHECK((cache.next_losses(p.s) != losses));
}

TEST_CASE("a forecast is kept long only while no timer runs") {
  planned p(of({plain("db")}));
  p.assign("db", {"n1"});
  p.settle();
  const auto lifetime = [&](stamp now) { return (forecast_expiry(p.s, now) - now) / std::chrono::seconds{1}; };
  CHECK(lifetime(p.s.now()) == max_quiet_survival_age.count());
  p.monitor_fails("db", "n1");
  CHECK(lifetime(p.s.now()) == max_survival_age.count());
  CHECK(lifetime(p.s.now() + std::chrono::minutes{1}) == max_quiet_survival_age.count());
}

} // namespace troupe::console::status_cache_test
