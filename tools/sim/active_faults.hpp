// Which faults act now, and what that means for each part of the world. Pure: faults go in and out, questions are
// answered. The state of a link is worked out when the list changes, not when a packet asks.
#pragma once

#include "tools/sim/event_queue.hpp"
#include "tools/sim/scenarios/fault.hpp"

#include <array>
#include <optional>
#include <set>

namespace troupe::sim {

struct link_state { // from one machine to another
  bool cut = false;
  bool one_way = false; // and the other direction was meant to pass
  rate loss;
  instant loss_until{};
  rate duplication;
  duration delay{};
  duration reordering{};
  bool tcp_blocked = false;
  bool port_closed = false;
};

struct network_state { // of a whole network
  bool drops_udp = false;
  bool drops_tcp = false;
  std::int64_t mtu = 1500;
};

struct agent_trouble { // what befalls one run of an agent
  duration slower{};
  std::optional<std::int64_t> fails;
  bool hangs = false;
  bool stuck = false;
  bool missing = false;
  bool not_launched = false;
  bool leaves = false; // a stop leaves processes behind
};

struct fence_trouble {
  bool fails = false;
  bool silent = false; // with `fails`
  bool lies = false;
  bool hangs = false;
  std::optional<duration> late;
  bool wrong_plug = false;
  bool on_fails = false;
};

struct disk_trouble {
  bool sync_fails = false;
  bool full = false;
  duration slower{};
  bool hangs = false;
};

class active_faults {
public:
  using ticket = std::uint64_t;

  explicit active_faults(std::vector<node_name> machines);

  ticket begin(const fault& f, instant now = {});
  bool end(ticket which); // false: it had ended before
  void clear();

  [[nodiscard]] const link_state& link(machine_index from, machine_index to) const {
    return links_[from.value * machines_.size() + to.value];
  }
  [[nodiscard]] const network_state& network(bool second) const { return networks_[second ? 1 : 0]; }
  [[nodiscard]] const disk_trouble& disk(machine_index machine) const { return disks_[machine.value]; }
  [[nodiscard]] agent_trouble agent(machine_index machine, std::string_view slice, std::string_view action) const;
  // What the system starts by itself when this machine boots.
  [[nodiscard]] std::vector<std::string> started_at_boot(machine_index machine) const;
  [[nodiscard]] fence_trouble fence(machine_index target, machine_index asked_by, bool replaceable = false) const;
  [[nodiscard]] std::set<std::string> without_carrier(machine_index machine) const; // interfaces
  [[nodiscard]] bool is_cut_from_service_network(machine_index machine, bool as_asker) const;
  [[nodiscard]] bool duplicates_addresses() const;
  [[nodiscard]] bool tracked_service_fails(machine_index machine) const;
  [[nodiscard]] bool empty() const { return active_.empty(); }

private:
  struct acting {
    ticket number;
    fault what;
    instant until;
  };
  void work_out();
  [[nodiscard]] bool names(const nodes& list, machine_index machine) const;
  void each_link(const nodes& from, const nodes& to, auto&& change);

  std::vector<node_name> machines_;
  std::vector<acting> active_;
  std::vector<link_state> links_;
  std::array<network_state, 2> networks_;
  std::vector<disk_trouble> disks_;
  ticket last_ = 0;
};

} // namespace troupe::sim
