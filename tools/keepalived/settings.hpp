// The VRRP settings of one node, with Keepalived's defaults.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "tools/keepalived/syntax.hpp"

namespace troupe::keepalived {

inline constexpr std::size_t max_entries = 256; // of one kind in one node or block: instances, addresses, scripts...
inline constexpr int owner_priority = 255;      // the address owner always preempts, and ignores weights

struct weighting {
  std::optional<int> weight{};
  std::optional<bool> reverse{};
};

struct script {
  place at{};
  std::string name{};
  std::string command{};
  duration interval = std::chrono::seconds{1};
  std::optional<duration> timeout{}; // unset: the interval
  int fall = 1, rise = 1;
  weighting weighted{};
  std::vector<std::string> user{}; // the user, and perhaps a group
};

struct process { // a vrrp_track_process
  place at{};
  std::string name{};
  std::string program{};
  bool by_name_only = true; // neither arguments nor the number of processes count
  weighting weighted{};     // the default is 0, although keepalived.conf(5) says 1
};

enum class track_kind : std::uint8_t { interface, script, process };

struct tracked { // an entry of track_interface, track_script or track_process
  place at{};
  std::string name{};
  track_kind kind = track_kind::interface;
  weighting weighted{};
};

struct notify_script {
  place at{};
  std::string keyword{};
  std::optional<config::hook_state> state{}; // unset: `notify`, which runs in every state
  std::string command{};
  std::vector<std::string> user{}; // the user, and perhaps a group
};

struct unicast_settings {
  place at{}; // of unicast_peer; line 0: there is none
  std::set<std::string> peers{};
  std::string source{};
};

struct address {
  place at{};
  config::virtual_ip value{};
};

struct instance {
  place at{};
  std::string name{};
  std::string interface{};
  bool tracks_interface = true;
  int router_id = 0;
  int priority = 100;
  bool preempts = true;
  duration preempt_delay{};
  std::vector<address> addresses{}; // each with its interface
  std::vector<tracked> tracks{};
  std::vector<notify_script> notifies{};
  unicast_settings unicast{};
};

struct sync_group {
  place at{};
  std::string name{};
  std::vector<std::string> members{};
  std::vector<tracked> tracks{};
  bool member_weights = false; // the weights of the members' own tracks count
  std::vector<notify_script> notifies{};
};

struct settings {
  std::string node{};
  std::vector<std::string> script_user{};
  std::vector<script> scripts{};
  std::vector<process> processes{};
  std::vector<instance> instances{};       // each has an address
  std::vector<instance> without_address{}; // they are not converted
  std::vector<sync_group> groups{};
};

// Every statement is either stored or reported.
[[nodiscard]] settings read_settings(const std::string& node, const std::vector<statement>& file, notes& found);

} // namespace troupe::keepalived
