#include "agents/health/direct_checks.hpp"

#include "agents/health/check.hpp"

#include <fmt/format.h>

#include <array>
#include <csignal>
#include <cstring>
#include <curl/curl.h>
#include <dlfcn.h>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace troupe::agents::health {

namespace direct_detail {

struct libcurl {
  void* library = ::dlopen("libcurl.so.4", RTLD_LAZY);

  template <class Function>
  Function* find(const char* name) const {
    return library != nullptr ? reinterpret_cast<Function*>(::dlsym(library, name)) : nullptr;
  }
#define TROUPE_CURL_FUNCTION(name) decltype(curl_##name)* name = find<decltype(curl_##name)>("curl_" #name)
  TROUPE_CURL_FUNCTION(easy_init);
  TROUPE_CURL_FUNCTION(easy_setopt);
  TROUPE_CURL_FUNCTION(easy_getinfo);
  TROUPE_CURL_FUNCTION(easy_cleanup);
  TROUPE_CURL_FUNCTION(multi_init);
  TROUPE_CURL_FUNCTION(multi_add_handle);
  TROUPE_CURL_FUNCTION(multi_remove_handle);
  TROUPE_CURL_FUNCTION(multi_perform);
  TROUPE_CURL_FUNCTION(multi_info_read);
  TROUPE_CURL_FUNCTION(multi_poll);
  TROUPE_CURL_FUNCTION(multi_wakeup); // the newest of them
  TROUPE_CURL_FUNCTION(multi_cleanup);
  TROUPE_CURL_FUNCTION(version_info);
#undef TROUPE_CURL_FUNCTION
};

struct check {
  scope_name scope;
  command call;
  std::vector<processes::done> waiting{}; // under the mutex; empty: it was ended
  std::string headers{};
  std::array<char, CURL_ERROR_SIZE> error{};

  [[nodiscard]] bool only_connects() const { return call.url.starts_with(tcp_scheme); }
};

std::size_t keep_header(char* data, std::size_t, std::size_t size, void* to) {
  auto& headers = *static_cast<std::string*>(to);
  headers.append(data, std::min(size, max_captured_output - headers.size()));
  return size;
}

std::size_t discard(char*, std::size_t, std::size_t size, void*) {
  return size;
}

} // namespace direct_detail

class direct_checks::worker {
public:
  using check = direct_detail::check;

  explicit worker(processes& real)
    : real_(real) {}

  ~worker() {
    const std::scoped_lock held(mutex_);
    thread_.request_stop();
    wake();
  }

  // False: there is no library.
  bool add(const scope_name& scope, command& call, done& on_end) {
    const std::scoped_lock held(mutex_);
    if (lacks_library_) return false;
    auto& entry = open_[scope];
    if (!entry) queued_.push_back(entry = std::make_shared<check>(scope, std::move(call)));
    entry->waiting.push_back(std::move(on_end));
    if (!thread_.joinable()) thread_ = std::jthread([this](const std::stop_token& ends) { serve(ends); });
    wake();
    return true;
  }

  // `scope` null: all in the slice.
  void end(const std::string& slice, const std::string* scope) {
    std::vector<done> waiting;
    {
      const std::scoped_lock held(mutex_);
      for (auto at = open_.lower_bound({slice, {}}); at != open_.end() && at->first.slice == slice;) {
        const bool ends = scope == nullptr || at->first.scope == *scope;
        if (ends) waiting.append_range(std::exchange(at->second->waiting, {}));
        at = ends ? open_.erase(at) : std::next(at);
      }
      if (!waiting.empty()) wake();
    }
    for (const auto& each : waiting) each(exited{128 + SIGTERM, false, {}, {}});
  }

private:
  void wake() const {
    if (multi_ != nullptr) curl_->multi_wakeup(multi_);
  }

  // With the mutex.
  std::vector<done> close(check& c) {
    if (!c.waiting.empty()) open_.erase(c.scope);
    return std::exchange(c.waiting, {});
  }

  bool load() {
    const direct_detail::libcurl loaded;
    auto* const multi = loaded.multi_wakeup != nullptr ? loaded.multi_init() : nullptr;
    const std::scoped_lock held(mutex_);
    curl_ = loaded;
    multi_ = multi;
    lacks_library_ = multi == nullptr;
    if (!lacks_library_) return true;
    for (const auto& c : std::exchange(queued_, {}))
      for (auto& each : close(*c)) real_.run(c->scope, c->call, std::move(each));
    return false;
  }

