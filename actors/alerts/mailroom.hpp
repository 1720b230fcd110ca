// Who has been told what, and who is next. Pure.
//
// Every node keeps what is to be told, and only the leader tells it. How far each alert has come stands in the log, so
// a new leader begins there: every event reaches every recipient at least once. A recipient's
// next call waits until the log has the last one, so a new leader repeats only the call that was under way. Where the
// state has dropped older news for its limits before this node began, and somebody still waits for those, it says so.
//
// Each recipient has its own lane, so a slow one does not delay the others. On the leader, events pass the severity
// filter and the repeat filter into the lane's delivery queue. Local events, which are not in the log, go straight into
// the queues of the node that observed them.
#pragma once

#include "actors/alerts/fault_ends.hpp"
#include "actors/alerts/mark.hpp"
#include "actors/alerts/repeat_filter.hpp"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <variant>
#include <vector>

namespace troupe::alerts {

inline constexpr duration report_losses_for = std::chrono::hours{24};
inline constexpr duration note_every =
    std::chrono::seconds{1}; // how far an alert has come: each is a command in the log
inline constexpr duration note_again = std::chrono::seconds{10};       // what the log has not taken
inline constexpr duration longest_note_wait = std::chrono::seconds{2}; // then the next call is made anyway
inline constexpr duration trouble_every = std::chrono::seconds{10};    // a trouble that goes on, in other words

class mailroom {
public:
  struct call { // one recipient is to be told
    std::uint64_t number = 0;
    config::alert how{};
    std::string recipient{};
    event_ptr what{};
  };
  struct note { // for the log: told up to here; unset: the alert is gone
    std::string alert{};
    std::optional<mark> up_to{};
    bool operator==(const note&) const = default;
  };
  struct trouble { // for operators; an empty text: it is over
    std::string alert{};
    std::string text{};
    bool lost_events = false;
    bool operator==(const trouble&) const = default;
  };
  using output = std::variant<call, note, trouble>;
  using outputs = std::vector<output>;

  void progress(const std::string& alert, const std::optional<mark>& up_to); // as the log says; what it says first
  // `since`: the configuration's version. An alert of which the log says nothing yet begins there.
  void configure(const std::vector<config::alert>& alerts, log_index since);
  void hears_from(log_index first); // all events from this command on are taken
  void lead(bool ours);
  void take(const event& e);
  void ended(instant now, std::uint64_t number, const call_result& result);

  outputs step(instant now); // all that is due
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  using position = event_position;
  struct lane {
    std::string recipient;
    position done{};  // nothing up to here remains to be sent
    position taken{}; // events up to here have entered the filters
    repeat_filter repeats;
    delivery_queue queue;
    open_failures failures;
    std::uint64_t open = 0;                 // the running call; 0: none
    position last_sent{};                   // the highest that the recipient has accepted
    command::sent_events resumed{};         // as the log says
    std::optional<instant> unnoted_since{}; // of a call that the log does not have yet
    bool note_asked = false;                // `desk::asked` includes that call
  };
  struct desk {
    config::alert how;
    log_index since{};
    std::optional<mark> asked; // to be noted in the log
    instant may_note{};
    std::deque<event_ptr> waits;
    std::vector<lane> lanes;
    std::uint64_t dropped = 0;
    position last_dropped{};
    std::optional<log_index> unheard;    // events from this command on, which this node never had
    std::optional<instant> dropped_told; // so long ago operators were told of either
    std::string told;                    // the trouble that operators know of
    instant may_tell{};                  // that it has changed
    bool tells_later = false;
  };

  static void skip_to(lane& l, position last);
  static void resume(lane& l, const mark& noted);
  [[nodiscard]] static command::sent_events sent_events_of(const lane& l);
  static void feed(instant now, const desk& d, lane& l);
  [[nodiscard]] static event_ptr next_of(const desk& d, const lane& l);
  [[nodiscard]] static log_index up_to(const desk& d, const lane& l);
  [[nodiscard]] mark mark_of(const std::string& alert, const desk& d) const;
  [[nodiscard]] std::optional<instant> note_due(const std::string& alert, const desk& d) const;
  static void forget_done(desk& d);
  static void drop(desk& d, position what);
  static std::string failure_of(const desk& d);
  static std::string losses_of(instant now, desk& d);
  void call_next(instant now, desk& d, lane& l, outputs& out);
  void tell_trouble(instant now, outputs& out);

  std::map<std::string, desk> desks_;
  std::map<std::string, mark> noted_; // in the log, also of alerts that are gone
  std::set<std::string> over_;        // alerts that are gone, and of whose trouble operators know
  log_index hears_from_{};
  std::uint64_t calls_ = 0;
  bool leads_ = false;
};

} // namespace troupe::alerts
