// Notices that systemd runs something that may belong to a resource which this node does not hold. One call lists the
// active units for all resources. A hit is only a hint: the resource's probe decides. Pure.
//
// Rejected: a probe of each resource every few seconds, whose cost grows with their number. And `systemctl show`,
// which reads the files of each stopped unit again.
#pragma once

#include "agents/systemd/commands.hpp"
#include "messages/config/config.hpp"

#include <functional>
#include <map>
#include <set>
#include <tuple>

namespace troupe::agents::systemd {

inline constexpr duration unit_watch_interval = std::chrono::seconds{2};
inline constexpr std::size_t max_watched_names = 4096; // resources beyond that are only found by the rounds of probes
// A new unit is a hint this many times in a row, because an agent may recognize its service a moment after systemd.
inline constexpr int hints_per_unit = 2;

class unit_watch {
public:
  using filter = std::function<bool(const resource_name&)>;

  // Replaces all names by those of the configuration: units, units like an agent's service, and containers.
  void watch(const config::cluster& c);
  void watch_also(const std::string& unit, const resource_name& resource);

  // None: no watched resource passes the filter.
  std::optional<command> ask(const filter& is_wanted);

  struct news {
    std::set<resource_name> suspects;
  };
  news take(std::string_view listed, const filter& is_wanted);
  // After an action, its units are new again.
  void forget(const resource_name& resource);

private:
  std::map<std::string, std::set<resource_name>> by_pattern_;
  std::map<std::tuple<resource_name, std::string, std::string>, int> seen_; // how often, by unit and its state
};

} // namespace troupe::agents::systemd
