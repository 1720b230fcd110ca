// The resources that this node has found running although they ran on another node. The extra instance is stopped
// within seconds, so the warning has to outlast it: data may be damaged. Pure.
#pragma once

#include "actors/resource/node_view.hpp"

namespace troupe::resource {

inline constexpr duration duplicate_warning_time = std::chrono::hours{1}; // or until a cleanup
inline constexpr std::size_t max_duplicates = 16;                         // later ones are only in the history

class duplicates {
public:
  struct entry {
    std::vector<node_name> also_on;
    log_index found_at;
    instant until;
  };

  // Call before the probe is reported. True: it has found a duplicate.
  bool note(const node_view& view, const command::probed& probe, instant now);
  void drop_outdated(const node_view& view, instant now);
  [[nodiscard]] const std::map<resource_name, entry>& all() const { return all_; }

private:
  std::map<resource_name, entry> all_;
};

} // namespace troupe::resource
