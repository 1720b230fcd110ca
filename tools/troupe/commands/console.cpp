// troupe console: the cluster on a full screen, live.
#include "tools/client/screens/console.hpp"

#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace console_command {

struct options : talk_options {
  bool readonly = false;
};

} // namespace console_command

void add_console(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "console", "Watch and operate the cluster in a full-screen terminal view",
                      "  troupe console\n"
                      "  troupe console --readonly\n\n"
                      "The main keys are listed at the bottom of the screen. Press ? for all keys. Each\n"
                      "action shows its `troupe` command and asks for confirmation.");
  auto o = std::make_shared<console_command::options>();
  sub.add_flag("--readonly", o->readonly, "Disable all actions");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      if (o->json) return fail(*o, "the console has no JSON output. Use `troupe status --follow --json`.", usage);
      auto why = screens::run_console({o->socket, o->readonly});
      return why.empty() ? good : fail(*o, why);
    };
  });
}

} // namespace troupe::cli
