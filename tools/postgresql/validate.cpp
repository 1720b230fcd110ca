#include "tools/postgresql/validate.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_call/variables.hpp"
#include "tools/postgresql/data_directory.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/programs.hpp"
#include "tools/postgresql/server.hpp"

#include <fmt/format.h>

#include <sys/stat.h>
#include <unistd.h>

namespace troupe::postgresql {

static std::string installed_version(const settings& set) {
  constexpr std::uint64_t oldest = 15;
  for (const char* name : {"postgres", "pg_rewind", "pg_basebackup"})
    if (::access((set.bindir / name).c_str(), X_OK) != 0)
      throw fault((set.bindir / name).string() + " is missing. Install this version of PostgreSQL", code::installed);
  const auto said = run_program({set.bindir / "postgres", "--version"}); // "postgres (PostgreSQL) 15.8 (Debian ...)"
  const auto from = said.find_first_of("0123456789");
  auto major = said.substr(from, said.find_first_not_of("0123456789", from) - from);
  if (parse_integer(major) < oldest)
    throw fault(fmt::format("PostgreSQL {} is too old. This agent needs {} or later", major, oldest), code::installed);
  return major;
}

std::string require_installation(const settings& set) {
  require_libpq();
  auto version = installed_version(set);
  const std::string of_data(trimmed(read_text(set.data / "PG_VERSION"), "\n"));
  if (has_data(set) && of_data != version)
    throw fault(fmt::format("{} has data of PostgreSQL {}, which version {} cannot open. A major upgrade needs the "
                            "resource removed, and pg_upgrade on the last primary",
                            set.data.string(), of_data, version),
                code::installed);
  return version;
}

static void require_replaceable_directory(const settings& set) {
  const auto parent = set.data.parent_path();
  struct stat own{}, above{};
  if (::stat(set.data.c_str(), &own) == 0 && ::stat(parent.c_str(), &above) == 0 && own.st_dev != above.st_dev)
    throw fault(set.data.string() + " is a mount point, so it cannot be replaced. Move the data into a subdirectory",
                code::installed);
  if (fs::exists(parent) && ::access(parent.c_str(), W_OK) != 0)
    throw fault(fmt::format("user {} must be able to write to {}", set.user, parent.string()), code::permission);
}

static void require_usable_source(const settings& set) {
  if (!has_data(set)) throw fault(set.data.string() + " has no database");
  if (!fs::is_empty(set.data / "pg_tblspc"))
    throw fault("tablespaces are not supported. Move their tables, and drop them");
  if (is_standby(set) && !origin_of(set)) throw fault("this server is a replica. Run the command on its primary");
  if (has_unlogged_data(set))
    throw fault("it has unlogged tables, which each restart or failover would empty. Run ALTER TABLE ... SET LOGGED "
                "for them, or TRUNCATE");
  const auto configured = [&](const char* name) { return configured_value(set, name); };
  if (configured("wal_level") == "minimal" || parse_integer(configured("max_wal_senders")) < 5U)
    throw fault("replication needs wal_level = replica and max_wal_senders = 5, or more. Change postgresql.conf");
  if (fs::weakly_canonical(configured("hba_file")) != fs::weakly_canonical(set.config / "pg_hba.conf"))
    throw fault("hba_file must be pg_hba.conf in " + set.config.string());
  if (!server_pid(set)) return;
  try {
    session(local_conninfo(set) + " replication=database").rows("SELECT FROM pg_authid");
  } catch (const fault& e) {
    throw fault(fmt::format("add `local postgres {} peer` to the top of pg_hba.conf: {}", set.user, e.what()));
  }
}

void validate(const settings& set) {
  const auto version = require_installation(set);
  require_replaceable_directory(set);
  const auto source_version = agent_call::variable("OCF_RESKEY_source_version");
  if (source_version.empty()) return;
  if (source_version != version)
    throw fault(fmt::format("it has PostgreSQL {}, but {} has {}. Install the same major version", version,
                            set.first_primary, source_version));
  if (set.node == set.first_primary) return require_usable_source(set);
  if (has_user_data(set))
    throw fault(set.data.string() + " has user data. If you do not need it there, stop its server and move it away");
  const auto needed = parse_integer(agent_call::variable("OCF_RESKEY_source_bytes")).value_or(0) + spare_room;
  if (free_room(set) < needed)
    throw fault(fmt::format("a copy needs {} in {}, and {} are free", size_text(needed),
                            set.data.parent_path().string(), size_text(free_room(set))));
}

} // namespace troupe::postgresql
