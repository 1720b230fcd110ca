// troupe node remove NODE
#include "conf/membership/without_node.hpp"
#include "conf/validate/known_findings.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/setup/options.hpp"
#include "tools/troupe/setup/replacement.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace setup::node_command {

struct options : talk_options {
  std::string action;
  node_name node;
  std::string note;
  duration timeout = std::chrono::minutes{10};
};

request_error unknown_node(const options& o, const config::cluster& c) {
  return {{{name_of(cause_kind::unknown_node), o.node}, unknown_node_text(c, o.node)}};
}

or_error<console::plan_answer> preview(const options& o) {
  auto answer = preview_operation(o, operations::remove_node{o.node});
  if (!answer) return std::unexpected(answer.error());
  if (const auto& why = answer->judged.refusal)
    return std::unexpected(request_error{{why->what, "refused: " + why->text}});
  return std::move(answer->plan);
}

or_error<std::string> consequences(const options& o, const config::cluster& present, const conf::reduced_cluster& next,
                                   const console::plan_answer& plan) {
  auto text = fmt::format("Node {} will be removed from cluster {}.\n", o.node.text, present.name);
  for (const auto& each : next.references) text += "Also removed: " + each + "\n";
  if (!next.references.empty())
    text +=
        fmt::format("To keep these for a new machine, use `troupe token create --replace {}` instead.\n", o.node.text);
  for (const auto& f : conf::new_findings(present, next.configuration)) {
    const auto line = f.key.text() + ": " + f.what + "; " + f.fix;
    if (f.level == conf::severity::error)
      return std::unexpected(request_error{
          operations::explained(operations::remove_node{o.node},
                                {.kind = name_of(cause_kind::invalid_configuration), .node = o.node, .detail = line})});
    text += "Warning: " + line + "\n";
  }
  return plan.steps.empty() ? text : text + "\n" + plan_to_confirm(o, plan) + "\n";
}

// A removal that an interrupted command has left running.
std::optional<log_index> running_removal(const options& o, const console::cluster_status& c) {
  for (const auto& line : c.operations)
    if (line.kind == operations::remove_node::kind && line.node == o.node && !line.ended) return line.id;
  return std::nullopt;
}

int conclude(const options& o, const console::cluster_status& before, const conf::reduced_cluster& next) {
  const bool was_online = std::ranges::any_of(
      before.members, [&](const auto& m) { return m.node == o.node && m.here == console::presence::joined; });
  if (o.json)
    print({{"changed", true}, {"node", o.node.text}, {"removed_references", next.references}});
  else
    fmt::print("Node {} removed. {}\n", o.node.text,
               was_online ? "To add it again, run `troupe join` on it."
                          : "If the machine still exists, run `systemctl disable --now trouped` on it.");
  return good;
}

int follow_removal(const options& o, log_index id, const console::cluster_status& before,
                   const conf::reduced_cluster& next) {
  const auto limit = o.timeout + result_margin;
  const auto seen = o.settle ? await_operation(o, id, limit) : await_admission(o, id, limit);
  if (!seen) return fail_request(o, seen.error());
  if (seen->line.ended) return has_succeeded(seen->line) ? conclude(o, before, next) : fail_operation(o, seen->line);
  if (o.json)
    print({{"changed", true}, {"node", o.node.text}, {"removed_references", next.references}, {"operation", id.value}});
  else
    fmt::print("Removal of {} requested (operation {})\n", o.node.text, id.value);
  return good;
}

int remove_configured(const options& o, const console::node_status& status, const config::cluster& present) {
  const auto& before = *status.cluster;
  const auto next = conf::without_node(present, o.node);
  nlohmann::ordered_json fields{{"node", o.node.text}, {"removed_references", next.references}};
  if (const auto id = running_removal(o, before))
    return o.dry_run ? end_dry_run(o, true, fields) : follow_removal(o, *id, before, next);
  if (config::find_node(present, o.node) == nullptr)
    return o.if_needed ? unchanged(o, o.node.text + " is not in the cluster", fields)
                       : fail_request(o, unknown_node(o, present));
  const auto text = preview(o).and_then([&](const auto& plan) {
    fields["plan"] = plan_json(plan);
    return consequences(o, present, next, plan);
  });
  if (!text) return fail_request(o, text.error());
  fmt::print(o.json ? stderr : stdout, "{}", *text);
  if (o.dry_run) return end_dry_run(o, true, fields);
  if (!confirmed(o)) return fail_request(o, error_of({name_of(cause_kind::not_confirmed)}));
  const auto id = begin_operation(without_verbose(o), {operations::remove_node{o.node}, o.note, o.timeout});
  return id ? follow_removal(o, *id, before, next) : fail_request(o, id.error());
}

int run(const options& o, const console::node_status& status) {
  if (!status.cluster)
    return fail(o, because(refusal_kind::no_cluster),
                "this node is not in a cluster. Run this command on a node of the cluster.");
  return ask_for<console::config_answer>(
      o, console::ask_config{}, [&](const auto& active) { return remove_configured(o, status, active.configuration); });
}

} // namespace setup::node_command

void add_node(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "node", "List nodes, or remove one from the cluster",
                      "  troupe node list\n"
                      "  troupe node show n1\n"
                      "  troupe node remove n3\n\n"
                      "Run `remove` on another node. It moves the node's resources and its vote,\n"
                      "stops its daemon, and removes it from the configuration with its locations and\n"
                      "fence targets. It is refused if that would cost quorum or the last copy of a\n"
                      "resource. If the command is interrupted, run it again to follow the removal.\n"
                      "A node that has failed must be fenced first. To add a node, see `troupe join`.\n\n"
                      "To replace a machine, do not remove its node. To keep the node's fence devices\n"
                      "and locations, use `troupe token create --replace NODE`.");
  auto o = std::make_shared<setup::node_command::options>();
  catalog::declare_action(sub, o->action, {"list", "show", "remove"}, {{"add", "troupe join"}});
  auto given = std::make_shared<std::vector<std::string>>();
  add_names(sub, "NODE", *given, "The node. For list and show: one or more");
  add_duration_option(sub, "--timeout", o->timeout, "How long the removal may take", {.least = std::chrono::seconds{1}})
      ->default_str(conf::text_of(o->timeout));
  add_reason_option(sub, o->note);
  add_operation_options(sub, *o);
  sub.callback([o, given, &chosen] {
    chosen = [o, given] {
      if (catalog::is_listing(o->action)) return catalog::list_sections(*o, "node", o->action, *given);
      if (given->size() != 1 || given->front().empty()) return fail(*o, "name one node to remove", usage);
      o->node.text = given->front();
      const console::ask_status question{.up_to_date = o->if_needed};
      return ask_for<console::node_status>(
          *o, question, [&](const console::node_status& status) { return setup::node_command::run(*o, status); });
    };
  });
}

} // namespace troupe::cli
