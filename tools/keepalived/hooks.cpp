#include "tools/keepalived/hooks.hpp"

#include "conf/toml/units.hpp"
#include "tools/keepalived/script_command.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::keepalived {

namespace hook_lists {

struct entry {
  const notify_script* from;
  const settings* node;
  config::hook value;
};

// The instance or sync group that has a script, in the words that `notify` gets.
struct owner {
  const char* type;
  const std::string& name;
};

constexpr std::pair<config::hook_state, const char*> state_words[] = {{config::hook_state::active, "MASTER"},
                                                                      {config::hook_state::backup, "BACKUP"},
                                                                      {config::hook_state::fault, "FAULT"},
                                                                      {config::hook_state::stopped, "STOP"}};

// Without its states.
result<config::hook> hook_of(const notify_script& s, const settings& node, notes& found) {
  auto command = command_of(s.command, s.at, s.keyword, found);
  if (!command) return std::unexpected(command.error());
  const bool has_arguments = command->size() > 1;
  const auto user = apply_user(*command, s.user, node, s.at, s.keyword, found);
  if (!user) return std::unexpected(user.error());
  if (!s.user.empty() && !has_arguments)
    found.add(note_kind::remark, s.at, s.keyword,
              "as in Keepalived, the word after the script is a user and not an argument. If no such user exists, "
              "Keepalived ignores the script, and the hook fails");
  config::hook out;
  out.command = std::move(*command);
  out.user = *user;
  out.ignore_exit_code = true;
  return out;
}

void report_limits(const notify_script& s, notes& found) {
  found.add(note_kind::remark, s.at, "notify scripts",
            fmt::format("they become hooks, which run one at a time. A hook is killed after its `timeout` of {}, or "
                        "3s after the next change of state",
                        conf::text_of(config::hook{}.timeout)));
  found.add(note_kind::remark, s.at, "notify scripts",
            "a node that crashes or hangs runs no hook. To promote a database or mount a disk, use a resource with "
            "fencing");
  if (!s.state)
    found.add(note_kind::remark, s.at, s.keyword,
              "the script gets Keepalived's four arguments, but the last one, the priority, is always 0");
}

void add_script(const notify_script& s, const owner& of, const settings& node, std::vector<entry>& out, notes& found) {
  const auto skip = [&](const std::string& why) {
    found.add(note_kind::differs, s.at, s.keyword, "not converted: " + why);
  };
  const auto common = hook_of(s, node, found);
  if (!common) return skip(common.error().text);
  for (const auto& [state, word] : state_words) {
    if (s.state && s.state != state) continue;
    auto hook = *common;
    hook.on = {state};
    if (!s.state) hook.command.insert(hook.command.end(), {of.type, of.name, word, "0"});
    if (const auto why = command_fault(hook.command); !why.empty()) return skip(why);
    out.push_back({&s, &node, std::move(hook)});
  }
  report_limits(s, found);
}

std::vector<entry> entries_of(const service& s, notes& found) {
  std::vector<entry> out;
  for (const auto& c : s.candidates) {
    std::vector<const sync_group*> groups;
    for (const auto* each : c.instances) {
      for (const auto& script : each->notifies) add_script(script, {"INSTANCE", each->name}, *c.of, out, found);
      const auto* group = group_of(*c.of, *each);
      if (group != nullptr && std::ranges::count(groups, group) == 0) groups.push_back(group);
    }
    for (const auto* group : groups)
      for (const auto& script : group->notifies) add_script(script, {"GROUP", group->name}, *c.of, out, found);
  }
  // Keepalived starts `notify` after the script of the state.
  std::ranges::stable_sort(out, {}, [](const entry& e) { return !e.from->state; });
  return out;
}

} // namespace hook_lists

std::vector<config::hook> hooks_of(const service& s, std::size_t node_count, notes& found) {
  std::vector<config::hook> out;
  std::vector<std::set<node_name>> runners;
  for (const auto& e : hook_lists::entries_of(s, found)) {
    const auto at = static_cast<std::size_t>(std::ranges::find(out, e.value) - out.begin());
    if (at == config::max_hooks) {
      found.add(note_kind::differs, e.from->at, e.from->keyword,
                fmt::format("not converted for all states: an address has at most {} hooks. Combine some scripts",
                            config::max_hooks));
      continue;
    }
    if (at == out.size()) out.push_back(e.value);
    runners.resize(out.size());
    if (!runners[at].emplace(e.node->node).second)
      found.add(note_kind::remark, e.from->at, e.from->keyword,
                "the sync group has this command more than once. It runs once for each change of state");
  }
  for (std::size_t i = 0; i < out.size(); ++i)
    if (runners[i].size() < node_count) out[i].nodes.assign(runners[i].begin(), runners[i].end());
  return out;
}

} // namespace troupe::keepalived
