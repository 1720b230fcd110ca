#include "tools/troupe/catalog/section_change.hpp"

#include "conf/check.hpp"
#include "conf/cluster/rebase.hpp"
#include "conf/cluster/set_key.hpp"
#include "conf/secrets.hpp"
#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/stored_secrets.hpp"

#include <fmt/format.h>

namespace troupe::cli::catalog {

namespace {

// A value is stored as it was typed, except for the secret reference of cluster.toml: { secret = "NAME" }.
std::string parameter_value(const std::string& text) {
  conf::diagnostics ignored;
  auto root = text.starts_with('{') ? conf::parse("value = " + text, ignored) : std::nullopt;
  const auto* entries =
      root ? std::get_if<conf::table>(&std::get<conf::table>(root->content).at(0).held.content) : nullptr;
  const auto* secret = entries != nullptr && entries->size() == 1 ? conf::find(*entries, "secret") : nullptr;
  const auto* name = secret != nullptr ? std::get_if<std::string>(&secret->held.content) : nullptr;
  return name != nullptr ? config::secret_reference(*name) : text;
}

// Other sections are not checked again: their agents may be installed only on other nodes.
config::cluster only_section(config::cluster c, const std::string& kind, const std::string& name) {
  std::erase_if(c.resources, [&](const auto& r) { return kind != "resource" || config::written_name(r) != name; });
  std::erase_if(c.devices, [&](const auto& d) { return kind != "fence" || d.name.text != name; });
  if (!c.resources.empty()) c.resources = {config::as_written(c.resources.front())};
  return c;
}

std::vector<conf::finding> check_section(const section_options& o, const config::cluster& whole,
                                         const std::string& kind, const console::agent_folders& folders) {
  auto c = only_section(whole, kind, o.name);
  auto checked = o.no_agents ? agent_check{} : check_agents(c, folders);
  for (const auto& why : checked.not_checked) fail("not checked: " + why);
  const auto is_set = [&](const std::string& secret) {
    const auto attribute = std::string(config::secret_attribute) + secret;
    return std::ranges::contains(o.restored.attributes, attribute, &command::attribute_item::name) ||
           is_secret_set(o, c, secret);
  };
  auto check_secrets = [&](const config::parameters& params) {
    for (const auto& [name, value] : params)
      if (std::string secret(config::secret_in(value)); !secret.empty() && !is_set(secret))
        checked.found.push_back({conf::severity::warning,
                                 {kind, o.name, "params", name},
                                 "secret " + secret + " is not set",
                                 "run `troupe secret set " + secret + "`"});
  };
  for (const auto& r : c.resources) check_secrets(r.params);
  for (const auto& d : c.devices) check_secrets(d.params);
  return with_conflicts(with_containers(std::move(checked.found), o, c), o, whole, checked.traits);
}

// Prints the diagnostics without line numbers, because the user has not seen this file.
cluster_file validated(const file_options& o, const std::vector<conf::section>& sections,
                       const conf::more_checks& more) {
  auto checked = check_replacement(o, conf::toml_text(sections), more);
  check_size(checked.cluster, checked.found);
  if (!checked.found.good()) checked.cluster.reset();
  for (const auto& d : diagnostics_to_show(o, checked.found, more).sorted())
    if (checked.cluster || d.found.level == conf::severity::error)
      fail(fmt::format("{}: {}: {}; {}", conf::name_of(d.found.level), d.found.key.text(), d.found.what, d.found.fix));
  return {"the new configuration", std::move(checked.cluster), std::move(checked.found)};
}

int compare_with_active(const section_options& o, const config::cluster& active, const config::cluster& wanted,
                        const std::string& kind) {
  const auto keys = conf::changed_keys(active, wanted);
  if (keys.empty()) return unchanged(o, o.name + " already exists");
  return fail(o, because(refusal_kind::already_exists, subject_of(kind, o.name)),
              fmt::format("{} already exists, and differs in {}. Change it with `troupe set`, or choose another name.",
                          o.name, fmt::join(keys, ", ")));
}

} // namespace

std::vector<std::string> section_options::names() const {
  auto out = arguments;
  if (!name.empty()) out.insert(out.begin(), name);
  return split_at_commas(out);
}

void finish_declaration(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run) {
  sub.add_option("ARGUMENTS", o->arguments, "For add: AGENT [PARAM=VALUE...]. Otherwise: more names");
  sub.add_option("--secret", o->secrets, "Take a parameter from `troupe secret set SECRET`")
      ->type_name("PARAM=SECRET")
      ->allow_extra_args(false)
      ->group(add_only);
  declare_section_options(sub, o, chosen, std::move(run));
}

void declare_section_options(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run) {
  sub.add_option("--set", o->keys, "Set any other key of the section; see cluster.toml(5)")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false)
      ->group(add_only);
  declare_change_options(sub, o, chosen, std::move(run));
}

