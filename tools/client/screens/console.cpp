#include "tools/client/screens/console.hpp"

#include "tools/client/conversation.hpp"
#include "tools/client/screens/curses.hpp"
#include "tools/client/screens/errand_runner.hpp"

#include <algorithm>
#include <csignal>
#include <memory>
#include <poll.h>
#include <unistd.h>

namespace troupe::screens {

namespace console_detail {

volatile std::sig_atomic_t told_to_end = 0;

void end_on(int signal) {
  struct sigaction how{};
  how.sa_handler = [](int) { told_to_end = 1; };
  ::sigaction(signal, &how, nullptr); // without SA_RESTART: poll() returns
}

// A question that is answered again and again, as long as a page needs it.
struct watched_question {
  console::ask_node what;
  std::unique_ptr<cli::conversation> talk = std::make_unique<cli::conversation>();
};

class session {
public:
  explicit session(const console_options& o)
    : options_(o) {
    screen_.readonly = o.readonly;
  }

  void run(terminal& shown) {
    bool lasts = true;
    while (lasts && told_to_end == 0) {
      ask();
      shown.paint(draw(screen_, known_, shown.size()));
      lasts = wait();
      hear();
      while (auto pressed = shown.next_key()) {
        auto wanted = press(screen_, known_, *pressed, shown.size());
        if (wanted.quit) return;
        if (wanted.run) start(*wanted.run);
      }
    }
  }

private:
  void start(const errand& e) {
    if (runs_.runs()) return say("Another command is still running");
    if (auto why = runs_.start(e, options_.socket); !why.empty()) return say("Cannot run the command: " + why);
    screen_.message = "...";
    screen_.message_how = look::busy;
  }

  void say(std::string text) {
    screen_.message = std::move(text);
    screen_.message_how = look::bad;
  }

  // Opens what the page needs, and ends what it needs no more.
  void ask() {
    if (!cluster_.is_open()) // a trouble ends with the next status: a daemon that hangs takes calls, too
      if (auto why = cluster_.open(options_.socket, console::watch{}); !why.empty()) known_.trouble = why;
    const auto& here = screen_.here();
    auto subject = std::to_string(static_cast<int>(here.at)) + "/" + here.subject + "/" + here.detail;
    if (subject != shown_) {
      shown_ = subject;
      known_.forget_subject();
      questions_.clear();
      why_.close();
      explained_ = {};
    }
    auto wanted = questions_of(here, known_);
    bool same = std::ranges::equal(wanted, questions_, {}, {}, &watched_question::what);
    if (!same) {
      questions_.clear();
      for (auto& q : wanted) questions_.push_back({std::move(q)});
    }
    for (auto& q : questions_)
      if (!q.talk->is_open()) q.talk->open(options_.socket, console::watch{q.what});
    ask_why(explained_subject(here));
  }

  // Again when the cluster has changed.
  void ask_why(const std::string& subject) {
    if (subject.empty() || why_.is_open() || !known_.status || !known_.status->cluster) return;
    auto now = known_.status->cluster->index;
    if (explained_ == now) return;
    if (why_.open(options_.socket, console::ask_why{subject}).empty()) explained_ = now;
  }

  // Until something is to be read; false: the terminal is gone.
  bool wait() {
    std::vector<pollfd> waits{{STDIN_FILENO, POLLIN, 0}};
    bool all_open = cluster_.is_open();
    auto add = [&](int fd) {
      if (fd >= 0) waits.push_back({fd, POLLIN, 0});
    };
    add(cluster_.fd());
    add(why_.fd());
    add(runs_.fd());
    for (auto& q : questions_) {
      add(q.talk->fd());
      all_open = all_open && q.talk->is_open();
    }
    constexpr int try_again = 1000; // milliseconds, while the daemon is away
    ::poll(waits.data(), waits.size(), cluster_.patience(all_open ? -1 : try_again));
    return (waits[0].revents & (POLLHUP | POLLERR | POLLNVAL)) == 0;
  }

  void hear() {
    std::string ended;
    for (auto& a : cluster_.read(ended)) known_.hear(a);
    if (!ended.empty()) known_.trouble = ended;
    std::string over;
    for (auto& a : why_.read(over)) {
      known_.hear_why(a);
      why_.close();
    }
    for (auto& q : questions_)
      for (auto& a : q.talk->read(over)) known_.hear(q.what, a);
    if (!runs_.runs()) return;
    auto what = runs_.what();
    if (auto how = runs_.read()) hear_errand(screen_, what, how->status, how->output);
  }

  console_options options_;
  screen screen_;
  known known_;
  std::string shown_;
  cli::conversation cluster_, why_;
  std::optional<log_index> explained_;
  std::vector<watched_question> questions_;
  errand_runner runs_;
};

} // namespace console_detail

std::string run_console(const console_options& o) {
  using namespace console_detail;
  if (::isatty(STDIN_FILENO) != 1 || ::isatty(STDOUT_FILENO) != 1)
    return "the console needs a terminal. Use `troupe status --follow` instead.";
  for (auto signal : {SIGTERM, SIGHUP, SIGINT}) end_on(signal);
  terminal shown;
  if (!shown.is_open()) return "unknown terminal type in TERM. Use `troupe status --follow` instead.";
  session(o).run(shown);
  return {};
}

} // namespace troupe::screens
