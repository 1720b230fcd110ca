// troupe resource add, list, show and remove.
#include "tools/troupe/catalog/resource_command.hpp"

#include "agents/needs.hpp"
#include "agents/plain_command/settings.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/cluster/removal.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/advice.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/postgresql_command.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/time_options.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog::resource_command {

result<void> join_group(config::cluster& c, const options& o) {
  auto group = std::ranges::find(c.groups, config::group_name{o.group}, &config::group::name);
  if (group == c.groups.end() ? conf::resources_named(c, o.group).has_value() : group->numbered)
    return failure("'" + o.group + "' is a resource, not a group. Choose another name for the group.");
  if (group == c.groups.end()) {
    group = c.groups.insert(group, {config::group_name{o.group}, {}, {}});
    if (o.clone || o.promotable) group->clone.emplace();
  }
  if ((o.clone || o.promotable) && !group->clone)
    return failure(
        fmt::format("group {0} is not cloned. Clone it first with `troupe set group.{0}.clone '{{}}'`.", o.group));
  if (std::ranges::count(group->members, resource_name{o.name}) > 0) return {};
  resource_name neighbor{o.before.empty() ? o.after : o.before};
  auto at = std::ranges::find(group->members, neighbor);
  if (!neighbor.empty() && at == group->members.end())
    return failure("'" + neighbor.text + "' is not a member of group " + o.group +
                   ". Run `troupe group list` to see the members.");
  group->members.insert(o.after.empty() ? at : at + 1, resource_name{o.name});
  return {};
}

result<config::resource> new_resource(const options& o, config::parameters params, config::group* group,
                                      const console::agent_folders& folders) {
  auto agent = agent_to_add(o, folders, false);
  if (!agent) return std::unexpected(agent.error());
  auto full_name = conf::parse_agent(agent->name);
  if (!full_name) return failure("invalid agent name '" + agent->name + "': " + full_name.error().text);
  config::resource r;
  r.name.text = o.name;
  r.agent = *full_name;
  if ((o.clone || o.promotable) && o.group.empty()) r.clone.emplace();
  if (o.promotable) r.promotable.emplace();
  // The keys of --set are applied later, but the needs of the agent depend on this one.
  const auto sets_promotable = [](const std::string& key) {
    return key.substr(0, key.find_first_of(".=")) == "promotable";
  };
  if (o.group.empty() && std::ranges::any_of(o.keys, sets_promotable)) r.promotable.emplace();
  r.params = std::move(params);
  // Unreadable metadata is reported when the parameters are checked.
  const auto described = describe_agent(*agent, folders).value_or(agents::metadata{});
  agents::meet_needs(r, group, described);
  r.target = o.stopped ? config::role::stopped : r.promotable ? config::role::promoted : config::role::started;
  follow_advice(r, described);
  if (o.monitor == "none") r.monitors.clear();
  for (auto& m : r.monitors) m.interval = parse_time_option(o.monitor).value_or(m.interval);
  return r;
}

// `group add` refuses this, but released versions of this command accept it.
static void warn_of_cloned_group(const options& o, const config::cluster& c) {
  const auto group = std::ranges::find(c.groups, config::group_name{o.group}, &config::group::name);
  if (group != c.groups.end() && group->clone && !o.clone && !o.promotable)
    fail(fmt::format("warning: group {} is cloned, so {} will run on several nodes. Add --clone if you intend that.",
                     o.group, o.name));
}

