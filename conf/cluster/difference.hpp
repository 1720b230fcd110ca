// The difference between two configurations, by the keys of cluster.toml. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <vector>

namespace troupe::conf {

// The key and the values are written as `troupe set` accepts them.
struct changed_key {
  std::string key;                          // within its section: "start.timeout", "monitor[1].on-fail"
  std::optional<std::string> before, after; // nullopt: not set; both: the value may be a password
  bool operator==(const changed_key&) const = default;
};

struct change {
  enum class what : std::uint8_t { added, removed, changed } kind{};
  std::string section; // "resource"
  std::string name;    // empty for sections without a name
  std::vector<changed_key> keys{};
  bool restarts = false; // the resource is stopped and started
  // The same as text.
  std::string subject{};              // "resource db"
  std::vector<std::string> details{}; // "start.timeout: 20s -> 30s"
  bool operator==(const change&) const = default;
};

// In the order of the key table, then by name. Constraints have no names, so they are only added or removed.
std::vector<change> difference(const config::cluster& before, const config::cluster& after);

} // namespace troupe::conf
