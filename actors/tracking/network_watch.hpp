// Decides whom this node asks on the network of each address, and what the answers mean. Pure.
//
// It asks the next few peers in the order of their names for their own IP address, at the MAC address that they report.
// It also asks for each address that this node holds. actors/cluster/addresses/address_reach.hpp combines the reports
// of all nodes.
#pragma once

#include "agents/address/host.hpp"
#include "messages/address/tracking.hpp"

#include <map>
#include <set>

namespace troupe::tracking {

inline constexpr duration answer_wait = std::chrono::milliseconds{250};
inline constexpr std::uint32_t misses_until_silent = 3; // at least; the time counts too
inline constexpr duration duplicate_interval = std::chrono::seconds{2};
inline constexpr std::uint32_t rounds_until_duplicate = 2; // and until it is gone
// Switches limit the rate of ARP packets, often to 15 a second.
inline constexpr std::size_t max_duplicate_questions = 2; // in one round

struct own_network { // an interface with a carrier
  address::condition_id link{};
  std::string ip{}; // of the address
  std::string interface{};
  std::string own_ip{}, own_mac{};
  bool operator==(const own_network&) const = default;
};

class network_watch {
public:
  struct surroundings {
    std::vector<own_network> networks{};
    std::map<node_name, std::vector<address::neighbourhood>> peers{}; // their reports
    std::set<std::string> held{};                                     // IP addresses
    duration tolerate{};
  };

  explicit network_watch(node_name self = {})
    : self_(std::move(self)) {}

  void follow(const surroundings& now_are, instant now);

  // Call round_ended() for each that is not empty. One runs at a time.
  std::vector<agents::address::neighbour_question> start_round(instant now);
  void round_ended(const result<agents::address::neighbour_answers>& answers, instant now);

  [[nodiscard]] std::vector<address::neighbourhood> report() const;
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  using question = agents::address::neighbour_question;
  enum class contact : std::uint8_t { unknown, reached, silent };
  struct peer {
    std::string ip, mac;
    instant answered{}; // or when it was first asked
    std::uint32_t misses = 0;
    contact is = contact::unknown;
  };
  struct network {
    own_network own;
    std::map<node_name, peer> peers{};
    std::optional<instant> duplicate_due{}; // set while this node holds the address
    std::uint32_t streak = 0;               // of rounds that contradict `other_mac`
    std::string other_mac{};
  };

  void choose_peers(network& n, const surroundings& now_are, instant now) const;
  void judge_peers(network& n, const std::map<question, std::string>& answers, instant now);
  static void judge_duplicate(network& n, const std::string& mac, instant now);
  [[nodiscard]] duration interval() const;
  [[nodiscard]] instant overdue_at(const peer& p) const;

  node_name self_;
  duration tolerate_{};
  std::map<address::condition_id, network> networks_;
  // The MAC addresses of interfaces on whose network any two nodes have reached each other. Nodes adopt this from their
  // peers' reports, so it outlasts restarts of the daemons in turn.
  std::set<std::string> has_reached_;
  std::vector<question> asked_;
  instant asked_at_{};
  bool can_ask_ = true;
};

} // namespace troupe::tracking
