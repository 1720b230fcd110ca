// What a CIB does not say and corosync.conf does: the addresses of the nodes, the longest silence that is borne, and
// who helps where the votes are even.
#pragma once

#include "messages/types/result.hpp"
#include "messages/types/time.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::pacemaker::import_cib {

inline constexpr std::size_t max_corosync_bytes = std::size_t{1} << 20;

struct corosync {
  struct node {
    std::string id, name;                         // either may be missing
    std::map<std::string, std::string> addresses; // by ring0_addr, ring1_addr and so on
  };
  std::string cluster_name;
  // As in corosync.conf(5). Before Corosync 3.1 the default token was 1 s, which the file does not reveal.
  duration token = std::chrono::seconds{3};
  duration token_coefficient = std::chrono::milliseconds{650};
  std::optional<duration> consensus; // unset: 1.2 times the effective token
  std::vector<node> nodes;
  std::string device_model, device_host; // quorum.device: "net" and the machine of corosync-qnetd
  bool two_node = false, heuristics = false;
  std::optional<bool> wait_for_all;
  bool last_man_standing = false, auto_tie_breaker = false;
  bool weighted = false; // a node has more votes than one, or none
  std::optional<std::int64_t> expected_votes, device_votes;
  bool device_has_lms = false; // algorithm "lms": the device has all votes but one
  bool tracks_votes = false;   // allow_downscale or expected_votes_tracking
};

// The longest silence that keeps a node in the membership. After the token is lost, the others wait for `consensus`,
// and a node that answers in that time is part of the new ring.
duration tolerated_silence(const corosync& c, std::size_t listed_nodes);

// The reason names the line.
result<corosync> read_corosync(std::string_view saved);

// Puts it into the draft; what has no counterpart becomes a note. `from`: the CIB's nodes, which know their ids.
void add_corosync(const corosync& c, const std::vector<cib::node>& from, draft& to);

} // namespace troupe::pacemaker::import_cib
