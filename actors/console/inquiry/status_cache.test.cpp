#include "actors/console/inquiry/status_cache.hpp"

#include "actors/console/inquiry/cluster_health.hpp"
#include "actors/console/inquiry/fencing/survival_check.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::console::status_cache_test {

using namespace supervisor::ready_test;

TEST_CASE("an analysis is used again only for the same state, and not while a service is due") {
  planned p(of({plain("db")}));
  status_cache cache;
  const auto is_current = [&] {
    const auto later = p.s.now() + std::chrono::minutes{1};
    return whole_status(p.s, later, *cache.analysis(p.s, later)) == whole_status(p.s, later);
  };
  const auto is_reused = [&] {
    const auto first = cache.analysis(p.s, p.s.now());
    return cache.analysis(p.s, p.s.now()) == first;
  };
  p.assign("db", {"n1"});
  CHECK_FALSE(is_reused());
  CHECK(is_current());
  p.settle();
  CHECK(is_reused());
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
