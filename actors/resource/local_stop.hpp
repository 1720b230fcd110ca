// Between the root and the executor: a node that shuts down stops its resources itself if the cluster cannot.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/resource/wanted.hpp"

#include <set>
#include <string>
#include <vector>

namespace troupe::resource {

// The root repeats this until it is answered: the executor may be starting, catching up, or replaced after a crash.
struct stop_locally {
  std::uint64_t number = 0; // rises with each new request
  std::string why;
  bool until_quorum = false; // when quorum returns, the node rejoins and the cluster stops the rest; no answer follows
  std::set<resource_name> left_running{};
};

struct stopped_locally {
  std::uint64_t number = 0;
  std::vector<instance> stopped{};
  std::size_t failed = 0;
};

} // namespace troupe::resource
