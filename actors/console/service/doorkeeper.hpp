// Who is at the other end of the control socket, and does the configuration give him a right? The kernel knows numbers,
// and the configuration has names; between them stand this machine's lists of users and groups, which may lie on a
// server that takes seconds. So a thinker asks them, one for all callers: however slow they are, they never take more
// than one of the threads that questions have, and root and the daemon's own user are known without them.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"
#include "transport/control_socket.hpp"

#include <functional>
#include <optional>

namespace troupe::console {

inline constexpr duration doorkeeper_patience = std::chrono::seconds{20};

struct name_lists { // from any thread
  std::function<std::optional<std::string>(std::uint32_t)> user;
  std::function<std::optional<std::uint32_t>(const std::string&)> group;
};

struct who_is_it { // answered with caller_known
  transport::caller_credentials who;
  std::vector<std::string> granted; // users, and groups as "%NAME", that have the right
};
struct caller_known {
  std::string name; // "alice (1000)"
  bool granted = false;
};

caller_known judge(const name_lists& lists, const who_is_it& asked);

struct doorkeeper_state {};
using doorkeeper_actor = caf::stateful_actor<doorkeeper_state, watching::observed<threads::thinker>>;

caf::behavior doorkeeper(doorkeeper_actor* self, const watching::directory_ptr& directory, name_lists lists);

} // namespace troupe::console
