// The proofs by which one half of the voters may go on alone (consensus/tie.hpp), as a pure core.
//
// There is no leader, so there are no attempts in the log: who is to be proved dead is the replica's word, by rounds.
// For each of them, first its power is only read, at all levels at once (level_survey.hpp). Then the levels take their
// turn in the order of routes.hpp:
//
//   off at every device of the level  ->  proof
//   else, when its silence has lasted long enough (shoot_from)  ->  off, off once more if there are several  ->  proof
//
// When the link between two living halves is cut, both come here. Who shoots first follows from what runs where
// (precedence.hpp); the other one waits for as long as an `off` may take there (slowest_off.hpp). So one of them is
// dead before the other would shoot.
//
// Each `off` starts at the beginning of a turn of this half (turn_schedule.hpp). A half that is not ready by then, or
// whose device has failed, waits for its next turn. Readings need no turn. A device that cannot read the power gets no
// `off`: the call could hang, and succeed during the other half's turn.
//
// An `off` also needs a sync of the journal that has just completed. An idle node may not know that its disk hangs, and
// could not write its own election.
//
// Of several nobody is switched off before the power of each could be read, or an operator has vouched for it. Else
// this half could not go on, and would only take from the other one the chance to.
//
// A round that ends, because it was won or because a voter of the other half was heard, ends its calls. What may have
// gone off by them is switched on again, unless the next round wants it dead as well. The attempt in the log that
// follows a round that was won is told which boot was off, and asks nobody a second time. Of an `off` that has proved
// nothing the log is told, for as long as it may still land (command::late_power_off).
//
// After all levels have failed there is a pause. Resources keep running, because the other half cannot start them
// without fencing this one. Those that it can start otherwise stop when fencing has failed for `serves_for`
// (messages/config/even_split.hpp). So a primary on the other half may go on accepting writes. Once it has done that
// for long, only an operator's request powers it off.
#pragma once

#include "actors/fencing/duties.hpp"
#include "actors/fencing/routes.hpp"
#include "actors/fencing/turn_schedule.hpp"
#include "messages/consensus.hpp"

#include <set>

namespace troupe::fencing {

inline constexpr duration off_at_least = std::chrono::seconds{3};      // that a turn lasts
inline constexpr duration read_again = std::chrono::seconds{5};        // while others have their turn
inline constexpr duration first_split_pause = std::chrono::seconds{2}; // after every level has failed; doubles
inline constexpr duration longest_split_pause = std::chrono::seconds{15};
inline constexpr duration serves_without_proof = std::chrono::minutes{5};
inline constexpr duration sync_counts_for = std::chrono::seconds{2};
inline constexpr duration sync_margin = std::chrono::milliseconds{500}; // a sync should end that long before the turn
inline constexpr duration least_between_words = std::chrono::milliseconds{500}; // that an `off` may still land

class split_duties {
public:
  struct wanted {
    node_name target{};
    log_index boot{};                            // by the state
    std::vector<config::fence_device> devices{}; // that have it among their targets
    std::set<device_name> distrusted{};          // their plug for it is known to be wrong
    std::set<std::uint32_t> failing_levels{};    // see is_known_to_fail()
    bool holds_primary = false;                  // and no operator has asked for its fencing
  };
  struct round {
    std::uint64_t number = 0; // 0: nothing is sought
    std::vector<wanted> targets{};
    instant shoot_from{};                // before, power is only read
    int turn = 0;                        // so many come before ours
    duration turn_lasts{};               // at least
    bool only_reads = false;             // nothing is switched off, however long the silence lasts
    duration late_margin{};              // for so long after its call an `off` may land
    std::optional<instant> turns_from{}; // the same moment for both halves; unset: unknown, shoot_from is used
    bool first_by_name = true;
    bool retries_out_of_turn = false; // a plant
    bool starts_late = false;         // the other half may be retrying already
    slot_number chosen{};             // see consensus::even_split
    duration fallback{};              // see turn_schedule
    duration serves_for{};            // after every level has failed
    duration idles_for{};             // a plant
    bool is_measured = true;          // `turn_lasts` includes a usual reading
    bool needs_sync = false;          // before each `off`
  };

  // --- outputs ---
  struct proved { // to the replica
    std::uint64_t round = 0;
    node_name target;
    bool powered_off_here = false; // it had power, and this node sent an `off`
    std::uint32_t level = 0;
    bool operator==(const proved&) const = default;
  };
  struct failed { // every level has failed for the first time; to the replica
    std::uint64_t round = 0;
  };
  struct gave_up { // every level has failed, `serves_for` ago; to the replica
    std::uint64_t round = 0;
    bool operator==(const gave_up&) const = default;
  };
  struct may_land { // an `off` for one who is not wanted dead any more; into the log
    node_name target;
    bool operator==(const may_land&) const = default;
  };
  struct sync_journal {}; // to the replica; then synced()
  using output =
      std::variant<duties::order, duties::withdraw, duties::remark, proved, failed, gave_up, may_land, sync_journal>;
  using outputs = std::vector<output>;

