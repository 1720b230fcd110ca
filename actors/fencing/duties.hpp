// Which nodes this node has to shoot, and how far it is with each, as a pure core.
//
// The work is read from the state: open fence attempts whose executor is this node in its present session. An attempt
// names a level; the devices of that level which have the target among theirs do it together, but for those whose agent
// switches no power (job_over::proves): these neither prove a death nor stand in the way of one:
//
//   read the power  ->  off and read back, all devices  ->  still off, all, if there are several
//   ->  the target is silent  ->  proof  ->  on again, where wanted
//
// The first reading (level_survey.hpp) is made only if there is another route to the target (routes.hpp), or if an
// operator fences an online node. If a device does not answer it, the attempt fails without an `off`, and the leader
// chooses the next route. The log is told that no `off` was sent, also if others have closed the attempt.
//
// A target that still answers is not off, whatever the devices say: the attempt fails, and its plugs are reported as
// wrong. A level with such a plug is not called again, unless the attempt is a test of it (cluster/fencing/plug_trust.hpp).
//
// Several devices stand for several power supplies, so all must be off at the same moment; each is read once more
// after the last has gone off, because a late `on` of somebody's earlier attempt may have come in between. One that
// fails fails the attempt. Proof and failure are said as commands and followed by the ledger; what an attempt came to
// is settled when the state shows it closed.
//
// Devices that shut a node out of a storage (shut_outs.hpp) have their turn when the others of their level have failed, so
// they neither delay a proof of death nor take its place; and only if the kernel has said so with the attempt.
//
// An attempt may be closed by others: its target came back in a new boot, an operator spoke, this session is over. Then
// no further call is made. If the target is here again and an `off` had been tried, it may still go off: it is
// switched on, once, as after a proof. The same if it came back in its old boot, which closes nothing: the attempt is
// given up and said to have failed, unless a failed stop or an operator asked for it. Before that `on`
// its power is read. If the `off` has landed, the node is found lost next, and that reading is the proof: another `off`
// would wait behind the `on`, hit the boot after this one, and so on for ever.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/fencing/level_survey.hpp"
#include "actors/fencing/shut_outs.hpp"
#include "actors/fencing/silence_check.hpp"

#include <map>
#include <set>

namespace troupe::fencing {

class duties {
public:
  // --- outputs ---
  using order = orders::order;
  using withdraw = orders::withdraw;
  using say = orders::say;
  using remark = orders::remark;
  using output = orders::output;
  using outputs = orders::outputs;

  // `trusts_failures` is a plant: a call that failed is taken for done.
  explicit duties(node_name self, bool trusts_failures = false)
    : self_(std::move(self))
    , trusts_failures_(trusts_failures)
    , shut_outs_(self_) {}

  // This life's session: attempts of earlier ones are not ours, whatever the state still says.
  outputs session_is(session_id session);
  // `more` of the log is known to follow: nothing is begun before it is read, or who catches up would carry out an
  // attempt that has long been closed. What is under way is ended all the same.
  outputs whole(const cluster::state& s, bool more);
  outputs changed(const cluster::delta& d, bool more);
  outputs over(const device_name& device, const job_over& how);
  // The node may be lost soon. Its power is read now, so that the attempt need not wait for that. With `may_declare`,
  // its proven plugs are read at each call, and it is said to be lost if those of one level are all off.
  outputs suspected(const node_name& target, bool may_declare = false);
  outputs answers_again(const node_name& target);
  outputs fell_silent(const device_name& device, const job_silent& silent);
  outputs listened(log_index attempt, silence result);
  // This boot of a node was read as off while there was no leader (split_duties.hpp): that is proof enough.
  // When that has taken its vote, it is said to be lost: nobody need count its silence, and no brake is for it.
  void was_off(const node_name& target, log_index boot, std::string evidence = "its power is off") {
    // A later round reads what an earlier one has switched off.
    if (!off_.contains(target) || off_.at(target) != boot) off_evidence_[target] = std::move(evidence);
    off_[target] = boot;
    outvoted_.insert(target);
  }
  // Which level gave that proof, and why devices of other levels had failed.
  void was_off_at(const node_name& target, std::uint32_t level, std::map<device_name, std::string> failures) {
    off_levels_[target] = {level, std::move(failures)};
  }
  void was_not_off(const node_name& target) { off_.erase(target), words_.erase(target); } // it has answered since

  // An operator has vouched for a boot while there was no leader. His word goes into the log when the node is found lost:
  // before, the cluster takes it for a member that talks.
  struct word {
    log_index boot;
    std::string user;
    std::string note;
  };
  outputs vouched(const node_name& target, word w);
  void forget_words() { words_.clear(); }

  [[nodiscard]] std::size_t open() const { return duties_.size(); }

