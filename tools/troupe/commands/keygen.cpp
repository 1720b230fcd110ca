// troupe keygen FILE: a new identity for a node. The secret stays in the file; the public key is printed.
#include "conf/file.hpp"
#include "conf/keys.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <sodium.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>
#include <sys/random.h>
#include <unistd.h>

namespace troupe::cli {

namespace keygen_detail {

struct options : talk_options {
  std::string file;
};

int no_key(const options& o, const std::string& why) {
  if (o.json) print(error_json(why, {}));
  return fail(why);
}

int show_key(const options& o, const conf::identity& key, bool is_new) {
  const auto shown = conf::text_of(key.public_key());
  if (o.json)
    print(with_changed(o, {{"file", o.file}, {"key", shown}}, is_new));
  else
    std::printf("%s\n", shown.c_str());
  return good;
}

int try_keygen(const options& o) {
  std::error_code unreadable;
  if (std::filesystem::exists(std::filesystem::symlink_status(o.file, unreadable)))
    return no_key(o, o.file + ": the file already exists");
  const auto directory = std::filesystem::path(o.file).parent_path() / ".";
  if (::access(directory.c_str(), W_OK | X_OK) != 0) return no_key(o, o.file + ": " + std::strerror(errno));
  return end_dry_run(o, true, {{"file", o.file}});
}

int run(const options& o) {
  // Never suggest deleting the file: a node that loses its key cannot rejoin its cluster.
  std::error_code unreadable;
  if (std::filesystem::is_regular_file(o.file, unreadable)) // opening a FIFO would block
    if (auto existing = conf::read_identity(o.file))
      return o.if_needed
                 ? show_key(o, *existing, false)
                 : no_key(o, o.file + ": key already exists. Public key: " + conf::text_of(existing->public_key()));
  if (o.dry_run) return try_keygen(o);
  std::array<std::byte, 32> seed;
  // Up to 256 bytes come whole, from the kernel's generator once it is seeded: getrandom(2).
  if (::getrandom(seed.data(), seed.size(), 0) != static_cast<ssize_t>(seed.size()))
    return no_key(o, "cannot generate a key: getrandom() failed");
  conf::identity made{seed};
  sodium_memzero(seed.data(), seed.size());
  auto text = conf::identity_file_text(made);
  auto written = conf::make_private_file(o.file, text);
  sodium_memzero(text.data(), text.size());
  if (!written) return no_key(o, written.error().text);
  return show_key(o, made, true);
}

} // namespace keygen_detail

void add_keygen(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "keygen", "Generate a node's private key and print its public key",
                      "  troupe keygen /etc/troupe/identity.key\n\n"
                      "Nodes use these keys to authenticate each other and to encrypt their traffic.\n"
                      "Put the public key in cluster.toml (`key` in [node.NAME]) and in the seeds in\n"
                      "the other nodes' node.toml. Keep the key file (mode 0600) on this node.\n\n"
                      "An existing file is never overwritten. If it contains a key, the error message\n"
                      "shows the public key. With --if-needed, the command prints that key instead.");
  auto o = std::make_shared<keygen_detail::options>();
  sub.add_option("FILE", o->file, "Where to write the key")->required();
  add_change_flags(sub, *o);
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return keygen_detail::run(*o); }; });
}

} // namespace troupe::cli
