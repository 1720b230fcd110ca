// Commands that outlast their request. `--settle` compares the cluster with its state before the change, so a later
// request cannot repeat that wait. The command keeps running instead, and its client asks for the result by an id.
#pragma once

#include "tools/web/api_response.hpp"

#include <chrono>
#include <deque>
#include <functional>
#include <future>
#include <mutex>
#include <optional>

namespace troupe::web {

inline constexpr std::size_t max_pending_commands = 3;
inline constexpr std::size_t max_kept_results = 64; // including the pending ones

class pending_results { // for all threads. The destructor waits for the commands.
public:
  // The id, or nothing if too many commands are pending.
  std::optional<std::string> start(std::function<api_response()> command);
  // The command's response, or 202 if it is still pending after `patience`.
  api_response await(const std::string& id, std::chrono::milliseconds patience);

private:
  struct entry {
    std::string id;
    std::shared_future<api_response> response;
    [[nodiscard]] bool is_finished() const;
  };
  std::shared_future<api_response> find(const std::string& id);

  std::mutex mutex_;
  std::deque<entry> entries_; // oldest first
};

} // namespace troupe::web
