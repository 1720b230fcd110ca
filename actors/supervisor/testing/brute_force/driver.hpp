// Runs the kernel, the scheduler and the action planner together, and plays the nodes and the operator.
#pragma once

#include "actors/cluster/testing/script.hpp"
#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/testing/brute_force/judge.hpp"

namespace troupe::supervisor::brute_force {

struct disruptions { // the resources with a healthy instance that was stopped or demoted
  std::set<std::size_t> stopped, demoted;
};

// Throws std::runtime_error if the kernel refuses a command.
class driver {
public:
  // All nodes join, and their probes find `found`. All tickets are granted.
  driver(const config::cluster& c, const layout& found, bool staggered = false);

  // Returns the event with its nodes filled in, or nothing if it is not possible now.
  std::optional<event> apply(event e);
  // Places and acts until only failing starts are in progress. Returns nothing if that does not end.
  std::optional<disruptions> settle();
  // One round of that. Returns false if there was nothing to do.
  bool advance(disruptions& caused);
  // Reports the failure of these starts. Returns false if there are none.
  bool fail_starts();

  [[nodiscard]] const std::vector<event>& in_effect() const { return in_effect_; }
  [[nodiscard]] observation observe() const;
  [[nodiscard]] unsigned failed_starts(const std::string& resource) const; // since its last cleanup

private:
  [[nodiscard]] const char* node_at(std::size_t position) const { return c_.nodes[position].name.text.c_str(); }
  [[nodiscard]] std::size_t position_of(const node_name& node) const;
  [[nodiscard]] node_set nodes_with(event_kind kind, const std::string& subject = "") const;
  [[nodiscard]] const char* online_node() const;
  [[nodiscard]] layout running() const;
  [[nodiscard]] std::vector<cluster::holder_key> open_actions(bool failing) const;
  [[nodiscard]] bool is_possible(const event& e) const;

  void expect(refusal answer, std::string_view what);
  void request(command::body what);
  void pass_time();
  void probe(const layout& found);
  void lose(std::size_t node);
  void fence_unclean_nodes();
  void fail_monitors(const event& e);
  void carry_out(const event& e);
  bool place();
  bool begin_actions(disruptions& caused);

  config::cluster c_;
  bool staggered_;
  cluster::test::script log_;
  readiness ready_;
  std::vector<event> in_effect_;
  event_kind last_event_{};
  layout before_, since_;
  std::map<std::string, unsigned> failed_starts_;
  unsigned boots_ = 1;
  std::size_t rounds_ = 0;
};

} // namespace troupe::supervisor::brute_force
