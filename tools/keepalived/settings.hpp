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

struct tracked { // an entry of track_script or track_interface
  place at{};
  std::string name{};
  bool is_script = false;
  weighting weighted{};
};

struct address {
  place at{};
  config::virtual_ip value{};
};

struct instance {
  place at{};
  std::string name{};
  std::string interface {};
  bool tracks_interface = true;
  int router_id = 0;
  int priority = 100;
  bool preempts = true;
  std::vector<address> addresses{}; // at least one, each with its interface
  std::vector<tracked> tracks{};
};

struct sync_group {
  place at{};
  std::string name{};
  std::vector<std::string> members{};
  std::vector<tracked> tracks{};
  bool member_weights = false; // the weights of the members' own tracks count
};

struct settings {
  std::string node{};
  std::vector<std::string> script_user{};
  std::vector<script> scripts{};
  std::vector<instance> instances{};
  std::vector<sync_group> groups{};
};

// Every statement is either stored or reported.
[[nodiscard]] settings read_settings(const std::string& node, const std::vector<statement>& file, notes& found);

} // namespace troupe::keepalived
