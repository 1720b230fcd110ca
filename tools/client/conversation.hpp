// One request to the daemon whose answers come as they come: for who watches. Nothing here waits, not even for a
// daemon that hangs.
#pragma once

#include "messages/console/console_codec.hpp"
#include "tools/client/views/status/silence.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

class conversation {
public:
  conversation() = default;
  ~conversation() { close(); }
  conversation(const conversation&) = delete;
  conversation& operator=(const conversation&) = delete;

  std::string open(const std::string& socket, const console::request& r, bool read_only = false); // empty, or why not
  void close();
  [[nodiscard]] bool is_open() const { return fd_ >= 0; }
  [[nodiscard]] int fd() const { return fd_; } // readable: call read()
  // The time-out of a poll() that may last so many milliseconds otherwise (-1: for ever). Then call read() as well: to
  // who watches the cluster it tells that the daemon is silent.
  [[nodiscard]] int patience(int otherwise = -1) const;
  // What has come. When the daemon has ended the conversation it is closed, and `ended` says why.
  std::vector<console::answer> read(std::string& ended);

private:
  int fd_ = -1;
  console::frame_reader reader_{console::max_answer};
  std::optional<silence_watch> silence_; // while the cluster is watched
};

} // namespace troupe::cli
