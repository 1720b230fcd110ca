#include "actors/console/checks/unit_admission.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/console/checks/resource_check.hpp"
#include "actors/console/service/gathering.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/env/clock.hpp"
#include "agents/systemd/unit_survey.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace troupe::console::checks {

namespace unit_admission {

constexpr duration ask_again = std::chrono::milliseconds{50};
constexpr unsigned max_silences = 2; // of one node

struct node_queue {
  std::vector<std::string> subjects;
  bool is_asked = false;
  unsigned silences = 0;
};

struct admission_state {
  caf::actor peers;
  std::uint64_t run = 0;
  std::set<std::string> covered;
  std::map<std::string, agents::systemd::single_filesystem> filesystems;
  std::map<node_name, node_queue> nodes;              // that have more to answer
  std::map<std::string, std::set<std::string>> found; // the text of each obstacle, with its nodes
  instant deadline{};
  caf::response_promise promise;
  env::alarm alarm;
};
using admission_actor = caf::stateful_actor<admission_state, watching::observed<caf::event_based_actor>>;

std::vector<std::string> subjects_for(const std::set<std::string>& units) {
  std::vector<std::string> out;
  for (const auto& unit : units)
    if (out.empty() || out.back().size() + 1 + unit.size() > max_subject)
      out.push_back(std::string(new_units_prefix) + unit);
    else
      out.back() += " " + unit;
  return out;
}

std::string refusal_text(const admission_state& state) {
  constexpr std::size_t room = max_shown - 100;
  if (state.found.empty()) return {};
  std::string out = "refused: a unit could run outside the cluster's control. Nothing was changed.";
  std::size_t left = state.found.size();
  for (const auto& [text, nodes] : state.found) {
    const auto line = fmt::format("\n  On {}: {}.", fmt::join(nodes, ", "), text);
    if (left < state.found.size() && out.size() + line.size() > room)
      return out + fmt::format("\n  Fix these, and repeat the command to see {} more.", left);
    out += line;
    --left;
  }
  return out;
}

// The node has judged by the active configuration. The item is the new unit and the culprit, with a space between them.
void take_obstacle(admission_state& state, const node_name& node, const check_line& line) {
  const auto unit = line.item.substr(0, line.item.find(' '));
  const auto culprit = line.item.substr(std::min(unit.size() + 1, line.item.size()));
  const auto filesystem = state.filesystems.find(culprit);
  if (culprit == unit || !state.covered.contains(culprit))
    state.found[line.detail].insert(node.text);
  else if (filesystem != state.filesystems.end() && !filesystem->second.users.contains(unit))
    state.found[text_of(agents::systemd::untied_filesystem(unit, culprit, filesystem->second))].insert(node.text);
}

void take_answer(admission_actor* self, const node_name& node, const node_facts& facts) {
  auto& state = self->state;
  auto& queue = state.nodes.at(node);
  queue.is_asked = false;
  if (facts.silent.empty() && !facts.check_pending) queue.subjects.pop_back();
  for (const auto& line : facts.checks)
    if (line.kind == check_kind::unit && line.result == check_result::failed) take_obstacle(state, node, line);
  if (queue.subjects.empty() || (!facts.silent.empty() && ++queue.silences == max_silences)) state.nodes.erase(node);
  state.alarm.set(self, env::now_of(self) + (state.nodes.empty() ? duration{} : ask_again));
}

void ask_nodes(admission_actor* self) {
  auto& state = self->state;
  if (state.nodes.empty() || env::now_of(self) >= state.deadline) {
    state.promise.deliver(units_admitted{refusal_text(state)});
    return self->quit();
  }
  state.alarm.set(self, state.deadline);
  for (auto& [name, queue] : state.nodes) {
    if (std::exchange(queue.is_asked, true)) continue;
    const ask_node question{.node = name,
                            .what = about::check,
                            .subject = queue.subjects.back(),
                            .check = {check_task::resource, state.run}};
    self->request(state.peers, peers_patience + 2 * part_patience, question)
        .then([self, node = name](const node_facts& facts) { take_answer(self, node, facts); },
              [self, node = name](const caf::error&) { take_answer(self, node, {.silent = {node}}); });
  }
}

caf::behavior admission(admission_actor* self, env::environment* env, const watching::directory_ptr& directory,
                        const std::string& path, caf::actor peers) {
  self->publish(directory, path, "inquiry");
  self->state.peers = std::move(peers);
  self->state.run = env->entropy.number();
  return {[self](admit_units& asked) -> caf::result<units_admitted> {
            auto& state = self->state;
            state.promise = self->make_response_promise();
            state.covered = std::move(asked.covered);
            state.filesystems = std::move(asked.filesystems);
            state.deadline = env::now_of(self) + asked.limit;
            for (const auto& [node, units] : asked.new_units) state.nodes[node].subjects = subjects_for(units);
            ask_nodes(self);
            return caf::delegated<units_admitted>{};
          },
          [self](env::wake w) {
            if (self->state.alarm.rang(w)) ask_nodes(self);
          }};
}

} // namespace unit_admission

admit_units units_to_admit(const cluster::state& s, const config::cluster& next) {
  admit_units out;
  const auto known = agents::systemd::exclusive_units(s.config().value);
  const auto is_new = [&](const auto& each) { return !known.contains(each.first); };
  if (std::ranges::none_of(agents::systemd::exclusive_units(next), is_new)) return out;
  for (const auto& n : next.nodes) {
    const auto* member = cluster::member_of(s, n.name);
    if (member == nullptr || !std::holds_alternative<cluster::joined>(member->here)) continue;
    for (const auto& each : agents::systemd::exclusive_units(next, n.name))
      if (is_new(each)) out.new_units[n.name].insert(each.first);
  }
  out.covered = agents::systemd::covered_units(next);
  out.filesystems = agents::systemd::single_filesystems(next);
  return out;
}

caf::actor spawn_unit_admission(caf::local_actor* parent, env::environment* env,
                                const watching::directory_ptr& directory, const std::string& path, caf::actor peers) {
  return parent->spawn(unit_admission::admission, env, directory, path, std::move(peers));
}

} // namespace troupe::console::checks
