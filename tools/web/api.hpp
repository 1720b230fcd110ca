// The HTTP API. It holds no rights: the daemon checks the token of each request, and again for each step of its
// command. The first check keeps clients without a token from starting processes.
#pragma once

#include "tools/web/api_response.hpp"
#include "tools/web/pending_results.hpp"
#include "tools/web/route_command.hpp"
#include "tools/web/slots.hpp"

#include <atomic>
#include <optional>

namespace troupe::web {

// Reads and changes have separate limits and queues, so that no number of reads can delay a change.
//
// Each child and each check takes one of the daemon's connections for other users than root. The token of a change is
// checked in the slot of a child.
inline constexpr std::size_t max_children = 3;
inline constexpr std::size_t max_token_checks = 2;                    // of reads
inline constexpr std::size_t max_waiting_children = max_children - 1; // of routes that wait, so that the others answer
inline constexpr std::size_t max_queued_commands = 16;                // for each of the two limits on children
inline constexpr std::size_t max_queued_checks = 64;
inline constexpr std::size_t max_result_waits = 8; // requests that wait for a pending command

class api { // for all threads of the server
public:
  api(std::string program, std::string socket);

  // The refusal, unless the daemon confirms that the token is valid.
  std::optional<api_response> check(const std::string& token, bool of_change = false);
  api_response run(const route& r, const route_input& in, const std::string& token);
  [[nodiscard]] const std::string& document() const { return document_; } // OpenAPI
  void end() { ending_ = true; }                                          // kills the commands

private:
  struct lane {
    slots children;
    slots waiting_children{max_waiting_children, max_queued_commands};
    slots result_waits{max_result_waits, max_result_waits};
  };

  api_response execute(const std::vector<std::string>& command, const std::string& token, std::chrono::seconds limit,
                       bool changes);
  api_response settle(std::vector<std::string> command, const std::string& token);

  std::string program_, socket_, document_;
  slots checks_{max_token_checks, max_queued_checks};
  lane reads_{.children{max_children, max_queued_commands}};
  lane changes_{.children{max_children, max_queued_checks}};
  std::atomic<bool> ending_ = false;
  pending_results results_; // last, because its commands use the other members
};

} // namespace troupe::web
