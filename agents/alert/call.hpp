// What a recipient of alerts is told, and how: by a program with Pacemaker's contract, or by a web hook. Pure.
//
// A program has no arguments; all is in its environment, CRM_alert_... and, for older ones, CRM_notify_... A web hook
// gets a POST with one JSON object. curl makes it: what it is told comes on its standard input, so that no list of
// processes shows a password. Rejected: an HTTP client in the daemon, whose time-outs and certificates would be ours.
#pragma once

#include "agents/alert/event.hpp"
#include "agents/environment.hpp"
#include "agents/processes.hpp"
#include "messages/config/config.hpp"

#include <map>
#include <string>
#include <string_view>

namespace troupe::agents::alert {

inline constexpr const char* web_client = "/usr/bin/curl";

// What the slices of alerts begin with: as those of fence devices they are no resource's, and what an earlier life of
// the daemon left there is ended with them.
inline constexpr std::string_view slices = "fence::alert::";

// Programs call them as agents do: Pacemaker's sample for mail asks crm_attribute for the cluster's name.
struct cluster_commands {
  std::string folder{};     // empty: there are none
  std::string control{};    // the socket that they find the daemon at
  variable_map variables{}; // [environment] of node.toml
};

// `recipient`: one of the alert's; empty: it has none.
command call_of(const config::alert& a, const std::string& recipient, const event& e, const std::string& cluster,
                const cluster_commands& commands = {});

struct call_result {
  std::string failure{}; // empty: delivered
  bool refused = false;  // the recipient answered and declined, so the failure may be specific to this event
};
call_result result_of(const config::alert& a, const outcome& how);

// An event that says of itself that it is a trial; of a kind that the alert is told of.
event trial(const config::alert& a, stamp now);

// As date(1) writes it, in local time; %N and %3N are fractions of a second. The default: %H:%M:%S.%6N.
std::string time_text(stamp when, const std::string& format);

} // namespace troupe::agents::alert
