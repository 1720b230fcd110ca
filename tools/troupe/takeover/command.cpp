// troupe takeover: options, forwarding to the coordinator, and the result.
#include "conf/file.hpp"
#include "conf/node_file.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/takeover/fallback.hpp"
#include "tools/troupe/takeover/framing.hpp"
#include "tools/troupe/takeover/node_checks.hpp"
#include "tools/troupe/takeover/session.hpp"
#include "tools/troupe/terminal.hpp"
#include "tools/troupe/time_options.hpp"

#include <sys/mman.h>
#include <unistd.h>

namespace troupe::cli {

namespace takeover::command_detail {

int run_on_coordinator(const options& o, const host& coordinator) {
  if (!o.file.empty() || !o.output.empty())
    throw step_failure("the takeover began on " + coordinator.name + ". Use --config and --output there");
  std::fprintf(stderr, "The takeover began on %s. Running the command there.\n", coordinator.name.c_str());
  std::vector<std::string> words{"troupe", "takeover", "--timeout", conf::text_of(o.timeout)};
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
  for (const auto& name : o.skipped_checks) words.insert(words.end(), {"--skip-check", name});
  const auto terminal = on_terminal() && !o.json ? ssh_terminal::yes : ssh_terminal::no;
  // sudo's PATH may lack /usr/local/bin.
  const auto script = std::string("PATH=$PATH:/usr/local/bin; ") + (o.json ? framed_script("\"$@\"") : "exec \"$@\"");
  words.insert(words.begin(), {"sh", "-c", script, "sh"});
  const agents::descriptor output(o.json ? ::memfd_create("output", MFD_CLOEXEC) : spawn_options::inherit);
  const auto arguments = ssh_arguments(coordinator.login, as_root(shell_line(words)), terminal);
  const auto status = wait_for_exit(must(spawn_child({.arguments = arguments, .output = output.get()}))).status;
  if (output) {
    const auto printed = must(conf::read_file("/proc/self/fd/" + std::to_string(output.get()), max_script_output));
    std::fputs(framed_output(printed.text).value_or("").c_str(), stdout);
  }
  if (status && *status <= unreachable) return *status;
  return fail(o, "the connection to " + coordinator.name + " was lost. Run the command again to continue.");
}

// The manager that is responsible for the resources. nullptr: neither.
const char* manager_of(const session& s) {
  if (!s.recorded || s.state.reached == takeover_stage::preparing) return "pacemaker";
  return s.state.has_manager() ? "troupe" : nullptr;
}

std::string next_steps(const session& s) {
  const auto* manager = manager_of(s);
  if (manager != nullptr && !s.changed) return "Nothing was changed.";
  const std::string state = manager == nullptr ? "NO FAILOVER: no cluster manager is in control. "
                            : s.state.reached == takeover_stage::complete && s.recorded
                                ? "Troupe manages the resources. "
                                : "Pacemaker manages the resources. ";
  if (s.recorded && s.state.handback >= handback_stage::releasing)
    return state + "Run `troupe takeover --undo` to finish the handback.";
  if (manager != nullptr && (!s.recorded || s.state.reached == takeover_stage::complete))
    return state + "Fix the cause, then run the command again.";
  return state + "Run `troupe takeover` to go on with Troupe, or `troupe takeover --undo` to go on with Pacemaker.";
}

std::string as_line(std::string text) {
  return text + (text.ends_with('.') ? "\n" : ".\n");
}

// Returns what the operator needs to know about the attempt. The result keeps the actions of the failed plan.
std::string fall_back(session& s, const std::string& failed_step) {
  const std::string old = s.given.undo ? "Troupe" : "Pacemaker";
  s.say("The step has failed: " + first_line(failed_step));
  s.step("Returning control to " + old);
  auto attempt = s;
  std::string obstacle;
  try {
    return_control(attempt);
  } catch (const step_failure& e) {
    obstacle = as_line(e.what());
  }
  s.state = attempt.state;
  s.recorded = attempt.recorded;
  s.differences = attempt.differences;
  if (manager_of(s) == nullptr) return "Control was not returned to " + old + ": " + obstacle;
  return "Control was returned to " + old + (obstacle.empty() ? ".\n" : ", but the cleanup is unfinished: " + obstacle);
}

nlohmann::ordered_json result_json(const session& s) {
  using json = nlohmann::ordered_json;
  const auto* manager = s.state.nodes.empty() ? nullptr : manager_of(s);
  json out{
      {"changed", s.changed}, {"dry_run", s.given.dry_run}, {"manager", manager != nullptr ? json(manager) : json()}};
  if (s.given.dry_run) out["would_change"] = manager == nullptr || (manager == std::string("troupe")) == s.given.undo;
  for (const auto* list : {"nodes", "differences", "blockers", "actions"}) out[list] = json::array();
  for (const auto& n : s.state.nodes) out["nodes"].push_back(n.name);
  for (const auto& d : s.differences)
    out["differences"].push_back({{"differs", d.differs}, {"feature", d.feature}, {"text", d.text}});
  for (const auto& b : s.blockers)
    out["blockers"].push_back({{"kind", b.kind}, {"subject", text_or_null(b.subject)}, {"text", b.text}});
  for (const auto& a : s.actions)
    out["actions"].push_back(
        {{"action", a.action}, {"resource", text_or_null(a.resource)}, {"node", text_or_null(a.node)}});
  return out;
}

int run_here(const options& o) {
  const auto lock = lock_progress();
  const auto earlier = load_progress();
  session s{o, o.timeout, earlier.value_or(progress{}), earlier.has_value()};
  for (auto& node : s.state.nodes) node.ssh = o.ssh;
  // A run that continues an earlier one does not return: the operator has chosen its direction.
  const bool had_manager = manager_of(s) != nullptr;
  std::string why;
  try {
    o.undo ? hand_back(s) : take_over(s);
  } catch (const step_failure& e) {
    why = as_line(e.what());
    if (had_manager && manager_of(s) == nullptr) why += fall_back(s, why);
    why += next_steps(s);
  }
  auto answer = result_json(s);
  if (!why.empty()) answer["error"] = why;
  if (o.json) print(why.empty() ? answer : with_cause(answer, {}));
  return why.empty() ? int{good} : fail(why);
}

int run(const options& o) {
  if (::geteuid() != 0) return fail(o, "the takeover controls system services. Run it as root.");
  try {
    if (!o.node_check.empty()) {
      answer_node_check(o.node_check);
      return good;
    }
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
                      "to the other nodes without a password, as root or as a user with sudo. It converts\n"
                      "the live CIB, tests the port, the fence devices, the probes and the plan, shows\n"
                      "what differs, and asks. Troupe takes control only if it would start, stop, promote\n"
                      "and demote nothing. If a step fails, the old manager gets control back where that\n"
                      "is safe. After an interruption, run the command again.");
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
  add_duration_option(sub, "--timeout", o->timeout, "Time limit for each step", {.least = std::chrono::seconds{1}})
      ->default_str(conf::text_of(o->timeout));
  sub.add_option("--ssh", o->ssh, "The ssh command, such as 'ssh -l admin'; other users than root need sudo");
  sub.add_option("--skip-check", o->skipped_checks, "Omit one of the checks before the first change")
      ->check(CLI::IsMember({"ports", "fencing", "probes", "plan"}));
  sub.add_option("--node-check", o->node_check, "Internal: the part of the checks that runs on each node")
      ->type_name("DIR");
  add_no_agents(sub, *o);
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return takeover::command_detail::run(*o); }; });
}

} // namespace troupe::cli
