// troupe raise-level: from now on commands mean what the present programs of all members take them for.
#include "messages/level.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/change.hpp"

#include <fmt/format.h>

namespace troupe::cli {

// The new level may place resources differently. A trial that fails is left to the request itself to report.
static bool accepts_plan(const talk_options& o) {
  if (o.dry_run || o.json) return true;
  show_plan_if_verbose(o, {console::order{command::level_set{known_level}}});
  const auto plan = try_changes(o, {console::order{command::level_set{known_level}}}, true);
  if (!plan || plan->tried.front().what.refused != refusal::none || plan->steps.empty()) return true;
  if (!o.verbose) std::puts(plan_to_confirm(o, *plan).c_str());
  return confirmed(o, "Type yes to raise the feature level: ");
}

static int raise_feature_level(const talk_options& o) {
  if (o.if_needed)
    if (const auto s = answer_to<console::node_status>(o, console::ask_status{});
        s && s->cluster && s->cluster->level == known_level)
      return unchanged(o, fmt::format("the feature level is already {}", known_level));
  if (!accepts_plan(o)) return fail_unconfirmed(o);
  const auto done = fmt::format("Feature level raised to {}", known_level);
  return with_settle(o, {}, [&] { return give_order(without_verbose(o), command::level_set{known_level}, done); });
}

void add_raise_level(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "raise-level", "Finish a rolling upgrade: enable the new version's features",
              "  troupe raise-level\n\n"
              "A cluster keeps its feature level while you upgrade the nodes one at a time. It\n"
              "raises the level by itself when every node has run the new version for a day,\n"
              "unless that would affect a resource or `cluster.attributes.hold-level` is set.\n"
              "This command raises it now, even if it is held. You cannot lower the level\n"
              "afterwards, and older versions of trouped can no longer join. If resources\n"
              "would start or move at the new level, the command shows the plan first.");
  auto o = std::make_shared<talk_options>();
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return raise_feature_level(*o); }; });
}

} // namespace troupe::cli
