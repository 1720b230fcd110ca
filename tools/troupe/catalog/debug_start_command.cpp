// troupe debug-start. Only the kernel decides whether the start is safe: see actors/console/checks/debug_start.hpp.
#include "actors/env/posix_basics.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "conf/cluster/removal.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/client/settle/poll.hpp"
#include "tools/troupe/catalog/drill.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog::debug_start_command {

using console::check_result;

constexpr duration queue_allowance = std::chrono::minutes{5}; // the start may wait for other actions on its node

struct options : talk_options {
  console::debug_start what;
};

// The cluster is probing the resource or acting on it, for example to clean up after a failed start.
bool is_busy(const console::cluster_status& s, const resource_name& name) {
  auto probes = [](const auto& m) { return m.here == console::presence::joined && m.not_probed > 0; };
  auto acts = [&](const auto& h) { return h.resource == name && h.open; };
  auto is_due = [&](const auto& r) { return r.resource == name && r.now == console::service_state::due && !r.again; };
  return std::ranges::any_of(s.members, probes) || std::ranges::any_of(s.holders, acts) ||
         std::ranges::any_of(s.services, is_due);
}

void wait_while(const options& o, cluster_view& view, const std::function<bool(const console::cluster_status&)>& busy) {
  if (!busy(view.status)) return;
  settle::holds_within(std::chrono::seconds{o.wait}, [&] {
    const auto now = answer_to<console::node_status>(o, console::ask_status{});
    if (!now || !now->cluster) return true; // the next request reports the cause
    view.status = *now->cluster;
    return !busy(view.status);
  });
}

std::optional<no_answer> invalid_request(const options& o, const cluster_view& view) {
  const auto refuse = [](refusal_kind kind, console::refusal_subjects subjects, std::string why) {
    return no_answer{bad, std::move(why), because(kind, std::move(subjects))};
  };
  const auto& name = o.what.resource.text;
  auto named = conf::resources_named(view.configuration, name);
  if (!named) return refuse(refusal_kind::unknown_resource, {{"resource", name}}, named.error().text);
  if (named->front() != o.what.resource)
    return refuse(refusal_kind::invalid_argument, {{"resource", name}},
                  name + " is a group. Name one member, such as " + named->front().text + ".");
  if (config::find_node(view.configuration, o.what.node) == nullptr)
    return refuse(refusal_kind::unknown_node, {{"node", o.what.node.text}},
                  "there is no node '" + o.what.node.text + "'. Run `troupe status` to list the names.");
  if (view.has_quorum) return std::nullopt;
  return refuse(refusal_kind::no_quorum, {}, "no quorum, so another node may run the resource. Run `troupe status`.");
}

// The next two return the reason for a refusal, or an empty text.

std::string known_instance(const options& o, const console::cluster_status& s) {
  const auto& name = o.what.resource;
  bool cloned = std::ranges::any_of(s.services, [&](const auto& r) { return r.resource == name && r.cloned; });
  for (const auto& h : s.holders)
    if (h.resource == name && (!cloned || h.node == o.what.node))
      return fmt::format("{0} {1} on {2}. Run `troupe stop {0}` first, and end any maintenance.", name.text,
                         h.now == console::phase::running ? "is already running" : "may still be active", h.node.text);
  return {};
}

std::string unknown_instance(const resource_name& name, const std::vector<check_report>& probes) {
  for (const auto& p : probes) {
    if (p.line.result == check_result::failed)
      return fmt::format("{} is already running on {}, outside the cluster's control. Stop it there first.", name.text,
                         p.node.text);
    if (p.line.result != check_result::passed)
      return fmt::format("{} may be running on {}, because the probe failed: {}. Run `troupe status`.", name.text,
                         p.node.text, p.line.detail);
  }
  return {};
}

// Somebody who debugs a resource may also have started it by hand, which the cluster does not notice at once.
std::vector<check_job> probe_jobs(const options& o, const cluster_view& view) {
  auto jobs = resource_jobs(view.configuration, {o.what.resource});
  for (const auto& m : view.status.members)
    if (m.here == console::presence::down || m.here == console::presence::left ||
        m.here == console::presence::never_seen)
      std::erase_if(jobs, [&](const auto& job) { return job.node == m.node; });
  for (auto& job : jobs) job.task = console::check_task::probe;
  return jobs;
}

int show(const options& o, log_index action, const console::check_line& line) {
  const auto& name = o.what.resource.text;
  if (!line.exit_code)
    return fail(o, fmt::format("the result of the start is unknown: {}. Run `troupe why {}`.", line.detail, name));
  bool started = line.result == check_result::passed;
  if (o.json) {
    print(with_changed(o,
                       {{"resource", name},
                        {"node", o.what.node.text},
                        {"index", action.value},
                        {"started", started},
                        {"exit_code", *line.exit_code},
                        {"reason", line.detail},
                        {"output", line.output}},
                       true));
    return started ? good : bad;
  }
  fmt::print("{}{}", line.output.empty() ? "(no output)" : line.output, line.output.ends_with('\n') ? "" : "\n");
  if (started)
    fmt::print("{0} started on {1}.\nExcept in maintenance, the cluster now stops {0} unless it should run on {1}.\n",
               name, o.what.node.text);
  else
    fmt::print("{} failed to start on {} ({}){}\nFix the cause, then run `troupe cleanup {}`.\n", name,
               o.what.node.text, agents::ocf::exit_text(*line.exit_code),
               line.detail.empty() || o.what.trace ? "" : ": " + line.detail, name);
  return started ? good : bad;
}

