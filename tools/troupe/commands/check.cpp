// troupe check FILE: everything that is wrong with a node.toml or cluster.toml, at once. Talks to no daemon.
#include "conf/check.hpp"

#include "actors/scheduler/native/conflicts.hpp"
#include "agents/ocf/cluster_commands.hpp"
#include "conf/node_file.hpp"
#include "conf/saved_text.hpp"
#include "messages/config/numbered.hpp"
#include "messages/console/conflict_text.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/configured_pair.hpp"
#include "tools/troupe/container_check.hpp"
#include "tools/troupe/path_check.hpp"
#include "tools/troupe/virtual_machine.hpp"

#include <nlohmann/json.hpp>

#include <cstdio>
#include <memory>

namespace troupe::cli {

namespace check_detail {

struct options {
  std::string file;
  std::string as;
  bool json = false;
  bool no_agents = false;
  console::agent_folders folders;
};

// What was asked of the agents of this machine, for the last line.
std::string asked_text(const agent_check& asked) {
  if (asked.checked.empty() && asked.not_checked.empty()) return "";
  auto out = "; checked against " + counted(asked.checked.size(), "agent") + " on this machine";
  if (!asked.not_checked.empty()) out += ", could not check " + std::to_string(asked.not_checked.size());
  for (auto& why : asked.not_checked) out += "\n  " + why;
  return out;
}

// Facts that need no change.
std::vector<std::string> notes_on(const conf::checked& answer) {
  const auto& c = answer.cluster;
  if (!c || is_configured_as_plain_pair(*c) || std::ranges::none_of(c->resources, &config::resource::pair_failover))
    return {};
  return {std::string(idle_pair_failover) + ", so it has no effect here"};
}

void print_text(const std::string& file, const conf::checked& answer, const agent_check& asked) {
  const auto& found = answer.found;
  for (const auto& note : notes_on(answer)) std::printf("note: %s\n", note.c_str());
  auto kind = answer.kind ? std::string(conf::name_of(*answer.kind)) + " file, " : std::string();
  std::printf("%s%s: %s%s, %s%s\n", found.text(file).c_str(), printable(file).c_str(), kind.c_str(),
              counted(found.errors(), "error").c_str(), counted(found.warnings(), "warning").c_str(),
              asked_text(asked).c_str());
}

void print_json(const std::string& file, const conf::checked& answer, const agent_check& asked) {
  nlohmann::ordered_json out;
  out["file"] = file;
  out["kind"] = answer.kind ? nlohmann::ordered_json(conf::name_of(*answer.kind)) : nlohmann::ordered_json();
  out["good"] = answer.found.good();
  out["errors"] = answer.found.errors();
  out["warnings"] = answer.found.warnings();
  out["diagnostics"] = json_of(answer.found);
  out["notes"] = notes_on(answer);
  out["agents"] = {{"compared", asked.checked}, {"not_compared", asked.not_checked}};
  // A file's name need not be UTF-8, JSON must be.
  std::printf("%s\n", printable_json(out.dump(2, ' ', false, nlohmann::json::error_handler_t::replace)).c_str());
}

void check_watchdog(const std::string& text, conf::diagnostics& found) {
  conf::diagnostics said_already;
  auto root = conf::parse(text, said_already);
  auto node = conf::parse_node_file(text, said_already);
  if (!root || !node || node->watchdog.empty() || !is_virtual_machine()) return;
  found.add(conf::place_of(*root, {"watchdog"}),
            {conf::severity::warning,
             {"watchdog"},
             "this is a virtual machine: its watchdog stops while the host pauses, suspends or migrates it, so a "
             "resource that accepts 'watchdog' may run twice",
             "fence it through its host (for example with fence_virsh), or never pause it"});
}

void check_placement(const std::string& text, const config::cluster& c, conf::diagnostics& found) {
  conf::diagnostics said_already;
  auto root = conf::parse(text, said_already);
  if (!root) return;
  for (auto& each : scheduler::conflicts_in_configuration(c)) {
    const conf::key_path key{"resource",
                             config::written_name(*std::ranges::find(c.resources, each.resource, &config::resource::name))};
    found.add(conf::place_of(*root, key),
              {conf::severity::warning, key, console::conflict_text(each), "change or remove one of them"});
  }
}

int run(const options& o) {
  auto file = conf::read_text_file(o.file, conf::max_file);
  conf::checked answer;
  agent_check asked;
  conf::more_checks more = [&](const config::cluster& c) {
    auto folders = o.folders;
    if (agents::ocf::commands_beside_us().empty()) folders.no_commands = "the agent commands are missing";
    if (!o.no_agents) asked = check_agents(c, folders);
    auto found = conf::findings_of(conf::find_conflicts(c, asked.traits));
    found.insert(found.end(), asked.found.begin(), asked.found.end());
    for (auto& f : check_containers(c, nullptr)) found.push_back(std::move(f));
    return found;
  };
  if (file) {
    std::optional<conf::file_kind> told;
    if (!o.as.empty()) told = o.as == "node" ? conf::file_kind::node : conf::file_kind::cluster;
    answer = conf::check_text(file->text, told, {}, more);
    check_size(answer.cluster, answer.found);
    if (answer.cluster && answer.found.good()) check_placement(file->text, *answer.cluster, answer.found);
    if (answer.kind == conf::file_kind::node) check_watchdog(file->text, answer.found);
    if (answer.kind == conf::file_kind::node && !o.no_agents) check_paths(file->text, answer.found);
  } else if (!o.json) {
    return fail(file.error().text);
  } else {
    answer.found.error({}, {}, file.error().text, "check the path and its permissions");
  }
  (o.json ? print_json : print_text)(o.file, answer, asked);
  return answer.found.good() ? good : bad;
}

} // namespace check_detail

void add_check(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "check", "Validate a node.toml or cluster.toml",
              "  troupe check /etc/troupe/node.toml\n"
              "  troupe check cluster.toml --json\n"
              "  troupe check cluster.toml --no-agents\n\n"
              "Each message gives the file, line, column, key, problem and fix. Parameters are\n"
              "checked against the metadata of the agents installed on this machine. No daemon\n"
              "is needed. The exit status is 1 if there are errors; warnings do not change it.");
  auto o = std::make_shared<check_detail::options>();
  sub.add_option("FILE", o->file, "The file")->required();
  sub.add_option("--as", o->as, "The file type, if it cannot be detected")->check(CLI::IsMember({"node", "cluster"}));
  sub.add_option("--resource-agents", o->folders.resource, "Resource agent directory (`resource-agents` in node.toml)")
      ->type_name("DIR")
      ->allow_extra_args(false);
  sub.add_option("--fence-agents", o->folders.fence, "Fence agent directory (`fence-agents` in node.toml)")
      ->type_name("DIR")
      ->allow_extra_args(false);
  sub.add_flag("--no-agents", o->no_agents, "Do not check parameters against the installed agents");
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return check_detail::run(*o); }; });
}

} // namespace troupe::cli
