// troupe agent list, troupe agent describe.
#include "agents/fence/proof.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/text.hpp"
#include "conf/node_file.hpp"
#include "conf/saved_text.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/catalog/installed_agents.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::cli {

namespace catalog::agent_command {

using json = nlohmann::ordered_json;

struct options : talk_options {
  std::string action, name;
  console::agent_folders folders;
};

// From the options, the daemon, node.toml or the defaults, in this order.
console::agent_folders folders_for(const options& o) {
  constexpr unsigned daemon_wait = 3; // seconds
  auto out = daemon_agent_folders({o.socket, std::min(o.wait, daemon_wait)});
  if (out.resource.empty()) {
    conf::diagnostics ignored;
    auto file = conf::read_text_file("/etc/troupe/node.toml", conf::max_file);
    auto node = (file ? conf::parse_node_file(file->text, ignored) : std::nullopt).value_or(conf::node_file{});
    out = {node.resource_agents, node.fence_agents};
  }
  if (!o.folders.resource.empty()) out.resource = o.folders.resource;
  if (!o.folders.fence.empty()) out.fence = o.folders.fence;
  return out;
}

int list(const options& o) {
  auto all = installed_agents(folders_for(o));
  bool is_standard = o.name == "ocf" || o.name == "systemd" || o.name == "lsb" || o.name == "fence";
  std::erase_if(all, [&](const auto& agent) {
    return is_standard ? agent.standard != o.name : ::strcasestr(agent.name.c_str(), o.name.c_str()) == nullptr;
  });
  if (all.empty() && !is_standard)
    return fail(o, because(refusal_kind::unknown_agent, {{"agent", o.name}}),
                "no installed agent matches '" + o.name + "'. Run `troupe agent list` to see all agents.");
  auto items = json::array();
  for (const auto& agent : all) {
    items.push_back({{"name", agent.name}, {"standard", agent.standard}});
    if (!o.json) fmt::print("{}\n", agents::readable(agent.name));
  }
  if (o.json) print({{"agents", items}});
  return good;
}

const char* type_name(agents::value_type type) {
  constexpr std::array names{"string", "integer", "boolean", "duration", "choice"};
  return names.at(static_cast<std::size_t>(type));
}

// The same rule as in agents::check_parameters().
bool must_be_given(const installed_agent& agent, const agents::parameter& p) {
  bool supplied = agent.standard == "fence" && agents::fence::supplied_parameters().contains(p.name);
  return p.required && !p.deprecated && !supplied && p.usual.value_or("").empty();
}

json milliseconds(std::optional<duration> time) {
  return time ? json(std::chrono::floor<std::chrono::milliseconds>(*time).count()) : json();
}

json as_json(const installed_agent& agent, const agents::metadata& m) {
  auto parameters = json::array(), actions = json::array();
  for (const auto& p : m.parameters)
    parameters.push_back({{"name", p.name},
                          {"type", type_name(p.type)},
                          {"required", must_be_given(agent, p)},
                          {"default", p.usual ? json(*p.usual) : json()},
                          {"choices", p.choices},
                          {"unique", p.unique},
                          {"reloadable", p.reloadable},
                          {"deprecated", p.deprecated},
                          {"summary", p.summary},
                          {"description", p.explained}});
  for (const auto& a : m.actions)
    actions.push_back({{"name", a.name},
                       {"timeout_ms", milliseconds(a.timeout)},
                       {"interval_ms", milliseconds(a.interval)},
                       {"role", a.role},
                       {"depth", a.depth.value_or(0)}});
  return {{"name", agent.name},           {"standard", agent.standard}, {"summary", m.summary},
          {"description", m.description}, {"parameters", parameters},   {"actions", actions}};
}

// Keeps the agent's line breaks, which often form lists, and wraps long lines.
void print_wrapped(const std::string& text, std::size_t indent) {
  constexpr std::size_t width = 100;
  std::istringstream lines(agents::readable(text));
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string row;
    auto flush = [&] {
      if (!row.empty()) fmt::print("{:{}}{}\n", "", indent, std::exchange(row, {}));
    };
    for (std::string word; words >> word;) {
      if (indent + row.size() + word.size() >= width) flush();
      row += (row.empty() ? "" : " ") + word;
    }
    flush();
  }
}

