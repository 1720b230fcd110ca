// Which operations of this node may begin. Pure.
//
// There are two limits. `slots` protects the processors, so it counts only operations that use one: an operation that
// is found asleep gives its slot up, and runs on. `hard_limit` counts all operations, and bounds their memory.
//
// Recovery goes first, then other actions, notifications, probes of resources that are to run, other probes, and
// monitors. Within each of these, the highest priority goes first, then the first to ask. To prevent starvation:
// - Operations other than actions leave room for actions, under both limits.
// - A quarter of the slots goes to monitors before any probe.
// - One recovery, one notification and one monitor may each run while all slots are taken.
#pragma once

#include "actors/resource/limits.hpp"
#include "actors/resource/turns.hpp"
#include "actors/resource/wanted.hpp"

#include <array>
#include <map>
#include <set>

namespace troupe::resource {

inline constexpr duration sample_interval = std::chrono::milliseconds{20};
inline constexpr unsigned samples_until_asleep = 2; // in a row
// An action has the processors for this long before one with a lower priority begins.
inline constexpr duration head_start = std::chrono::milliseconds{50};

class turnstile {
public:
  explicit turnstile(std::size_t slots = least_operations);
  void set_hard_limit(std::size_t operations);

  // A second request moves the instance up, and never down.
  void ask(const instance& who, claim what, std::int32_t priority, instant now);
  void give_back(const instance& who);
  void forget(const instance& who); // it is gone: neither waits nor has a turn

  struct turn {
    instance who;
    urgency how{};
    bool operator==(const turn&) const = default;
  };
  // Who may begin now; each has a turn until it gives it back. Without contact to a leader, no action begins.
  std::vector<turn> next(bool acts_may, instant now);

  // The holders of slots to examine now, because others wait for a slot. If there are any, call sampled().
  std::vector<instance> begin_sample(instant now);
  void sampled(const std::set<instance>& busy);
  [[nodiscard]] std::optional<instant> next_deadline() const;

  [[nodiscard]] bool acts_wait() const { return waiting_acts_ > 0; }
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
  [[nodiscard]] std::size_t under_way() const { return given_.size(); }
  // Who has been waiting for the turn of a monitor since `asked_by` or earlier.
  [[nodiscard]] std::vector<instance> monitors_waiting_since(instant asked_by) const;

private:
  enum class lane : std::uint8_t { recovery, act, notice, awaited, probe, monitor }; // the first goes first
  static constexpr std::size_t lanes = 6;
  struct ticket {
    lane in{};
    std::int64_t rank = 0; // the negated priority
    std::uint64_t arrival = 0;
    auto operator<=>(const ticket&) const = default;
  };
  struct request {
    ticket place;
    urgency how{};
    instant since{};
  };
  struct grant {
    ticket place;
    instant since{};
    unsigned quiet_samples = 0;
    bool in_sample = false;
  };
  using counts = std::array<std::size_t, lanes>;

  static lane lane_of(claim what);
  void dequeue(const instance& who);
  [[nodiscard]] counts slots_taken() const;
  [[nodiscard]] bool has_slot(lane in) const;
  [[nodiscard]] bool is_below_hard_limit(lane in) const;
  [[nodiscard]] std::optional<instant> head_start_ends(const ticket& place, instant now) const;
  void admit(lane in, std::size_t slots_at_most, bool acts_may, instant now, std::vector<turn>& out);

  std::size_t slots_;
  std::size_t hard_limit_ = config::default_max_operations;
  std::uint64_t arrivals_ = 0;
  std::map<ticket, instance> queue_;
  std::map<instance, request> waiting_;
  std::size_t waiting_acts_ = 0;
  std::map<instance, lane> given_;
  counts given_by_lane_{};
  std::map<instance, grant> in_slots_;
  bool lacks_slot_ = false;           // as of the last next()
  std::optional<instant> held_until_; // by a head start
  bool sampling_ = false;
  instant sample_at_{};
};

} // namespace troupe::resource
