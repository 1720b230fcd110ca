// The people of the world: they form the cluster, and from then on say something now and then at the console of some
// node: standby, maintenance, a target role, a move, a cleanup, a changed configuration, the word that a machine is off
// (only when it is: whoever lies to the cluster is outside of the fault model). Each is an actor on the node where it
// speaks, as a console's connection is, and goes with its daemon; what it was told before is remembered, for the
// observers: an outcome once told must stay true.
//
// They know what the log has come to (its newest index, whoever applied it first). When the faults have stopped they
// take back what stands in the way of the services, and from then on ask only for what changes nothing.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"
#include "tools/sim/kernel.hpp"
#include "tools/sim/observer.hpp"

#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace troupe::sim {

inline constexpr duration forming_begins = std::chrono::seconds{1};
inline constexpr duration forming_again = std::chrono::seconds{5};
inline constexpr duration speak_seldom = std::chrono::seconds{10};
inline constexpr duration speak_at_peace = std::chrono::seconds{6}; // when nothing is left to be taken back
inline constexpr std::size_t most_that_last = 2; // of directives, where these stand for long
inline constexpr std::uint64_t wrong_plan_every = 64; // commands
inline constexpr duration until_somebody_looks = std::chrono::seconds{5}; // at a machine that is off

class operators {
public:
  struct view {
    kernel& k;
    // The root of the machine's daemon; null: it has none just now.
    std::function<caf::actor(machine_index)> root_of;
    std::function<void(const told_outcome&)> told;
    std::function<void(const void_order&)> given_up;
    std::function<void(const std::string&)> end_service; // by hand, wherever it runs
    std::function<void(machine_index)> power_on; // by hand
    instant calm_from;                           // when the faults stop
    std::set<node_name> forgetful;               // machines whose disks the plan makes lie, or replaces
    bool seldom = false;                         // they speak
    bool may_leave_failures = false;             // in half of the runs they clean up now and then only
    bool may_last = false;                       // in half of the runs what they say stands for long
    bool plan_wrongly = false;                   // see wrong_plans.hpp
    bool set_deadlines = false;                  // for some of what they say
  };
  operators(view sees, config::cluster configuration);

  void begin(); // schedules the first of it
  void order(command::body what) { say(somebody(), std::move(what)); }
  void order_at(machine_index where, command::body what) { say(where, std::move(what)); }
  // They lift no request and power on no machine.
  void stay_away(instant from, instant until) { away_from_ = from, away_until_ = until; }
  void stay_away_until(instant at) { stay_away({}, at); }
  void change_nothing_until(instant at) { changes_from_ = at; }
  void use_console(console_access console);
  void applied(const node::applied_command& what);

  [[nodiscard]] bool configured(const std::string& resource) const;
  [[nodiscard]] bool runs_services(const node_name& node) const; // it is no witness
  [[nodiscard]] std::uint64_t asked() const { return asked_; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }

private:
  [[nodiscard]] std::string unique_note() const { return "request " + std::to_string(asked_); } // of the next request
  void form();
  void speak();
  void say_something();
  void calm_down();
  void switch_on();
  void say_direction();
  void say_service_direction();
  void vouch_for_the_dead();
  void change_configuration();
  void say_score();
  void say_fence();
  void work_by_hand();
  void note_something();
  void say_who_votes();
  machine_index somebody();
  const node_name& some_node(random_source& random) const; // that runs services
  void say_for_a_while(command::directive d);
  void say(machine_index where, command::body what, std::vector<log_index> causes = {});

  void say_at_console(machine_index where, command::body what, bool unique);

  view sees_;
  config::cluster configuration_; // the newest
  log_index configured_at_;
  log_index newest_;
  std::vector<cluster::directive_key> directives_; // in the end without those that a node gave itself
  std::map<node_name, cluster::member> members_;
  std::map<node_name, instant> off_since_; // seen without power
  bool failures_ = false; // are counted
  std::optional<command::body> wrong_plan_;
  random_source random_, scores_, ballots_, wrong_ones_, spans_;
  std::uint64_t longest_pause_ms_; // between two who speak
  bool falls_silent_;              // when the faults have stopped
  std::uint64_t lanes_;            // a console's connection each; one that is not used again is forgotten some day
  bool cleans_seldom_;
  bool lasting_;                   // what they say; then they also work by hand on what is in maintenance
  std::optional<duration> patience_;
  std::uint64_t disruptive_;       // so many of 16 who speak want something changed
  instant away_from_{}, away_until_{}, changes_from_{};
  console_access console_; // empty: requests go straight to the root actor
  bool formed_ = false;
  std::uint64_t asked_ = 0;
  std::uint64_t answered_ = 0;
};

} // namespace troupe::sim
