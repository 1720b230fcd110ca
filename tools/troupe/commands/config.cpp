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
      troupe, "config", "Print the active configuration as a cluster.toml",
      "  troupe config > cluster.toml\n"
      "  troupe config --json\n"
      "  troupe config --version 44\n"
      "Works on any node. The output starts with its version, and applying it changes nothing. Comments from the\n"
      "applied file are not stored. The output includes passwords if you are root. It lacks secrets, attributes\n"
      "and requests such as standby; `troupe backup` saves those too.");
  auto o = std::make_shared<config_options>();
  sub.add_option("--version", o->version, "Print an earlier version; `troupe history --versions` lists them")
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
