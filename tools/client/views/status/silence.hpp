// Tells a daemon that hangs from a cluster in which nothing happens, for who watches it: the daemon has a pulse
// (console::pulse), and when that stays away, what was shown last is old. The silence becomes an answer like the
// daemon's own, so that whatever shows a cluster needs to know nothing of it. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <optional>
#include <vector>

namespace troupe::cli {

inline constexpr duration max_silence = 3 * console::pulse;
inline constexpr const char* silence_text = "the daemon is not responding: the data shown is out of date";

class silence_watch {
public:
  explicit silence_watch(instant asked)
    : heard_(asked) {}

  // What has come, which may be nothing, without the pulses. When a silence begins it is one `failed`; when it ends,
  // the last status comes again, as the daemon repeats nothing that it has said.
  std::vector<console::answer> hear(std::vector<console::answer> came, instant now);
  [[nodiscard]] std::optional<instant> deadline() const; // hear() is due then; unset: the silence has been told

private:
  instant heard_;
  bool told_ = false;
  std::optional<console::answer> last_; // a status, or why there is none
};

} // namespace troupe::cli
