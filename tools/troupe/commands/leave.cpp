// troupe leave: this node's daemon goes, in order.
#include "tools/client/rules/leave_check.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace leave_detail {

struct options : talk_options {
  bool force = false;
};

int run(const options& o) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, why_no_cluster(s));
    if (auto refusal = why_not_leave(s); !refusal.empty() && !o.force) return fail(o, refusal);
    return ask_for<console::noted>(o, console::leave{!o.force}, [&](const console::noted&) {
      if (o.json)
        print({{"leaves", s.node.text}});
      else
        std::printf("%s is leaving the cluster. Its resources will be moved or stopped, then trouped will exit.\n"
                    "Run `troupe status` on another node to follow the progress.\n",
                    s.node.text.c_str());
      return good;
    });
  });
}

} // namespace leave_detail

void add_leave(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "leave", "Take this node offline gracefully and stop its daemon",
                      "  troupe leave\n\n"
                      "The node's resources are moved first, as when trouped receives SIGTERM. The\n"
                      "command is refused if the remaining nodes would lose quorum. Start trouped again\n"
                      "to rejoin the cluster.");
  auto o = std::make_shared<leave_detail::options>();
  sub.add_flag("--force", o->force, "Leave even if the cluster loses quorum");
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return with_wait(
          *o, [&] { return leave_detail::run(*o); }, [&] { return wait_for_daemon_exit(*o); });
    };
  });
}

} // namespace troupe::cli