  // As of the last state.
  [[nodiscard]] const cluster::plug_distrust* distrust_of(const device_name& device, const node_name& target) const;
  [[nodiscard]] std::optional<log_index> online_boot(const node_name& target) const;
  // Fencing may have switched the plug off, and has not switched it on yet.
  [[nodiscard]] bool may_have_switched(const device_name& device, const node_name& target) const;
  [[nodiscard]] std::map<std::uint32_t, std::uint64_t> proven_levels(const node_name& target) const;
  [[nodiscard]] const std::map<node_name, cluster::member>& members() const { return members_; }
  [[nodiscard]] const std::vector<voter>& voters() const { return voters_; }
  [[nodiscard]] const std::set<node_name>& executors() const { return executors_; }
  [[nodiscard]] static std::string distrust_text(const node_name& target);

private:
  enum class phase : std::uint8_t {
    reading,
    off,
    confirming,
    listening, // all plugs are off: is the target silent?
    looking,   // nobody waits any more, and the target is here: has the `off` landed since?
    settled,   // proof or failure was said
    restoring, // on again
  };
  struct part {
    bool outstanding = false; // an order is with its device
    bool reboot = false;
    bool tried = false; // to switch it off
    bool off = false;   // it read back as off
    bool reached = false;
    bool proves = true;
    bool unread = false; // its first reading is awaited
    bool was_off = false; // before it was switched
    agents::fence::power just_read = agents::fence::power::unknown;
    std::uint64_t identity = 0;
    duration off_took{};
    std::string note;
  };
  struct duty {
    node_name target;
    cluster::attempt of;
    bool asked_for = false; // by an operator, or for a failed stop: also if the target is here
    bool is_test = false;   // an operator has asked for it while the target was online
    bool may_have_sent_off = false;
    std::uint64_t level_identity = 0; // of a test
    phase at = phase::off;
    bool closed = false; // the state says so
    bool given_up = false;
    log_index looked_at{};                      // the boot that the target had when the look began
    std::vector<config::fence_device> shutters; // whose turn is still to come
    std::map<device_name, part> parts;
  };

  struct survey { // it outlasts an attempt
    session_id session; // of the target
    level_survey readings{};
    bool before_attempt = false;
    std::map<std::uint32_t, std::uint64_t> proven{}; // the levels that can declare a loss, as their readings began
  };
  struct failed_off { // the device may still have cut the power
    log_index attempt, boot;
  };
  struct off_level {
    std::uint32_t level = 0;
    std::map<device_name, std::string> failures{};
  };

  void power_on_failed_routes(outputs& out);
  [[nodiscard]] std::size_t routes_to(const node_name& target) const;
  void read_power(log_index id, duty& d, outputs& out);
  void take_readings(const node_name& target, outputs& out);
  void declare_loss(const device_name& device, const node_name& target, outputs& out);
  void end_surveys(outputs& out);
  void power_off(log_index id, duty& d, outputs& out);
  [[nodiscard]] std::string proved_at_other_level(const duty& d) const; // why this level has no proof, or empty
  void configure(const config::cluster& c);
  void reconsider(outputs& out);
  void pass_on_words(outputs& out);
  void tell_losses(outputs& out);
  void take_back(log_index id, duty& d, outputs& out);
  void begin(const node_name& target, const cluster::entry<cluster::attempt>& row, outputs& out);
  void close(log_index id, duty& d, outputs& out);
  void forget_closed(outputs& out);
  void give_up(log_index id, duty& d, outputs& out);
  void order_all(log_index id, duty& d, aim what, outputs& out);
  void all_over(log_index id, duty& d, outputs& out);
  void listen(log_index id, duty& d, outputs& out);
  void report_wrong_plugs(log_index id, duty& d, outputs& out);
  void prove(log_index id, duty& d, outputs& out, bool saw_power_go = false);
  void fail(log_index id, duty& d, const std::string& why, outputs& out);
  void restore(log_index id, duty& d, outputs& out);
  [[nodiscard]] command::command spoken(log_index id, command::body what) const;
  [[nodiscard]] static bool busy(const duty& d);            // with a device, or with a listen
  [[nodiscard]] static std::string names_of(const duty& d); // of its devices that prove something
  [[nodiscard]] static std::size_t proving(const duty& d);  // how many these are
  [[nodiscard]] std::string distrusted_plugs(const duty& d) const; // why the attempt cannot prove anything, or empty
  [[nodiscard]] job off_job(log_index id, const duty& d, const device_name& device) const;
  [[nodiscard]] bool needless(const duty& d) const;
  [[nodiscard]] bool is_here(const node_name& target) const;
  [[nodiscard]] bool still_open(log_index id, const duty& d) const;

  node_name self_;
  bool trusts_failures_;
  shut_outs shut_outs_;
  std::map<node_name, log_index> to_shut_out_; // by this attempt
  session_id session_; // 0: not yet known
  bool more_ = false;
  std::vector<config::fence_device> devices_;
  std::vector<config::node> nodes_;
  log_index followed_from_{}; // an earlier actor of this session may have worked on the attempts up to here
  std::set<node_name> executors_; // by the configuration
  duration tolerate_{};
  std::map<cluster::plug_key, cluster::plug_record> plugs_;
  std::map<node_name, cluster::member> members_;
  std::map<node_name, cluster::entry<cluster::attempt>> attempts_;
  std::map<log_index, duty> duties_; // by attempt
  std::map<node_name, survey> surveys_;
  std::uint64_t early_surveys_ = 0;
  std::map<cluster::plug_key, failed_off> failed_offs_;
  std::map<node_name, off_level> off_levels_; // of the entries of `off_`
  std::vector<voter> voters_;
  std::map<node_name, log_index> off_; // the last boot of each that was read as off
  std::set<node_name> outvoted_;       // proved dead without a leader, and not yet said to be lost
  std::map<node_name, std::string> off_evidence_; // for node_lost
  std::map<node_name, word> words_; // of operators, not yet in the log
};

} // namespace troupe::fencing
