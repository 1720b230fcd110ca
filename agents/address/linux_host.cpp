#include "agents/address/linux_host.hpp"

#include "agents/address/link_watch.hpp"
#include "agents/address/machine.hpp"
#include "agents/address/neighbours.hpp"
#include "transport/loop/event_loop.hpp"

#include <fmt/format.h>

#include <csignal>
#include <deque>
#include <filesystem>
#include <mutex>
#include <poll.h>
#include <sys/eventfd.h>
#include <thread>

namespace troupe::agents::address {

namespace {

constexpr std::chrono::milliseconds retry_interval{1000}; // of a failed repair or watch
constexpr std::size_t max_node_name_in_table = 64;

class linux_host final : public host {
public:
  explicit linux_host(linux_host_options options)
    : on_thread_start_(std::move(options.on_thread_start))
    , machine_(std::move(options.table), options.lifetime_margin) {}

  ~linux_host() override {
    {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
    }
    if (!worker_.joinable()) return;
    ::eventfd_write(wakeup_.get(), 1);
    worker_.join();
  }

  void start_timer(duration length, done on_done) override {
    submit(on_done, [this, length] { return machine_.start_timer(length); });
  }
  void set_gates(gates all, std::vector<config::virtual_ip> places, bool swap_timers, done on_done) override {
    submit(on_done, [this, swap_timers, wanted = std::move(all), where = std::move(places)] {
      return machine_.set_gates(wanted, where, swap_timers);
    });
  }
  void add(config::virtual_ip address, done on_done) override {
    submit(on_done, [this, address] { return machine_.add(address); });
  }
  void remove(config::virtual_ip address, done on_done) override {
    submit(on_done, [this, address] { return machine_.remove(address); });
  }
  void announce(config::virtual_ip address) override {
    (void)enqueue([this, address] { machine_.announce(address); });
  }
  void inspect(question what, std::function<void(result<survey>)> on_found) override {
    submit(on_found, [this, asked = std::move(what)] { return machine_.inspect(asked); });
  }
  void ask(std::vector<neighbour_question> questions, duration wait, neighbours::callback on_answers) override {
    const auto queued =
        enqueue([this, wait, on_answers, asked = std::move(questions)] { neighbours_.ask(asked, wait, on_answers); });
    if (!queued) on_answers(std::unexpected(queued.error()));
  }
  // A watcher cannot be refused. If the worker does not start now, the next call tries again.
  void watch(std::function<bool()> on_change) override {
    const std::lock_guard lock(mutex_);
    calls_.emplace_back([this, watcher = std::move(on_change)] {
      watchers_.push_back(watcher);
      if (!watch_) open_watch();
    });
    (void)wake_worker();
  }

private:
  template <class Callback, class Work>
  void submit(const Callback& callback, Work work) {
    if (auto queued = enqueue([callback, work] { callback(work()); }); !queued)
      callback(std::unexpected(queued.error()));
  }

  result<void> enqueue(std::function<void()> call) {
    const std::lock_guard lock(mutex_);
    if (calls_.size() >= max_queued_calls)
      return failure(fmt::format("{} network changes are waiting for Linux. Check `dmesg`", max_queued_calls));
    return wake_worker().transform([&] { calls_.push_back(std::move(call)); });
  }

  result<void> wake_worker() { // with the mutex held
    if (!wakeup_) {
      descriptor made(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
      const int why = errno;
      if (!made) return netlink::cannot("start the thread for addresses", why);
      try {
        worker_ = std::thread([this, fd = made.get()] { work(fd); });
      } catch (const std::system_error& refused) {
        return netlink::cannot("start the thread for addresses", refused.code().value());
      }
      wakeup_ = std::move(made);
    }
    ::eventfd_write(wakeup_.get(), 1);
    return {};
  }

  void work(int wakeup) {
    sigset_t all; // signals are for the event loop
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
    ::pthread_setname_np(::pthread_self(), "addresses");
    if (on_thread_start_) on_thread_start_();
    for (;;) {
      std::unique_lock lock(mutex_);
      if (calls_.empty() && stopping_) break;
      const bool idle = calls_.empty();
      const auto call = idle ? nullptr : std::move(calls_.front());
      if (!idle) calls_.pop_front();
      lock.unlock();
      if (call) call();
      handle_events(wakeup, idle);
    }
    neighbours_.end_all_rounds();
  }

  [[nodiscard]] int poll_timeout(bool has_failure) const {
    const auto deadline = neighbours_.next_deadline();
    if (!deadline) return has_failure ? static_cast<int>(retry_interval.count()) : -1;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(*deadline - loop::event_loop::now());
    return static_cast<int>(std::clamp(left, {}, retry_interval).count());
  }

  void handle_events(int wakeup, bool wait) {
    auto& filter = machine_.filter();
    const bool has_failure = filter.needs_repair() || (!watch_ && !watchers_.empty());
    // After a failed repair its notifications wait too, or a program that keeps changing the tables would keep a
    // real-time thread busy.
    std::array<pollfd, 3> sources{
        {{wakeup, POLLIN, 0},
         {filter.is_open() && !filter.needs_repair() ? filter.notification_fd() : -1, POLLIN, 0},
         {watch_ ? watch_->fd() : -1, POLLIN, 0}}};
    ::poll(sources.data(), sources.size(), wait ? poll_timeout(has_failure) : 0);
    neighbours_.advance();
    eventfd_t ignored = 0;
    if (sources[0].revents != 0) ::eventfd_read(wakeup, &ignored);
    const bool retries = has_failure && loop::event_loop::now() >= next_retry_;
    if (retries) next_retry_ = loop::event_loop::now() + retry_interval;
    // The next call reports a failure.
    if (sources[1].revents != 0 || (retries && filter.needs_repair())) (void)filter.repair();
    if (sources[2].revents != 0 && watch_->has_changed(machine_.links())) notify_watchers();
    if (retries && !watch_ && !watchers_.empty() && open_watch()) notify_watchers();
  }

  bool open_watch() {
    if (auto opened = link_watch::open(machine_.links())) watch_ = std::move(*opened);
    return watch_.has_value();
  }

  void notify_watchers() {
    machine_.keep_own_source();
    std::erase_if(watchers_, [](const auto& watcher) { return !watcher(); });
    if (watchers_.empty()) watch_.reset();
  }

  // Only the worker uses these.
  std::function<void()> on_thread_start_;
  machine machine_;
  neighbours neighbours_{machine_.links()};
  std::optional<link_watch> watch_;
  std::vector<std::function<bool()>> watchers_;
  instant next_retry_{};

  std::mutex mutex_;
  std::deque<std::function<void()>> calls_;
  bool stopping_ = false;
  descriptor wakeup_;
  std::thread worker_;
};

} // namespace

std::string table_name(std::string_view node, const std::string& data_directory) {
  std::string readable(node.substr(0, max_node_name_in_table));
  std::replace_if(readable.begin(), readable.end(), [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
  std::error_code ignored;
  const auto directory = (std::filesystem::absolute(data_directory, ignored) / "").lexically_normal().string();
  // FNV-1a. An upgraded daemon must find the tables of the old one, so this must not change.
  std::uint32_t hash = 2'166'136'261;
  for (const char c : directory) hash = (hash ^ static_cast<std::uint8_t>(c)) * 16'777'619;
  return fmt::format("troupe_{}_{:08x}", readable, hash);
}

std::unique_ptr<host> make_linux_host(linux_host_options options) {
  return std::make_unique<linux_host>(std::move(options));
}

} // namespace troupe::agents::address
