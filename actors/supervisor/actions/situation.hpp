// The state as ready() sees it: one resource, one node, one question at a time. Two answers hang on the same question
// about other instances, and are remembered: whether one stays, on whether what it needs does; and whether one can
// start, on whether what it would rather have before it can. The first never hangs on the second.
#pragma once

#include "actors/cluster/holdings.hpp"
#include "actors/supervisor/actions/answers.hpp"
#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/actions/replacements.hpp"
#include "actors/supervisor/actions/standstill.hpp"
#include "actors/supervisor/placement/adoption.hpp"
#include "messages/actions.hpp"

namespace troupe::supervisor {

// It comes after a stop or demotion of the other one, which keeps nothing up and hangs on nobody's start.
inline bool waits_for_going(const edge& e) {
  return e.first_action == config::action::stop || e.first_action == config::action::demote;
}
inline bool supports(const edge& e, config::action then = config::action::start) {
  return e.mandatory && e.symmetrical && e.then_action == then;
}
std::shared_ptr<const cluster::former_orders> former_orders_of(const cluster::state& s, const replacements& replaced);

class situation {
public:
  explicit situation(const cluster::state& s, planning_context context = {});

  [[nodiscard]] const cluster::state& state() const { return s_; }
  [[nodiscard]] const ordering& known() const { return known_; }

  // Where it belongs; nullptr: not on this node.
  [[nodiscard]] const command::placement* place(const resource_name& r, const node_name& n) const;
  [[nodiscard]] const std::vector<command::placement>& places(const resource_name& r) const;
  // On the node's present boot; nullptr: none.
  [[nodiscard]] const cluster::holder* holder(const resource_name& r, const node_name& n) const;
  [[nodiscard]] std::vector<node_name> held_on(const resource_name& r) const; // present boot or not
  [[nodiscard]] bool managed(const resource_name& r, const node_name& n) const;
  // Nobody has said yet where it is to be: what was found running when it was configured goes on until the other nodes
  // have looked for it, too. That it is assigned to no node is another thing.
  [[nodiscard]] bool undecided(const resource_name& r) const;
  // Its parameters are others than those it was started with.
  [[nodiscard]] bool outdated(const resource_name& r, const cluster::holder& h) const;
  [[nodiscard]] std::uint32_t failures(const resource_name& r, const node_name& n) const;

  // It runs there as it should, and nothing makes it stop.
  [[nodiscard]] bool stays(const resource_name& r, const node_name& n);
  // Of one that stays: it is demoted even if the role belongs there. It has failed, or lost what the role needs.
  [[nodiscard]] bool forfeits_role(const command::cell& at);
  // Why nothing can be done on the node just now [K4, K7]; nullopt: something can. A stray instance is ended there
  // although a late shot may still land.
  [[nodiscard]] std::optional<wait> node_waits(const command::cell& at, bool stray = false) const;
  [[nodiscard]] std::optional<wait> target_node_waits(const command::cell& at) const; // for a start or promotion
  // Why an instance that is assigned to the node and not there cannot start yet; nullopt: it can.
  [[nodiscard]] std::optional<wait> start_waits(const resource_name& r, const node_name& n);
  // Why an address cannot start on the node, although other resources can; nullopt: it can.
  [[nodiscard]] std::optional<wait> lease_waits(const command::cell& at) const;
  // Why it could not run there beside where it runs now, from where it would come; nullopt: it could.
  [[nodiscard]] std::optional<wait> arrival_waits(const resource_name& r, const node_name& n);
  [[nodiscard]] std::optional<wait> promote_waits(const resource_name& r, const node_name& n);
  // What has to stop or be demoted before (stop_waits.cpp); nullopt: nothing. A stray instance has dependents only on
  // its own node.
  [[nodiscard]] std::optional<wait> stop_waits(const resource_name& r, const node_name& n, bool only_demote,
                                               bool stray = false);

  // Another instance of an ordered clone has its turn to start, to be promoted, or to stop (turns.cpp); nullopt: none.
  [[nodiscard]] std::optional<wait> turn_waits(const command::cell& at, config::action what);

  // These three: passages.cpp. Where it would go while it runs, if all that it needs were there; nullopt: it is
  // stopped.
  [[nodiscard]] std::optional<node_name> bound_for(const command::cell& at) const;
  // Why it cannot go there ahead of what comes after it; nullopt: it can, and all of that will follow.
  [[nodiscard]] std::optional<wait> convoy_waits(const command::cell& at, const node_name& to);
  // The instances that it hangs on, by however many others, and that neither stop nor start anew while it runs.
  [[nodiscard]] std::set<command::cell> obstructed_by(const command::cell& at);
  [[nodiscard]] standstill& migrations() { return migrations_; }