void declare_change_options(CLI::App& sub, const std::shared_ptr<section_options>& o, work& chosen, work run) {
  add_change_options(sub, *o);
  sub.callback([&sub, &chosen, o, action = std::move(run)] {
    for (const auto* option : sub.get_options())
      if (o->action != "add" && option->get_group() == add_only && option->count() > 0)
        throw CLI::ValidationError(option->get_name(), "only `add` takes this option");
    chosen = action;
  });
}

result<config::parameters> parameters_to_add(const section_options& o) {
  if (o.arguments.empty() || o.arguments.front().find('=') != std::string::npos)
    return failure("`add` needs a name and an agent. Run `troupe agent list` to see the agents.");
  if (auto why = conf::name_fault(o.name); !why.empty()) return failure("invalid name '" + o.name + "': " + why);
  config::parameters out;
  for (bool secret : {false, true})
    for (const auto& text : secret ? std::span(o.secrets) : std::span(o.arguments).subspan(1)) {
      auto given = split_assignment(text, secret ? "--secret PARAM=SECRET" : "PARAM=VALUE");
      if (!given) return std::unexpected(given.error());
      if (auto why = conf::name_fault(given->second); secret && !why.empty())
        return failure("invalid secret name for '" + given->first + "': " + why);
      auto value = secret ? config::secret_reference(given->second) : parameter_value(given->second);
      if (!out.emplace(given->first, value).second)
        return failure("parameter '" + given->first + "' is given twice; remove one");
    }
  return out;
}

result<installed_agent> agent_to_add(const section_options& o, const console::agent_folders& folders, bool fence) {
  const auto& name = o.arguments.at(0);
  auto found = find_agent(name, folders);
  if (!found && o.no_agents) return installed_agent{{}, name};
  if (!found && !fence && (name.starts_with('/') || name.find(' ') != std::string::npos))
    return failure("this is a command, not an agent. To run a program, put --command before it.");
  if (!found) return failure(found.error().text + " If only other nodes have the agent, add --no-agents.");
  if ((found->standard == "fence") == fence) return found;
  return failure(found->name + (fence ? " is a resource agent. Use `troupe resource add`."
                                      : " is a fence agent. Use `troupe device add`."));
}

std::optional<no_answer> apply_keys(const section_options& o, std::vector<conf::section>& sections,
                                    const std::string& kind) {
  for (const auto& text : o.keys) {
    auto given = split_assignment(text, "--set KEY=VALUE");
    if (!given) return no_answer{usage, given.error().text};
    const auto key = kind + "." + conf::toml_key(o.name) + "." + given->first;
    auto done = conf::set_key(sections, change_of_key(key, given->second));
    if (!done)
      return no_answer{bad, done.error().text, because(refusal_kind::invalid_argument, {{"key", given->first}})};
  }
  return std::nullopt;
}

int submit_addition(const section_options& o, const console::config_answer& read, std::vector<conf::section> sections,
                    const std::string& kind, const console::agent_folders& folders) {
  if (const auto why = apply_keys(o, sections, kind)) return fail(o, *why);
  auto file = validated(o, sections, [&](const config::cluster& c) { return check_section(o, c, kind, folders); });
  if (!file.cluster) return refuse(o, file);
  if (has_section(read.configuration, kind, o.name))
    return compare_with_active(o, read.configuration, *file.cluster, kind);
  for (const auto& s : conf::sections_of(conf::without_secrets(*file.cluster)))
    if (!o.json && shows_details(o) && s.kind == kind && s.name == o.name)
      fmt::print("{}\n", conf::toml_text(std::vector{s}));
  return change_part(o, read, std::move(*file.cluster), file.found);
}

int submit_sections(const change_options& o, const console::config_answer& read,
                    const std::vector<conf::section>& sections, const std::vector<conf::finding>& notes) {
  auto file = validated(o, sections, {});
  for (const auto& note : notes) {
    file.found.add({}, note);
    if (!o.json && file.cluster) fmt::print("{}.\n", note.what);
  }
  return file.cluster ? change_part(o, read, std::move(*file.cluster), file.found) : refuse(o, file);
}

int remove_sections(const section_options& o, const std::string& kind) {
  return with_current_configuration(o, [&](const console::config_answer& now) {
    const auto names = o.names();
    for (const auto& name : names)
      if (!o.if_needed && !has_section(now.configuration, kind, name))
        return fail(o, unknown_section(now.configuration, kind, name));
    auto sections = conf::sections_of(now.configuration);
    const auto is_named = [&](const conf::section& s) {
      return s.kind == kind && std::ranges::count(names, s.name) > 0;
    };
    return std::erase_if(sections, is_named) > 0 ? submit_sections(o, now, sections) : nothing_to_remove(o);
  });
}

int nothing_to_remove(const section_options& o) {
  const auto names = o.names();
  for (const auto& name : names)
    if (const auto why = conf::name_fault(name); !why.empty())
      return fail(o, "invalid name '" + name + "': " + why, usage);
  return unchanged(o, fmt::format("{} {} not configured", fmt::join(names, ", "), names.size() == 1 ? "is" : "are"));
}

} // namespace troupe::cli::catalog
