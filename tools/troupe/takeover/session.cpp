#include "tools/troupe/takeover/session.hpp"

#include "actors/env/posix_basics.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

namespace troupe::cli::takeover {

void session::save() {
  save_progress(state);
  recorded = changed = true;
}

std::vector<node_record> session::pacemaker_nodes() const {
  auto out = state.nodes;
  std::erase_if(out, [this](const auto& n) { return n.witness || unreachable.contains(n.name); });
  return out;
}

const node_record& session::local_node() const {
  const auto found = std::ranges::find(state.nodes, std::string(), &node_record::destination);
  if (found == state.nodes.end()) throw step_failure("this node is not part of the takeover");
  return *found;
}

void session::say(const std::string& line) const {
  auto* to = given.json ? stderr : stdout;
  std::fprintf(to, "%s\n", line.c_str());
  std::fflush(to);
}

void session::add_difference(difference d) {
  say(fmt::format("  {}: {}: {}", d.differs ? "differs" : "note", d.feature, d.text));
  differences.push_back(std::move(d));
}

void session::refuse_if_blocked() const {
  if (blockers.empty()) return;
  std::string text = given.undo ? "the handback is refused:" : "the takeover is refused:";
  for (const auto& b : blockers) text += "\n  " + b.text + ".";
  throw step_failure(text);
}

bool session::confirm(const std::string& summary) const {
  say("\n" + summary);
  if (given.dry_run) {
    say("Dry run: nothing was changed.");
    return false;
  }
  if (given.yes) return true;
  if (!on_terminal()) throw step_failure("confirmation is required. Add --yes to continue without a terminal");
  if (!typed("Type yes to apply the change: ", "yes")) throw step_failure("not confirmed");
  return true;
}

void session::require_empty_plan(const std::string& manager, std::vector<planned_action> plan) {
  actions = std::move(plan);
  if (actions.empty()) return;
  std::string list;
  for (const auto& a : actions) list += "\n  " + action_text(a);
  const bool fences = std::ranges::count(actions, "fence", &planned_action::action) > 0;
  if (given.allow_actions || (allows_recovery && !fences)) return say(manager + " will run these actions:" + list);
  throw step_failure(fmt::format("{0} does not take control, because it would run these actions:{1}\n"
                                 "Fix the resources or {0}'s configuration, or accept the actions with --allow-actions",
                                 manager, list));
}

void session::wait_until(const std::string& what, const std::function<bool()>& condition) const {
  std::string cause;
  const auto attempt = [&] {
    try {
      cause.clear();
      return condition();
    } catch (const step_failure& e) {
      cause = std::string(": ") + e.what();
      return false;
    }
  };
  if (!holds_within(timeout, attempt))
    throw step_failure(fmt::format("timed out after {} waiting until {}{}", conf::text_of(timeout), what, cause));
}

stamp current_date() {
  return env::posix_calendar().now();
}

std::string action_text(const planned_action& a) {
  return a.action + " " + (a.resource.empty() ? "" : a.resource + " on ") + (a.node.empty() ? "a node" : a.node);
}

} // namespace troupe::cli::takeover
