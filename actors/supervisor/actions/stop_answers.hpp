// What the stop of an inactive resource would wait for. An order holds through such a resource, so every stop before it
// asks this. The answers are kept, or a group would take a time that is quadratic in its size.
#pragma once

#include "actors/supervisor/actions/answers.hpp"
#include "actors/supervisor/actions/wait.hpp"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace troupe::supervisor {

// A stop or demotion. The members from `local` on come from the active instance whose stop began the search.
struct stop_question {
  resource_name resource{};
  node_name node{}; // empty: on every node
  bool only_demote = false;
  bool local = false;                     // only dependents on its own node count
  bool found = false;                     // by a probe, so its dependents may be found too
  std::optional<log_index> orders_from{}; // the former orders that ended here or later apply; unset: none does
  bool heeds_unmanaged = false;           // see cluster::stop_case
  auto operator<=>(const stop_question&) const = default;
};

struct stop_answers {
  answers<std::optional<wait>, stop_question> known;
  std::map<resource_name, std::set<resource_name>> readers; // the resources whose answers depend on this one

  // Forgets the answers that depend on the resource, directly or through others.
  void forget(const resource_name& changed) {
    for (std::vector open{changed}; !open.empty();) {
      const auto r = std::move(open.back());
      open.pop_back();
      known.forget(r);
      if (auto taken = readers.extract(r)) open.insert(open.end(), taken.mapped().begin(), taken.mapped().end());
    }
  }
};

} // namespace troupe::supervisor