nlohmann::ordered_json subject_json(const options& o) {
  return {{"resource", o.what.resource.text}, {"node", o.what.node.text}};
}

bool runs_there(const options& o, const console::cluster_status& s) {
  return std::ranges::any_of(s.holders, [&](const auto& h) {
    return h.resource == o.what.resource && h.node == o.what.node && h.now == console::phase::running;
  });
}

int start(const options& o, cluster_view view) {
  const auto& name = o.what.resource;
  if (o.dry_run) {
    if (!o.json)
      fmt::print("{} would start on {}, unless a dependency or a constraint forbids it.\n", name.text,
                 o.what.node.text);
    return end_dry_run(o, true, subject_json(o));
  }
  return ask_for<console::ordered>(o, o.what, [&](const console::ordered& action) {
    if (action.what.refused != refusal::none)
      return fail(o,
                  because(refusal_kind::cannot_start, {{"resource", o.what.resource.text}, {"node", o.what.node.text}}),
                  fmt::format("refused: {}. Run `troupe why {}`.", plain_text(action.what.refused), name.text));
    if (!o.json)
      fmt::print("Starting {} on {} (history entry {})\n", name.text, o.what.node.text, action.what.index.value);
    std::fflush(stdout);
    view.entry = action.what.index;
    auto timeout = timeout_of(*std::ranges::find(view.configuration.resources, name, &config::resource::name),
                              config::action::start);
    check_job job{o.what.node, console::check_task::start_result, name.text, timeout + queue_allowance};
    return run_checks(o, view, {job}, [&](const auto& reports) {
      // Until the result is in the log, `troupe status` does not show it and `troupe cleanup` does not clear it.
      auto is_open = [&](const auto& h) {
        return h.resource == name && h.node == o.what.node && h.open == config::action::start;
      };
      if (reports.at(0).line.exit_code)
        wait_while(o, view,
                   [&](const auto& s) { return s.index < view.entry || std::ranges::any_of(s.holders, is_open); });
      return show(o, view.entry, reports.at(0).line);
    });
  });
}

int run(options o) {
  return with_cluster_view(o, [&](cluster_view view) {
    if (o.what.node.empty()) o.what.node = view.self;
    if (auto error = invalid_request(o, view)) return fail(o, *error);
    wait_while(o, view, [&](const auto& s) { return is_busy(s, o.what.resource); });
    if (o.if_needed && runs_there(o, view.status))
      return unchanged(o, o.what.resource.text + " is already running on " + o.what.node.text, subject_json(o));
    if (auto why = known_instance(o, view.status); !why.empty())
      return fail(o,
                  because(refusal_kind::cannot_start, {{"resource", o.what.resource.text}, {"node", o.what.node.text}}),
                  "refused: " + why);
    return run_checks(o, view, probe_jobs(o, view), [&](const auto& probes) {
      auto why = unknown_instance(o.what.resource, probes);
      return why.empty() ? start(o, view)
                         : fail(o,
                                because(refusal_kind::cannot_start,
                                        {{"resource", o.what.resource.text}, {"node", o.what.node.text}}),
                                "refused: " + why);
    });
  });
}

} // namespace catalog::debug_start_command

void add_debug_start(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "debug-start", "Start a resource once and show its agent's output",
                      "  troupe debug-start db\n"
                      "  troupe debug-start db --node n2 --trace\n\n"
                      "The start ignores `troupe stop`, fail counts and maintenance. It is refused if\n"
                      "the resource may be active anywhere, or if a dependency is not running.\n\n"
                      "Afterwards the cluster stops the resource unless it should run on that node. To\n"
                      "keep it as it is, run `troupe maintenance on db` first. If you interrupt the\n"
                      "command, the start continues under the cluster's control.");
  auto o = std::make_shared<catalog::debug_start_command::options>();
  sub.add_option("RESOURCE", o->what.resource.text, "The resource")->required();
  sub.add_option("NODE,--node", o->what.node.text, "Where to start it (default: this node)")->type_name("NODE");
  sub.add_flag("--trace", o->what.trace, "Show each shell command of an OCF agent");
  add_change_flags(sub, *o);
  add_talk_options(sub, *o);
  const work run = [o] { return catalog::debug_start_command::run(*o); };
  sub.callback([o, run, &chosen] { chosen = [o, run] { return o->if_needed ? after_catch_up(*o, run) : run(); }; });
}

} // namespace troupe::cli
