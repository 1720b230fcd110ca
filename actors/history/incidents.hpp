// The entries that are kept longest: lost nodes and their fencing, and failures of resources. Pure.
//
// Each of the two classes has its own space, and each subject only a part of that. A resource that fails all the time
// therefore displaces neither a fencing nor the failures of other resources.
#pragma once

#include "messages/events/event.hpp"

#include <map>
#include <set>

namespace troupe::history {

inline constexpr std::size_t max_incident_bytes = std::size_t{512} << 10; // of one class, as lines of the file
inline constexpr std::size_t max_incidents_of_a_subject = 100;            // with the same kind, node and resource

bool is_about_fencing(console::event_kind kind);

class incident_log {
public:
  // Ignores other entries, and those that it has. Of a report it keeps the parts that have failed.
  void note(const console::event& e);
  void forget_from(log_index index);

  [[nodiscard]] const std::map<log_index, console::event>& all() const { return all_; }

private:
  using subject = std::tuple<console::event_kind, node_name, resource_name>;
  struct space {
    std::map<log_index, std::size_t> sizes;
    std::size_t bytes = 0;
  };
  static subject subject_of(const console::event& e);
  space& space_of(const console::event& e) { return is_about_fencing(e.data.kind) ? fencing_ : failures_; }
  void forget(log_index index);

  std::map<log_index, console::event> all_;
  std::map<subject, std::set<log_index>> by_subject_;
  space fencing_, failures_;
};

} // namespace troupe::history