  outputs begin(instant now, round r);                                       // ends the one before
  outputs over(instant now, const device_name& device, const job_over& how); // of jobs that are ours
  outputs fell_silent(instant now, const device_name& device, const job_silent& silent);
  outputs synced(instant now);
  outputs tick(instant now); // at next_deadline(), or at any time
  [[nodiscard]] std::optional<instant> next_deadline() const;
  // A host has answered: the daemon is away, the machine is not. Nothing is switched off before.
  void spare_until(const node_name& target, instant until);
  void vouched_for(const node_name& target); // by an operator, in this round
  // This node cannot serve. For the rest of the round it comes after the other half. False: it did so already.
  bool give_up_turn();
  // The target has answered after its proof. That fencing level is not used again in this outage.
  void refute(const node_name& target);

  [[nodiscard]] static bool is_ours(const job& j) { return j.attempt >= first_job; }
  [[nodiscard]] std::optional<log_index> boot_of(const node_name& target) const; // of the present round
  // Why devices have failed in it: there is no log to tell that.
  [[nodiscard]] const std::map<device_name, std::string>& failures() const { return failures_; }
  // For whom the round has neither a proof nor a word; first those whose power could not be read.
  [[nodiscard]] std::vector<node_name> unproved() const;
  // For people: a sentence for each target that is not switched off yet.
  [[nodiscard]] std::vector<std::string> waits(instant now) const;

private:
  static constexpr log_index first_job{std::uint64_t{1} << 62}; // beyond every attempt of the log

  enum class phase : std::uint8_t { reading, waiting, off, confirming, proved, pausing, ended };
  struct part {
    bool outstanding = false;
    bool reached = false;
    bool proves = true;
    std::string note{};
    bool powered_on = false; // the device works, and reports the target as on
  };
  struct work {
    wanted what;
    log_index job{};
    std::uint32_t level = 0;
    phase at = phase::reading;
    std::map<device_name, part> parts{}; // of this level
    instant since{};                     // this phase
    duration reading{};                  // how long it took, at most on this level
    instant spared_until{};
    instant ready_at{}; // when it was last checked whether the `off` may start
    instant again_at{}; // its power is read
    duration pause{};
    bool shoots = false;   // its last order was `off`
    bool readable = false; // its power, at the last try on this level
    bool vouched = false;
    bool was_unreadable = false;         // when every level had failed
    std::optional<instant> held_until{}; // see wait_out_other_half()
    std::set<route> tried{};             // since the last pause
    level_survey survey{};
    duration usual_reading{};
    bool read_early = false; // a reading of this phase predates it
  };
  struct shot { // that has proved nothing
    duration margin{};
    instant ended{};                  // its last call
    std::optional<instant> tell_at{}; // again
  };

  struct journal_sync { // the last one, of any round
    instant began{};
    std::optional<instant> ended{};
  };

  void take_level(instant now, work& w, outputs& out);
  void pause(instant now, work& w, bool was_readable, outputs& out);
  void give_up_if_due(instant now, outputs& out);
  void read_power(instant now, work& w, outputs& out);
  void take_readings(instant now, work& w, outputs& out);
  [[nodiscard]] std::optional<instant> falls_back_at(const work& w) const;
  [[nodiscard]] work* work_on(const node_name& target);
  [[nodiscard]] static bool has_several_levels(const work& w);
  static void record(part& p, const job_over& how);
  void order_all(instant now, work& w, aim what, phase at, outputs& out);
  void all_over(instant now, work& w, outputs& out);
  void wait_for_turn(instant now, work& w, outputs& out);
  void shoot(instant now, work& w, outputs& out);
  void wait_out_other_half(instant now, work& w) const;
  void drop_distrusted_levels(wanted& w);
  void restore(outputs& out);
  void tell_of_shots(instant now, outputs& out);
  [[nodiscard]] turn_schedule schedule() const;
  [[nodiscard]] bool takes_turns(const work& w) const;
  [[nodiscard]] std::optional<duration> retry_budget(instant now, const work& w) const;
  [[nodiscard]] bool is_retry() const { return round_.starts_late || missed_turn_ || !failures_.empty(); }
  void note_readiness(instant now, work& w);
  [[nodiscard]] instant first_turn(const work& w) const;
  [[nodiscard]] instant first_window_end(const work& w) const;
  [[nodiscard]] instant may_shoot(const work& w) const;
  [[nodiscard]] bool has_synced(instant at) const;
  [[nodiscard]] instant next_step(const work& w, instant off_at) const;
  [[nodiscard]] bool spares_primary(instant now, const work& w) const;
  [[nodiscard]] const work* unread_beside(const work& w) const; // null: none
  [[nodiscard]] std::string wait_text(instant now, const work& w) const;
  static bool busy(const work& w);

  round round_;
  std::optional<journal_sync> sync_;
  std::uint64_t jobs_ = 0;
  std::vector<work> works_;    // of the round
  std::vector<work> old_ones_; // of rounds before, until their calls are over; and what comes on again
  std::map<node_name, std::set<device_name>> gone_off_; // perhaps, and is to come on again
  std::map<node_name, shot> shots_;
  std::map<device_name, std::string> failures_;
  std::optional<instant> failed_at_; // when every level had failed for the first time
  bool missed_turn_ = false;
  bool given_up_ = false;
  std::map<node_name, std::set<device_name>> refuted_;
  slot_number refuted_at_; // round::chosen
};

} // namespace troupe::fencing
