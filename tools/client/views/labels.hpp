// The label of a resource, node or fence device is the worse of its state and of the findings about it. Both come from
// the daemon, so nothing that `troupe status` warns of is shown as OK. Pure.
#pragma once

#include "tools/client/views/view.hpp"

#include <map>

namespace troupe::cli {

class labels {
public:
  explicit labels(const std::vector<problem>& problems);

  [[nodiscard]] health of(const resource_name& name, health state) const { return worse(resources_, name.text, state); }
  [[nodiscard]] health of(const node_name& name, health state) const { return worse(nodes_, name.text, state); }
  [[nodiscard]] health of(const device_name& name, health state) const { return worse(devices_, name.text, state); }

private:
  using by_name = std::map<std::string, health>;
  static health worse(const by_name& found, const std::string& name, health state);
  void add(const console::finding& f);

  by_name resources_, nodes_, devices_;
};

} // namespace troupe::cli