int add(const options& o, const amendment& amend) {
  auto params = parameters_to_add(o);
  if (!params) return fail(o, params.error().text, usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    auto next = now.configuration;
    if (conf::resources_named(next, o.name) && !(o.if_needed && has_section(next, "resource", o.name)))
      return fail(o, because(refusal_kind::already_exists, {{"resource", o.name}}),
                  "'" + o.name + "' already exists. Change it with `troupe set`, or choose another name.");
    std::erase_if(next.resources, [&](const auto& old) { return config::written_name(old) == o.name; });
    std::erase_if(next.groups, [&](const auto& g) { return g.name.text == o.name; }); // of a numbered clone
    auto folders = daemon_agent_folders(o);
    if (auto joined = o.group.empty() ? result<void>{} : join_group(next, o); !joined)
      return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.group}}), joined.error().text);
    const auto group = std::ranges::find(next.groups, config::group_name{o.group}, &config::group::name);
    auto r = new_resource(o, *params, group == next.groups.end() ? nullptr : &*group, folders);
    if (!r) return fail(o, because(refusal_kind::unknown_agent, {{"agent", o.arguments.front()}}), r.error().text);
    r->accepts = conf::accepted_proofs(next.fencing);
    if (amend) amend(*r, next);
    if (o.group == o.name)
      return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.group}}),
                  "'" + o.group + "' is a resource, not a group. Choose another name for the group.");
    next.resources.push_back(std::move(*r));
    warn_of_cloned_group(o, next);
    return submit_addition(o, now, conf::sections_of(next), "resource", folders);
  });
}

static bool ends_by_itself(const console::directive_line& d) {
  return d.expires && std::ranges::all_of(d.other_claims, ends_by_itself);
}

// A stop that is deferred or will expire does not count.
static std::set<resource_name> stopped_on_request(const console::cluster_status& c) {
  std::set<std::string> expiring;
  for (const auto& d : c.directives)
    if (d.kind == command::directive_kind::target_role && ends_by_itself(d)) expiring.insert(d.subject);
  std::set<resource_name> out;
  for (const auto& s : c.services)
    if (s.wanted == config::role::stopped && s.now == console::service_state::stopped &&
        !expiring.contains(s.resource.text) && !expiring.contains(s.group))
      out.insert(s.resource);
  return out;
}

// The removal also removes the constraints, so a service would go on without its filesystem, for example.
static int check_dependents(const options& o, const config::cluster& c, const std::set<resource_name>& gone) {
  if (c.on_removal == config::removal_policy::release || conf::abandoned_dependents(c, gone, {}).empty()) return good;
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) -> int {
    if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
    const auto left = conf::abandoned_dependents(c, gone, stopped_on_request(*s.cluster));
    if (left.empty()) return good;
    const auto names = texts_of(std::vector(left.begin(), left.end()));
    return fail(o, because(refusal_kind::in_use, {{"resource", o.name}}),
                fmt::format("refused: {0} would run without {1}. Complete `troupe stop {2}` without --expires first, "
                            "or remove {0} too. If {0} "
                            "can run without {1}, first end the dependency with `troupe constraint remove` or `troupe "
                            "group detach`.",
                            fmt::join(names, ", "), fmt::join(o.names(), ", "), fmt::join(names, " ")));
  });
}

static int remove_from(options o, const console::config_answer& now) {
  std::vector<std::string> names;
  std::set<resource_name> gone;
  for (const auto& name : o.names()) {
    const auto known = conf::resources_named(now.configuration, name);
    if (!known && !o.if_needed)
      return fail(o, because(refusal_kind::unknown_resource, {{"resource", name}}), known.error().text);
    if (known) {
      names.push_back(name);
      gone.insert(known->begin(), known->end());
    } else {
      o.stops.push_back(settle::stop_of(name)); // an earlier removal may not be complete
    }
  }
  if (names.empty()) return with_settle(o, {.stops = o.stops}, [&] { return nothing_to_remove(o); });
  auto next = conf::without_resources(now.configuration, names);
  if (!next) return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.name}}), next.error().text);
  if (const int status = check_dependents(o, now.configuration, gone); status != good) return status;
  for (const auto& r : gone) o.stops.push_back(settle::stop_of(r.text));
  std::vector<conf::finding> notes;
  for (const auto& item : next->cleanup)
    notes.push_back({conf::severity::warning,
                     {item.section},
                     fmt::format("This also {} {} {}", item.removed ? "removes" : "changes", item.section, item.text),
                     "`troupe rollback` restores it"});
  return submit_sections(o, now, conf::sections_of(next->rest), notes);
}

