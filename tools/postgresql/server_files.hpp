// The server's configuration. The agent's settings are in a file of the runtime directory that includes the user's
// postgresql.conf, so they end with the resource, and a full disk does not keep them from changing.
#pragma once

#include "tools/postgresql/instance.hpp"

namespace troupe::postgresql {

[[nodiscard]] fs::path settings_file(const settings& set);
[[nodiscard]] fs::path password_file(const settings& set);

// Writes both from the parameters and the memory. Returns whether the settings have changed.
bool write_settings(const instance& self);
// ALTER SYSTEM overrides that file. Returns whether it had set this name.
bool remove_override(const settings& set, const std::string& name);

// Lets the replicas connect, and keeps Debian from starting the server.
void prepare_configuration(const settings& set);

// A new replica finds the primary's configuration in its copy of the data directory.
void export_configuration(const settings& set);
// Unless this node's configuration is prepared already. Files that it replaces get the suffix `.before-troupe`.
void import_configuration(const settings& set, const fs::path& copy);

} // namespace troupe::postgresql
