// troupe wait: returns when the cluster, or a part of it, is in its desired state.
#include "messages/types/printable.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/settling.hpp"

#include <algorithm>

namespace troupe::cli {

namespace wait_command {

using settle::result_kind, settle::verdict;

struct options : talk_options {
  std::vector<std::string> names;
};

verdict wait_for_names(options o) {
  o.wait = std::min(o.wait, 2 + static_cast<unsigned>(o.settle_timeout / std::chrono::seconds{1}));
  // A wrong socket must not cost the whole timeout.
  if (auto s = settle::quorate_status(o); !s && s.error().kind == result_kind::unreachable) return s.error();
  for (auto& name : o.names) name = printable(name, {}, console::max_noted); // no valid name changes
  return settle::wait_for_answer(o, {.scope = console::settle_scope::existing, .names = o.names}, progress_printer(o));
}

} // namespace wait_command

void add_wait(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "wait", "Wait until resources or nodes are in their desired state",
                      "  troupe wait\n"
                      "  troupe wait db web --timeout 2m\n"
                      "  troupe wait n2\n\n"
                      "A resource must be running where it belongs, or stopped if that was requested.\n"
                      "A node must be online with its resources, or drained if it is in standby. If\n"
                      "that state cannot be reached, the command prints the reason and exits with 1.");
  auto o = std::make_shared<wait_command::options>();
  o->settle = true;
  sub.add_option("NAME", o->names, "Resources, groups, nodes or sites (default: all resources)")->type_name("SUBJECT");
  add_duration_option(sub, "--timeout", o->settle_timeout, "Give up after this time (default: 10m)");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] { return with_wait(*o, [] { return good; }, [&] { return wait_command::wait_for_names(*o); }); };
  });
}

} // namespace troupe::cli
