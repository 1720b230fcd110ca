// troupe actors: who works on this node, and who is stuck.
#include "tools/client/views/facts_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

void add_actors(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "actors", "List the daemon's internal tasks (actors) and their queues",
              "  troupe actors\n\n"
              "STATE is busy (handling a message), waiting (messages are queued while another\n"
              "actor runs) or idle. An actor that stays busy while others wait is stuck.\n"
              "WAITING includes the messages that are being handled.");
  auto o = std::make_shared<talk_options>();
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::actor_list>(*o, console::ask_actors{}, [o](const auto& list) {
        if (o->json)
          print(actors_json(list));
        else
          std::fputs(actors_text(list).c_str(), stdout);
        return good;
      });
    };
  });
}

} // namespace troupe::cli
