// A unit of systemd as a resource: which programs are run to start, stop and look at it, one after the other, and what
// that comes to, in the words of an OCF agent, which the whole cluster counts failures in. Pure; who runs the programs
// gives `next()` the time that is left and `ended()` its outcome.
//
// systemctl's own exit code decides nothing, because a unit of Type=simple is "started" before its program has begun.
// What systemd says of the unit afterwards decides. Where it says nothing it is asked again until the time is over: it
// does not answer while it executes itself anew, as after an upgrade, and no node should be fenced for that.
//
// A unit may stand for others: Debian's postgresql.service runs /bin/true, and the databases are
// postgresql@15-main.service and its like, which are PartOf= it. So a stop is good only when all that systemd stops
// with the unit is down: what is part of it, bound to it, or requires it. And a unit that is down while a part of it
// runs has not stopped: a probe that said so would have the part run twice.
//
// A stop includes the sockets, timers and paths that could start the unit again. A start includes those of them that
// are enabled, because the unit may rely on that. unit_family.hpp finds all related units.
//
// While the cluster has started a unit, a drop-in below /run says two things: systemd does not restart it, because
// where it runs next is decided elsewhere; and at the machine's shutdown it is stopped after the daemon, which moves it
// away. Its price: once systemd stops the daemon, the daemon's end and the unit's wait for each other. From then on our
// stop ignores the order of units, and with it what depends on the unit; so it names all of them. It is ordered anew
// after a while, because systemd may have begun to stop the daemon only after the first order. A start respects the
// order, because the unit may need others; a daemon that crashes meanwhile is restarted when the start has ended.
//
// The unit's marker (gate.hpp) is written before a start, and when a probe finds the unit running. It is removed before
// a stop, or Upholds= would start the unit again. Outside maintenance, a probe that finds the unit down removes it too.
//
// A part that another active unit shares is neither probed nor stopped. systemd would pass our stop on to it, so such a
// stop ignores requirements and names all other units. A unit with RefuseManualStop= gets a drop-in during the stop.
//
// A stop is ordered again as long as anything runs: the first order may have been lost, and a failed stop costs the
// node.
//
// Rejected: libsystemd (sd-bus). Its connection would have to live in the event loop and its time-outs beside the
// runner's; a program that is run confined, with a time-out and captured output, is what we have. Rejected as well: a
// reload of systemd at each start and stop. It reads all units anew, and a unit that is not loaded reads its drop-ins
// by itself.
#pragma once

#include "agents/systemd/shutdown_order.hpp"
#include "agents/systemd/unit_family.hpp"

#include <optional>

namespace troupe::agents::systemd {

inline constexpr duration journal_timeout = std::chrono::seconds{1};
inline constexpr duration look_again = std::chrono::seconds{1};
inline constexpr std::chrono::seconds order_again{3}; // a stop that has not ended within this time is examined
inline constexpr std::chrono::seconds step_margin{30}; // an action lasts this long after is_within_own_limits()
inline constexpr std::chrono::seconds examine_start_after{60}; // if the unit's own limits apply
inline constexpr int max_waits_for_needed = 5;        // times `look_again`, for a required unit that is a resource
inline constexpr std::size_t max_quoted_error = 180;   // bytes up to which a failure quotes two lines of its unit

enum class action {
  start,
  stop,
  monitor,
  probe, // a monitor of what need not run: a unit that has failed does not
};

class operation {
public:
  operation(action what, std::string_view type, resource_units resources = {})
    : what_(what)
    , units_(unit_name(type), std::move(resources)) {}

  // Makes a monitor or probe install the drop-ins if it finds the unit running without them.
  void adopt() { adopts_ = what_ == action::monitor || what_ == action::probe; }
  // Makes a start or stop read the limits that systemd gives the unit, and the units that start or stop with it.
  void read_time_limit() { reads_limit_ = true; }
  [[nodiscard]] duration time_limit() const { return time_limit_; } // the longest; 0 until it is read
  // Whether the last look showed a step that systemd limits itself. It applies the limit to each command and each signal
  // of each unit in turn, and a service can extend it. Nothing is awaited after SIGKILL.
  [[nodiscard]] bool is_within_own_limits() const { return is_within_own_limits_; }

