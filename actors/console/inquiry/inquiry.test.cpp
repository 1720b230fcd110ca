#include "actors/console/inquiry/inquiry.hpp"

#include "actors/console/findings/finders.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

#include <future>

namespace troupe::console::inquiry_test {

static std::future<caf::error> end_of(const caf::actor& actor) {
  auto ended = std::make_shared<std::promise<caf::error>>();
  actor->attach_functor([ended](const caf::error& reason) { ended->set_value(reason); });
  return ended->get_future();
}

static bool comes(const std::future<caf::error>& end) {
  return end.wait_for(std::chrono::minutes{1}) == std::future_status::ready;
}

// The state has no configuration, so computing any answer would break an assertion and end the inquiry with an error.
TEST_CASE("nothing is computed for a caller that has ended") {
  caf::actor_system_config config;
  caf::actor_system system(config);
  const auto directory = std::make_shared<watching::actor_directory>();
  const auto caller = system.spawn<caf::event_based_actor>(); // it has no behaviour, so it ends at once
  REQUIRE(comes(end_of(caller)));
  const auto is_dropped = [&](auto kind, auto question) {
    const caf::actor worker = system.spawn(kind, watching::directory_ptr(directory), std::string("inquiry"));
    auto end = end_of(worker);
    caf::send_as(caller, worker, std::move(question));
    return comes(end) && !end.get();
  };
  const auto empty = std::make_shared<const cluster::state>();
  CHECK(is_dropped(plan_inquiry, inquire_plan{empty, {}, {}, {}}));
  CHECK(is_dropped(inquiry, inquire_status{empty, {}, {}, {}, {}}));
  CHECK(is_dropped(inquiry, inquire_versions{empty}));
}

TEST_CASE("a node that replays its journal is a warning, and counts as stalled") {
  const auto found = stall_finding({node_name{"n2"}, consensus::stall_cause::replay});
  CHECK(found.kind == finding_kind::node_replaying);
  CHECK(urgency_of(found) == urgency::warning);
  CHECK(is_stall(found.kind));
}

} // namespace troupe::console::inquiry_test
