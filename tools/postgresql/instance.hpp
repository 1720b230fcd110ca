// One instance of the resource, and what the calls of its agent remember between them.
#pragma once

#include "tools/postgresql/lineage.hpp"
#include "tools/postgresql/settings.hpp"

#include <map>

namespace troupe::postgresql {

struct replica_progress {
  lsn flushed = 0;
  std::int64_t counts_until = 0; // as recent; in milliseconds since the boot
};

// It exists from the start to the stop. While a rebuild runs, only that writes it. A server can outlive an upgrade, so
// keep the names of the members.
struct memory {
  bool has_server = false;
  std::string source{}; // primary_conninfo

  // Of a primary
  std::string promotion{}; // empty for a replica
  node_set named{};
  bool waits = true; // also if nobody is named
  bool is_void = false;
  bool needs_checkpoint = false;     // the server may not know yet that commits wait
  lsn checkpoint_from = 0, mark = 0; // 0: not placed yet
  lsn last_position = 0;
  std::map<std::string, replica_progress> replicas{};
  std::string role_password{}; // a digest

  // Of a replica
  std::int64_t streamed_at = 0;
  std::string activity{}, obstacle{};
  int percent = -1;
  int worker = 0; // the process group of the rebuild; -1 in the call that has begun it
  std::int64_t retry_at = 0, retry_pause = 0;
  std::uint64_t copy_size = 0; // as an earlier attempt has learned
};

struct instance {
  settings set;
  cluster_record record;
  memory known{};

  [[nodiscard]] bool load(); // false: it is not started
  void save() const;
  void forget() const;
  void log(const std::string& text) const; // into the server's log
};

[[nodiscard]] std::int64_t milliseconds_from_now(duration time = {});

} // namespace troupe::postgresql
