// Operators who request operations: alone or in pairs, and with a cancellation, a new leader or a failing start in the
// middle.
#pragma once

#include "tools/sim/requests/node_changes.hpp"

namespace troupe::sim {

// The ticket that the draws `operations` and `operations-in-faults` add, and the resource that needs it.
inline constexpr std::string_view licence_ticket = "licence", licensed_resource = "licensed";

class operation_users {
public:
  operation_users(const workplace& at, const log_view& log, node_changes& changes)
    : at_(at)
    , log_(log)
    , nodes_(changes)
    , random_(at.k.random_for("operations")) {}

  [[nodiscard]] bool are_available() const; // the cluster has resources
  [[nodiscard]] bool uses_plain_request();  // draws it: without the preview and the disturbances of play()

  // Each requests one or two operations. Only the unattended phase has removals, because nothing else expects them.
  void play(const operations::request& kind);
  void play_any();

  // Takes one step to end all operations. False: none is open.
  bool cancel_all();

private:
  void request(const operations::request& kind);
  void send(const console::request& kind);
  void follow_up(machine_index where, log_index id, const operations::request& what);
  void fail_starts(const std::string& subject);
  void change_leader();
  void later(duration most, std::function<void()> step);
  [[nodiscard]] const operations::request& any_kind();
  [[nodiscard]] machine_index any_member() { return at_.any_member(log_, random_); }
  [[nodiscard]] bool is_unattended() const { return at_.k.now() >= at_.plan.unattended_from(); }

  const workplace& at_;
  const log_view& log_;
  node_changes& nodes_;
  random_source random_;
};

} // namespace troupe::sim
