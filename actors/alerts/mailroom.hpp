// Who has been told what, and who is next. Pure.
//
// Every node keeps what is to be told, and only the leader tells it. How far each alert has come stands in the log (an
// attribute of the cluster), so a new leader begins there: every event reaches every recipient at least once, and once
// more those that were told and not noted when the leader died. Where the state has dropped older news for its limits
// before this node began, and somebody still waits for those, it says so.
//
// Each recipient has a lane of its own: one call at a time, in the order of the log. So whoever hangs delays nobody
// else. A call that fails is made again, with growing pauses, for a day.
#pragma once

#include "actors/alerts/mark.hpp"
#include "agents/alert/call.hpp"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <variant>
#include <vector>

namespace troupe::alerts {

using agents::alert::event;
using event_ptr = std::shared_ptr<const event>;

inline constexpr std::size_t max_kept = 4096; // events of one alert that wait; beyond it the oldest is dropped
inline constexpr duration told_for = std::chrono::hours{24};     // so long an event is tried, from the first time on
inline constexpr duration first_pause = std::chrono::seconds{1}; // after a call that failed; doubled each time
inline constexpr duration longest_pause = std::chrono::minutes{5};
inline constexpr duration note_every =
    std::chrono::seconds{1}; // how far an alert has come: each is a command in the log
inline constexpr duration note_again = std::chrono::seconds{10};    // what the log has not taken
inline constexpr duration trouble_every = std::chrono::seconds{10}; // a trouble that goes on, in other words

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
    bool operator==(const trouble&) const = default;
  };
  using output = std::variant<call, note, trouble>;
  using outputs = std::vector<output>;

  void progress(const std::string& alert, const std::optional<mark>& up_to); // as the log says; what it says first
  // `since`: the configuration's version. An alert of which the log says nothing yet begins there.
  void configure(const std::vector<config::alert>& alerts, log_index since);
  void hears_from(log_index first);         // all events from this command on are taken
  void forgotten(const std::string& alert); // the log has its trouble no more, say because this node was lost meanwhile
  void lead(bool ours);
  void take(const event& e);
  // The call is over; `why`: it failed.
  void ended(instant now, std::uint64_t number, const std::string& why);

  outputs step(instant now); // all that is due
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  struct position { // of an event in the log
    log_index at{};
    std::uint64_t part = 0;
    auto operator<=>(const position&) const = default;
  };
  struct lane {
    std::string recipient;
    position done{};
    std::uint64_t open = 0; // the call that runs; 0: none
    position open_at{};
    std::uint32_t failures = 0;
    instant first_tried{};
    instant again{};
    std::string why; // the last failure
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

  static position of(const event& e) { return {e.at, e.part}; }
  [[nodiscard]] static event_ptr next_of(const desk& d, const lane& l);
  [[nodiscard]] static log_index up_to(const desk& d, const lane& l);
  [[nodiscard]] mark mark_of(const std::string& alert, const desk& d) const;
  [[nodiscard]] std::optional<instant> note_due(const std::string& alert, const desk& d) const;
  static void forget_done(desk& d);
  static void drop(desk& d, position what);
  static std::string trouble_of(instant now, desk& d);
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
