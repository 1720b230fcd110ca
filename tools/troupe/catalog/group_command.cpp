// troupe group: groups of resources that exist already. No action adds or removes a resource.
#include "conf/cluster/removal.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/constraints.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/resource_command.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog::group_command {

struct options : resource_command::options { // `name` is the group
  bool force = false;
};
using verdict = std::optional<no_answer>; // why the request is refused

verdict refused(refusal_kind kind, const std::string& name, std::string why) {
  return no_answer{bad, std::move(why), because(kind, {{"resource", name}})};
}

bool has_member(const config::group& g, const std::string& name) {
  return std::ranges::count(g.members, resource_name{name}) > 0;
}

config::group* group_named(config::cluster& c, const std::string& name) {
  const auto found = std::ranges::find(c.groups, config::group_name{name}, &config::group::name);
  return found == c.groups.end() || found->numbered ? nullptr : &*found;
}

// The requests that name the group, including those that remain from a removed group of that name.
std::expected<std::vector<console::directive_line>, no_answer> requests_for(const options& o,
                                                                            const std::string& group) {
  const auto status = answer_to<console::node_status>(o, console::ask_status{});
  if (!status) return std::unexpected(status.error());
  auto all = status->cluster ? status->cluster->directives : std::vector<console::directive_line>{};
  std::erase_if(all, [&](const console::directive_line& d) { return d.subject != group; });
  return all;
}

verdict check_new_group(const options& o) {
  const auto requests = requests_for(o, o.name);
  if (!requests) return requests.error();
  if (std::ranges::count(*requests, command::directive_kind::maintenance, &console::directive_line::kind) == 0)
    return std::nullopt;
  return refused(refusal_kind::in_use, o.name,
                 fmt::format("{0} is in maintenance, which would apply to the new group. Run `troupe maintenance off "
                             "{0}`, or choose another name.",
                             o.name));
}

// A member that leaves its group could start although the group must not run, or where it must not run. The cluster
// passes only maintenance and a stop request on to it.
verdict check_departure(const options& o, const config::cluster& c, const std::string& group) {
  if (o.force) return std::nullopt;
  const auto would_lose = [&](const std::string& what) {
    return refused(
        refusal_kind::in_use, group,
        fmt::format("{} applies to group {}, and would not apply to a member that leaves it. Give the member "
                    "its own if it needs one, then add --force.",
                    what, group));
  };
  for (const auto& each : constraints_of(c))
    if (names_resource(each, {group})) return would_lose("the constraint `" + constraint_arguments(each.written) + "`");
  const auto requests = requests_for(o, group);
  if (!requests) return requests.error();
  for (const auto& d : *requests)
    if (d.kind == command::directive_kind::ban) return would_lose("a ban from " + d.node.text);
  return std::nullopt;
}

verdict check_new_member(const config::cluster& c, const options& o, const std::string& name) {
  if (const auto known = conf::resources_named(c, name); !known)
    return refused(refusal_kind::unknown_resource, name, known.error().text);
  if (std::ranges::count(o.arguments, name) > 1 || name == o.before || name == o.after)
    return refused(refusal_kind::invalid_argument, name, name + " is named twice. Name each resource once.");
  for (const auto& g : c.groups) {
    if (g.name.text == name || (g.numbered && has_member(g, name)))
      return refused(refusal_kind::invalid_argument, name,
                     name + " is a group or a numbered clone, and cannot be a member of a group.");
    if (g.name.text == o.name && g.clone && !has_member(g, name) && !o.clone)
      return refused(refusal_kind::invalid_argument, name,
                     fmt::format("group {} is cloned, so {} would run on several nodes. Add --clone to confirm that.",
                                 o.name, name));
    if (g.name.text != o.name && has_member(g, name))
      return refused(
          refusal_kind::invalid_argument, name,
          fmt::format("{0} is a member of group {1}. Run `troupe group detach {1} {0}` first.", name, g.name.text));
  }
  return std::nullopt;
}

// A member keeps its position unless --before or --after gives it another one.
verdict add_members(config::cluster& c, const options& o) {
  for (const auto& name : o.arguments)
    if (auto why = check_new_member(c, o, name)) return why;
  auto one = o;
  one.group = o.name;
  for (const auto& name : o.arguments) {
    one.name = name;
    auto* g = group_named(c, o.name);
    if (g != nullptr && !(o.before.empty() && o.after.empty())) std::erase(g->members, resource_name{name});
    if (const auto joined = resource_command::join_group(c, one); !joined)
      return refused(refusal_kind::invalid_argument, o.name, joined.error().text);
    if (!o.after.empty()) one.after = name;
  }
  return std::nullopt;
}

int add(const options& o, const console::config_answer& now) {
  auto next = now.configuration;
  const bool is_new = group_named(next, o.name) == nullptr;
  if (const auto why = add_members(next, o)) return fail(o, *why);
  if (const auto why = is_new ? check_new_group(o) : std::nullopt) return fail(o, *why);
  auto sections = conf::sections_of(next);
  if (const auto why = apply_keys(o, sections, "group")) return fail(o, *why);
  return submit_sections(o, now, sections);
}

