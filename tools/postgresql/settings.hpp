// What a call of the agent is given: its parameters, and the cluster's record (docs/reference/replication.md).
#pragma once

#include "agents/ocf/exit_codes.hpp"
#include "messages/types/time.hpp"
#include "tools/postgresql/sync_rules.hpp"

#include <filesystem>
#include <stdexcept>

namespace troupe::postgresql {

namespace fs = std::filesystem;
using agents::ocf::code;
using namespace std::chrono_literals;

inline constexpr const char* replication_role = "troupe_replica";

// Ends the action. Every user can read the text.
struct fault : std::runtime_error {
  explicit fault(const std::string& text, code result = code::generic)
    : std::runtime_error(text)
    , is(result) {}
  code is;
};

struct settings {
  std::string node, user, port, password, first_primary, clients;
  fs::path bindir, data, config, log;
  fs::path runtime; // of this resource, until the next boot
  bool needs_replica = false;
  instant began{}, deadline{}; // of the action

  [[nodiscard]] fs::path beside_data(const std::string& suffix) const { return data.string() + "." + suffix; }
};

struct cluster_record {
  std::string promotion, last_break; // "0": there is no record
  std::string last_primary, primary, primary_address;
  node_set others;                 // with an instance
  std::optional<node_set> members; // without this node

  [[nodiscard]] bool exists() const { return promotion != "0"; }
};

[[nodiscard]] settings read_settings();
[[nodiscard]] cluster_record read_cluster_record(const std::string& node);

} // namespace troupe::postgresql
