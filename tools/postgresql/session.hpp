// A connection to a server. libpq is loaded at run time, so that nodes without PostgreSQL need none of its libraries.
#pragma once

#include "tools/postgresql/settings.hpp"

#include <memory>
#include <vector>

namespace troupe::postgresql {

using row = std::vector<std::string>; // NULL is empty

enum class readiness : std::uint8_t { accepts, rejects, silent }; // rejects: it is starting or shutting down

void require_libpq();
[[nodiscard]] readiness ping(const std::string& conninfo);

class session {
public:
  explicit session(const std::string& conninfo);

  // Of the last statement. It throws if that takes longer than `limit`.
  std::vector<row> rows(const std::string& sql, duration limit = std::chrono::hours{1});
  std::string value(const std::string& sql) { return rows(sql).at(0).at(0); }
  bool holds(const std::string& condition) { return value("SELECT " + condition) == "t"; }
  std::uint64_t number(const std::string& sql);
  // The server completes the statement even if the session ends.
  void send(const std::string& sql);

  [[nodiscard]] std::string scram_verifier(const std::string& password);

private:
  [[nodiscard]] fault last_error() const;

  std::unique_ptr<void, void (*)(void*)> connection_;
};

} // namespace troupe::postgresql
