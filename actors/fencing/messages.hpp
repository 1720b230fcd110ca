// What the fencing actors are told and what they tell.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/fencing/device_work.hpp"
#include "messages/address/tracking.hpp"

#include <map>
#include <set>

namespace troupe::fencing {

// --- told to the node's fencing actor ---
struct own_session { // by the root, when this life of the daemon has joined: from now on attempts are carried out
  session_id session;
};
struct follow_detector { // by the root, when it has started one: it knows which hosts answer
  caf::actor who;
};
struct failed_conditions { // by the address tracking, through the root: these fail on this node now
  std::set<address::condition_id> ids;
};
// By an operator, while half of the voters is left and nobody leads. Answered with a bool: false if no proof is sought for
// that node. It counts for this silence alone: if the node is not found lost within what a loss takes after the last proof
// of that round, it may have spoken since, and the operator is asked again.
struct vouched_for {
  node_name target;
  log_index boot;
  std::string user;
  std::string note;
};
struct ask_devices {}; // answered with device_list
struct device_list {
  std::map<device_name, caf::actor> devices;
};

struct ask_troubles {}; // answered with device_troubles
struct device_troubles { // as of each device's last check from this node; none: in order, or not checked yet
  std::map<device_name, std::string> why;
  std::vector<std::string> waits{}; // whom half of the voters does not switch off yet, and for how long
  std::map<device_name, std::string> weaknesses{}; // of those that work
  std::vector<node_name> unproved{};               // whose deaths that half still needs
  std::map<device_name, plug_faults> plugs{};      // of devices that work for other targets
  std::vector<node_name> silent_hosts{};           // see fencing_suspects.hpp
};

// --- asked of a device's actor ---
struct ask_device {}; // answered with device_status
struct test_device {}; // starts a test; answered at once with device_status

// --- between the two ---
struct take_job { // then device_said
  job what;
};
struct withdraw_jobs {
  log_index attempt;
};
struct configure_device {
  config::fence_device device;
  duration check_after{};
};
struct target_presence {
  node_name target;
  bool online = false;
  duration check_after{};
  bool read_again = false; // its plug is distrusted
};
struct blame_plug { // the target runs, although its plug was read as off
  node_name target;
};
struct retire_device {}; // it was removed: ends when nothing is under way
struct device_health { // at each check; empty: in order
  device_name device;
  std::string trouble;
  std::string weakness{}; // of one that works all the same
  plug_faults plugs{};
};
struct device_error {
  device_name device;
  job_error what;
};
struct device_silent {
  device_name device;
  job_silent what;
};
struct device_read {
  device_name device;
  plug_checked what;
};
struct device_said {
  device_name device;
  job_over how;
};

} // namespace troupe::fencing