  // What is to be run now, without its timeout.
  [[nodiscard]] command next() const;
  // How that has ended. The outcome of the whole; none: next() is to be run, after `look_again` if the unit is on its
  // way.
  std::optional<outcome> ended(const outcome& how);
  // Prints the unit's last journal lines, to explain a failure. It has its own short timeout, as recovery waits for it.
  [[nodiscard]] command read_journal() const;
  [[nodiscard]] bool on_its_way() const { return pause_; }
  // The cgroups in which it, and what it stands for, was last seen to run.
  [[nodiscard]] const std::vector<std::string>& groups() const { return groups_; }
  // Differs after the unit or one of its parts was restarted.
  [[nodiscard]] const std::string& invocations() const { return invocations_; }
  // systemd has shown the unit as active, or a part of it as not stopped. The resource need not be healthy.
  [[nodiscard]] bool was_seen_alive() const;

private:
  static constexpr const char* needed_properties = "--property=ActiveState,SubState,Job,DropInPaths";
  enum class step { look, place, compare, reload, act, judge, remove };
  [[nodiscard]] const std::vector<step>& steps() const;
  [[nodiscard]] step now() const { return steps()[at_]; }
  [[nodiscard]] const std::string& unit() const { return units_.name(); }
  [[nodiscard]] std::string drop_in() const;
  [[nodiscard]] const std::string& id() const { return units_.state().id.empty() ? unit() : units_.state().id; }
  [[nodiscard]] command place_drop_in();
  [[nodiscard]] std::vector<std::string> asked() const;
  [[nodiscard]] command order_to_start() const;
  [[nodiscard]] command order_to_stop() const;
  [[nodiscard]] command remove_drop_ins() const;

  std::optional<outcome> went_on();
  std::optional<outcome> wait(std::string why);
  std::optional<outcome> looked(const exited& said);
  void note_processes();
  std::optional<outcome> go_on_from_look();
  std::optional<outcome> before_start();
  std::optional<outcome> before_stop();
  void allow_stop(const std::string& name, const unit_state& s);
  std::optional<outcome> after_stop();
  std::optional<outcome> judge();
  std::optional<outcome> secure();
  std::optional<outcome> found_down();
  std::optional<outcome> fail(std::string why, const std::string& failed_unit, const unit_state& s);
  [[nodiscard]] outcome with_own_error(const outcome& journal) const;
  [[nodiscard]] std::optional<std::string> still_up() const;
  [[nodiscard]] std::string reason() const;
  [[nodiscard]] std::string but(const unit_family::member& m) const;

  action what_;
  unit_family units_;
  unit_graph earlier_{order_properties};
  unit_graph needed_{needed_properties}; // the resources that a start requires
  int waits_for_needed_ = 0;
  std::string missing_resource_; // one of them, which is down
  std::optional<command> marker_; // to be written or removed, before all other steps
  std::size_t at_ = 0;
  std::vector<command> drop_ins_; // to be installed
  std::set<std::string> stop_drop_ins_; // paths, to be removed after the stop
  bool daemon_ends_ = false;      // systemd stops the daemon: no order may be waited for
  std::string words_;             // systemctl's, of the start or stop
  std::vector<std::string> groups_;
  std::string invocations_;
  std::string awaited_; // what is waited for: the reason if the time is over
  bool pause_ = false;
  bool adopts_ = false;
  bool reads_limit_ = false;
  duration time_limit_{};
  bool is_within_own_limits_ = false;
  std::optional<outcome> answer_; // known; only the drop-in is still to be removed or installed
  struct failure {
    std::string reason, unit, since;
  };
  std::optional<failure> failure_; // known; only the unit's own error message is still to be read
};

} // namespace troupe::agents::systemd
