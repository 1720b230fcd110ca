#include "tools/troupe/backup/secret_keys.hpp"

#include "actors/env/posix_basics.hpp"
#include "conf/file.hpp"
#include "conf/saved_text.hpp"
#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/types/digest.hpp"
#include "tools/troupe/terminal.hpp"

#include <sodium.h>

namespace troupe::backup {

static std::array<std::byte, 32> random_seed() {
  std::array<std::byte, 32> seed{};
  env::posix_entropy{}.fill(seed);
  return seed;
}

sealed_secrets by_name(const std::vector<command::attribute_item>& copies) {
  sealed_secrets out;
  for (const auto& copy : copies)
    out[copy.name.substr(config::secret_attribute.size())].push_back(copy.value.value_or(""));
  return out;
}

std::string new_salt() {
  return to_hex(random_seed());
}

result<passphrase_input> read_passphrase(const std::string& path, const std::string& prompt) {
  if (path.empty()) {
    const auto typed = cli::hidden_line(prompt);
    return passphrase_input{typed, typed};
  }
  const auto file = conf::read_file(path, conf::max_key_file);
  if (!file) return std::unexpected(file.error());
  const auto first_line = [](const std::string& text) { return text.substr(0, text.find_first_of("\r\n")); };
  // Random bytes are a valid passphrase too.
  return passphrase_input{first_line(conf::normalized_text(file->text).value_or(file->text)), first_line(file->text)};
}

result<conf::identity> key_from_passphrase(const std::string& passphrase, const std::string& salt) {
  // Part of the file format: Argon2id with 3 passes over 64 MiB.
  constexpr unsigned passes = 3;
  constexpr std::size_t memory = std::size_t{64} << 20;
  static_assert(sizeof(short_digest) == crypto_pwhash_SALTBYTES);
  const auto salt_bytes = short_digest_of(view_of(salt));
  std::array<std::byte, 32> seed{};
  if (sodium_init() < 0 || crypto_pwhash(reinterpret_cast<unsigned char*>(seed.data()), seed.size(), passphrase.data(),
                                         passphrase.size(), reinterpret_cast<const unsigned char*>(salt_bytes.data()),
                                         passes, memory, crypto_pwhash_ALG_ARGON2ID13) != 0)
    return failure("not enough memory to derive a key from the passphrase");
  return conf::identity(seed);
}

secret_values open_with(const conf::identity& key, const sealed_secrets& all) {
  secret_values out;
  for (const auto& [name, copies] : all)
    for (const auto& copy : copies)
      if (auto value = conf::open_sealed(key, name, copy)) out[name] = std::move(*value);
  return out;
}

// The daemon seals each value for a temporary key, so that no message of its actors contains the plain text.
secret_values open_with_daemon(const cli::talk_options& o, const std::optional<public_key>& node,
                               const sealed_secrets& all) {
  const conf::identity temporary(random_seed());
  sealed_secrets resealed;
  for (const auto& [name, copies] : all)
    for (const auto& copy : copies) {
      if (resealed.contains(name) || (node && !conf::is_sealed_for(*node, copy))) continue;
      const auto heard = cli::ask(o, console::reseal{name, copy, temporary.public_key()});
      const auto* done = std::get_if<console::attribute_value>(std::get_if<console::answer>(&heard));
      if (done != nullptr && done->value) resealed[name].push_back(*done->value);
    }
  return open_with(temporary, resealed);
}

std::string unopened(const sealed_secrets& all, const secret_values& opened) {
  std::string names;
  for (const auto& [name, copies] : all)
    if (!opened.contains(name)) names += (names.empty() ? "" : ", ") + name;
  return names;
}

} // namespace troupe::backup
