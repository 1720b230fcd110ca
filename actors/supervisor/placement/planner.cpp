#include "actors/supervisor/placement/planner.hpp"

#include "actors/env/clock.hpp"
#include "actors/scheduler/native/explain.hpp"
#include "actors/supervisor/placement/moves.hpp"

#include <fmt/format.h>

namespace troupe::supervisor {

namespace {

std::vector<command::assignment> place(planner_state& state, const place_now& asked) {
  if (asked.whole) {
    state.follows.emplace(*asked.whole);
    state.places.forget();
  }
  TROUPE_ASSERT(state.follows, "the first question brings the whole state");
  for (auto& d : asked.since) {
    state.follows->follow(*d);
    state.places.note(*d);
  }
  return state.places.place(state.follows->now());
}

// Why, with what speaks for and against each node. Worked out only for who looks.
void tell_why(const planner_state& state, instant now, const std::vector<command::assignment>& news) {
  if (!state.trace.is_read()) return;
  if (news.empty()) return state.trace(now, [] { return "placement unchanged"; });
  auto whole = scheduler::place_cluster(state.follows->now());
  for (std::size_t i = 0; i < std::min(news.size(), max_moves_told); ++i)
    if (auto why = scheduler::explain(whole, news[i].resource))
      for (auto& line : scheduler::lines_of(*why)) state.trace(now, [&] { return line; });
  if (news.size() > max_moves_told)
    state.trace(now, [&] { return fmt::format("and {} more placements changed", news.size() - max_moves_told); });
}

} // namespace

caf::behavior planner(planner_actor* self, const watching::directory_ptr& directory, caf::actor director,
                      const env::plant_hooks* plants) {
  self->state.places = scheduler::standing_placement(plants);
  self->publish(directory, "node/director/planner", "planner");
  self->state.trace = directory->decisions(watching::area::placing);
  return {[=](const place_now& asked) {
    try {
      auto news = place(self->state, asked);
      tell_why(self->state, env::now_of(self), news);
      self->send(director, placed{std::move(news)});
    } catch (const std::exception& e) {
      self->state.follows.reset();
      self->send(director, placing_failed{e.what()});
    }
  }};
}

} // namespace troupe::supervisor
