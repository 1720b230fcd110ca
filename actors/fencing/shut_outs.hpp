// How a node is shut out of its storage, as a pure core; duties.hpp says when.
//
//   off and read back, all devices  ->  still off, all, if there are several  ->  our own key is still there  ->  proof
//
// Disks that have forgotten all keys, as some do when they lose their power, read as "off" for everybody and let
// everybody write. Our own key shows that they have not. Nothing is switched on again here: a node lets itself in
// (admission.hpp).
#pragma once

#include "actors/fencing/orders.hpp"

#include <map>
#include <set>

namespace troupe::fencing {

class shut_outs {
public:
  struct task {
    log_index attempt;
    node_name target;
    log_index boot;
    std::vector<config::fence_device> devices; // all that shut it out; at least one
    std::string before{};                      // why the power switches of the same level have failed
  };

  explicit shut_outs(node_name self)
    : self_(std::move(self)) {}

  // Each ends in one proof or one failure, unless its attempt is closed.
  void begin(task t, orders::outputs& out);
  void over(const device_name& device, const job_over& how, orders::outputs& out);
  void give_up(log_index attempt, const std::string& why, orders::outputs& out); // no further call; it fails
  void closed(log_index attempt, orders::outputs& out);                          // nor is anything said

private:
  enum class step : std::uint8_t { off, still_off, own_key };
  struct work {
    task what;
    step at = step::off;
    std::set<device_name> outstanding{};
    std::string why_not{}; // not empty: it fails when no order is outstanding
    bool closed = false;
  };
  void take(work& w, step next, orders::outputs& out) const;
  void go_on(work& w, orders::outputs& out);
  void conclude(const work& w, orders::outputs& out) const;

  node_name self_;
  std::map<log_index, work> works_;
};

} // namespace troupe::fencing
