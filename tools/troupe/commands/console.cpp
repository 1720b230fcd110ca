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
  auto& sub =
      declare(troupe, "console", "The cluster on a full screen, live: what is wrong, services, nodes, what happens",
              "  troupe console\n"
              "  troupe console --readonly\n"
              "Keys are shown at the bottom; ? tells all of them. An action shows the command that it means, and runs\n"
              "it when you say so. --readonly has none.");
  auto o = std::make_shared<console_command::options>();
  sub.add_flag("--readonly", o->readonly, "Change nothing");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      if (o->json) return fail(*o, "the console is for people; `troupe status --follow --json` is for programs", usage);
      auto why = screens::run_console({o->socket, o->readonly});
      return why.empty() ? good : fail(*o, why);
    };
  });
}

} // namespace troupe::cli
