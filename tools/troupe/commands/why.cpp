// troupe why RESOURCE|GROUP|NODE: how it came to be as it is.
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/client/views/why_text.hpp"

namespace troupe::cli {

namespace why_detail {

struct options : talk_options {
  std::string subject;
};

} // namespace why_detail

void add_why(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "why", "Explain the state and placement of a resource, group or node",
              "  troupe why db\n"
              "  troupe why n1\n"
              "  troupe why db --json\n\n"
              "Shows the events that led to the current state and their causes, why a resource\n"
              "is placed on its node, and what it is waiting for.");
  auto o = std::make_shared<why_detail::options>();
  sub.add_option("SUBJECT", o->subject, "A resource, a group or a node")->required()->check([](const std::string& text) {
    return text.size() <= config::max_name ? std::string() : std::string("the name is too long");
  });
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::explanation>(*o, console::ask_why{o->subject}, [o](const console::explanation& e) {
        if (o->json)
          print(why_json(e));
        else
          std::fputs(why_text(e).c_str(), stdout);
        return good;
      });
    };
  });
}

} // namespace troupe::cli
