// env.addresses: the interfaces and the firewall of this machine, for the agent troupe:address.
//
// A *gate* drops all traffic of one address of this machine: IP in both directions, ARP and neighbour discovery. A
// leased gate lets the traffic pass while the *active timer* runs. Linux ends the timer, whatever the daemon does.
//
// There are two timers. The daemon starts the spare one, then asks the voters, and makes it the active one when they
// have agreed. The lease therefore counts from before the request, even if the daemon is paused between any two
// instructions. Rejected: one timer that is set to the remaining time. A pause between the subtraction and the call
// would extend it.
//
// Calls take effect one at a time, in order, also those made just before the daemon exits. Each callback is called
// once, from any thread. Gates, timers and addresses outlive the daemon, and end with the boot.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/result.hpp"
#include "messages/types/time.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace troupe::agents::address {

enum class gate : std::uint8_t { leased, closed };
using gates = std::map<std::string, gate>; // by config::virtual_ip::ip; other addresses are not filtered

enum class link_state : std::uint8_t { up, no_carrier, missing }; // no_carrier includes an interface that is set down

struct link_status {
  std::string interface{}; // empty: none was named, and none is in the address's network
  link_state state = link_state::missing;
  bool operator==(const link_status&) const = default;
};

struct question {
  std::vector<config::virtual_ip> addresses{};
  std::vector<std::string> interfaces{};
  bool with_gates = false;
  bool with_refusals = false;
};

struct address_status {
  bool present = false; // on its interface, with any prefix length
  link_status link{};   // of the interface that has the address, or would get it
  // Of that interface. Both are empty if it uses neither ARP nor neighbour discovery.
  std::string mac{};
  std::string own_ip{};  // one that stays on this machine; may be empty
  std::string refusal{}; // why add() would fail on an existing interface; only for `with_refusals`
  bool operator==(const address_status&) const = default;
};

struct survey { // the lists are in the order of the question
  std::vector<address_status> addresses{};
  std::vector<link_status> interfaces{};
  gates installed{}; // also those of an earlier daemon
};

struct neighbour_question { // who has this IP address?
  std::string interface;
  std::string ip;
  // Of a peer's interface. Only an answer from that interface counts, and is reported with this MAC address.
  // Empty: any other machine can answer, except a proxy that answers for the whole network.
  std::string mac{};
  auto operator<=>(const neighbour_question&) const = default;
};
using neighbour_answers = std::vector<std::string>; // MAC addresses, in the order of the questions; empty: no answer

class host {
public:
  using done = std::function<void(result<void>)>;

  virtual ~host() = default;
  // Starts the spare timer, or starts it again. No traffic is affected.
  virtual void start_timer(duration length, done on_done) = 0;
  // Replaces all gates in one step, and repairs what a firewall reload has removed. With `swap_timers`, the spare timer
  // becomes the active one in the same step; that fails if it was not started since the last swap, or was removed.
  // A present address that loses its gate stays. After a failure the gates are either the old or the new ones.
  // `places` tells the interfaces of the addresses: the same IP address on another interface is left alone.
  virtual void set_gates(gates all, std::vector<config::virtual_ip> places, bool swap_timers, done on_done) = 0;
  // Succeeds if the address is there already. It is usable at once: there is no duplicate address detection.
  virtual void add(config::virtual_ip address, done on_done) = 0;
  // From its interface, and wherever it has had a gate. Succeeds if it is not there.
  virtual void remove(config::virtual_ip address, done on_done) = 0;
  // Sends gratuitous ARP or an unsolicited neighbour advertisement, once, unless the address's gate drops traffic.
  virtual void announce(config::virtual_ip address) = 0;
  virtual void inspect(question what, std::function<void(result<survey>)> on_found) = 0;
  // Sends an ARP request or a neighbour solicitation for each question, and collects the answers of other machines for
  // `wait`. Verifying an answer can take twice that time in addition. Later calls do not wait for any of this.
  virtual void ask(std::vector<neighbour_question> questions, duration wait,
                   std::function<void(result<neighbour_answers>)> on_answers) = 0;
  // Calls `on_change` soon after an interface or its carrier has changed, or an address was added or removed, until it
  // returns false. Any number of watchers.
  virtual void watch(std::function<bool()> on_change) = 0;
};

} // namespace troupe::agents::address
