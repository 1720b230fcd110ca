#include "actors/resource/turnstile.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::resource {

turnstile::turnstile(std::size_t at_once)
  : at_once_(at_once) {
  TROUPE_ASSERT(at_once >= 4, "so few places leave none for acts");
}

void turnstile::ask(const instance& who, urgency how) {
  if (given_.contains(who)) return; // it has not seen its turn yet, and will ask again if that is not enough
  auto [at, fresh] = waiting_.try_emplace(who, how);
  if (!fresh) {
    if (at->second >= how) return;
    std::erase(queue(at->second), who);
    at->second = how;
  }
  queue(how).push_back(who);
}

void turnstile::give_back(const instance& who) {
  [[maybe_unused]] auto had = given_.erase(who);
  TROUPE_ASSERT(had == 1, "a turn was given back that nobody had");
}

void turnstile::forget(const instance& who) {
  if (auto at = waiting_.find(who); at != waiting_.end()) {
    std::erase(queue(at->second), who);
    waiting_.erase(at);
  }
  given_.erase(who);
}

std::size_t turnstile::count(urgency how) const {
  return static_cast<std::size_t>(
      std::count_if(given_.begin(), given_.end(), [&](auto& g) { return g.second == how; }));
}

// Monitors take half of the places at most, all but acts together three quarters. The first monitor needs none,
// and the first notice none that acts have taken.
bool turnstile::room_for(urgency how) const {
  if (how == urgency::monitor && count(urgency::monitor) == 0) return true;
  bool first_notice = how == urgency::notice && count(urgency::notice) == 0;
  if (given_.size() >= at_once_ && !first_notice) return false;
  if (how == urgency::act) return true;
  if (how == urgency::monitor && count(urgency::monitor) >= at_once_ / 2) return false;
  return given_.size() - count(urgency::act) < at_once_ * 3 / 4;
}

std::vector<turnstile::turn> turnstile::next(bool acts_may) {
  std::vector<turn> out;
  auto let_in = [&](urgency how, std::size_t at_most) {
    auto& line = queue(how);
    while (!line.empty() && room_for(how) && count(how) < at_most) {
      auto who = line.front();
      line.pop_front();
      waiting_.erase(who);
      given_.emplace(who, how);
      out.push_back({who, how});
    }
  };
  if (acts_may) let_in(urgency::act, at_once_);
  let_in(urgency::notice, at_once_);
  let_in(urgency::monitor, at_once_ / 4);
  for (auto how : {urgency::awaited, urgency::probe, urgency::monitor}) let_in(how, at_once_);
  return out;
}

std::size_t turnstile::waiting() const {
  return waiting_.size();
}

} // namespace troupe::resource
