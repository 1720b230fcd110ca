// Between the daemon and all open pages: one thread that holds the conversations and makes what the pages are told.
#pragma once

#include "tools/client/screens/page.hpp"
#include "tools/web/feed.hpp"
#include "tools/web/request.hpp"

#include <list>
#include <mutex>
#include <thread>

namespace troupe::web {

inline constexpr std::size_t max_viewers = 48;
// The daemon speaks with 32 at a time, and operators' commands are among them.
inline constexpr std::size_t max_feeds = 11;

class hub {
public:
  explicit hub(std::string socket);
  ~hub();
  hub(const hub&) = delete;
  hub& operator=(const hub&) = delete;

  std::shared_ptr<viewer> open(const wanted_page& p); // none: as many look as may, or its tab shows a later page
  void close(const std::shared_ptr<viewer>& v);
  void end(); // nobody looks any more, and nobody may begin to

private:
  struct visit {
    std::shared_ptr<viewer> who;
    wanted_page where;
  };

  void part_from(std::shared_ptr<viewer> v); // under the lock
  void run();
  bool tend(std::vector<int>& fds); // false: the daemon is to be asked again
  void attend(const visit& n);
  void listen_to(question q, const std::shared_ptr<viewer>& v);
  void wake() const;

  std::string socket_;
  int wake_;

  std::mutex mutex_; // of what follows, up to the empty line
  std::vector<visit> viewers_, newcomers_;
  std::vector<std::shared_ptr<viewer>> gone_;
  bool ends_ = false;

  std::list<feed> feeds_; // only the thread's; the first one is of the cluster
  std::thread thread_;
};

} // namespace troupe::web
