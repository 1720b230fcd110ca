#include "tools/postgresql/limits.hpp"

#include "messages/types/text.hpp"
#include "tools/postgresql/programs.hpp"

namespace troupe::postgresql {

limits needed_limits(const settings& set) {
  static const std::map<std::string_view, std::string> by_label{
      {"max_connections setting", "max_connections"},
      {"max_worker_processes setting", "max_worker_processes"},
      {"max_wal_senders setting", "max_wal_senders"},
      {"max_prepared_xacts setting", "max_prepared_transactions"},
      {"max_locks_per_xact setting", "max_locks_per_transaction"}};
  limits out;
  run_program({set.bindir / "pg_controldata", set.data}, [&](const std::string& line) {
    const auto parts = split_fields(line, ":");
    if (parts.size() == 2 && by_label.contains(parts[0]))
      out[by_label.at(parts[0])] = parse_integer(trimmed(parts[1])).value();
  });
  return out;
}

limits missing_limits(const settings& set) {
  auto out = needed_limits(set);
  std::erase_if(out, [&](const auto& each) { return parse_integer(configured_value(set, each.first)) >= each.second; });
  return out;
}

} // namespace troupe::postgresql
