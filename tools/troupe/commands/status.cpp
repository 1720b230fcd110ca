// troupe status: who is there, who leads, what is pending and why; as this node knows it.
#include "conf/toml/nearest.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/terminal.hpp"

#include <algorithm>

namespace troupe::cli {

namespace status_command {

struct options : talk_options {
  selection only;
  std::string subject; // a node, a resource, a group or a pattern
  bool all = false;
  bool follow = false;
  bool active_here = false;
};

// Only with --verbose, because every node is asked, and one that does not answer delays the output.
node_builds builds_of(const options& o, const console::node_status& s) {
  node_builds out;
  if (!o.verbose || !s.cluster) return out;
  if (auto facts = answer_to<console::node_facts>(o, console::ask_node{.what = console::about::build}))
    for (const auto& line : facts->builds) out[line.node.text] = line.build;
  return out;
}

void show(const options& o, const console::node_status& s) {
  // For a screen of its own each fits into it; what scrolls past need not.
  text_options how{o.only, o.all ? 0 : lines_of_output(), output_has_colours(), o.verbose, builds_of(o, s)};
  std::fputs(status_text(s, how).c_str(), stdout);
}

// The options with the subject as a part of the selection. The error is an unknown name.
std::expected<options, no_answer> resolved(options o, const console::node_status& s) {
  if (!s.cluster) return o;
  std::vector<std::string> names;
  for (const auto& m : s.cluster->members) names.push_back(m.node.text);
  if (!o.only.node.empty() && std::ranges::count(names, o.only.node) == 0)
    return std::unexpected(
        no_answer{bad, "there is no node '" + o.only.node + "'; " + conf::suggestion(o.only.node, names, "nodes"),
                  because(refusal_kind::unknown_node, {{"node", o.only.node}})});
  if (o.subject.empty()) return o;
  const bool is_resource =
      std::ranges::any_of(s.cluster->services, [&](const auto& line) { return console::is_named(line, o.subject); });
  const bool is_node = !is_resource && o.only.node.empty() && std::ranges::count(names, o.subject) > 0;
  (is_node ? o.only.node : o.only.name) = o.subject;
  if (is_node || is_resource || s.cluster->left_out > 0 || o.subject.find_first_of("*?[") != std::string::npos) return o;
  return std::unexpected(
      no_answer{bad, "there is no resource, group or node '" + o.subject + "'. Run `troupe status` to list the names.",
                because(refusal_kind::unknown_name, {{"name", o.subject}})});
}

int once(const options& given) {
  const console::ask_status question{.with_survival = true};
  return ask_for_status_at_any_level(given, question, [&](const console::node_status& s) -> int {
    const auto o = resolved(given, s);
    if (!o) return fail(given, o.error());
    if (o->json)
      print(status_json(s, o->only, builds_of(*o, s)));
    else
      show(*o, s);
    return is_healthy(s) ? good : bad;
  });
}

int list_active_here(const options& o) {
  return ask_for_status_at_any_level(o, console::ask_status{}, [&](const console::node_status& s) {
    std::set<std::string> names;
    if (s.cluster)
      for (const auto& h : s.cluster->holders)
        if (h.node == s.node) names.insert(h.resource.text);
    if (o.json)
      print({{"node", s.node.text}, {"resources", names}});
    else
      for (const auto& name : names) std::puts(name.c_str());
    return good;
  });
}

constexpr const char* clear_screen = "\x1b[H\x1b[J";

void show_line(const nlohmann::ordered_json& value) {
  std::printf("%s\n", value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
}

// Each status as it comes: on a terminal in the place of the last one, elsewhere below it; of JSON one a line.
void show_next(const options& o, const console::node_status& s) {
  if (o.json)
    show_line(status_json(s, o.only, builds_of(o, s)));
  else if (lines_of_output() > 0)
    std::fputs(clear_screen, stdout), show(o, s);
  else
    show(o, s), std::fputs("\n", stdout);
}

// In the place of a status, so that nobody takes the last one for the present.
void show_trouble(const options& o, const console::failed& trouble) {
  const auto& why = trouble.why;
  if (o.json)
    show_line(error_json(why, trouble.cause));
  else if (lines_of_output() > 0)
    std::printf("%s%s\n", clear_screen, why.c_str());
  else
    std::printf("%s\n\n", why.c_str());
}

int go_on(const options& o) {
  return follow(o, {}, [&](const console::answer& answer) -> std::optional<exit_status> {
    if (const auto* s = std::get_if<console::node_status>(&answer)) {
      const auto selected = resolved(o, *s);
      if (!selected) return static_cast<exit_status>(fail(o, selected.error()));
      show_next(*selected, *s);
    }
    if (const auto* no = std::get_if<console::failed>(&answer)) show_trouble(o, *no);
    return {};
  });
}

} // namespace status_command

void add_status(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "status", "Show health, quorum, nodes, resources and problems",
                      "  troupe status\n"
                      "  troupe status site\n"
                      "  troupe status --json\n"
                      "  troupe status --follow\n"
                      "  troupe status --node n2 --state wrong --name 'web-*'\n\n"
                      "Shows this node's view: whether the cluster is quorate, which nodes are online,\n"
                      "and each problem with its fix. Run `troupe why RESOURCE` for details. You can\n"
                      "use the exit status as a health check: it is 0 if the cluster is healthy, and 1\n"
                      "if there is a problem or an action is in progress.\n\n"
                      "NAME and the options filter the resources, but not the problems. On a\n"
                      "terminal, healthy resources are summarized if they do not fit on the screen.");
  auto o = std::make_shared<status_command::options>();
  auto* subject = sub.add_option("NAME", o->subject, "Show only this resource, group or node")->type_name("SUBJECT");
  sub.add_flag("--follow", o->follow, "Keep running and show every change");
  sub.add_option("--node", o->only.node, "Show only the resources on this node")->type_name("NODE");
  sub.add_option("--state", o->only.state, "Show only resources in this state (wrong: any unhealthy state)")
      ->check(CLI::IsMember(state_words()));
  sub.add_option("--name", o->only.name, "Show only resources and groups that match (wildcards: * and ?)")->type_name("RESOURCE")
      ->excludes(subject);
  sub.add_flag("--all", o->all, "List every resource");
  sub.add_flag("-v,--verbose", o->verbose, "Also show problem kinds, all waits, sessions, boots, builds and the lineage");
  sub.add_flag("--active-here", o->active_here, "Only list the resources that may be active on this node")->excludes("--follow")
      ->excludes(subject);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
 if (o->active_here) return status_command::list_active_here(*o);
 return o->follow ? status_command::go_on(*o) : status_command::once(*o); };
  });
}

} // namespace troupe::cli
