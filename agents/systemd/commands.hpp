// The programs that read and change systemd's state, without their timeouts. Pure.
#pragma once

#include "agents/processes.hpp"
#include "agents/systemd/unit.hpp"

namespace troupe::agents::systemd {

inline constexpr const char* systemctl = "/usr/bin/systemctl";
inline constexpr const char* daemon_unit = "trouped.service"; // what the daemon's own unit is called

command program(std::vector<std::string> arguments, std::string input = {});

// For read_states(): `asked_properties`, and also `more_properties` unless that is null.
command show(const std::vector<std::string>& units, const char* more_properties = setting_properties);
command show(const std::string& unit);

command install_file(const std::string& path, std::string text);
command reload_systemd();

} // namespace troupe::agents::systemd