  // These three: side_waits.cpp. What has to happen to others first, though no order of starts says so; nullopt:
  // nothing.
  [[nodiscard]] std::optional<wait> serial_waits(const command::cell& at);
  [[nodiscard]] std::optional<wait> capacity_waits(const command::cell& at) const; // before a start
  [[nodiscard]] std::optional<wait> guest_waits(const command::cell& at) const;    // before the stop of a machine
  // It is the machine of a guest that is being fenced.
  [[nodiscard]] bool is_shot(const resource_name& r) const;
  // The first predecessor that a running instance misses, or one that is promoted for being so; nullptr: none.
  [[nodiscard]] const edge* lost_support(const resource_name& r, const node_name& n,
                                         config::action then = config::action::start);
  // It is healthy, and so are enough instances of everything that it depends on. Its stop is then no recovery.
  [[nodiscard]] bool is_intact(const command::cell& asked);

  // handover_waits.cpp: what delays the start or promotion of a replacement, and the stop of a retired instance.
  [[nodiscard]] std::optional<wait> replacement_waits(const command::cell& at);
  [[nodiscard]] std::optional<wait> retirement_waits(const command::cell& at, const cluster::holder& h);

  // position_waits.cpp: before a stop or a promotion, and before the start of the last primary.
  [[nodiscard]] std::optional<wait> position_waits(const command::cell& at, config::action what) const;
  [[nodiscard]] std::optional<wait> last_primary_waits(const command::cell& at);

  // retry_waits.cpp
  [[nodiscard]] bool retries_stop(const cluster::holder_key& key) const;
  [[nodiscard]] bool is_ahead(stamp time) const { return context_.now && *context_.now < time; } // a plan skips pauses
  [[nodiscard]] std::optional<wait> lost_start_waits(const command::cell& at, config::action action) const;

  // For a caller that carries answers over to the next state.
  void swap_answers(answers<bool, instance_role>& stays, stop_answers& stops) {
    std::swap(stays_, stays);
    std::swap(stops_, stops);
  }

  // How often an instance was looked at for all that was asked: once for each question.
  [[nodiscard]] std::size_t worked_out() const {
    return stays_.worked_out() + starts_.worked_out() + stops_.known.worked_out();
  }
  // For the second half of a migration, as for a start. Not for a convoy: that follows afterwards.
  [[nodiscard]] std::optional<wait> landing_waits(const command::cell& at) {
    return bereft_waits(at, config::action::start, true);
  }

private:
  using delay = std::optional<wait>;                        // nullopt: there is none
  [[nodiscard]] bool up(const edge& e, const node_name& n); // the first of the edge, as far as an instance on `n` cares
  // The same, and somebody has looked in this session: what only ran when the daemon went may be gone. Whoever starts
  // waits for that; who runs is not stopped for it.
  [[nodiscard]] bool surely_up(const edge& e, const node_name& n);
  [[nodiscard]] bool keeps_up(const edge& e, const node_name& n);
  [[nodiscard]] bool comes_up(const edge& e, const node_name& n);
  // Enough instances are up of those among which `then` has the choice of this edge, not counting `but`.
  [[nodiscard]] bool has_enough(const resource_name& then, const edge& e, bool surely, const command::cell& but = {});
  [[nodiscard]] bool going_down(const edge& e);
  [[nodiscard]] bool on_its_way(const edge& e, const node_name& n);
  [[nodiscard]] bool concerns(const edge& e, const command::placement& p, const node_name& n) const;
  [[nodiscard]] bool untried(const resource_name& r, const node_name& n) const;
  // company_waits.cpp: an instance that must not be beside it after this start or promotion.
  [[nodiscard]] std::optional<wait> company_waits(const command::cell& at, config::action what) const;
  [[nodiscard]] std::optional<wait> room_waits(const command::cell& at, bool promoted) const;
  [[nodiscard]] std::optional<wait> order_waits(const command::cell& at, config::action then);
  // What ran on it has to stop first, so that it starts anew whatever comes first: the log or the agents.
  [[nodiscard]] std::optional<wait> bereft_waits(const command::cell& at, config::action first,
                                                 bool only_placed = false);
  [[nodiscard]] std::optional<resource_name> goes_behind(const command::cell& stuck, const resource_name& starting);
  struct turn { // the nodes whose instances come next; empty: none
    node_name starts, stops, promotes;
  };
  [[nodiscard]] std::optional<wait> later_one_waits(const command::cell& at);
  [[nodiscard]] const turn& turn_of(const std::vector<resource_name>& instance);
  [[nodiscard]] std::optional<wait> going_waits(const command::cell& at, bool only_demote);
  // It ends with what is under way or due, and does not hang on the stop of who waits.
  [[nodiscard]] bool passes_soon(const wait& w);
  [[nodiscard]] bool is_migrating(const resource_name& r) const; // and nothing has gone wrong with that
  [[nodiscard]] bool steps_down(const resource_name& r, const node_name& n);
  [[nodiscard]] bool goes_before(command::cell at, const resource_name& to);
  [[nodiscard]] bool makes_way(const resource_name& r, const node_name& n, const resource_name& to);
  [[nodiscard]] bool goes_now(const resource_name& r, const node_name& n);
  [[nodiscard]] bool comes_now(const resource_name& r, const node_name& n);
  [[nodiscard]] bool rises_now(const resource_name& r, const node_name& n);
  [[nodiscard]] bool pauses(const resource_name& r, const node_name& n) const;
  // For the started role, the same as stays(). For the promoted role: the orders before the promotion are still met.
  [[nodiscard]] bool keeps(const instance_role& asked);
  template <class Ask>
  void ask_for_support(const command::cell& at, config::action then, Ask ask);
  template <class Ask>
  std::optional<bool> begin_staying(const command::cell& at, Ask ask);
  template <class Ask>
  std::optional<delay> begin_starting(const command::cell& at, Ask ask);

