// The order in which the actions of unrelated resources begin.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::cluster {

// A resource has the highest `priority` among itself and the resources that are ordered after it, because these wait
// for it.
class priorities {
public:
  priorities() = default;
  explicit priorities(const config::cluster& c);

  [[nodiscard]] std::int32_t of(const resource_name& resource) const;
  [[nodiscard]] bool all_equal() const { return by_name_.empty(); }

private:
  std::map<std::string, std::int32_t> by_name_;
};

} // namespace troupe::cluster
