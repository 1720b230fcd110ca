// troupe keygen FILE: a new identity for a node. The secret stays in the file; the public key is printed.
#include "conf/file.hpp"
#include "conf/keys.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <sodium.h>

#include <cstdio>
#include <filesystem>
#include <memory>
#include <sys/random.h>

namespace troupe::cli {

namespace keygen_detail {

struct options {
  std::string file;
  bool json = false;
};

int no_key(const options& o, const std::string& why) {
  if (o.json) print(error_json(why, {}));
  return fail(why);
}

int run(const options& o) {
  // Never suggest deleting the file: a node that loses its key cannot rejoin its cluster.
  std::error_code unreadable;
  if (std::filesystem::is_regular_file(o.file, unreadable)) // opening a FIFO would block
    if (auto existing = conf::read_identity(o.file))
      return no_key(o, o.file + ": key already exists. Public key: " + conf::text_of(existing->public_key()));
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
  auto shown = conf::text_of(made.public_key());
  if (o.json)
    print({{"file", o.file}, {"key", shown}});
  else
    std::printf("%s\n", shown.c_str());
  return good;
}

} // namespace keygen_detail

void add_keygen(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "keygen",
                      "Generate a node's private key and print its public key",
                      "  troupe keygen /etc/troupe/identity.key\n\n"
                      "Nodes use these keys to authenticate each other and to encrypt their traffic.\n"
                      "Put the public key in cluster.toml (`key` in [node.NAME]) and in the seeds in\n"
                      "the other nodes' node.toml. Keep the key file (mode 0600) on this node.\n\n"
                      "An existing file is never overwritten. If it contains a key, the error message\n"
                      "shows the public key.");
  auto o = std::make_shared<keygen_detail::options>();
  sub.add_option("FILE", o->file, "Where to write the key")->required();
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return keygen_detail::run(*o); }; });
}

} // namespace troupe::cli
