// The input is a backup file, and then the body of one with a correct checksum. A test key stands in for the key of
// the passphrase, whose derivation is slow on purpose.
#include "conf/sealed.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/digest.hpp"
#include "tests/fuzz/targets.hpp"
#include "tools/troupe/backup/merge.hpp"

namespace troupe::fuzz {

namespace backup_detail {

constexpr std::size_t max_sealed_copies = 4; // for each input, because public-key operations are slow

std::string with_checksum(std::string_view input, const std::string& version = "1") {
  const auto body = std::string(input.substr(0, input.find_last_not_of(" \t\n") + 1)) + "\n";
  return "troupe-backup " + version + " " + to_hex(digest_of({view_of(body)})) + "\n" + body;
}

// Each copy is a damaged box, and then the value in an intact one.
void check_secrets(const backup::sealed_secrets& secrets) {
  static const auto seed = digest_of({view_of("backup")});
  static const conf::identity key(seed);
  std::size_t count = 0;
  for (const auto& [name, copies] : secrets)
    for (const auto& copy : copies) {
      if (++count > max_sealed_copies) return;
      const auto sealed = conf::seal(key.public_key(), name, copy);
      const auto recipient = sealed.substr(0, sealed.find(':') + 1);
      TROUPE_ASSERT(!conf::open_sealed(key, name, copy) && !conf::open_sealed(key, name, recipient + copy),
                    "a forged secret was opened");
      TROUPE_ASSERT(conf::open_sealed(key, name, sealed) == copy, "a secret has changed");
      TROUPE_ASSERT(!conf::open_sealed(key, name + "x", sealed), "a secret was opened under another name");
    }
}

void check_restore(const backup::contents& saved, const console::backup_data& live, bool exact) {
  const auto changes = backup::merge(saved, live, {.exact = exact}, saved.created);
  if (!changes) return;
  for (const auto& node : live.configuration.nodes) {
    const auto* kept = config::find_node(changes->configuration, node.name);
    TROUPE_ASSERT(kept != nullptr && kept->key == node.key, "the restore has lost a node or its key");
  }
  for (const auto& lifted : changes->lifted)
    TROUPE_ASSERT(exact || lifted.kind == command::directive_kind::move ||
                      (lifted.kind == command::directive_kind::target_role && lifted.role != config::role::stopped),
                  "the restore has lifted a directive that prevents starts");
}

bool check_file(std::string_view text) {
  const auto any_key = [](const backup::sealed_secrets&, const std::string&) { return result<std::string>("key"); };
  const auto saved = backup::parse_file(std::string(text), any_key);
  if (!saved) {
    TROUPE_ASSERT(!saved.error().text.empty(), "the refusal has no message");
    return false;
  }
  TROUPE_ASSERT(backup::check_start(text), "a backup would be refused for its first bytes");
  const auto written = backup::file_text(*saved);
  TROUPE_ASSERT(backup::parse_file(written) == saved, "the backup changes when it is written and read");
  TROUPE_ASSERT(!backup::parse_file(written.substr(0, written.size() / 2)), "a truncated backup was accepted");
  check_secrets(saved->secrets);
  console::backup_data fresh{}, same{};
  fresh.configuration = backup::empty_cluster(saved->configuration);
  same.configuration = saved->configuration;
  same.of_operators = saved->of_operators;
  same.of_agents = saved->of_agents;
  for (const bool exact : {false, true}) {
    check_restore(*saved, fresh, exact);
    check_restore(*saved, same, exact);
  }
  return true;
}

} // namespace backup_detail

bool any_backup(std::string_view input) {
  using namespace backup_detail;
  return check_file(input) || check_file(with_checksum(input)) || check_file(with_checksum(input, "2"));
}

} // namespace troupe::fuzz
