// When this node's watchdog is armed, and when it is fed, as a pure core.
//
// It is armed as long as the node holds something that accepts 'watchdog', and its food is the log: the node has a
// lease written there (command::lease), and feeds only when that has come back within `lease-fresh`. Whoever is cut off
// feeds no more. It stops what it holds, and lets go of the watchdog; what it cannot stop in time dies with the
// machine.
//
// The others count from the stamp of the last lease in the log. The lease was requested before that stamp, so the last
// feeding is at most lease-fresh after it. A daemon that dies just before the timeout closes the device, and Linux
// feeds it at that close. So lease-lasts allows for the timeout twice.
//
//   requested --(lease-fresh)-- fed --(timeout)-- closed --(timeout)-- reset      by this node's clock
//      |--- stamp in the log ------------------- lease-lasts ------------- free    by cluster time
//
// While a covered resource may run, the guard neither disarms nor feeds by timer until the log has confirmed that the
// lease is withdrawn. It feeds by timer if the device cannot be stopped, or if there is no quorum without this node:
// then nobody could use the proof, and a reset would only take down the survivor.
//
// Arming feeds as well. So it is done in a new session only, with which the lease of the one before has ended, or when
// this node has let go of it: then no lease answers for what is held now (rules_leases.cpp).
//
// Another `tolerate` counts for the device when it is armed next. Until then it is fed as often as before.
//
// Rejected: feeding as long as a leader is heard. Its ticks may still come when nobody hears this node any more.
#pragma once

#include "actors/cluster/changes.hpp"
#include "conf/timers.hpp"

#include <set>

namespace troupe::watchdog {

inline constexpr duration arm_again = std::chrono::seconds{30}; // after the device has refused

inline constexpr std::chrono::seconds max_timeout = std::chrono::minutes{25}; // of the device
static_assert(2 * max_timeout + 2 * conf::max_tolerate <= command::max_lease);

struct planted_bugs { // for the simulator; all false in trouped
  bool ignores_close = false;
  bool ignores_nowayout = false;
  bool keeps_lease = false;
  bool ignores_migration = false;
  bool ignores_voters = false;
};

class guard {
public:
  // --- outputs ---
  struct arm { // then armed()
    std::chrono::seconds timeout{};
    bool operator==(const arm&) const = default;
  };
  struct feed {
    bool operator==(const feed&) const = default;
  };
  struct disarm { // on failure, then cannot_disarm()
    bool operator==(const disarm&) const = default;
  };
  struct renew { // into the log; then renewed()
    command::lease what;
    bool operator==(const renew&) const = default;
  };
  struct look { // what has this node stopped by itself? Then stopped()
    bool operator==(const look&) const = default;
  };
  using output = std::variant<arm, feed, disarm, renew, look>;
  using outputs = std::vector<output>;

  explicit guard(node_name self, planted_bugs bugs = {})
    : self_(std::move(self))
    , bugs_(bugs) {}

  outputs whole(instant now, const cluster::state& s);
  outputs changed(instant now, const cluster::delta& d);
  outputs session_is(instant now, session_id session);
  outputs armed(instant now, std::optional<std::chrono::seconds> timeout); // nullopt: it could not be
  outputs renewed(instant now, bool taken);
  using instance = std::pair<resource_name, std::uint32_t>;
  outputs stopped(instant now, const std::set<instance>& by_itself);
  void cannot_disarm(instant now);
  outputs let_go();                    // nothing runs here, or the log has ended the lease
  outputs let_go_if_unleased();        // the daemon exits without telling the cluster
  outputs withdraw_lease(instant now); // the daemon will exit and leave resources running; disarms when confirmed
  outputs tick(instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const;

  [[nodiscard]] bool is_armed() const { return device_ == device::armed; }
  [[nodiscard]] bool has_requested_lease() const { return lease_ == lease::active; }

private:
  enum class device : std::uint8_t { unknown, idle, arming, armed, unstoppable };
  // In this session. `active` begins with the request, `withdrawn` only with the confirmation.
  enum class lease : std::uint8_t { none, active, withdrawn };

  void row(const cluster::row_change<cluster::holder_key>& c);
  void row(const cluster::row_change<cluster::definition_key>& c);
  void row(const cluster::row_change<cluster::member_key>& c);
  void row(const cluster::row_change<cluster::configuration_key>& c);
  void row(const cluster::row_change<cluster::charter_key>& c);

  [[nodiscard]] std::set<instance> held() const; // of what accepts 'watchdog'
  [[nodiscard]] bool follows() const { return session_.value != 0 && seen_.value != 0; }
  [[nodiscard]] bool wants_armed() const;
  [[nodiscard]] bool wants_lease() const { return !leaving_ && !needed_for_quorum_; }
  [[nodiscard]] bool has_to_renew() const { return wants_lease() || lease_ != lease::withdrawn; }
  [[nodiscard]] bool feeds_by_timer() const;
  [[nodiscard]] std::chrono::milliseconds lease_time() const;
  [[nodiscard]] std::optional<instant> lease_deadline() const;
  outputs consider(instant now);
  void keep_lease(instant now, outputs& out);

  node_name self_;
  planted_bugs bugs_;
  // of the state
  std::map<cluster::holder_key, log_index> holders_; // with their definitions
  std::set<cluster::definition_key> accepting_;
  std::set<cluster::holder_key> incoming_; // migration targets, until the resource is known to run or to be stopped
  bool needed_for_quorum_ = false;
  log_index boot_{}, seen_{};
  conf::timers timers_{};

  session_id session_{};
  device device_ = device::unknown;
  lease lease_ = lease::none;
  bool withdrawing_ = false; // the request under way is a withdrawal of this session
  bool leaving_ = false;
  bool gone_ = false; // until the next session: what was held is stopped, whatever the state still says
  std::chrono::seconds timeout_{};
  instant arm_at_{}, renew_at_{}, look_at_{}, feed_at_{};
  std::optional<instant> asked_{}; // a lease is on its way since
  instant last_asked_{};
  duration fresh_{};  // as it was when that lease was asked for: it says how long it lasts
  duration pace_{};   // as it was when the device was armed: so often that must be fed
  bool news_ = false; // since the last lease was asked for
};

} // namespace troupe::watchdog
