#include "tools/web/role_watch.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/conversation.hpp"

#include <poll.h>

namespace troupe::web {

namespace role_watch_detail {

constexpr int turn_ms = 250; // between attempts to connect, and the longest wait for the daemon's data

// nullopt: there is no news. A silent daemon appears as an answer too (cli::silence_watch).
std::optional<role_table> news_from(cli::conversation& talk) {
  std::string ended;
  std::optional<role_table> out;
  for (const auto& answer : talk.read(ended)) {
    if (const auto* status = std::get_if<console::node_status>(&answer))
      out.emplace(*status);
    else if (!std::holds_alternative<console::event_list>(answer))
      out.emplace();
  }
  if (!ended.empty()) out.emplace();
  return out;
}

} // namespace role_watch_detail

role_watch::role_watch(std::string socket)
  : socket_(std::move(socket))
  , thread_([this] { run(); }) {}

role_watch::~role_watch() {
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

int role_watch::http_status(const role_question& q) {
  std::unique_lock lock(mutex_);
  if (!first_asked_) {
    first_asked_ = env::posix_now();
    changed_.notify_all();
  }
  changed_.wait_for(lock, *first_asked_ + max_first_role_wait - env::posix_now(), [&] { return table_.has_value(); });
  const bool is_fresh = table_ && env::posix_now() - confirmed_ < max_role_table_age;
  return is_fresh ? table_->http_status(q) : 503;
}

bool role_watch::publish(std::optional<role_table> fresh) {
  const std::lock_guard lock(mutex_);
  if (fresh) table_ = std::move(fresh);
  confirmed_ = env::posix_now();
  changed_.notify_all();
  return !ends_;
}

void role_watch::run() {
  using role_watch_detail::turn_ms;
  {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return first_asked_.has_value() || ends_; });
    if (ends_) return;
  }
  cli::conversation talk;
  for (;;) {
    const bool connected =
        talk.is_open() || talk.open(socket_, console::watch{.without_survival = true}, /*read_only=*/true).empty();
    if (connected) {
      pollfd data{talk.fd(), POLLIN, 0};
      ::poll(&data, 1, talk.patience(turn_ms));
    }
    if (!publish(connected ? role_watch_detail::news_from(talk) : role_table{})) return;
    if (talk.is_open()) continue;
    std::unique_lock lock(mutex_);
    if (changed_.wait_for(lock, std::chrono::milliseconds{turn_ms}, [&] { return ends_; })) return;
  }
}

} // namespace troupe::web
