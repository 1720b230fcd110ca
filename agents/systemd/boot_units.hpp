// Units that systemd starts at boot although the cluster is to run what they run. Debian enables nginx, apache, mariadb
// and the like when it installs them: a node returns, and its system has started what runs elsewhere. Pure.
//
// Which unit runs the same as an OCF agent nobody says. It is guessed, from a table of well-known agents and from the
// program, pid file and configuration that the parameters name. A guess too many costs nothing: most units do not
// exist. So no agent stands in the table whose unit it needs itself (docker, iscsi).
#pragma once

#include "agents/processes.hpp"
#include "messages/config/config.hpp"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::agents::systemd {

inline constexpr std::size_t max_asked_units = 512; // in one call; the rest of a larger configuration is not looked at

struct unit_guess {
  std::string unit; // "nginx.service"
  resource_name resource;
  bool own = false; // the cluster runs the unit itself: stopping it would stop the service
  bool operator==(const unit_guess&) const = default;
};
std::vector<unit_guess> units_like(const config::resource& r);
std::vector<unit_guess> units_like(const config::cluster& c); // at most max_asked_units
std::set<std::string> units_of(const config::cluster& c);     // of the resources that are units

// One call that says of all of them what systemd does at boot, and which units are related to them.
command ask_boot(const std::vector<unit_guess>& guesses);
// Those that it starts then, under their real names and each once for a resource: `mysql` may be an alias.
std::vector<unit_guess> started_at_boot(const std::vector<unit_guess>& guesses, std::string_view shown);

// "nginx.service is enabled: systemd starts it at boot, beside the cluster, which manages web"
std::string boot_text(const unit_guess& g);
// "systemctl disable --now nginx". `runs`: the cluster has the service on this machine, maybe as systemd started it.
std::string way_to_end(const unit_guess& g, bool runs);

} // namespace troupe::agents::systemd
