// What one fence device is at, as a pure core: one call of its agent at a time. Power switches allow few sessions at
// once, often one. Only an `off` that takes long has a status beside it (agents/fence/attempt.hpp).
//
// Jobs come from the node's duties (duties.hpp): off, still off, or on for one target, each with the device's retries
// and budget (agents/fence/attempt.hpp). Each ends in exactly one job_over, also one that was withdrawn, and one that has
// waited for as long as its budget, because the device was busy. Jobs run in order of arrival, with two exceptions. A
// power-on gives way to every job that a failover waits for. A reading that has fallen silent gives way to all others.
// An interrupted job is repeated afterwards.
//
// What the agent says of itself is read once, before the first call that needs it: how it calls its target, how long it
// takes, and whether it switches power at all. One that does not is never called, neither to switch off nor on: its
// "off" would be taken for a death (agents/fence/proof.hpp). An agent without a description is told the usual names,
// and known by its own: it may still switch. One that has no time to answer may be anything; the job fails.
//
// A device that is configured to shut nodes out of a storage takes the jobs of shut_outs.hpp and admission.hpp instead.
//
// A broken device should be known before it is needed, so the agent's `monitor` runs at startup and then every
// check_every. A shorter interval gains little, and every node logs in to every device at each check. A failed check is
// repeated after check_again, doubling up to longest_check_again. A job cancels a running check. SBD is checked every
// check_sbd_every: that needs no login, and proofs depend on it (obedience.hpp).
//
// A check also reads the targets' plugs (plug_health.hpp), and a real power-off counts as a check of its target. The
// device as a whole is unusable if `monitor` fails, or if every target fails.
#pragma once

#include "actors/fencing/plug_health.hpp"
#include "agents/fence/attempt.hpp"
#include "messages/config/config.hpp"

#include <deque>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace troupe::fencing {

inline constexpr duration check_every = std::chrono::hours{1};
inline constexpr duration check_again = std::chrono::seconds{10};
inline constexpr duration longest_check_again = std::chrono::minutes{1};
inline constexpr duration check_sbd_every = std::chrono::minutes{1};
// For this long after a failed `off`, the device may still be unreachable.
inline constexpr duration off_failure_counts_for = std::chrono::minutes{1};
// Between TERM and KILL. Short: an `off` that lives on may still shoot, and the gate counts from its `timeout` [K7].
inline constexpr duration call_grace = std::chrono::milliseconds{200};
// A reading is silent after so many times the duration of the last answer. The minimum allows for a loaded host.
inline constexpr int answer_wait_factor = 4;
inline constexpr duration least_answer_wait = std::chrono::seconds{4};
inline constexpr duration unknown_answer_wait = std::chrono::seconds{10}; // the device has never answered this daemon
inline constexpr std::size_t max_jobs = 2 * config::max_nodes;  // waiting: one off and one on a target

using agents::fence::aim;

struct job {
  log_index attempt{}; // of the cluster's log
  aim what = aim::off;
  node_name target{};
  bool storage = false; // it is meant for a device that shuts nodes out; no other does it, and that one does no other
  std::optional<duration> budget{}; // for retries, if it must be shorter than the device's
  bool read_first = false;          // these two: see agents::fence::attempt::rules
  duration rejoin_wait{};
  bool yields = false;     // no failover waits for it, so other jobs interrupt it
  bool survey = false;     // a reading of level_survey.hpp: job_silent reports a missing answer
  bool for_off = false;    // an attempt needs this reading, so its failure counts as that of an `off`
  bool single_try = false; // another route is tried before this one is retried
  agents::fence::power just_read = agents::fence::power::unknown; // see agents::fence::attempt::rules
  bool operator==(const job&) const = default;
};
struct job_over {
  job what{};
  bool reached = false;
  bool called = false; // the agent was told to do something
  std::string note{};  // why it was not reached
  bool proves = true;  // false: the agent switches no power, and was not called
  duration off_took{}; // from the call that did it until the power was read as off
  bool opposite_state = false; // the device works, and reports the opposite of the state to confirm
  bool was_off = false;        // with `read_first`: the plug was off before
  duration usual_reading{};    // of a survey: how long the device needed for it before; 0: unknown
  bool only_read = false;      // an `off` job has ended before its first `off` call
  bool operator==(const job_over&) const = default;
};

