// Two operators and a monitoring system at the consoles of the nodes.
//
// During the faults the operators send every kind of request, with weights that the seed draws. In the unattended phase
// they test one assurance of the cluster: they cause the loss that `status` promises to survive, or send a request that
// must cost neither quorum nor a service. After the faults they undo their changes.
#pragma once

#include "tools/sim/requests/operation_users.hpp"
#include "tools/sim/scenarios/draws.hpp"

namespace troupe::sim {

class console_users {
public:
  console_users(workplace at, instant works_from, const draws& drawn);
  void applied(const node::applied_command& what);
  [[nodiscard]] operation_users& operations() { return operations_; }

private:
  void monitor();
  void ask_as_agent();
  void work();
  void send(const console::request& kind);
  void poll_check(const console_call& call, int tries_left);
  void make_typing_mistake();
  void test_an_assurance();
  void test_a_request();
  void test_a_cost();
  void remove_a_node(int attempts_left);
  void cause_promised_loss(const console::node_status& status);
  void undo_changes();
  [[nodiscard]] machine_index any_member() { return at_.any_member(log_, random_); }

  workplace at_;
  random_source random_;
  random_source agent_random_ = at_.k.random_for("agents' questions");
  log_view log_;
  node_changes nodes_{at_, log_};
  operation_users operations_{at_, log_, nodes_};
  std::vector<const console::request*> kinds_; // each as often as its weight says
  duration longest_pause_;
  bool prefers_operations_; // to the loss that `status` promises to survive
  bool prefers_removal_;    // to any other assurance
  bool prefers_costs_;      // of an unconditional request, to all but a removal
};

} // namespace troupe::sim
