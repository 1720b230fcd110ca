// troupe config: the configuration that is in force, as a cluster.toml.
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/client/views/config_text.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

struct config_options : talk_options {
  std::optional<std::uint64_t> version;
};

void add_config(CLI::App& troupe, work& chosen) {
  auto& sub = declare(
      troupe, "config", "The configuration that is in force, as a cluster.toml",
      "  troupe config > cluster.toml\n"
      "  troupe config --json\n"
      "  troupe config --version 44\n"
      "It works on any node. The file says at its head which version it is, and `troupe apply` of it changes\n"
      "nothing. Comments of the file that was applied are not kept. Passwords are part of it, if root asks.");
  auto o = std::make_shared<config_options>();
  sub.add_option("--version", o->version, "One that was in force; `troupe history --versions` shows which are kept")
      ->type_name("VERSION");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return with_configuration(*o, o->version, [o](const console::config_answer& a) {
        if (o->json)
          print(config_json(a));
        else
          std::fputs(config_text(a).c_str(), stdout);
        return good;
      });
    };
  });
}

} // namespace troupe::cli
