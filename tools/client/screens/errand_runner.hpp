// Runs a command of `troupe` beside the console: this very program, without a terminal. What it says is collected.
#pragma once

#include "agents/runner/descriptor.hpp"
#include "tools/client/screens/screen.hpp"

#include <sys/types.h>

namespace troupe::screens {

inline constexpr std::size_t max_errand_output = std::size_t{1} << 20; // bytes; what is beyond is dropped

// Set for an errand. It then does not wait for a stop by default, so the operator can give the next command.
inline constexpr const char* errand_variable = "TROUPE_CONSOLE_ERRAND";

class errand_runner {
public:
  errand_runner() = default;
  ~errand_runner() { end(); }
  errand_runner(const errand_runner&) = delete;
  errand_runner& operator=(const errand_runner&) = delete;

  std::string start(const errand& e, const std::string& socket); // empty, or why not
  [[nodiscard]] bool runs() const { return child_ > 0; }
  [[nodiscard]] int fd() const { return from_.get(); } // readable: call read()
  [[nodiscard]] const errand& what() const { return what_; }
  struct outcome {
    int status = 0;
    std::string output;
  };
  std::optional<outcome> read(); // when it has ended
  void end();                    // also if it has not

private:
  errand what_;
  pid_t child_ = 0;
  agents::descriptor from_;
  std::string output_;
};

} // namespace troupe::screens
