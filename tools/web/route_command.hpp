// Turns a request of the API into the arguments of `troupe`. Pure.
#pragma once

#include "messages/types/result.hpp"
#include "tools/web/routes.hpp"

namespace troupe::web {

inline constexpr std::size_t max_body = std::size_t{16} << 10; // bytes
inline constexpr std::chrono::seconds route_daemon_wait{10};   // for each answer of the daemon, or for quorum

struct route_input {
  std::string_view path; // decoded
  std::string_view query;
  std::string_view body;
};

struct command_line {
  // Without the program's name. The client's words are names that follow `--`, or the values of fixed options.
  std::vector<std::string> words;
  bool settles = false; // it runs for up to longest_settle
};

result<command_line> command_line_of(const route& r, const route_input& in, const std::string& socket);

} // namespace troupe::web