struct job_error { // the first failed call of an `off` that goes on
  job what{};
  std::string note{};
};
struct job_silent { // a reading takes much longer than usual, and goes on
  job what{};
  std::string note{};
};
struct plug_checked { // a check has read the plugs of a target that was online meanwhile
  node_name target{};
  std::uint64_t identity = 0; // see cluster::plug_identity
  bool off = false;           // all of them; else at least one is on
  bool confirmed = false;     // by a test, or the previous reading was also off
};

struct device_test { // the result of `troupe device test` on this node
  std::uint64_t number = 0; // it answers the requests up to this one
  std::string trouble{}, weakness{}; // from `monitor`
  std::map<node_name, std::vector<plug_reading>> readings{};
  plug_faults faults{}; // that remain after it
};

bool has_power_plugs(const config::fence_device& d);

struct device_status { // for people
  config::fence_device device;
  std::optional<job> at; // unset: idle
  instant since{};       // at it
  std::size_t waiting = 0;
  std::optional<bool> good; // by the last check or power-off; unset: not yet known
  std::string trouble;      // why it is not good
  instant checked{};
  std::optional<job_over> last;
  std::uint64_t tests_requested = 0;
  device_test last_test{};
};

class device_work {
public:
  // --- outputs ---
  struct start_call { // then answered()
    std::uint64_t number = 0;
    // Within the device's slice. It names what is done, and is used once: what an earlier actor of this device, or an
    // earlier life of the daemon, left at work is ended before this one begins.
    std::string scope;
    agents::command what;
  };
  struct end_call { // its answer comes all the same
    std::string scope;
  };
  struct health { // at first, and when it has changed
    bool good = false;
    std::string trouble;
    std::string weakness{}; // of a good one: disks of SBD that it does without
    plug_faults plugs{};    // of a good one
    bool operator==(const health&) const = default;
  };
  using output = std::variant<start_call, end_call, job_over, health, job_error, job_silent, plug_checked>;
  using outputs = std::vector<output>;

  // The first check is made at `first_check` or soon after: not all nodes at once.
  device_work(config::fence_device device, agents::fence::installation where, instant first_check, node_name self = {});

  outputs take(instant now, const job& j);
  outputs withdraw(instant now, log_index attempt); // nobody waits for its jobs any more
  // The same name; counts from the next job or check on. `check` as for the first.
  outputs configure(instant now, config::fence_device device, instant check);
  outputs test(instant now);   // a check of every plug, as soon as no job waits
  outputs set_online(instant now, const node_name& target, bool online, instant check_by);
  outputs read_again(const node_name& target, instant by); // its plug is in doubt
  outputs blame_plug(instant now, const node_name& target); // it runs, although its plug was read as off
  outputs retire(instant now); // it was removed: over when done()
  outputs answered(instant now, std::uint64_t number, const agents::outcome& how);
  outputs tick(instant now); // at next_deadline(), or at any time

