// troupe leave: this node's daemon goes, in order.
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/status/survival.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace leave_detail {

constexpr duration an_election = std::chrono::seconds{1}; // after which another one leads, if any can

struct options : talk_options {
  bool force = false;
};

int run(const options& o) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, why_no_cluster(s));
    std::vector<node_name> voters;
    for (auto& v : s.cluster->voters) voters.push_back(v.node);
    if (has(s.cluster->level, feature::even_split) && voters.size() % 2 == 0)
      std::erase(voters, s.node); // its vote goes first
    auto cost = console::cost_of_going(voters, heard_by(s), s.node);
    if (!cost.empty() && !o.force)
      return fail(o, "refused: " + cost + ". `troupe shutdown --all` ends all nodes in order; --force ends this one");
    if (auto cut = cost_across_cut(*s.cluster, s.node); !cut.empty() && !o.force)
      return fail(o, "refused: " + cut + ". Mend that first; --force ends this one all the same");
    if (s.unled && *s.unled > an_election && !o.force)
      return fail(o, "refused: nobody leads, so nothing can be moved, and the others would take this node for lost; "
                     "--force ends it as it is");
    return ask_for<console::noted>(o, console::leave{!o.force}, [&](const console::noted&) {
      if (o.json)
        print({{"leaves", s.node.text}});
      else
        std::printf("%s leaves: what runs here is moved or stopped, then its trouped ends; `troupe status` on another "
                    "node follows it\n",
                    s.node.text.c_str());
      return good;
    });
  });
}

} // namespace leave_detail

void add_leave(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "leave", "Have this node leave the cluster in order, and end its daemon",
              "  troupe leave\n"
              "Its services are moved first, as with SIGTERM to trouped. It is refused where the others could do\n"
              "nothing any more without this node. It comes back when trouped is started again.");
  auto o = std::make_shared<leave_detail::options>();
  sub.add_flag("--force", o->force, "Also if no majority of the voters is left");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return leave_detail::run(*o); }; });
}

} // namespace troupe::cli
