// crm_simulate --live-check: the state, Troupe's scores, and the actions that are due.
#include "messages/promotion.hpp"
#include "messages/types/printable.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/attributes.hpp"
#include "tools/agent_commands/views/monitor.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

#include <fmt/format.h>

#include <cctype>

namespace troupe::agent_commands {

static void print_promotion_scores(session& s, const config::resource& r) {
  int number = 0;
  for (const auto& h : s.cluster().holders) {
    if (h.resource != r.name) continue;
    auto all = stored_attributes(s, h.node, command::lifetime::reboot);
    all.merge(stored_attributes(s, h.node, command::lifetime::forever));
    auto value =
        all.emplace(promotion_attribute(r.name), std::to_string(r.promotable->score.value_or(-1))).first->second;
    s.print(fmt::format("{}:{} promotion score on {}: {}", r.name.text, number++, h.node.text, printable(value)));
  }
}

static void print_scores(session& s) {
  constexpr std::size_t max_scored_resources = 200; // each one costs a run of the scheduler
  if (s.configuration().resources.size() > max_scored_resources) {
    if (s.called_by_agent()) return; // azure-events passes -s, but reads only the summary
    throw command_error(unimplemented, "there are too many resources for --show-scores. Run `troupe why NAME`.");
  }
  s.print("");
  // The agent of a removed resource still sees it, but the scheduler does not.
  const auto active = s.called_by_agent() ? s.ask<console::config_answer>(console::ask_config{}) : s.configured();
  for (const auto& r : s.configuration().resources) {
    const auto print = [&](const node_name& node, score total) {
      s.print(fmt::format("pcmk__primitive_assign: {} allocation score on {}: {}", r.name.text, node.text,
                          score_text(total)));
    };
    if (find_resource(active.configuration, r.name.text) == nullptr)
      for (const auto& n : active.configuration.nodes) print(n.name, score::minus_infinity());
    else
      for (const auto& n : s.ask<console::explanation>(console::ask_why{r.name.text}).nodes)
        print(n.node, n.out ? score::minus_infinity() : score{n.total});
    if (r.promotable) print_promotion_scores(s, r);
  }
}

static void print_transition(session& s) {
  s.print("\nTransition Summary:");
  for (const auto& step : s.ask<console::plan_answer>(console::ask_plan{}).steps) {
    if (step.kind == console::step_kind::fence) s.out += list_item(1, "Fence " + step.node.text);
    if (step.kind != console::step_kind::act) continue;
    std::string action{name_of(step.action.value_or(console::step_action::unknown))};
    action[0] = static_cast<char>(std::toupper(action[0]));
    s.out += list_item(1, fmt::format("{:<10} {} ( {} )", action, step.resource.text, step.node.text));
  }
}

call crm_simulate(const word_list& words, const surroundings&) {
  options in({{'L', "live-check"}, {'s', "show-scores"}, {'R', "run"}, {'Q', "quiet"}}, words, unimplemented);
  if (!in.flag("live-check"))
    throw command_error(unimplemented, "--live-check is required. For a file, run `troupe simulate`.");
  bool scores = in.flag("show-scores"), quiet = in.flag("quiet");
  in.accept({"run"});
  in.refuse_unread();
  return {[=](session& s, pugi::xml_node) {
    if (!quiet)
      s.out +=
          "Current cluster status:\n" + monitor_report(s, {.sections = {"nodes", "resources"}, .inactive = true}, {});
    if (scores) print_scores(s);
    print_transition(s);
  }};
}

} // namespace troupe::agent_commands