void print_parameter(const agents::parameter& p, bool required, bool verbose) {
  std::vector<std::string> notes;
  if (required) notes.emplace_back("required");
  notes.push_back(p.choices.empty() ? type_name(p.type) : fmt::format("{}", fmt::join(p.choices, "|")));
  if (!p.usual.value_or("").empty()) notes.push_back("default " + *p.usual);
  if (p.reloadable) notes.emplace_back("reloadable");
  if (p.deprecated) notes.emplace_back("deprecated");
  fmt::print("  {} ({})\n", p.name, fmt::join(notes, ", "));
  print_wrapped((verbose || p.summary.empty()) && !p.explained.empty() ? p.explained : p.summary, 6);
}

void print_actions(const agents::metadata& m) {
  fmt::print("\nActions\n");
  for (const auto& a : m.actions) {
    std::vector<std::string> notes;
    if (a.timeout) notes.push_back("timeout " + conf::text_of(*a.timeout));
    if (a.interval > duration{}) notes.push_back("interval " + conf::text_of(*a.interval));
    if (!a.role.empty()) notes.push_back("role " + a.role);
    if (a.depth > 0U) notes.push_back(fmt::format("depth {}", *a.depth));
    fmt::print("  {}{}\n", a.name, notes.empty() ? "" : fmt::format(" ({})", fmt::join(notes, ", ")));
  }
}

void print_usage(const installed_agent& agent, const agents::metadata& m) {
  std::string arguments;
  for (const auto& p : m.parameters)
    if (must_be_given(agent, p)) arguments += " " + p.name + "=VALUE";
  if (agent.standard != "fence") return fmt::print("\nUsage\n  troupe resource add NAME {}{}\n", agent.name, arguments);
  auto ability = agents::fence::ability_of(agent.name, &m);
  if (!ability.no_proof.empty() && !ability.shuts_nodes_out)
    return fmt::print("\nTroupe cannot use this agent: {}.\n", ability.no_proof);
  fmt::print("\nUsage\n  troupe device add NAME {}{} --target NODE[=PLUG]{}\n", agent.name, arguments,
             ability.shuts_nodes_out ? " --set proves=storage" : "");
}

int describe(const options& o) {
  if (o.name.empty()) return fail(o, "name an agent, as in `troupe agent describe ocf:heartbeat:IPaddr2`", usage);
  auto folders = folders_for(o);
  auto agent = find_agent(o.name, folders);
  if (!agent) return fail(o, because(refusal_kind::unknown_agent, {{"agent", o.name}}), agent.error().text);
  auto m = describe_agent(*agent, folders);
  if (!m) return fail(o, agent->name + ": " + m.error().text);
  if (o.json) {
    print(as_json(*agent, *m));
    return good;
  }
  fmt::print("{}{}\n", agent->name, m->summary.empty() ? "" : ": " + m->summary);
  print_wrapped(m->description, 2);
  fmt::print("\nParameters\n{}", m->parameters.empty() ? "  none\n" : "");
  for (bool required : {true, false})
    for (const auto& p : m->parameters)
      if (must_be_given(*agent, p) == required && (o.verbose || !p.deprecated)) print_parameter(p, required, o.verbose);
  print_actions(*m);
  print_usage(*agent, *m);
  return good;
}

} // namespace catalog::agent_command

void add_agent(CLI::App& troupe, work& chosen) {
  namespace impl = catalog::agent_command;
  auto& sub = declare(troupe, "agent", "List or describe the installed resource and fence agents",
                      "  troupe agent list\n"
                      "  troupe agent list fence\n"
                      "  troupe agent list sql\n"
                      "  troupe agent describe ocf:heartbeat:IPaddr2\n\n"
                      "`list` takes a standard (ocf, systemd, lsb, fence) or a part of a name. The\n"
                      "command shows the agents of this machine. No daemon is needed.");
  auto o = std::make_shared<impl::options>();
  sub.add_option("ACTION", o->action, "The action")->required()->check(CLI::IsMember({"list", "describe"}));
  sub.add_option("AGENT", o->name, "The agent to describe, or a filter for the list");
  sub.add_flag("-v,--verbose", o->verbose, "Show long descriptions and deprecated parameters");
  sub.add_option("--resource-agents", o->folders.resource, "Resource agent directory (`resource-agents` in node.toml)")
      ->type_name("DIR")
      ->allow_extra_args(false);
  sub.add_option("--fence-agents", o->folders.fence, "Fence agent directory (`fence-agents` in node.toml)")
      ->type_name("DIR")
      ->allow_extra_args(false);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return o->action == "list" ? impl::list(*o) : impl::describe(*o); }; });
}

} // namespace troupe::cli
