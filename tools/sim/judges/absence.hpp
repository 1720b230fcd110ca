// How long services were away: from the moment when the last instance of one that had run is gone until one runs again.
// Time in which an operator wants something of it does not count.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <map>
#include <set>

namespace troupe::sim {

struct absences {
  duration wanted{}; // of all services, since each first ran
  duration away{};   // of that
  duration longest{};
  std::string longest_of;
  void add(const absences& other);
};
// "0.42 % of their time; the longest 41s, service03".
std::string show(const absences& a);

class absence_meter : public log_observer {
public:
  void see(const truth_event& event) override;
  [[nodiscard]] absences until(instant end);

protected:
  virtual void goes_away(instant, const std::string&) {}
  void fact(instant at, const command::command& what, const cluster::state& after) override;

private:
  struct service {
    std::set<machine_index> on;
    instant counted_to{};
    instant away_since{};
    bool ran = false, excused = false;
  };
  void count(const std::string& name, service& s, instant now);

  std::map<std::string, service> services_;
  absences sum_;
};

} // namespace troupe::sim
