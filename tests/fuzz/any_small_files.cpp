// The input goes to each of the small readers: text encodings, key files, the machine id, SBD's settings and disk
// header, Pacemaker's environment in a takeover, and the scenarios of troupe-sim.
#include "actors/env/posix_host.hpp"
#include "agents/fence/sbd/layout.hpp"
#include "conf/agent_environment.hpp"
#include "conf/keys.hpp"
#include "conf/saved_text.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/utf8.hpp"
#include "tests/fuzz/targets.hpp"
#include "tools/sim/scenarios/scenario.hpp"
#include "tools/troupe/takeover/environment.hpp"

namespace troupe::fuzz {

namespace small_files_detail {

bool as_key(const std::string& text) {
  const auto key = conf::parse_public_key(text);
  TROUPE_ASSERT(!key || conf::parse_public_key(conf::text_of(*key)) == key, "the key changes when it is written");
  const auto identity = conf::parse_identity(text);
  if (!identity) return key.has_value();
  TROUPE_ASSERT(conf::parse_identity(conf::identity_file_text(*identity))->public_key() == identity->public_key(),
                "the identity changes when it is written and read");
  return true;
}

bool as_sbd_settings(std::string_view text) {
  const auto list = agents::sbd::disks_set_in(text);
  const auto disks = agents::sbd::disks_in(list);
  TROUPE_ASSERT(!disks || disks->size() <= agents::sbd::max_disks, "too many disks");
  return disks && !disks->empty();
}

bool as_sbd_disk(byte_view sector) {
  using namespace agents::sbd;
  owner_of(sector);
  message_in(sector);
  const auto head = read_header(sector);
  if (!head) return false;
  fault_of(*head);
  TROUPE_ASSERT(head->sector <= max_sector, "the sector is too large");
  TROUPE_ASSERT(message_in(letter(*head, message::off, "n1")) == message::off, "a message does not fit in a sector");
  return true;
}

bool as_environment(const std::string& text) {
  const auto found = cli::takeover::parse_environment(text);
  if (!found || text.empty()) return false;
  const auto node_file = cli::takeover::with_environment("name = \"n1\"\n", *found);
  TROUPE_ASSERT(!node_file || conf::environment_in(*node_file) == found->variables, "node.toml has other variables");
  return true;
}

bool as_scenario(const std::string& text) {
  const auto read = sim::parse_scenario(text, "scenario.toml");
  TROUPE_ASSERT(read || !read.error().text.empty(), "the refusal has no message");
  return read && !text.empty();
}

} // namespace small_files_detail

bool any_small_files(std::string_view input) {
  using namespace small_files_detail;
  const bool is_disk = as_sbd_disk(view_of(input));
  const auto text = conf::normalized_text(std::string(input));
  if (!text) return is_disk;
  TROUPE_ASSERT(text->find('\0') == std::string::npos && text->find("\r\n") == std::string::npos,
                "the text is not normalized");
  TROUPE_ASSERT(!input.starts_with("\xFF\xFE") || valid_utf8(*text), "UTF-16 has become invalid UTF-8");
  return is_disk || as_key(*text) || env::machine_of(*text) || as_sbd_settings(*text) || as_environment(*text) ||
         as_scenario(*text);
}

} // namespace troupe::fuzz
