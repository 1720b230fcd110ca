// troupe backup FILE
#include "actors/env/posix_basics.hpp"
#include "conf/file.hpp"
#include "conf/sealed.hpp"
#include "tools/troupe/backup/live_state.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace troupe::backup::saving {

struct options : cli::talk_options {
  std::string file, passphrase_file;
  bool force = false, no_passphrase = false;
};

bool asks_for_passphrase(const options& o, const contents& saved) {
  return o.passphrase_file.empty() && !o.no_passphrase && !saved.secrets.empty() && cli::on_terminal();
}

// Empty: the backup has no passphrase.
result<std::string> new_passphrase(const options& o, const contents& saved) {
  const bool asks = asks_for_passphrase(o, saved);
  if (!asks && o.passphrase_file.empty()) return std::string{};
  auto passphrase = read_passphrase(o.passphrase_file, "Passphrase for the backup (empty: use only the node keys): ")
                        .transform([](const passphrase_input& read) { return read.text; });
  if (!passphrase || (asks && passphrase->empty())) return passphrase;
  if (passphrase->size() < min_passphrase)
    return failure(fmt::format("the passphrase is too short. Use at least {} characters", min_passphrase));
  if (asks && cli::hidden_line("Repeat the passphrase: ") != *passphrase) return failure("the passphrases differ");
  return passphrase;
}

// The file is read again before it is written, so that an unusable backup is noticed now.
result<std::string> checked_text(std::string text, const std::string& key = {}) {
  const auto known_key = [&](const sealed_secrets&, const std::string&) { return result<std::string>(key); };
  return parse_file(text, known_key).transform([&](const contents&) { return std::move(text); });
}

result<std::string> encrypted_text(const contents& saved, const public_key& of_passphrase) {
  std::vector readers{of_passphrase};
  for (const auto& n : saved.configuration.nodes)
    if (!n.restricted && !n.witness && conf::can_seal_for(n.key)) readers.push_back(n.key);
  const auto key = new_salt();
  return checked_text(encrypted_file_text(saved, key, readers), key);
}

// With a passphrase, this adds its salt and its copies of the secrets to `saved`.
result<std::string> protected_text(const options& o, const node_name& here, contents& saved) {
  const auto passphrase = new_passphrase(o, saved);
  if (!passphrase) return std::unexpected(passphrase.error());
  if (passphrase->empty()) return checked_text(file_text(saved));
  const auto values = open_with_daemon(o, key_of(saved.configuration, here), saved.secrets);
  if (const auto names = unopened(saved.secrets, values); !names.empty())
    return failure(
        fmt::format("{} cannot read these secrets: {}. Run the backup on an unrestricted node that is not a witness",
                    here.text, names));
  saved.salt = new_salt();
  const auto key = key_from_passphrase(*passphrase, saved.salt);
  if (!key) return std::unexpected(key.error());
  for (const auto& [name, value] : values) saved.secrets[name].push_back(conf::seal(key->public_key(), name, value));
  return encrypted_text(saved, key->public_key());
}

// An existing backup is replaced only by a complete one.
result<void> write_file(const options& o, const std::string& text) {
  namespace fs = std::filesystem;
  std::error_code problem;
  const auto present = fs::symlink_status(o.file, problem);
  const bool replaces = fs::exists(present);
  if (replaces && !fs::is_regular_file(present)) return failure(o.file + " is not a regular file. Choose another name");
  if (replaces && !o.force) return failure(o.file + " already exists. Choose another name, or use --force");
  const auto written = conf::make_private_file(replaces ? o.file + "." + new_salt().substr(0, 8) : o.file, text);
  if (!written) return std::unexpected(written.error());
  if (!replaces) return {};
  fs::rename(*written, o.file, problem);
  if (!problem) return {};
  const auto why = problem.message();
  fs::remove(*written, problem);
  return failure(o.file + " cannot be replaced: " + why);
}

int report(const options& o, const contents& saved, bool current) {
  const auto& c = saved.configuration;
  const auto directives = saved.of_operators.directives.size();
  const auto attributes = saved.of_operators.attributes.size() + saved.of_agents.size();
  nlohmann::ordered_json out{{"file", o.file},
                             {"cluster", c.name},
                             {"resources", c.resources.size()},
                             {"directives", directives},
                             {"attributes", attributes},
                             {"secrets", saved.secrets.size()},
                             {"passphrase", !saved.salt.empty()},
                             {"quorum", current}};
  const bool is_accepted = o.no_passphrase || asks_for_passphrase(o, saved); // with an empty answer
  const bool is_complete = !saved.salt.empty() || saved.secrets.empty() || is_accepted;
  const auto why = o.file + " was written, but its secrets cannot be restored on new machines: only the current node "
                            "keys decrypt them. Add --passphrase-file FILE. If you keep a copy of a node's key, add "
                            "--no-passphrase instead.";
  if (o.json)
    cli::print(is_complete ? out : cli::error_json(why, console::because(console::refusal_kind::invalid_backup), out));
  else
    fmt::print("Saved cluster {} to {}. Resources: {}, requests: {}, attributes: {}, secrets: {}.\n", c.name, o.file,
               c.resources.size(), directives, attributes, saved.secrets.size());
  if (!current) fmt::print(stderr, "troupe: warning: this node has no quorum, so the backup may be out of date.\n");
  if (!is_complete) return cli::fail(why);
  return cli::good;
}

int run(const options& o) {
  return cli::ask_for_status_at_any_level(o, console::ask_status{}, [&](const console::node_status& status) {
    return cli::ask_for<console::backup_data>(o, console::ask_backup{}, [&](const console::backup_data& live) -> int {
      contents saved{env::posix_calendar{}.now(), live.configuration,   live.of_operators, live.of_agents,
                     live.granted_tickets,        by_name(live.secrets)};
      saved.lineage = lineage_of(status);
      const auto done =
          protected_text(o, status.node, saved).and_then([&](const std::string& text) { return write_file(o, text); });
      if (!done) return cli::fail(o, "no backup was written: " + done.error().text);
      return report(o, saved, status.session && !status.unled);
    });
  });
}

} // namespace troupe::backup::saving

void troupe::cli::add_backup(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "backup", "Save the configuration, secrets, attributes and requests",
                      "  troupe backup cluster.backup\n"
                      "  troupe backup cluster.backup --force --passphrase-file /root/passphrase\n\n"
                      "Operator requests come from stop, start, standby, maintenance, move and ban.\n"
                      "A passphrase encrypts the whole file. Without one, only the secrets are\n"
                      "encrypted, and they are lost with the node keys: a script then gets exit status\n"
                      "1, unless it adds --no-passphrase. The file has mode 0600. It contains no node\n"
                      "keys and no service data.");
  auto o = std::make_shared<backup::saving::options>();
  sub.add_option("FILE", o->file, "The file to create")->required();
  auto* passphrase =
      sub.add_option("--passphrase-file", o->passphrase_file, "Read the passphrase from this file")->type_name("FILE");
  sub.add_flag("--no-passphrase", o->no_passphrase, "Accept that only the node keys decrypt the secrets")
      ->excludes(passphrase);
  sub.add_flag("--force", o->force, "Replace an existing file");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return backup::saving::run(*o); }; });
}
