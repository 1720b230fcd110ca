// What is measured of a crowd, in virtual time and in messages: neither depends on the computer that simulates it.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <map>
#include <optional>
#include <set>

namespace troupe::crowd {

struct figures {
  std::optional<duration> joined, serving;  // from the first command, until all nodes have, and all services are
  double of_light = 0, of_busiest_full = 0; // messages that the actors of one node handle in a second, at rest
  std::vector<duration> failovers;          // from a loss of power until the start elsewhere, net of the fence agent
};

class meter final : public sim::log_observer {
public:
  [[nodiscard]] figures read() const;

private:
  void see(const sim::truth_event& event) override;
  void operation(const sim::operation_event& op) override;
  void actors(instant at, sim::machine_index who, const std::vector<watching::actor_row>& rows) override;
  void fact(instant at, const command::command& what, const cluster::state& after) override;

  struct count {
    instant at;
    std::uint64_t handled = 0;
  };
  struct loss {
    instant at;
    std::string service;
    duration fencing{};
    instant call_began{};
    std::string fenced{}; // the node, once its power-off has begun
  };

  figures found_;
  std::optional<instant> formed_;
  std::set<node_name> joined_;
  std::map<sim::machine_index, std::pair<count, count>> at_rest_; // the first and the last
  std::optional<loss> loss_;                                      // whose service has not been started yet
};

std::string to_text(const figures& f);

} // namespace troupe::crowd
