// The daemon's log on a file descriptor (standard error): each record one write, so that lines of several processes do
// not mix. A write that fails is dropped: the log must not stop the node. Where systemd has connected the descriptor to
// its journal, each line says its level as the journal reads it, so that `journalctl -p warning` finds it.
#pragma once

#include "actors/env/log_line.hpp"
#include "actors/env/posix_line_writer.hpp"

#include <mutex>

namespace troupe::env {

class posix_log final : public log_sink {
public:
  explicit posix_log(int fd = 2, log_level least = log_level::info);
  void write(log_level level, std::string_view where, std::string_view text) override;
  // From now on write() never blocks. The writer thread inherits the caller's scheduling priority.
  void start_writer();

private:
  void put(stamp when, log_level level, std::string_view where, std::string_view text);

  int fd_;
  bool journal_; // it is the journal that reads
  log_level least_;
  std::mutex guard_; // written to from any thread
  log_limiter limiter_;
  std::optional<posix_line_writer> writer_;
};

} // namespace troupe::env
