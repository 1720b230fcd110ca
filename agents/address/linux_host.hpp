// host.hpp for Linux, on one worker thread. Nothing is opened and no thread runs before the first call.
//
// The worker also repairs the gates as soon as a firewall reload has changed them, so that needs no call.
#pragma once

#include "agents/address/host.hpp"

#include <memory>

namespace troupe::agents::address {

inline constexpr std::size_t max_queued_calls = 4096; // further calls fail

struct linux_host_options {
  std::string table;                       // see table_name()
  std::function<void()> on_thread_start{}; // runs on the worker
  std::chrono::seconds lifetime_margin{3};
};

// The name of a daemon's nftables tables. Daemons of different clusters may have one node name, but not one directory.
[[nodiscard]] std::string table_name(std::string_view node, const std::string& data_directory);

// The destructor waits for the queued calls.
[[nodiscard]] std::unique_ptr<host> make_linux_host(linux_host_options options);

} // namespace troupe::agents::address
