// Runs an agent as a child of this command, and waits for it. The daemon's runner needs an event loop and cgroups.
#pragma once

#include "agents/processes.hpp"

namespace troupe::cli::takeover {

// Calls `on_end` before it returns. No operation is ever in progress between two calls, and no service is tracked.
class direct_processes final : public agents::processes {
public:
  void run(const agents::scope_name& scope, agents::command call, done on_end) override;
  void end_slice(const std::string&, duration, done on_end) override { on_end(agents::exited{}); }
  void end_scope(const agents::scope_name&, duration, done on_end) override { on_end(agents::exited{}); }
  void watch(const agents::watched&, gone) override {}
  void find_busy(std::vector<std::string>, std::function<void(std::vector<std::string>)> on_found) override {
    on_found({});
  }
  void list(std::function<void(result<agents::living>)> on_list) override { on_list(agents::living{}); }
};

} // namespace troupe::cli::takeover
