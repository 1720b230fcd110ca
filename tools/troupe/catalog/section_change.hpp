// What the commands that edit sections share: their arguments, and the way from edited sections to the cluster.
#pragma once

#include "conf/cluster/cluster_writer.hpp"
#include "tools/troupe/catalog/installed_agents.hpp"
#include "tools/troupe/change.hpp"

namespace troupe::cli::catalog {

struct section_options : change_options {
  std::string action, name;
  std::vector<std::string> arguments; // add: AGENT, then PARAM=VALUE; otherwise more names
  std::vector<std::string> secrets;   // PARAM=SECRET
  std::vector<std::string> keys;      // KEY=VALUE

  [[nodiscard]] std::vector<std::string> names() const;
};

// The help group of the options that only `add` takes.
inline constexpr const char* add_only = "Options of add";

// Declares everything after ACTION and NAME. `run` is called only if the options fit the action.
void finish_declaration(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run);
// The same without the agent's arguments and --secret.
void declare_section_options(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run);
// The same without --set.
void declare_change_options(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run);

// Checks the arguments of `add`, and returns the agent's parameters. An error is a usage error.
result<config::parameters> parameters_to_add(const section_options& o);

// The installed agent, or with --no-agents the name as it was typed.
result<installed_agent> agent_to_add(const section_options& o, const console::agent_folders& folders, bool fence);

// Applies --set to the section [KIND.NAME]. Returns the first error.
std::optional<no_answer> apply_keys(const section_options& o, std::vector<conf::section>& sections,
                                    const std::string& kind);

// Applies --set to the new section [KIND.NAME] and checks it against its agent. Then it shows the plan and asks.
// If `read` has the section already (--if-needed), nothing is changed, and a different definition is an error.
int submit_addition(const section_options& o, const console::config_answer& read, std::vector<conf::section> sections,
                    const std::string& kind, const console::agent_folders& folders);
// `notes` describe what else changes. With --json they are part of the diagnostics.
int submit_sections(const change_options& o, const console::config_answer& read,
                    const std::vector<conf::section>& sections, const std::vector<conf::finding>& notes = {});
// Removes the sections [KIND.NAME] that `o` names. No other section may refer to that kind.
int remove_sections(const section_options& o, const std::string& kind);
// The result of `remove --if-needed` if none of the names is configured.
int nothing_to_remove(const section_options& o);

} // namespace troupe::cli::catalog
