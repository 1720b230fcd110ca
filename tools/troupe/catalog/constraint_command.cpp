// troupe constraint add, list and remove.
#include "conf/cluster/removal.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/constraints.hpp"
#include "tools/troupe/catalog/section_change.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog::constraint_command {

struct options : section_options { // `name` is the kind, or the first of the names to select by
  bool replace = false, all = false;
};

// What the arguments select.
struct request {
  const conf::section_spec* kind = nullptr; // null: by `names`
  conf::table keys{};
  std::set<std::string> names{}; // resources, groups and nodes; empty: all constraints

  [[nodiscard]] bool selects(const constraint& c) const {
    if (kind != nullptr) return c.written.kind == kind->name && has_keys(c, keys);
    return names.empty() || names_resource(c, names) ||
           std::ranges::any_of(names, [&](const std::string& name) { return names_node(c, name); });
  }
};

result<request> request_of(const options& o) {
  const auto* kind = constraint_kind(o.name);
  const bool needs_one = o.action == "add" || (o.action == "remove" && !o.all);
  if (kind == nullptr && (needs_one || (o.all && o.name.empty())))
    return failure("name the kind of constraint; " + conf::suggestion(o.name, constraint_kinds(), "kinds"));
  if (kind == nullptr) {
    const auto names = o.names();
    return request{.names = {names.begin(), names.end()}};
  }
  auto keys = constraint_keys(*kind, o.arguments);
  if (!keys) return std::unexpected(keys.error());
  if (needs_one && !identifies_constraint(*kind, *keys))
    return failure(fmt::format("write `troupe constraint {} {}`{}", o.action, constraint_usage(*kind),
                               o.action == "add" ? "" : ", or add --all to remove all that match"));
  return request{kind, std::move(*keys)};
}

template <class Predicate>
std::vector<constraint> constraints_if(const config::cluster& c, Predicate is_wanted) {
  auto out = constraints_of(c);
  std::erase_if(out, [&](const constraint& each) { return !is_wanted(each); });
  return out;
}

std::vector<constraint> selected(const config::cluster& c, const request& r) {
  return constraints_if(c, [&](const constraint& each) { return r.selects(each); });
}

std::vector<conf::section> sections_without(const config::cluster& c, const std::vector<constraint>& removed) {
  std::set<std::string> texts;
  for (const auto& each : removed) texts.insert(constraint_arguments(each.written));
  auto out = conf::sections_of(c);
  std::erase_if(out, [&](const conf::section& s) { return s.listed && texts.contains(constraint_arguments(s)); });
  return out;
}

bool is_known(const config::cluster& c, const std::string& name) {
  return conf::resources_named(c, name) || config::find_node(c, node_name{name}) != nullptr;
}

int refuse_key(const options& o, const conf::finding& f) {
  return fail(o, because(refusal_kind::invalid_argument, {{"key", f.key.text()}}),
              fmt::format("{}: {}; {}", f.key.text(), f.what, f.fix));
}

// Missing keys do not count, because a selection need not be a whole constraint.
std::optional<conf::finding> invalid_value(const request& r) {
  if (r.kind == nullptr) return std::nullopt;
  conf::diagnostics found;
  read_constraint(*r.kind, r.keys, found);
  for (const auto& d : found.sorted())
    for (const auto& given : r.keys)
      if (d.found.level == conf::severity::error && d.found.key.within({r.kind->name, given.key})) return d.found;
  return std::nullopt;
}

int add(const options& o, const request& r, const console::config_answer& now) {
  conf::diagnostics found;
  const auto wanted = read_constraint(*r.kind, r.keys, found);
  if (!found.good()) return refuse_key(o, found.sorted().front().found);
  const auto text = constraint_arguments(wanted.written);
  const auto old = constraints_if(now.configuration, [&](const auto& c) { return relates_the_same(c, wanted); });
  if (old.size() == 1 && is_equivalent(old.front(), wanted)) {
    const auto state = "`" + text + "` already exists";
    return o.replace ? unchanged(o, state) : nothing_to_do(o, because(refusal_kind::already_exists), state, state);
  }
  if (!old.empty() && !o.replace)
    return fail(o, because(refusal_kind::already_exists),
                "`" + constraint_arguments(old.front().written) + "` already exists. Add --replace to change it.");
  auto sections = sections_without(now.configuration, old);
  sections.push_back(wanted.written);
  return submit_sections(o, now, sections);
}

