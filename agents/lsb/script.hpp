// Init scripts as agents ("lsb:NAME", "lsb:/PATH"): /etc/init.d/NAME with start, stop and status, whose answers become
// OCF's.
// Source: Linux Standard Base 5.0, Core, "Init Script Actions".
#pragma once

#include "agents/processes.hpp"

#include <string>
#include <string_view>

namespace troupe::agents::lsb {

inline constexpr std::string_view standard = "lsb";

std::string path_of(const std::string& script);
// "monitor" is their "status".
std::string word_for(const std::string& action);
// Else Debian's and Red Hat's would have systemd do it, in a cgroup that is not ours.
inline constexpr const char* by_itself = "SYSTEMCTL_SKIP_REDIRECT";

outcome as_ocf(const outcome& how, const std::string& action);

} // namespace troupe::agents::lsb
