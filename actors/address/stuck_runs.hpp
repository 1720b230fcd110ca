// A hook on a mount that hangs cannot be killed, and keeps one of the runner's threads. Its next run therefore gets the
// same scope, which the runner refuses while it is occupied. Pure.
#pragma once

#include "agents/processes.hpp"

#include <cerrno>

namespace troupe::address {

class stuck_runs {
public:
  [[nodiscard]] std::string scope_for(const std::string& program, const std::string& fresh) const {
    const auto found = scopes_.find(program);
    return found != scopes_.end() ? found->second : fresh;
  }

  void ended(const std::string& program, const std::string& scope, const agents::outcome& how) {
    const auto* refused = std::get_if<agents::not_started>(&how);
    if (std::holds_alternative<agents::stuck>(how))
      scopes_[program] = scope;
    else if (refused == nullptr || refused->error_number != EBUSY)
      scopes_.erase(program);
  }

private:
  std::map<std::string, std::string> scopes_; // by program
};

} // namespace troupe::address