  // The node is silent but not lost yet, so its resources may have ended long ago.
  [[nodiscard]] bool is_unconfirmed(const node_name& n) const;
  [[nodiscard]] bool has_other_support(const resource_name& first, const edge& to, const node_name& on);

  // stop_waits.cpp. `is_active`: the question is about an instance that exists, and not about one in between.
  struct stop_step;
  [[nodiscard]] const cluster::former_orders& former();
  [[nodiscard]] stop_question question_of(const command::cell& at, bool only_demote, bool stray);
  [[nodiscard]] bool is_dispensable(const stop_question& from, const edge& e, bool is_active);
  [[nodiscard]] bool has_local_alternative(const stop_question& from, const edge& e);
  template <class Visit>
  delay find_stop_order(const stop_question& from, bool is_active, Visit visit);
  [[nodiscard]] delay dependent_waits(const stop_step& step);
  [[nodiscard]] delay inactive_stop_waits(const stop_question& asked);
  // A leaving dependent behind an inactive resource, or under a former order.
  [[nodiscard]] std::optional<resource_name> indirect_dependent(const command::cell& at);
  // Like bereft_waits(), for the dependents behind inactive resources.
  [[nodiscard]] delay restart_waits(const command::cell& at, config::action first);

  // probe_waits.cpp: a node whose outstanding probe may find the resource, to which an order ties another instance.
  // `only_on` is empty if any node counts. `by_found`: a probe has found that other instance.
  [[nodiscard]] std::optional<node_name> may_be_found(const resource_name& r, const node_name& only_on,
                                                      bool by_found) const;
  [[nodiscard]] bool support_is_unknown(const edge& e, const command::cell& at) const;

  // colocation_waits.cpp: the target of a mandatory colocation, if this start or promotion must not go ahead of it.
  [[nodiscard]] std::optional<wait> colocation_waits(const command::cell& at, config::action what);
  [[nodiscard]] bool awaits_promotion(const resource_name& follower, const instance_role& target);
  [[nodiscard]] bool is_blocked(const instance_role& asked);
  [[nodiscard]] bool add_needs(const instance_role& at, std::vector<instance_role>& to);
  [[nodiscard]] bool is_obstructed(const instance_role& asked);
  [[nodiscard]] bool cannot_leave(const command::cell& asked);

  // handover_waits.cpp
  enum class alias : std::uint8_t { none, of_changed, of_removed };
  [[nodiscard]] alias alias_on(const resource_name& r, const node_name& n);
  [[nodiscard]] const replacements& replaced();
  [[nodiscard]] const std::multimap<node_name, resource_name>& retired_in(std::size_t handover);
  [[nodiscard]] std::optional<wait> handover_waits(std::size_t handover, const node_name& n, bool removed);

  const cluster::state& s_;
  const ordering& known_;
  planning_context context_;
  std::map<std::size_t, std::multimap<node_name, resource_name>> retired_;    // cache of retired_in()
  std::map<std::tuple<std::size_t, node_name, bool>, delay> handover_delays_; // cache of handover_waits()
  struct load {                                                               // of a node: what is there or is to be
    std::map<std::string, std::int64_t> used;
    resource_name leaving;               // one that uses something, and is not to stay
    std::vector<resource_name> assigned; // those that use something
  };
  mutable std::optional<std::map<node_name, load>> loads_; // made when somebody asks
  standstill migrations_;
  answers<bool, instance_role> stays_;
  answers<delay> starts_;
  answers<bool> intact_;
  stop_answers stops_;
  std::map<instance_role, bool> blocked_;                             // cache of is_blocked()
  std::map<resource_name, std::set<resource_name>> before_promotion_; // cache of awaits_promotion()
  std::map<resource_name, turn> turns_; // by the first part of an instance
  bool asks_what_comes_ = false;        // going_waits() does, further up
};

} // namespace troupe::supervisor