// Dropping such a constraint could lift a ban or a ticket from members that keep running.
verdict dissolve(config::cluster& c, const std::string& name) {
  for (const auto& each : constraints_of(c))
    if (names_resource(each, {name}))
      return refused(refusal_kind::in_use, name,
                     fmt::format("the constraint `{1}` names group {0}. Run `troupe constraint list {0}`, and remove "
                                 "those constraints first.",
                                 name, constraint_arguments(each.written)));
  std::erase_if(c.groups, [&](const config::group& g) { return g.name.text == name; });
  return std::nullopt;
}

int remove(const options& o, const console::config_answer& now) {
  auto next = now.configuration;
  const auto names = o.names();
  for (const auto& name : std::set(names.begin(), names.end())) {
    if (has_section(now.configuration, "resource", name))
      return fail(
          o, because(refusal_kind::invalid_argument, {{"resource", name}}),
          fmt::format("{0} is a resource. To take it out of its group, run `troupe group detach GROUP {0}`.", name));
    if (group_named(next, name) == nullptr && !o.if_needed)
      return fail(o, unknown_section(now.configuration, "group", name));
    if (group_named(next, name) == nullptr) continue;
    if (const auto why = dissolve(next, name)) return fail(o, *why);
    if (const auto why = check_departure(o, next, name)) return fail(o, *why);
  }
  if (next.groups.size() == now.configuration.groups.size()) return nothing_to_remove(o);
  return submit_sections(o, now, conf::sections_of(next));
}

int detach(const options& o, const console::config_answer& now) {
  auto next = now.configuration;
  auto* g = group_named(next, o.name);
  const auto state = "no such resource is a member of group " + o.name;
  if (g == nullptr) return o.if_needed ? unchanged(o, state) : fail(o, unknown_section(next, "group", o.name));
  for (const auto& name : o.arguments)
    if (!has_member(*g, name) && !o.if_needed)
      return fail(o, because(refusal_kind::unknown_resource, {{"resource", name}}),
                  fmt::format("{0} is not a member of group {1}. Run `troupe group show {1}`.", name, o.name));
  const auto is_named = [&](const resource_name& member) { return std::ranges::count(o.arguments, member.text) > 0; };
  if (std::erase_if(g->members, is_named) == 0) return unchanged(o, state);
  if (const auto why = g->members.empty() ? dissolve(next, o.name) : std::nullopt) return fail(o, *why);
  if (const auto why = check_departure(o, next, o.name)) return fail(o, *why);
  return submit_sections(o, now, conf::sections_of(next));
}

// With `as_of`, the kernel refuses the change if the group gets a request that check_departure() may not have seen.
int take_out(options o, const console::config_answer& now) {
  const console::ask_status question{.scope = console::status_scope::nodes};
  return ask_for<console::node_status>(o, question, [&](const console::node_status& status) {
    if (!o.force && status.cluster) o.restored.as_of = status.cluster->index;
    return o.action == "remove" ? remove(o, now) : detach(o, now);
  });
}

int run(options o) {
  o.arguments = split_at_commas(o.arguments);
  if (is_listing(o.action)) return list_sections(o, "group", o.action, o.names());
  if (o.action == "remove" && o.name.empty()) return fail(o, "name the group to remove", usage);
  if (o.action != "remove" && o.arguments.empty())
    return fail(o, "write `troupe group " + o.action + " GROUP RESOURCE...`", usage);
  if (const auto why = conf::name_fault(o.name); !why.empty() && o.action != "remove")
    return fail(o, "invalid name '" + o.name + "': " + why, usage);
  return with_current_configuration(
      o, [&](const console::config_answer& now) { return o.action == "add" ? add(o, now) : take_out(o, now); });
}

} // namespace catalog::group_command

void add_group(CLI::App& troupe, work& chosen) {
  namespace impl = catalog::group_command;
  using catalog::add_only;
  auto& sub = declare(troupe, "group", "Group existing resources, or change or list groups",
                      "  troupe group add web vip site\n"
                      "  troupe group add web disk --before site\n"
                      "  troupe group detach web disk\n"
                      "  troupe group list\n"
                      "  troupe group show web\n"
                      "  troupe group remove web\n\n"
                      "Members run on one node and start in the listed order. `add` creates the group\n"
                      "if needed. With --before or --after it also moves members. `detach` takes members\n"
                      "out, and `remove` dissolves groups; the resources stay. To remove a group with\n"
                      "its resources, run `troupe resource remove GROUP`.\n\n"
                      "Changes show the plan and, on a terminal, ask for confirmation.");
  auto o = std::make_shared<impl::options>();
  auto guesses = catalog::resource_guesses();
  guesses.emplace("ungroup", "troupe group remove GROUP");
  catalog::declare_action(sub, o->action, {"add", "detach", "list", "show", "remove"}, guesses);
  sub.add_option("GROUP", o->name, "The name of the group")->type_name("RESOURCE");
  sub.add_option("RESOURCE", o->arguments, "For add and detach: the members. Otherwise: more groups");
  auto* before =
      sub.add_option("--before", o->before, "Insert them before this member")->type_name("RESOURCE")->group(add_only);
  sub.add_option("--after", o->after, "Insert them after this member")
      ->type_name("RESOURCE")
      ->excludes(before)
      ->group(add_only);
  sub.add_flag("--clone", o->clone, "Run the group, and so its new members, on every node")->group(add_only);
  sub.add_flag("--force", o->force, "Let members leave although they lose the group's constraints or bans");
  catalog::declare_section_options(sub, o, chosen, [o] { return impl::run(*o); });
}

} // namespace troupe::cli
