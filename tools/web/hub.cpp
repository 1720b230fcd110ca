#include "tools/web/hub.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>
#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>
#include <utility>

namespace troupe::web {

hub::hub(std::string socket)
  : socket_(std::move(socket))
  , wake_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  TROUPE_ASSERT(wake_ >= 0, "a process that has just begun has a descriptor free");
  feeds_.emplace_back(console::watch{});
  thread_ = std::thread([this] { run(); });
}

hub::~hub() {
  end();
  thread_.join();
  ::close(wake_);
}

std::shared_ptr<viewer> hub::open(const wanted_page& p) {
  std::lock_guard lock(mutex_);
  auto left = std::ranges::find(viewers_, p.in.name, [](const visit& v) { return v.where.in.name; });
  if (!p.in.name.empty() && left != viewers_.end()) {
    if (left->where.in.turn > p.in.turn) return {};
    part_from(left->who);
  }
  if (ends_ || viewers_.size() == max_viewers) return {};
  auto v = std::make_shared<viewer>();
  viewers_.push_back({v, p});
  newcomers_.push_back({v, p});
  wake();
  return v;
}

void hub::close(const std::shared_ptr<viewer>& v) {
  std::lock_guard lock(mutex_);
  part_from(v);
}

void hub::part_from(std::shared_ptr<viewer> v) {
  v->end();
  for (auto* all : {&viewers_, &newcomers_}) std::erase_if(*all, [&](const visit& each) { return each.who == v; });
  gone_.push_back(std::move(v));
  wake();
}

void hub::end() {
  std::lock_guard lock(mutex_);
  ends_ = true;
  for (auto& v : viewers_) v.who->end();
  wake();
}

void hub::wake() const {
  std::uint64_t one = 1;
  [[maybe_unused]] auto written = ::write(wake_, &one, sizeof one); // full: it is awake
}

void hub::run() {
  constexpr int try_again = 1000; // milliseconds, while the daemon is away
  for (std::vector<int> fds;;) {
    bool heard = tend(fds);
    {
      std::lock_guard lock(mutex_);
      if (ends_) return;
    }
    std::vector<pollfd> waits;
    for (int fd : fds) waits.push_back({fd, POLLIN, 0});
    ::poll(waits.data(), waits.size(), feeds_.front().patience(heard ? -1 : try_again));
    std::uint64_t rung = 0;
    [[maybe_unused]] auto got = ::read(wake_, &rung, sizeof rung);
    for (auto& f : feeds_) f.read();
  }
}

bool hub::tend(std::vector<int>& fds) {
  std::vector<std::shared_ptr<viewer>> gone;
  std::vector<visit> come;
  {
    std::lock_guard lock(mutex_);
    gone = std::exchange(gone_, {});
    come = std::exchange(newcomers_, {});
  }
  for (auto& v : gone)
    for (auto& f : feeds_) f.remove(v);
  std::erase_if(feeds_, [&](const feed& f) { return &f != &feeds_.front() && !f.has_viewers(); });
  for (auto& n : come) attend(n);
  if (!feeds_.front().has_viewers()) { // nobody looks: the daemon has no work with us
    feeds_.clear();
    feeds_.emplace_back(console::watch{});
  }
  fds = {wake_};
  bool heard = true;
  for (auto& f : feeds_) {
    if (!f.has_viewers()) continue;
    heard = f.ask(socket_, feeds_.front().known()) && heard;
    if (f.fd() >= 0) fds.push_back(f.fd());
  }
  return heard;
}

void hub::attend(const visit& n) {
  feeds_.front().add(n.who);
  listen_to(console::ask_config{}, n.who);
  for (auto& q : screens::questions_of(n.where, {})) listen_to(console::watch{q}, n.who);
  if (auto older = history_question(n.where)) listen_to(*older, n.who);
  if (auto subject = screens::explained_subject(n.where); !subject.empty()) listen_to(console::ask_why{subject}, n.who);
}

void hub::listen_to(question q, const std::shared_ptr<viewer>& v) {
  auto same = std::ranges::find(feeds_, q, &feed::what);
  if (same != feeds_.end()) return same->add(v);
  if (feeds_.size() == max_feeds)
    return v->put(std::make_shared<const std::string>(
        event_text("full", {{"trouble", "Too many detail pages are open. Try again later."}})));
  feeds_.emplace_back(std::move(q)).add(v);
}

} // namespace troupe::web
