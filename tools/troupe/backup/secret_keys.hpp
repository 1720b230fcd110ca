// Opens the secrets of a backup or of the running cluster.
#pragma once

#include "conf/keys.hpp"
#include "tools/client/ask.hpp"
#include "tools/troupe/backup/backup_file.hpp"

namespace troupe::backup {

inline constexpr std::size_t min_passphrase = 8;

using secret_values = std::map<std::string, std::string>;

sealed_secrets by_name(const std::vector<command::attribute_item>& copies);

struct passphrase_input {
  std::string text;
  std::string as_saved; // not decoded. Up to level 9, `troupe backup` made its key from this.
};

std::string new_salt();
// The first line of the file, or if `path` is empty a hidden prompt.
result<passphrase_input> read_passphrase(const std::string& path, const std::string& prompt);
result<conf::identity> key_from_passphrase(const std::string& passphrase, const std::string& salt);

// Both return only the secrets that they can open.
secret_values open_with(const conf::identity& key, const sealed_secrets& all);
// Without the key of the daemon's node, each copy is tried.
secret_values open_with_daemon(const cli::talk_options& o, const std::optional<public_key>& node,
                               const sealed_secrets& all);

// The names of the others, separated by commas.
std::string unopened(const sealed_secrets& all, const secret_values& opened);

} // namespace troupe::backup
