// Finds programs of ocf:troupe:command that run outside the cluster. One call looks for all of them.
// tools/run_command/copies.hpp says why such a copy is not stopped. The node warns of it, and does not report the
// resource as stopped. So no node starts the program beside the copy.
#include "actors/resource/executor.hpp"
#include "agents/plain_command/settings.hpp"
#include "conf/toml/units.hpp"
#include "messages/findings/kinds.hpp"

#include <sstream>

namespace troupe::resource {

namespace executor_commands {

constexpr duration search_interval = std::chrono::seconds{4};
constexpr std::size_t max_argument_bytes = std::size_t{512} << 10; // well below ARG_MAX
constexpr std::size_t max_copies = 64;

bool is_program(const config::resource& r) {
  return r.agent.type == "command" && conf::text_of(r.agent) == agents::plain_command::agent_name;
}

// The name, the user and the command line of each program. One without a command line is not searched for, but owns
// its processes.
std::vector<std::string> searched_commands(const node_view& view) {
  std::vector<std::string> out;
  std::size_t bytes = 0;
  const auto add = [&](const resource_name& name, const std::string& user, const std::string& line) {
    bytes += line.size() + 2 * config::max_name;
    if (bytes <= max_argument_bytes) out.insert(out.end(), {name.text, user, line});
  };
  for (const auto& each : view.holdings())
    if (is_program(*each.how.definition)) add(each.what.resource, "", "");
  for (const auto& r : view.configuration().resources) {
    if (!is_program(r)) continue;
    const auto param = [&](const char* name) { return r.params.contains(name) ? r.params.at(name) : ""; };
    add(r.name, param("user"), r.managed && !view.maintained(r.name) ? param("command") : "");
  }
  return out;
}

// A probe waits for a search that began after it was requested, and for the end of a copy. Returns the programs that
// need such a search.
std::set<resource_name> withhold_probes(copy_search& search, node_view& view) {
  std::set<resource_name> unsearched, withheld;
  for (const auto& name : search.programs) {
    if (!view.is_unprobed(name)) {
      search.searched.erase(name);
      search.asked.erase(name);
    } else if (!search.searched.contains(name)) {
      unsearched.insert(name);
    } else if (std::ranges::count(search.found, name, &console::finding::resource) > 0) {
      withheld.insert(name);
    }
  }
  withheld.insert(unsearched.begin(), unsearched.end());
  view.withhold_probes(std::move(withheld));
  return unsearched;
}

} // namespace executor_commands

void search_copies(executor_actor* self) {
  auto& state = self->state;
  auto& search = state.copies;
  if (state.view->here() != standing::active || state.set.agents.commands.empty()) return;
  if (std::exchange(search.configuration, state.view->configured_at()) != state.view->configured_at()) {
    search.programs.clear();
    search.asked.clear();
    search.searched.clear();
    for (const auto& r : state.view->configuration().resources)
      if (executor_commands::is_program(r)) search.programs.push_back(r.name);
  }
  auto unsearched = executor_commands::withhold_probes(search, *state.view);
  if (search.under_way) return;
  if (search.programs.empty()) return search.found.clear();
  const auto now = env::now_of(self);
  if (unsearched.empty() && now < search.next) return state.alarm.set(self, search.next);
  search.next = now + executor_commands::search_interval;
  search.under_way = true;
  search.asked = std::move(unsearched);
  auto arguments = executor_commands::searched_commands(*state.view);
  arguments.insert(arguments.begin(), {state.set.agents.commands + "/troupe-run-command", "find-copies"});
  run_in_background(self, {std::move(arguments), {}, {}}, env::reply_as<copies_listed>(self));
}

void on_copies_listed(executor_actor* self, const copies_listed& told) {
  auto& search = self->state.copies;
  search.under_way = false;
  search.searched.merge(std::exchange(search.asked, {})); // also after a failure, which must not block every start
  const auto* said = std::get_if<agents::exited>(&told.how);
  if (said == nullptr || said->timed_out || said->status != 0) return;
  const auto before = std::exchange(search.found, {});
  std::istringstream lines(said->output);
  for (std::string resource, pid; search.found.size() < executor_commands::max_copies && lines >> resource >> pid;) {
    search.found.push_back(console::describe({.kind = console::finding_kind::command_runs_outside,
                                              .node = self->state.set.self,
                                              .resource = resource_name{resource},
                                              .cause = "process " + pid}));
    if (std::ranges::count(before, resource_name{resource}, &console::finding::resource) == 0)
      say(self, env::log_level::warning, text_of(search.found.back()));
  }
}

} // namespace troupe::resource