  // The options are those of set_http_call().
  void begin(const std::shared_ptr<check>& c) {
    auto* const easy = curl_->easy_init();
    if (easy == nullptr) return finish(*c, not_started{ENOMEM, "out of memory"});
    const auto set = [&](CURLoption option, auto value) { curl_->easy_setopt(easy, option, value); };
    const auto& url = c->call.url;
    set(CURLOPT_URL, (c->only_connects() ? "http://" + url.substr(tcp_scheme.size()) : url).c_str());
    set(CURLOPT_CONNECT_ONLY, c->only_connects() ? 1L : 0L);
    set(CURLOPT_USERAGENT, fmt::format("curl/{}", curl_->version_info(CURLVERSION_FIRST)->version).c_str());
    set(CURLOPT_PROXY, "");
    for (const auto option : {CURLOPT_FAILONERROR, CURLOPT_NOSIGNAL, CURLOPT_FRESH_CONNECT, CURLOPT_FORBID_REUSE})
      set(option, 1L);
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(std::chrono::ceil<std::chrono::milliseconds>(c->call.timeout).count()));
    set(CURLOPT_ERRORBUFFER, c->error.data());
    set(CURLOPT_HEADERFUNCTION, direct_detail::keep_header);
    set(CURLOPT_HEADERDATA, &c->headers);
    set(CURLOPT_WRITEFUNCTION, direct_detail::discard);
    running_.emplace(easy, c);
    if (curl_->multi_add_handle(multi_, easy) != CURLM_OK) finish(*c, not_started{ENOMEM, "out of memory"});
  }

  [[nodiscard]] exited result_of(CURL* easy, const check& c, CURLcode code) const {
    if (code == CURLE_OK) return {0, false, c.headers, {}};
    if (code == CURLE_OPERATION_TIMEDOUT) return {128 + SIGTERM, true, c.headers, {}};
    long error_number = 0;
    curl_->easy_getinfo(easy, CURLINFO_OS_ERRNO, &error_number);
    if (c.only_connects() && error_number != 0)
      return {1, false, {}, fmt::format("tcp: connect: {}\n", std::strerror(static_cast<int>(error_number)))};
    return {code, false, c.headers, fmt::format("curl: ({}) {}\n", static_cast<int>(code), c.error.data())};
  }

  void finish(check& c, const outcome& how) {
    std::unique_lock held(mutex_);
    const auto waiting = close(c);
    held.unlock();
    for (const auto& each : waiting) each(how);
  }

  void remove_ended(bool all) {
    const std::scoped_lock held(mutex_);
    std::erase_if(running_, [&](const auto& each) {
      if (!all && !each.second->waiting.empty()) return false;
      curl_->multi_remove_handle(multi_, each.first);
      curl_->easy_cleanup(each.first);
      return true;
    });
  }

  std::vector<std::shared_ptr<check>> take_queued() {
    const std::scoped_lock held(mutex_);
    return std::exchange(queued_, {});
  }

  void serve(const std::stop_token& ends) {
    constexpr int idle_ms = 3'600'000; // libcurl shortens it for its timeouts
    if (!load()) return;
    while (!ends.stop_requested()) {
      for (const auto& each : take_queued()) begin(each);
      int count = 0;
      curl_->multi_perform(multi_, &count);
      while (const auto* message = curl_->multi_info_read(multi_, &count)) {
        auto& c = *running_.at(message->easy_handle);
        finish(c, result_of(message->easy_handle, c, message->data.result));
      }
      remove_ended(false);
      curl_->multi_poll(multi_, nullptr, 0, idle_ms, nullptr);
    }
    remove_ended(true);
    const std::scoped_lock held(mutex_);
    curl_->multi_cleanup(std::exchange(multi_, nullptr));
  }

  processes& real_;
  std::mutex mutex_;
  std::map<scope_name, std::shared_ptr<check>> open_;
  std::vector<std::shared_ptr<check>> queued_;
  std::optional<direct_detail::libcurl> curl_;
  CURLM* multi_ = nullptr;
  bool lacks_library_ = false;
  std::map<CURL*, std::shared_ptr<check>> running_; // only the thread uses it
  std::jthread thread_;                             // last, so that it is joined first
};

direct_checks::direct_checks(processes& real)
  : real_(real)
  , worker_(std::make_unique<worker>(real)) {}

direct_checks::~direct_checks() = default;

void direct_checks::run(const scope_name& scope, command run, done on_end) {
  if (run.url.empty() || !worker_->add(scope, run, on_end)) real_.run(scope, std::move(run), std::move(on_end));
}

void direct_checks::end_slice(const std::string& slice, duration grace, done on_end) {
  worker_->end(slice, nullptr);
  real_.end_slice(slice, grace, std::move(on_end));
}

void direct_checks::end_scope(const scope_name& scope, duration grace, done on_end) {
  worker_->end(scope.slice, &scope.scope);
  real_.end_scope(scope, grace, std::move(on_end));
}

} // namespace troupe::agents::health