int remove(const options& o) {
  if (o.name.empty()) return fail(o, "name the resource or group to remove", usage);
  return with_current_configuration(o, [&](const console::config_answer& now) { return remove_from(o, now); });
}

void declare_group_options(CLI::App& sub, options& o) {
  auto* group = sub.add_option("--group", o.group, "Append it to this group, which is created if needed")
                    ->type_name("GROUP")
                    ->group(add_only)
                    ->check([](const std::string& name) { return conf::name_fault(name); });
  auto* before = sub.add_option("--before", o.before, "Insert it before this member of the group")
                     ->type_name("RESOURCE")
                     ->needs(group)
                     ->group(add_only);
  sub.add_option("--after", o.after, "Insert it after this member of the group")
      ->type_name("RESOURCE")
      ->needs(group)
      ->excludes(before)
      ->group(add_only);
}

// The options that stand for the agent ocf:troupe:command and its parameters. Containers share some of them.
struct command_options : options {
  std::optional<std::string> command, user, directory, open_files;
  std::vector<std::string> variables; // NAME=VALUE
  std::optional<std::string> postgresql;
  std::string address;
};

static void declare_command_options(CLI::App& sub, command_options& o) {
  auto* command =
      sub.add_option("--command", o.command, "Run this program in the foreground, without an agent or shell")
          ->type_name("'PROGRAM ARGS'")
          ->group(add_only);
  sub.add_option("--user", o.user, "Run the program as this user")->type_name("USER")->needs(command)->group(add_only);
  sub.add_option("--directory", o.directory, "The working directory of the program")
      ->type_name("DIR")
      ->needs(command)
      ->group(add_only);
  sub.add_option("--env", o.variables, "Set a variable of the program or container; --secret does too")
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false)
      ->group(add_only);
  sub.add_option("--open-files", o.open_files, "The limit of open files of the program or container")
      ->type_name("NUMBER")
      ->group(add_only);
}

static void declare_postgresql_options(CLI::App& sub, command_options& o) {
  auto* source =
      sub.add_option("--postgresql", o.postgresql, "Replicate this node's PostgreSQL cluster, or data directory")
          ->type_name("VERSION/NAME")
          ->group(add_only);
  for (const char* other : {"--command", "--env", "--open-files", "--group", "--clone", "--stopped"})
    source->excludes(other);
  sub.add_option("--address", o.address, "Add a virtual IP that follows the primary")
      ->type_name("IP/PREFIX")
      ->needs(source)
      ->group(add_only);
}

// `o` has the agent. A --secret sets a variable, unless `agent` has a parameter of its name.
static int add_with_variables(options o, const command_options& typed, const agents::metadata& agent) {
  const std::string prefix(agents::plain_command::variable_prefix);
  if (typed.open_files) o.arguments.push_back("open_files=" + *typed.open_files);
  for (const auto& text : typed.variables) {
    if (auto given = split_assignment(text, "--env NAME=VALUE"); !given) return fail(o, given.error().text, usage);
    o.arguments.push_back(prefix + text);
  }
  for (auto& text : o.secrets) {
    const auto given = split_assignment(text, "--secret NAME=SECRET");
    if (!given) return fail(o, given.error().text, usage);
    if (agent.called(given->first) == nullptr) text.insert(0, prefix);
  }
  return add(o);
}

static int add_command(const command_options& typed) {
  if (!typed.arguments.empty())
    return fail(typed,
                "--command takes no agent or parameters. Put the program and its arguments in one pair of quotes.",
                usage);
  options o = typed;
  o.arguments = {std::string(agents::plain_command::agent_name), "command=" + typed.command.value_or("")};
  if (typed.user) o.arguments.push_back("user=" + *typed.user);
  if (typed.directory) o.arguments.push_back("directory=" + *typed.directory);
  return add_with_variables(o, typed, {});
}

