// Derives the state of one address on this node, and passes it to the queue of its hooks. Pure.
#pragma once

#include "actors/address/hook_queue.hpp"
#include "actors/address/hook_subjects.hpp"
#include "actors/address/local_status.hpp"

namespace troupe::address {

enum class daemon_phase : std::uint8_t {
  running,
  leaving, // an address is `stopped` as soon as it has left this node
  exiting, // every address is
};

struct local_view {
  local_status status{};
  std::vector<condition_result> results{}; // sorted by id
  daemon_phase phase{};
};

class hook_state_watch {
public:
  // `is_established`: the address had its state before this node had any hook.
  explicit hook_state_watch(resource_name name, bool is_established = false)
    : name_(std::move(name))
    , is_established_(is_established) {}

  // Call it after each change. While the state is not known, the queue keeps the last one.
  void update(const hook_subject& subject, const local_view& here, hook_queue& queue, instant now);

private:
  [[nodiscard]] bool is_stopped(const hook_subject& subject, const local_view& here, bool has_state) const;
  [[nodiscard]] bool is_active(const hook_subject& subject, const local_view& here) const;
  [[nodiscard]] std::optional<hook_state> state_of(const hook_subject& subject, const local_view& here,
                                                   bool has_state) const;
  bool count_activations(const hook_subject& subject, const local_view& here); // true: a member has had a new one

  resource_name name_;
  bool is_established_ = false;
  bool is_first_ = true;                          // this daemon has not yet known a state
  std::map<resource_name, std::uint64_t> served_; // while it is active: the active members, with their activations
};

} // namespace troupe::address
