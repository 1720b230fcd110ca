// Warns of programs of ocf:troupe:command that somebody has started outside the cluster. One call looks for all of
// them. tools/run_command/copies.hpp says why such a copy is not stopped.
#include "actors/resource/executor.hpp"
#include "agents/plain_command/settings.hpp"
#include "conf/toml/units.hpp"
#include "messages/findings/kinds.hpp"

#include <sstream>

namespace troupe::resource {

namespace executor_commands {

constexpr duration search_interval = std::chrono::seconds{4};
constexpr std::size_t max_argument_bytes = std::size_t{512} << 10; // well below ARG_MAX
constexpr std::size_t max_copies = 16;

// The name, the user and the command line of each managed resource.
std::vector<std::string> searched_commands(const node_view& view) {
  std::vector<std::string> out;
  std::size_t bytes = 0;
  for (const auto& r : view.configuration().resources) {
    if (r.agent.type != "command" || conf::text_of(r.agent) != agents::plain_command::agent_name) continue;
    if (!r.managed || view.maintained(r.name) || !r.params.contains("command")) continue;
    const auto& line = r.params.at("command");
    if ((bytes += line.size() + 2 * config::max_name) > max_argument_bytes) break;
    out.insert(out.end(), {r.name.text, r.params.contains("user") ? r.params.at("user") : "", line});
  }
  return out;
}

} // namespace executor_commands

void search_copies(executor_actor* self) {
  auto& state = self->state;
  auto& search = state.copies;
  if (state.view->here() != standing::active || state.set.agents.commands.empty()) return;
  search.is_needed = search.is_needed || search.configuration != state.view->configured_at();
  search.configuration = state.view->configured_at();
  if (!search.is_needed || search.under_way) return;
  const auto now = env::now_of(self);
  if (now < search.next) return state.alarm.set(self, search.next);
  search.is_needed = std::ranges::any_of(state.view->configuration().resources,
                                         [](const config::resource& r) { return r.agent.type == "command"; });
  if (!search.is_needed) return search.found.clear();
  search.next = now + executor_commands::search_interval;
  search.under_way = true;
  auto arguments = executor_commands::searched_commands(*state.view);
  arguments.insert(arguments.begin(), {state.set.agents.commands + "/troupe-run-command", "find-copies"});
  run_in_background(self, {std::move(arguments), {}, {}}, reply_to<copies_listed>(self));
}

void on_copies_listed(executor_actor* self, const copies_listed& told) {
  auto& search = self->state.copies;
  search.under_way = false;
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
