// The file of `troupe backup`: the line "troupe-backup VERSION CHECKSUM", then one JSON document.
// The checksum detects damage. It does not authenticate the file.
//
// Version 1 is readable, except for the secrets. Version 2, for a backup with a passphrase, has the same document
// encrypted with a random key. That key is sealed like a secret: for the passphrase, and for each unrestricted node.
#pragma once

#include "messages/command/command.hpp"
#include "messages/public_limits.hpp"
#include "messages/types/result.hpp"

#include <nlohmann/json_fwd.hpp>

#include <functional>

namespace troupe::backup {

inline constexpr std::size_t max_file =
    8 * (public_limits::configuration_bytes + public_limits::attribute_bytes); // JSON escapes a byte with up to six

using sealed_secrets = std::map<std::string, std::vector<std::string>>; // by name; one copy for each key

struct contents {
  stamp created{};
  config::cluster configuration{};
  command::restored_state of_operators{};
  std::vector<command::attribute_item> of_agents{};
  std::vector<std::string> granted_tickets{};
  sealed_secrets secrets{};
  std::string salt{};    // of the passphrase; empty: only node keys open the secrets
  std::string lineage{}; // of the cluster; empty in the backups of versions up to level 12
  bool operator==(const contents&) const = default;
};

// Returns the value of the one secret, which is the key of an encrypted file.
using key_opener = std::function<result<std::string>(const sealed_secrets& key, const std::string& salt)>;

std::string file_text(const contents& saved);
// `key` is a long random text, and each of `readers` gets a copy of it.
std::string encrypted_file_text(const contents& saved, const std::string& key, const std::vector<public_key>& readers);
result<contents> parse_file(std::string saved, const key_opener& open_key = {});
result<void> check_start(std::string_view start); // a conf::start_check

// Writes the configuration as cluster.toml and reads it again, with all checks.
result<config::cluster> validated(const config::cluster& c);

nlohmann::ordered_json json_of(const std::vector<command::directive>& directives);
nlohmann::ordered_json json_of(const std::vector<command::attribute_item>& attributes);

} // namespace troupe::backup