  [[nodiscard]] std::optional<instant> next_deadline() const;
  [[nodiscard]] bool done() const { return retired_ && std::holds_alternative<idle>(now_); }
  [[nodiscard]] device_status status() const;
  // The scope of the call under way, if that may take a node's power.
  [[nodiscard]] std::optional<std::string> shot_under_way() const;

private:
  struct idle {};
  struct checking {
    bool gives_way = false;
    node_name target{}; // whose power state is being read, after `monitor` has passed
    std::uint64_t test = 0; // the request that it answers; 0: a periodic check
    std::vector<node_name> unread{};
    std::map<node_name, std::vector<plug_reading>> readings{};
    std::string weakness{};
    bool stayed_online = false; // `target`, since its reading began
  };
  struct working {
    job what;
    std::optional<agents::fence::attempt> core; // unset: the agent is being asked how it calls a target
    bool withdrawn = false;
    std::optional<instant> off_since{}; // the last try
    bool error_reported = false;
    duration usual_reading{};
    bool silent = false;
    bool repeat = false; // it was interrupted, and returns to the queue
    bool was_readable = false; // by its last `status` call
  };
  struct call {
    std::uint64_t number = 0;
    agents::fence::action what{};
    std::uint64_t of_core = 0; // the number that the attempt's core gave it
    duration timeout{};
    std::string stem{}, scope{};
    std::size_t tried = 0; // candidates that are not there
    std::string missing{};
    std::size_t plug = 0; // of the target's
    instant since{};
  };
  struct waiting {
    job what;
    instant since{};
    bool silent = false;
  };

  void enqueue(waiting w);
  void cancel_power_ons(instant now, const node_name& target, outputs& out);
  void preempt(instant now, outputs& out);
  void interrupt(instant now, bool repeat, outputs& out);
  [[nodiscard]] duration usual_reading(const node_name& target) const;
  [[nodiscard]] duration answer_wait(const node_name& target) const;
  [[nodiscard]] std::optional<instant> silent_from() const;
  void notice_silence(instant now, outputs& out);
  void report_silence(const job& reading, outputs& out) const;
  std::vector<waiting> take_readings_of(const node_name& target); // out of the queue
  void share_silence(const node_name& target, outputs& out);
  void share_answer(job_over how, outputs& out);
  void go_on(instant now, outputs& out);
  void begin_job(instant now, outputs& out);
  void check(instant now, outputs& out);
  [[nodiscard]] const agents::metadata* description() const { return described_ ? &*described_ : nullptr; }
  void give_way(outputs& out);
  void expire(instant now, outputs& out);
  void start(instant now, call c, outputs& out);
  void launch(instant now, std::optional<call>& which, outputs& out);
  void conclude(instant now, std::optional<call>& which, const agents::outcome& how, outputs& out);
  void described(instant now, const agents::outcome& how, outputs& out);
  void checked(instant now, std::string trouble, outputs& out);
  void carry(instant now, const std::vector<agents::fence::attempt::output>& said, outputs& out);
  void end_job(instant now, bool reached, bool called, std::string note, outputs& out, bool proves = true);
  void end_job(instant now, job_over how, outputs& out);
  void check_answered(instant now, const call& over, const agents::outcome& how, outputs& out);
  void report_reading(const checking& running, outputs& out) const;
  void learn_health(instant now, const job_over& how, outputs& out);
  void update_health(instant now, std::string weakness, outputs& out);
  void follow_targets();
  [[nodiscard]] std::vector<node_name> targets_to_read(instant now) const;

  config::fence_device device_;
  std::optional<std::pair<config::fence_device, instant>> next_; // and when to check it
  agents::fence::installation where_;
  std::size_t found_at_ = 0;                  // among the candidates, the one that was there
  std::optional<agents::metadata> described_; // unset: not yet known, or it has no description

  std::variant<idle, checking, working> now_;
  instant since_{};
  std::optional<instant> next_from_; // nothing begins before the next tick, which is due then
  std::optional<call> call_;   // under way
  std::optional<call> beside_; // a status beside an `off`
  duration patience_{};        // of the next `off`, as the last ones have shown
  std::optional<duration> usual_status_; // how long the last answer to `status` took
  std::uint64_t calls_ = 0;
  std::deque<waiting> queue_;
  bool retired_ = false;

  instant check_at_;
  duration check_pause_ = check_again; // after the next failed check
  node_name self_;
  plug_health plugs_;
  std::uint64_t tests_requested_ = 0;
  device_test last_test_;
  std::optional<bool> good_;
  std::string monitor_trouble_;
  health reported_;
  instant checked_{};
  std::optional<job_over> last_;
  std::optional<instant> off_failed_at_; // unset: a later job has succeeded
};

} // namespace troupe::fencing
