// Observers judge. They see the truth of the world and what each node says it has made its own, never a node's inside,
// and report what must not be. An invariant has a name (I1 to I18, of the design); several observers may serve one.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/feed.hpp"
#include "tools/sim/machines/replicated_database.hpp"
#include "tools/sim/scenarios/scenario.hpp"
#include "tools/sim/truth.hpp"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::sim {

class disk_image;
class situation;
struct exchange;

struct violation {
  instant at;
  std::string invariant;
  std::string text;
};

// What an operator was told.
struct told_outcome {
  machine_index where;
  instant asked_at;
  outcome answer;
  std::string order{}; // what he had said
};
// His time was over before it was decided, and he was told that his order is void.
struct void_order {
  instant asked_at;
  std::string order;
  bool unique = true; // no other request has the same label
};
std::string request_label(const command::body& what); // only compared for equality, and shown in reports
// What an agent was told that its node has noted.
struct noted_attribute {
  instant asked_at;
  command::attribute_item what;
};

inline constexpr std::size_t max_violations = 256; // of one run; the first one counts

class observer {
public:
  virtual ~observer() = default;
  virtual void begins(const scenario&) {}
  virtual void reads_data_from(const database_map&) {} // before the run; it outlives every other call
  virtual void see(const truth_event&) {}
  virtual void struck(instant, const fault&) {} // it begins, and ends after its `lasts` or with heal
  virtual void starts_from(instant, machine_index, const disk_image&) {} // a daemon begins, and finds this
  virtual void operation(const operation_event&) {}
  virtual void logged(const log_line&) {}
  // The actors of a running daemon, now and then.
  virtual void actors(instant, machine_index, const std::vector<watching::actor_row>&) {}
  virtual void applied(instant, machine_index, const node::applied_command&) {}
  virtual void told(instant, const told_outcome&) {}
  virtual void given_up(instant, const void_order&) {}
  virtual void noted(instant, const noted_attribute&) {}
  virtual void answered(instant, const exchange&) {} // a request to a daemon's console
  virtual void each_second(instant) {}
  // At the end of the quiet period. False: what still happens has a reason that lies within it; there is as much again.
  [[nodiscard]] virtual bool settled(instant) const { return true; }
  virtual void at_end(instant) {} // after the quiet period

  [[nodiscard]] const std::vector<violation>& found() const { return found_; }
  [[nodiscard]] std::uint64_t cases() const { return cases_; }

protected:
  // Call this where the judge has a case to decide: its preconditions hold, and no excuse applies.
  void count_case() const { ++cases_; }
  void report(instant at, std::string_view invariant, std::string text) {
    if (found_.size() < max_violations) found_.push_back({at, std::string(invariant), std::move(text)});
  }

private:
  std::vector<violation> found_;
  mutable std::uint64_t cases_ = 0;
};

// The invariants that are checked, by name. main() fills it; what a run needs is made anew for each.
class invariant_registry {
public:
  using factory = std::function<std::unique_ptr<observer>(const situation&)>;
  struct row {
    std::string invariant; // "I3"
    std::string says;      // in words
    factory make;
  };
  void add(std::string invariant, std::string says, factory make); // I1 to I18, or an assertion
  void add(std::string invariant, std::string says, std::function<std::unique_ptr<observer>()> make);
  [[nodiscard]] const std::vector<row>& rows() const { return rows_; }
  // The situation that the judges share, followed by one judge for each row.
  [[nodiscard]] std::vector<std::unique_ptr<observer>> make_all() const;

private:
  std::vector<row> rows_;
};

// I1: at one index of one lineage all nodes apply the same command and come to the same state.
std::unique_ptr<observer> agreement();
// I2: what somebody was told is in the log stays there: at the end every running node has applied it.
std::unique_ptr<observer> durability();
// I2: what somebody was told about is what the log has; what is void stays so; what an agent noted is noted.
std::unique_ptr<observer> kept_word();
// I7, as far as the log goes: what is asked after the faults have stopped, and in time before the end, is answered.
std::unique_ptr<observer> progress();

// All that are judged; those of services are in judges/.
invariant_registry standard_invariants();

} // namespace troupe::sim
