// troupe shutdown --all: the whole cluster stops, in order.
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

namespace troupe::cli {

namespace shutdown_detail {

struct options : talk_options {
  bool all = false;
  std::string reason;
};

int request(const options& o, console::cluster_status& before) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
    before = *s.cluster;
    auto text = shutdown_text(s);
    auto& name = s.cluster->name;
    if (!o.yes && !o.dry_run && !on_terminal())
      return fail(o, because(refusal_kind::not_confirmed),
                  "refused: " + text + "Add --yes or --force to shut down without confirmation.");
    if (!confirmed_by_name(o, text + "Type the cluster's name to confirm: ", name)) return fail_unconfirmed(o);
    return give_order(o, command::directive{.kind = command::directive_kind::shutdown, .note = o.reason},
                      "Shutdown of " + name +
                          " requested. All managed resources will stop, then trouped will exit on every node");
  });
}

int run(const options& o) {
  console::cluster_status before;
  const auto wait = [&] {
    const auto v = wait_for_daemon_exit(o, {.kind = command::directive_kind::shutdown}, before);
    return v.reached() ? confirm_graceful_exit(o) : v;
  };
  return with_wait_until_ended(o, [&] { return request(o, before); }, wait);
}

} // namespace shutdown_detail

void add_shutdown(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "shutdown", "Stop all resources gracefully, then stop all daemons",
                      "  troupe shutdown --all --reason 'power cut at 18:00'\n\n"
                      "No resource is moved and no node is fenced. The machines stay powered on.\n"
                      "The command returns when the resources have stopped and trouped has exited here.\n"
                      "Resources start again when trouped runs on enough nodes for quorum. To stop only\n"
                      "this node, use `troupe leave`.");
  auto o = std::make_shared<shutdown_detail::options>();
  sub.add_flag("--all", o->all, "Shut down the whole cluster")->required();
  sub.add_flag_callback("--force", [o] { o->yes = true; }, "The same as --yes");
  sub.add_option(reason_names, o->reason, "The reason, recorded in the history")->check([](const std::string& text) {
    return text.size() <= command::max_note / 2 ? std::string() : std::string("must be at most 512 bytes long");
  });
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return shutdown_detail::run(*o); }; });
}

} // namespace troupe::cli
