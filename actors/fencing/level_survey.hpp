// Reads the power state of one target at all fencing levels at once, so that a dead device costs one short wait and
// gets no `off`. Pure. Attempts in the log and even splits both use it.
//
// A reading that has fallen silent counts as failed, but its call goes on. If the device is only slow, it answers in
// the end, and the next reading gets more time (device_work.hpp).
#pragma once

#include "actors/fencing/orders.hpp"

#include <map>

namespace troupe::fencing {

class level_survey {
public:
  struct result {
    device_name device;
    job_over how;
    bool early = false; // it was read before its level's turn, so it only shows that the device answers
  };

  // The level of `device` has its turn. take_results() returns its result exactly once.
  std::optional<orders::order> await(const device_name& device, job reading);
  // Of another level. Each device is read ahead only once.
  std::optional<orders::order> read_ahead(const device_name& device, job reading);
  // Unless the last reading is still running.
  std::optional<orders::order> read_again(const device_name& device, job reading);

  void over(const device_name& device, const job_over& how);
  void fell_silent(const device_name& device, const job_silent& silent);
  void stop_waiting(const std::string& note); // the awaited readings count as silent
  std::vector<result> take_results();
  [[nodiscard]] bool has_answer(const device_name& device) const;
  [[nodiscard]] bool reads_off(const device_name& device) const;

  void forget_answers();                                           // an `off` or a pause follows, which outdates them
  [[nodiscard]] std::vector<orders::withdraw> withdrawals() const; // of the calls in progress

private:
  struct reading {
    std::optional<job> running{};
    std::optional<job_over> outcome{}; // while `running`: the failure that stands for its silence
    bool awaited = false;
    bool early = false;
  };
  static orders::order start(const device_name& device, reading& r, job what);

  std::map<device_name, reading> readings_;
};

// The device has reported the power as on or as off.
inline bool has_answered(const job_over& how) {
  return how.reached || how.opposite_state;
}

} // namespace troupe::fencing