int remove(const options& o, const request& r, const console::config_answer& now) {
  const auto similar = selected(now.configuration, r);
  auto removed = similar;
  if (!o.all) {
    conf::diagnostics ignored; // a required key such as the score need not be repeated
    const auto wanted = read_constraint(*r.kind, r.keys, ignored);
    std::erase_if(removed, [&](const constraint& c) { return !relates_the_same(c, wanted); });
  }
  if (!removed.empty()) return submit_sections(o, now, sections_without(now.configuration, removed));
  if (const auto invalid = invalid_value(r)) return refuse_key(o, *invalid);
  for (const auto& name : r.names)
    if (const auto kind = conf::nearest(name, constraint_kinds()); !kind.empty() && !is_known(now.configuration, name))
      return fail(o, "unknown name '" + name + "'; did you mean '" + kind + "'?", usage);
  const std::string state = "no constraint matches";
  return nothing_to_do(o, because(refusal_kind::unknown_name),
                       similar.empty()
                           ? state + ". Run `troupe constraint list` to see the constraints."
                           : state + ". Did you mean `" + constraint_arguments(similar.front().written) + "`?",
                       state);
}

int list(const options& o, const request& r, const config::cluster& c) {
  for (const auto& name : r.names)
    if (const auto known = conf::resources_named(c, name); !known && config::find_node(c, node_name{name}) == nullptr) {
      const auto kind = conf::nearest(name, constraint_kinds());
      return fail(o, because(refusal_kind::unknown_name, {{"name", name}}),
                  kind.empty() ? known.error().text : "unknown name '" + name + "'; did you mean '" + kind + "'?");
    }
  for (const auto& g : c.groups)
    if (std::ranges::any_of(g.members, [&](const auto& member) { return r.names.contains(member.text); }) &&
        !r.names.contains(g.name.text) && !selected(c, {.names = {g.name.text}}).empty())
      fail(
          fmt::format("note: the constraints of group {0} also apply. Run `troupe constraint list {0}`.", g.name.text));
  const auto shown = selected(c, r);
  if (o.json) {
    print({{"constraints", constraints_json(shown)}});
    return good;
  }
  for (const auto& each : shown) fmt::print("{}\n", constraint_arguments(each.written));
  if (shown.empty()) // scripts pass each line of the standard output to `add` or `remove`
    fmt::print(stderr, "{}\n",
               o.name.empty() ? "No constraint is configured. Add one with `troupe constraint add`."
                              : "No constraint matches.");
  return good;
}

int run(const options& o) {
  if (o.all && o.action != "remove") return fail(o, "only `remove` takes --all", usage);
  const auto r = request_of(o);
  if (!r) return fail(o, r.error().text, usage);
  if (o.action == "list")
    return with_configuration(o, {}, [&](const console::config_answer& now) { return list(o, *r, now.configuration); });
  return with_current_configuration(
      o, [&](const console::config_answer& now) { return o.action == "add" ? add(o, *r, now) : remove(o, *r, now); });
}

} // namespace catalog::constraint_command

void add_constraint(CLI::App& troupe, work& chosen) {
  namespace impl = catalog::constraint_command;
  auto& sub = declare(troupe, "constraint", "Add, list or remove a location, colocation or order",
                      "  troupe constraint add location web n1 score=100\n"
                      "  troupe constraint add location web where='site == b' score=-infinity\n"
                      "  troupe constraint add colocation vip promoted:db\n"
                      "  troupe constraint add order promote:db web symmetrical=false\n"
                      "  troupe constraint add ticket billing db on-loss=fence\n"
                      "  troupe constraint list\n"
                      "  troupe constraint list web\n"
                      "  troupe constraint remove location web n1\n"
                      "  troupe constraint remove order --all then=web\n\n"
                      "The kinds are `location RESOURCE NODE`, `colocation RESOURCE WITH`, `order FIRST\n"
                      "THEN` and `ticket NAME RESOURCE`. Other keys of cluster.toml(5) follow as\n"
                      "KEY=VALUE. Write a role or an action before the name, as in promoted:db, and a\n"
                      "list with commas. `list` prints arguments that `add` and `remove` accept.\n\n"
                      "`add` and `remove` show the plan and, on a terminal, ask for confirmation.\n"
                      "`troupe rollback` undoes the change.");
  auto o = std::make_shared<impl::options>();
  std::map<std::string, std::string> guesses{{"set", "troupe constraint add --replace"},
                                             {"update", "troupe constraint add --replace"},
                                             {"show", "troupe constraint list"}};
  for (const auto& kind : catalog::constraint_kinds())
    guesses[kind] = "troupe constraint add " + catalog::constraint_usage(*catalog::constraint_kind(kind));
  catalog::declare_action(sub, o->action, {"add", "list", "remove"}, guesses);
  sub.add_option("KIND", o->name, "location, colocation, order or ticket. To select by name: a resource or node");
  sub.add_option("ARGUMENTS", o->arguments, "The two names, then KEY=VALUE");
  sub.add_flag("--replace", o->replace, "Replace the constraint that relates the same names")->group(catalog::add_only);
  sub.add_flag("--all", o->all, "With `remove`: remove all that `list` shows for these arguments");
  catalog::declare_change_options(sub, o, chosen, [o] { return impl::run(*o); });
}

} // namespace troupe::cli
