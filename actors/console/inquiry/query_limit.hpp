// Limits the queries that wait for a worker thread or run on one, because each holds a copy of the state.
#pragma once

#include <atomic>
#include <memory>

namespace troupe::console {

inline constexpr std::size_t max_pending_plans = 64;
inline constexpr std::size_t max_pending_queries = 1024; // all others; one for each client that can connect
inline constexpr const char* too_many_queries = "too many queries are waiting. Try again later.";

// The place is free again when its last copy is destroyed, on any thread. It travels with the query, so one that was
// abandoned counts until a worker has dropped it.
using query_place = std::shared_ptr<const void>;

// Copies share their count.
class query_limit {
public:
  explicit query_limit(std::size_t most)
    : most_(most) {}

  // Null: all places are taken. Only the event loop's thread calls this.
  [[nodiscard]] query_place take() const {
    if (*taken_ >= most_) return nullptr;
    ++*taken_;
    return {taken_.get(), [taken = taken_](const void*) { --*taken; }};
  }

private:
  std::size_t most_;
  std::shared_ptr<std::atomic<std::size_t>> taken_ = std::make_shared<std::atomic<std::size_t>>(std::size_t{0});
};

} // namespace troupe::console