static int add_with_agent(const command_options& o) {
  const bool has_program_options = !o.variables.empty() || o.open_files;
  if (o.arguments.empty() || (!has_program_options && o.secrets.empty())) return add(o);
  const auto folders = daemon_agent_folders(o);
  const auto agent = agent_to_add(o, folders, false);
  if (!agent) return add(o); // which reports it
  if (agent->name != "ocf:troupe:container" && agent->name != agents::plain_command::agent_name) {
    if (!has_program_options) return add(o);
    return fail(o, "--env and --open-files require --command or the agent ocf:troupe:container", usage);
  }
  const auto described = describe_agent(*agent, folders);
  if (described) return add_with_variables(o, o, *described);
  if (o.secrets.empty()) return add_with_variables(o, o, {});
  if (!has_program_options) return add(o);
  return fail(o, agent->name + ": " + described.error().text + ". Run this command on a node that has the agent.");
}

static int run(const command_options& o) {
  if (is_listing(o.action)) return list_sections(o, "resource", o.action, o.names());
  if (o.action != "add") return remove(o);
  if (o.postgresql) return add_postgresql(o, *o.postgresql, o.address);
  return o.command ? add_command(o) : add_with_agent(o);
}

} // namespace catalog::resource_command

void add_resource(CLI::App& troupe, work& chosen) {
  namespace impl = catalog::resource_command;
  using catalog::add_only;
  auto& sub = declare(troupe, "resource", "Add, list, show or remove a resource",
                      "  troupe resource add vip troupe:address ip=192.0.2.10/24 --group web\n"
                      "  troupe resource add site systemd:nginx --group web --set failure-threshold=3\n"
                      "  troupe resource add db --postgresql 15/main --address 192.0.2.20/24\n"
                      "  troupe resource add cache ocf:troupe:redis --promotable\n"
                      "  troupe resource add sql ocf:heartbeat:mysql --secret test_passwd=sql\n"
                      "  troupe resource add worker --command '/usr/bin/worker -q mail' --user app\n"
                      "  troupe resource add shop ocf:troupe:container image=shop:3 --env MODE=live\n"
                      "  troupe resource list\n"
                      "  troupe resource show site\n"
                      "  troupe resource remove site\n\n"
                      "`add` checks the parameters, takes monitors and timeouts from the agent's\n"
                      "metadata, and sets the clone options that the agent needs. `remove` also removes\n"
                      "the resource's constraints, and the members of a group. It is refused while a\n"
                      "dependent resource should run, and returns when the resource has stopped. Both\n"
                      "show the plan and, on a terminal, ask for confirmation.\n"
                      "`troupe rollback` undoes the change.");
  auto o = std::make_shared<impl::command_options>();
  auto guesses = catalog::resource_guesses();
  guesses.insert({{"group", "troupe group add GROUP RESOURCE..."},
                  {"ungroup", "troupe group remove GROUP"},
                  {"clone", "troupe set resource.NAME.clone '{}'"},
                  {"describe", "troupe agent describe AGENT"}});
  catalog::declare_action(sub, o->action, {"add", "list", "show", "remove"}, guesses);
  sub.add_option("RESOURCE", o->name, "The name of the resource");
  impl::declare_command_options(sub, *o);
  impl::declare_group_options(sub, *o);
  sub.add_flag("--clone", o->clone, "Run it, or its new group, on every node")->group(add_only);
  sub.add_flag("--promotable", o->promotable, "Run it as a clone with one promoted instance")->group(add_only);
  sub.add_flag("--stopped", o->stopped, "Do not start it before `troupe start`")->group(add_only);
  sub.add_option("--monitor", o->monitor, "Monitor interval, such as 5s, or none")
      ->type_name("INTERVAL")
      ->group(add_only)
      ->check([](const std::string& text) {
        auto interval = parse_time_option(text);
        return interval || text == "none" ? std::string() : interval.error().text;
      });
  impl::declare_postgresql_options(sub, *o);
  catalog::finish_declaration(sub, o, chosen, [o] { return impl::run(*o); });
}

} // namespace troupe::cli
