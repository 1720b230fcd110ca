#include "agents/lsb/script.hpp"

#include "agents/ocf/exit_codes.hpp"

namespace troupe::agents::lsb {

std::string path_of(const std::string& script) {
  return script.starts_with('/') ? script : "/etc/init.d/" + script;
}

std::string word_for(const std::string& action) {
  return action == "monitor" ? "status" : action;
}

static int code_of_status(int said) {
  constexpr int dead_with_pid = 1, dead_with_lock = 2, not_running = 3;
  if (said == dead_with_pid || said == dead_with_lock || said == not_running)
    return static_cast<int>(ocf::code::not_running);
  return said == 0 ? 0 : static_cast<int>(ocf::code::generic);
}

// What is not running has been stopped; 4, 5 and 6 mean the same to OCF.
static int code_of_action(int said, bool stop) {
  constexpr int no_permission = 4, not_configured = 6, not_running = 7;
  if (said == 0 || (stop && said == not_running)) return 0;
  return said >= no_permission && said <= not_configured ? said : static_cast<int>(ocf::code::generic);
}

outcome as_ocf(const outcome& how, const std::string& action) {
  const auto* said = std::get_if<exited>(&how);
  if (said == nullptr || said->timed_out) return how;
  auto out = *said;
  out.status = action == "monitor" ? code_of_status(said->status) : code_of_action(said->status, action == "stop");
  return out;
}

} // namespace troupe::agents::lsb
