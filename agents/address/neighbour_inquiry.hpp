// Decides which replies answer one question of host::ask(), and which further requests verify a doubtful reply. Pure.
//
// An inquiry has up to three steps. The caller sends the requests of a step, and passes on the replies for some time.
#pragma once

#include "agents/address/neighbour_reply.hpp"

#include <set>

namespace troupe::agents::address {

inline constexpr std::size_t max_claimants = 4;     // machines that answer one question
inline constexpr std::size_t max_remembered = 1024; // entries of each kind

struct neighbour_request {
  ip_address target;
  frames::octets to{};   // of ARP; empty: broadcast. Solicitations are always multicast
  bool is_probe = false; // of ARP: the sender is 0.0.0.0
};
using neighbour_requests = std::vector<neighbour_request>;

// Earlier results on one interface. They save requests, whose rate many switches limit.
struct neighbour_memory {
  std::set<std::pair<frames::octets, frames::octets>> bond_ports; // a peer's MAC address, and one that it replies from
  // By a proxy's MAC address and a control address: whether the proxy claims to own the addresses that it answers for.
  std::map<std::pair<frames::octets, ip_address>, bool> proxies;
};

class inquiry {
public:
  virtual ~inquiry() = default;
  // Ends a step, and begins the next one. Empty: the answer is final.
  virtual neighbour_requests next_step(neighbour_memory& memory) = 0;
  virtual void take(const neighbour_reply& reply) = 0;
  [[nodiscard]] const frames::octets& answer() const { return answer_; } // empty: none

protected:
  frames::octets answer_;
};

// Does a peer answer on the interface with this MAC address?
//
// Linux answers ARP for any of its addresses on every interface, and proxies answer for other machines. The request
// therefore goes to the peer's MAC address, and the reply must come from there. The exception is a bond in the mode
// balance-alb, which replies from any of its ports. Another sender counts if it ignores a request to an unused MAC
// address, and then answers a second request to the peer.
class peer_inquiry final : public inquiry {
public:
  peer_inquiry(const ip_address& ip, frames::octets mac)
    : ip_(ip)
    , mac_(std::move(mac)) {}

  neighbour_requests next_step(neighbour_memory& memory) override;
  void take(const neighbour_reply& reply) override;

private:
  enum class step : std::uint8_t { none, peer, unused_mac, peer_again, done };

  ip_address ip_;
  frames::octets mac_;
  step step_ = step::none;
  frames::octets other_sender_;
  bool other_has_replied_ = false; // in this step
};

// Does another machine have this IP address?
//
// A machine that answers is also asked for the control addresses. If it answers for all of them, it is a proxy for the
// network (RFC 3069). A proxy has the address only if it claims to own it, and does not claim the control addresses.
class owner_inquiry final : public inquiry {
public:
  owner_inquiry(const ip_address& ip, std::vector<ip_address> controls)
    : ip_(ip)
    , controls_(std::move(controls)) {}

  neighbour_requests next_step(neighbour_memory& memory) override;
  void take(const neighbour_reply& reply) override;

private:
  enum class step : std::uint8_t { none, everybody, controls, probes, done };
  struct claimant {
    frames::octets mac;
    std::set<ip_address> answered{}, claimed{};
    std::optional<bool> claims_controls{}; // set for a known proxy
  };

  neighbour_requests ask_controls(const neighbour_memory& memory);
  neighbour_requests probe_proxies();
  void judge_proxies(neighbour_memory& memory);

  ip_address ip_;
  std::vector<ip_address> controls_;
  step step_ = step::none;
  std::vector<claimant> claimants_;
};

// Up to two addresses in the network of `ip` that one machine is unlikely to have besides `ip`. None is in `own`.
[[nodiscard]] std::vector<ip_address> control_addresses(const ip_address& ip, const assigned_addresses& own);

} // namespace troupe::agents::address
