// One aim at one target of one fence device, as a pure core.
//
//   off          off, read back: reached when status says off; else after retry_pause again, `retries` times
//   confirm_off  status: reached when it still says off; not when it says on, that is no trouble of the device
//   on           on: reached when the agent says so
//   confirm_on   status: reached when it says on
// A target may have several plugs, one for each of its power supplies: each is called for, and "off" means all of them.
//
// What `off` itself answers proves nothing, either way: one that says "done" may have switched the wrong plug, one that
// timed out may have landed. Only what is read back counts. The agents' own `reboot` is not used: nothing could be read
// back between its halves. `on` is an aim of its own, because a node that hangs on two devices (two power supplies)
// must be off on both before either is switched on again.
//
// An `off` that takes long is not ended and begun anew: a management server that needs 90 s for it would never come to
// an end. Shortly before its time is over, status is asked beside it. If that says on, the device is at it, and the
// `off` may go on for as long again. If there is no answer, which is what a dead device gives, it is ended in time; so
// the next device has its turn. Where it was ended and the power is still on, the attempt is over, because another
// device may be quicker; the next one gives its `off` twice the time (patience()).
//
// A device that has failed may be behind the same broken link as its target. When that link returns, an `off` would hit
// a node that is about to rejoin. So with `rejoin_wait`, a silent device is asked only for the status, and the next `off`
// follows that long after its answer.
//
// No try is begun after `budget`. One that has begun by then has its time, and is read back: so an attempt ends by
// itself, and longest_attempt() says when at the latest.
//
// Whoever carries it makes the calls (each in a scope of its own) and gives back what they said, by number; other
// answers are ignored.
#pragma once

#include "agents/fence/protocol.hpp"

#include <optional>
#include <variant>

namespace troupe::agents::fence {

inline constexpr duration retry_pause = std::chrono::seconds{1};
inline constexpr duration quick_look = std::chrono::seconds{20}; // a status beside an `off`, and after one we ended
inline constexpr duration look_again = std::chrono::seconds{10}; // the next one beside it
inline constexpr duration wound_up = std::chrono::seconds{5};    // an `off` whose target is off already ends by then
inline constexpr duration longest_off = std::chrono::minutes{5}; // whatever a device says, unless `timeout` is more

inline constexpr std::string_view reads_as_off = "the device reports the node as off"; // why confirm_on was not reached
inline constexpr std::string_view reads_as_on = "the node is powered on again";        // and confirm_off, though the device works

// How long one at this target can take, grace aside, as far as the configuration tells. It needs no agent: who waits
// for an attempt may have none.
duration longest_attempt(const config::fence_device& d, const node_name& target);

enum class aim : std::uint8_t { off, confirm_off, on, confirm_on };
std::string_view name_of(aim a);

class attempt {
public:
  struct rules {
    aim what = aim::off;
    std::uint32_t retries = 2; // after the first time
    duration timeout{};        // of one call
    duration budget{};         // in which calls begin
    duration delay{};          // that the agent lets pass before it switches off; counts neither as call nor as budget
    std::size_t plugs = 1;     // at least one
    duration patience{};       // of the first `off`, if that is more than `timeout`
    duration gate{}; // what the cluster knows a call to take, if the agent has more: an `off` that nobody waits for [K7]
    bool read_first = false; // before the first `off`
    duration rejoin_wait{};  // set if the attempt is withdrawn when the target rejoins
    power just_read = power::unknown; // by the caller; it replaces the reading of `read_first`
  };
  // --- outputs ---
  struct make_call { // with this time-out; then answered()
    std::uint64_t number = 0;
    action what = action::off;
    std::size_t plug = 0; // which of them
    duration timeout{};
    bool operator==(const make_call&) const = default;
  };
  struct end_call { // its answer comes all the same
    std::uint64_t number = 0;
    bool operator==(const end_call&) const = default;
  };
  struct over { // the last output
    bool reached = false;
    std::string note; // why it was not reached
    bool opposite_state = false; // the device works, and reports the opposite of the state to confirm
    bool operator==(const over&) const = default;
  };
  using output = std::variant<make_call, end_call, over>;

  explicit attempt(const rules& r);

  [[nodiscard]] std::vector<output> begin(instant now);
  [[nodiscard]] std::vector<output> answered(instant now, std::uint64_t number, const outcome& how);
  [[nodiscard]] std::vector<output> tick(instant now); // at due(), or at any time
  // Nobody waits for it any more: no further call. One that is under way is let end, within `timeout` of its begin,
  // because a power switch that is interrupted leaves nobody knows what; what it reads still counts.
  [[nodiscard]] std::vector<output> cancel();
  [[nodiscard]] std::optional<instant> due() const;
  [[nodiscard]] duration patience() const { return patience_; } // of the next `off`
  [[nodiscard]] bool was_off() const { return was_off_; }     // every plug, before the first `off`
  [[nodiscard]] const std::string& first_error() const { return first_error_; } // empty: no call has failed

private:
  struct calling {
    std::uint64_t number = 0;
    action what = action::off;
    std::size_t plug = 0;
    // of an `off`:
    instant in_time{};             // it is ended then if nobody waits for it; the kernel's gate counts on that [K7]
    instant until{};               // it is ended then, as far as is known by now
    instant longest{};             // it is ended then
    std::optional<instant> look{}; // when status is asked beside it
    std::uint64_t looking = 0;     // the number of that call; 0: none
    bool ended_by_us = false;
    bool has_ended = false; // and the look goes on
  };
  struct pausing {
    instant until{};
  };
  struct ended {};

  [[nodiscard]] std::vector<output> next_call(instant now, action what, std::size_t plug = 0);
  [[nodiscard]] std::vector<output> tend(instant now, calling& off);
  [[nodiscard]] std::vector<output> looked(instant now, calling& off, const outcome& how);
  [[nodiscard]] std::vector<output> off_ended(instant now, const calling& off, const outcome& how);
  [[nodiscard]] std::vector<output> after_off(instant now, std::size_t plug);
  [[nodiscard]] std::vector<output> read_back(instant now, std::size_t plug, const outcome& how);
  [[nodiscard]] std::vector<output> read_before_off(instant now, std::size_t plug, const outcome& how);
  [[nodiscard]] std::vector<output> off_after_reading(instant now, power is);
  [[nodiscard]] std::vector<output> next_try(instant now);
  [[nodiscard]] std::vector<output> again(instant now, std::string why, duration pause = retry_pause);
  [[nodiscard]] std::vector<output> end(bool reached, std::string note, bool opposite_state = false);

  rules rules_;
  std::variant<ended, calling, pausing> now_;
  instant ends_{};
  duration patience_{};
  std::uint64_t calls_ = 0;
  std::uint32_t failures_ = 0;
  std::string off_said_;   // why an off of this try failed, for a reason that helps
  bool too_short_ = false; // one of this try was ended by its time
  bool cancelled_ = false;
  bool must_read_ = false; // before the next `off`
  bool was_off_ = false;
  std::string first_error_;
};

} // namespace troupe::agents::fence
