// troupe takeover: options, forwarding to the coordinator, and the result.
#include "conf/node_file.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/takeover/session.hpp"
#include "tools/troupe/terminal.hpp"

#include <unistd.h>

namespace troupe::cli {

namespace takeover::command_detail {

int run_on_coordinator(const options& o, const host& coordinator) {
  if (!o.file.empty() || !o.output.empty())
    throw step_failure("the takeover began on " + coordinator.name + ". Use --config and --output there");
  std::fprintf(stderr, "The takeover began on %s. Running the command there.\n", coordinator.name.c_str());
  std::vector<std::string> words{"troupe", "takeover", "--timeout", o.timeout};
  if (o.ssh != default_ssh) words.insert(words.end(), {"--ssh", o.ssh});
  const std::pair<bool, const char*> flags[] = {{o.undo, "--undo"},
                                                {o.dry_run, "--dry-run"},
                                                {o.yes, "--yes"},
                                                {o.json, "--json"},
                                                {o.allow_actions, "--allow-actions"},
                                                {o.discard_changes, "--discard-changes"},
                                                {o.no_agents, "--no-agents"}};
  for (const auto& [set, flag] : flags)
    if (set) words.emplace_back(flag);
  const auto terminal = on_terminal() && !o.json ? ssh_terminal::yes : ssh_terminal::no;
  const auto arguments = ssh_arguments(coordinator.login, shell_line(words), terminal);
  const auto status = wait_for_exit(must(spawn_child({.arguments = arguments}))).status;
  if (status && *status <= unreachable) return *status;
  return fail(o, "the connection to " + coordinator.name + " was lost. Run the command again to continue.");
}

// The manager that is responsible for the resources. nullptr: neither.
const char* manager_of(const session& s) {
  if (!s.recorded || s.state.reached == takeover_stage::preparing) return "pacemaker";
  return s.state.reached == takeover_stage::complete && s.state.handback == handback_stage::none ? "troupe" : nullptr;
}

std::string next_steps(const session& s) {
  if (manager_of(s) != nullptr && !s.changed) return "Nothing was changed.";
  const std::string state = manager_of(s) != nullptr ? "Pacemaker still manages the resources. "
                                                     : "NO FAILOVER: no cluster manager is in control. ";
  if (s.state.handback >= handback_stage::releasing)
    return state + "Run `troupe takeover --undo` to finish the handback.";
  return state + "Run `troupe takeover` to go on with Troupe, or `troupe takeover --undo` to go on with Pacemaker.";
}

nlohmann::ordered_json result_json(const session& s) {
  using json = nlohmann::ordered_json;
  const auto or_null = [](const std::string& text) { return text.empty() ? json() : json(text); };
  const auto* manager = s.state.nodes.empty() ? nullptr : manager_of(s);
  json out{
      {"changed", s.changed}, {"dry_run", s.given.dry_run}, {"manager", manager != nullptr ? json(manager) : json()}};
  if (s.given.dry_run) out["would_change"] = manager == nullptr || (manager == std::string("troupe")) == s.given.undo;
  for (const auto* list : {"nodes", "differences", "blockers", "actions"}) out[list] = json::array();
  for (const auto& n : s.state.nodes) out["nodes"].push_back(n.name);
  for (const auto& d : s.differences)
    out["differences"].push_back({{"differs", d.differs}, {"feature", d.feature}, {"text", d.text}});
  for (const auto& b : s.blockers)
    out["blockers"].push_back({{"kind", b.kind}, {"subject", or_null(b.subject)}, {"text", b.text}});
  for (const auto& a : s.actions)
    out["actions"].push_back({{"action", a.action}, {"resource", or_null(a.resource)}, {"node", or_null(a.node)}});
  return out;
}

int run_here(const options& o) {
  const auto lock = lock_progress();
  const auto earlier = load_progress();
  session s{o, *conf::parse_duration(o.timeout), earlier.value_or(progress{}), earlier.has_value()};
  for (auto& node : s.state.nodes) node.ssh = o.ssh;
  std::string why;
  try {
    o.undo ? hand_back(s) : take_over(s);
  } catch (const step_failure& e) {
    why = e.what();
    why += (why.ends_with('.') ? "\n" : ".\n") + next_steps(s);
  }
  auto answer = result_json(s);
  if (!why.empty()) answer["error"] = why;
  if (o.json) print(why.empty() ? answer : with_cause(answer, {}));
  return why.empty() ? int{good} : fail(why);
}

int run(const options& o) {
  if (::geteuid() != 0) return fail(o, "the takeover controls system services. Run it as root.");
  try {
    const auto coordinator = other_coordinator(o.ssh);
    return coordinator ? run_on_coordinator(o, *coordinator) : run_here(o);
  } catch (const step_failure& e) {
    return fail(o, e.what());
  }
}

} // namespace takeover::command_detail

void add_takeover(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "takeover", "Replace a running Pacemaker without restarting resources",
                      "  troupe takeover --dry-run\n"
                      "  troupe takeover\n"
                      "  troupe takeover --undo\n\n"
                      "Install Troupe on all nodes, then run this as root on one of them. It needs ssh\n"
                      "to the other nodes without a password. It converts the live CIB, shows what\n"
                      "differs, and asks. Troupe takes control only if it would start, stop, promote\n"
                      "and demote nothing. After an interruption, run the command again.");
  auto o = std::make_shared<takeover::options>();
  o->socket = conf::node_file{}.control;
  auto* undo = sub.add_flag("--undo", o->undo, "Hand the cluster back to Pacemaker");
  auto* dry_run = sub.add_flag("--dry-run", o->dry_run, "Only check the cluster and show the differences");
  sub.add_flag("--yes,-y", o->yes, "Do not ask for confirmation");
  sub.add_flag("--if-needed", o->if_needed, "No effect: a repeated takeover succeeds anyway");
  sub.add_option("--output,-o", o->output, "Save the converted configuration in this new file")
      ->type_name("FILE")
      ->needs(dry_run)
      ->excludes(undo);
  sub.add_option("--config", o->file, "Use this cluster.toml instead of the converted one")
      ->type_name("FILE")
      ->excludes(undo);
  sub.add_flag("--allow-actions", o->allow_actions, "Continue even if resources will start, stop or move");
  sub.add_flag("--discard-changes", o->discard_changes, "Drop configuration changes made since the takeover")
      ->needs(undo);
  sub.add_option("--timeout", o->timeout, "Time limit for each step")
      ->type_name("TIME")
      ->capture_default_str()
      ->check([](const std::string& text) {
        const auto limit = conf::parse_duration(text);
        if (!limit) return limit.error().text;
        return std::string(*limit >= std::chrono::seconds{1} ? "" : "must be at least 1s");
      });
  sub.add_option("--ssh", o->ssh, "The ssh command, such as 'ssh -p 2222'");
  add_no_agents(sub, *o);
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return takeover::command_detail::run(*o); }; });
}

} // namespace troupe::cli
