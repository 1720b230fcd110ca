#include "tools/web/pending_results.hpp"

#include "actors/env/posix_basics.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::web {

static_assert(max_pending_commands < max_kept_results, "a full list has a finished entry");

bool pending_results::entry::is_finished() const {
  return response.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
}

std::optional<std::string> pending_results::start(std::function<api_response()> command) {
  const std::lock_guard lock(mutex_);
  const auto finished = static_cast<std::size_t>(std::ranges::count_if(entries_, &entry::is_finished));
  if (entries_.size() - finished >= max_pending_commands) return std::nullopt;
  if (entries_.size() >= max_kept_results) entries_.erase(std::ranges::find_if(entries_, &entry::is_finished));
  // The id is random, so that one from before a restart of troupe-web does not name another command.
  auto id = fmt::format("{:016x}", env::posix_entropy{}.number());
  entries_.push_back({id, std::async(std::launch::async, std::move(command)).share()});
  return id;
}

std::shared_future<api_response> pending_results::find(const std::string& id) {
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find(entries_, id, &entry::id);
  return found == entries_.end() ? std::shared_future<api_response>() : found->response;
}

api_response pending_results::await(const std::string& id, std::chrono::milliseconds patience) {
  const auto response = find(id);
  if (!response.valid())
    return api_refusal(404, cause_kind::unknown_operation,
                       "this troupe-web has no such result; it may have restarted. Check the status and the history.");
  return response.wait_for(patience) == std::future_status::ready ? response.get() : pending_response(id);
}

} // namespace troupe::web
