// How a node lets itself in to its storage ("unfencing"), as a pure core.
//
//   ask in the log  ->  on, all devices  ->  read back as on, all  ->  say so in the log
//
// `on` is never called without a yes to the question just before it: the kernel says no to a boot that was shut out,
// and after a yes it takes no "off" for a proof until it has heard the end (actors/cluster/fencing/storage_access.hpp).
// What this node has read of the log decides nothing: it may be old.
//
// Who is in reads that back now and then, and when the configuration changes. Disks may forget their keys.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/fencing/orders.hpp"

#include <set>

namespace troupe::fencing {

inline constexpr duration first_admission_pause = std::chrono::seconds{1}; // after a failure; doubles
inline constexpr duration longest_admission_pause = std::chrono::minutes{1};
inline constexpr duration read_access_every = std::chrono::minutes{5};

class admission {
public:
  // `asks_nobody` is a plant: it calls `on` whatever the log says.
  explicit admission(node_name self, bool asks_nobody = false)
    : self_(std::move(self))
    , asks_nobody_(asks_nobody) {}

  static bool is_ours(const job& j) { return j.storage && j.attempt == log_index{}; }

  // When the configuration, the session or this node's record has changed, an attempt on it has ended, and at
  // next_look(). `time` is cluster time.
  orders::outputs look(instant now, const cluster::state& s, stamp time, session_id session);
  orders::outputs answered(instant now, bool taken); // what became of the last `say`
  orders::outputs over(instant now, const device_name& device, const job_over& how);

  [[nodiscard]] std::optional<instant> next_look() const { return at_ == step::idle ? look_at_ : std::nullopt; }

private:
  enum class step : std::uint8_t { idle, asking, switching, reading, telling, checking };

  void order_all(step next, aim what, orders::outputs& out);
  void tell(instant now, orders::outputs& out);
  void rest(instant until);
  [[nodiscard]] orders::say report(command::storage_step step_done, std::string note) const;

  node_name self_;
  bool asks_nobody_;
  step at_ = step::idle;
  session_id session_;
  std::string fingerprint_;
  std::vector<device_name> devices_;
  std::set<device_name> outstanding_;
  std::string why_not_;   // of the present round
  bool key_gone_ = false; // though the log says that it is in
  log_index configuration_;
  instant not_before_{}, read_at_{};
  duration pause_ = first_admission_pause;
  std::optional<instant> look_at_;
};

} // namespace troupe::fencing
