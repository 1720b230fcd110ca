// troupe shutdown --all: the whole cluster stops, in order.
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/terminal.hpp"

namespace troupe::cli {

namespace shutdown_detail {

struct options : talk_options {
  bool all = false, force = false;
  std::string reason;
};

int run(const options& o) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, why_no_cluster(s));
    auto text = shutdown_text(s);
    auto& name = s.cluster->name;
    if (!o.force && !on_terminal()) return fail(o, "refused: " + text + "--force does it without a question");
    if (!o.force && !typed(text + "If that is what you want, type the cluster's name: ", name))
      return fail(o, "not confirmed; nothing was done");
    return give_order(o, command::directive{.kind = command::directive_kind::shutdown, .note = o.reason},
                      "all managed services stop, then every trouped of " + name + " ends");
  });
}

} // namespace shutdown_detail

void add_shutdown(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "shutdown", "Stop all services of the cluster in order, then end all daemons",
              "  troupe shutdown --all --reason 'power cut at 18:00'\n"
              "Nothing is moved meanwhile, and nobody is fenced. Machines stay on. When a majority of the nodes is\n"
              "started again, the services start as before. One node alone: `troupe leave`.");
  auto o = std::make_shared<shutdown_detail::options>();
  sub.add_flag("--all", o->all, "All nodes")->required();
  sub.add_flag("--force", o->force, "Ask nothing");
  sub.add_option("--reason", o->reason, "Why, for those who see it later")->check([](const std::string& text) {
    return text.size() <= command::max_note / 2 ? std::string() : std::string("at most 512 bytes are kept");
  });
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return shutdown_detail::run(*o); }; });
}

} // namespace troupe::cli
