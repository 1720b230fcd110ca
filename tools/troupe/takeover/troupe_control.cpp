#include "tools/troupe/takeover/troupe_control.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/ticket.hpp"
#include "messages/findings/queries.hpp"
#include "tools/client/settle/wait.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/takeover/cib_commands.hpp"
#include "tools/troupe/takeover/conversion.hpp"
#include "tools/troupe/takeover/nodes.hpp"

#include <fmt/format.h>

namespace troupe::cli::takeover {

namespace troupe_control_detail {

constexpr std::size_t attributes_per_command = 32;
constexpr std::int32_t ocf_generic_error = 1;

talk_options local_daemon(const session& s) {
  talk_options out;
  out.socket = settings_of(s.local_node()).control;
  return out;
}

template <class Answer>
Answer query(const session& s, const console::request& request) {
  auto heard = answer_to<Answer>(local_daemon(s), request);
  if (!heard) throw step_failure(heard.error().why);
  return std::move(*heard);
}

void submit(const session& s, command::body what) {
  const console::request request = console::order{std::move(what)};
  const auto refused = query<console::ordered>(s, request).what.refused;
  if (refused != refusal::none && refused != refusal::nothing_changes && refused != refusal::no_directive)
    throw step_failure(refusal_text(request, refused));
}

console::cluster_status cluster_status(const session& s) {
  auto status = query<console::node_status>(s, console::ask_status{});
  if (!status.cluster || !status.session || status.unled)
    throw step_failure("Troupe has no quorum. See `troupe status`");
  return std::move(*status.cluster);
}

void configure(const session& s, const config::cluster& next) {
  const auto current = query<console::config_answer>(s, console::ask_config{});
  if (current.configuration != next)
    submit(s, command::config_set{current.version, next,
                                  s.given.undo ? "handback to Pacemaker" : "takeover from Pacemaker"});
}

// These two throw the reason for waiting.
bool have_all_joined(const session& s) {
  for (const auto& m : cluster_status(s).members) {
    if (m.here != console::presence::joined) throw step_failure(m.node.text + " is not online");
    if (m.not_probed > 0) throw step_failure(m.node.text + " has not finished its probes");
  }
  return true;
}

bool is_settled(const session& s) {
  if (!have_all_joined(s)) return false;
  const auto status = settle::judged_status(local_daemon(s), {.scope = console::settle_scope::idle});
  const auto verdict = status ? status->settling->verdict : status.error();
  if (!verdict.reached()) throw step_failure(verdict.reason);
  return true;
}

} // namespace troupe_control_detail

using namespace troupe_control_detail;

config::cluster recorded_configuration(const session& s) {
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(s.state.configuration, found);
  if (!read) throw step_failure(found.text("the recorded configuration"));
  return *read;
}

config::cluster troupe_configuration(const session& s) {
  return query<console::config_answer>(s, console::ask_config{}).configuration;
}

runtime_state troupe_runtime_state(const session& s) {
  const auto list = query<console::attribute_list>(s, console::ask_attributes{.complete = true});
  if (list.left_out > 0) throw step_failure("the cluster has too many attributes. Delete those that are not needed");
  const auto nodes = s.pacemaker_nodes();
  runtime_state out;
  for (const auto& item : list.items) {
    if (!item.node.empty() && std::ranges::count(nodes, item.node.text, &node_record::name) == 0) continue;
    if (is_transferable(item)) out.attributes.push_back(item);
    for (const auto state : {command::ticket_state::granted, command::ticket_state::standby})
      if (item.name.starts_with(config::ticket_prefix) && item.value == command::name_of(state))
        out.tickets.push_back({item.name.substr(config::ticket_prefix.size()), state});
  }
  for (const auto& line : cluster_status(s).directives) {
    command::directive d{.kind = line.kind, .subject = line.subject, .role = line.role, .to = line.to};
    d.node = line.node;
    if (line.left) d.expires = current_date() + std::chrono::ceil<std::chrono::seconds>(*line.left);
    if (line.origin.kind != command::origin_kind::ticket) out.directives.push_back(std::move(d));
  }
  return out;
}

attribute_list troupe_fail_counts(const session& s) {
  auto failures = cluster_status(s).failures;
  const auto nodes = s.pacemaker_nodes();
  std::erase_if(failures,
                [&](const auto& f) { return std::ranges::count(nodes, f.node.text, &node_record::name) == 0; });
  return fail_count_attributes(failures);
}

std::optional<instance_map> troupe_instances(const session& s) {
  if (!has_troupe_quorum(s)) return std::nullopt;
  const auto status = cluster_status(s);
  const auto is_unknown = [](const auto& m) { return m.here != console::presence::joined || m.not_probed > 0; };
  if (status.left_out > 0 || std::ranges::any_of(status.members, is_unknown)) return std::nullopt;
  if (std::ranges::any_of(status.holders, [](const auto& h) { return h.open.has_value(); })) return std::nullopt;
  instance_map out;
  for (const auto& h : status.holders)
    out[{h.resource.text, h.node.text}] = h.now == console::phase::running
                                              ? running_instance(h.role == config::role::promoted)
                                              : instance_state{command::finding::failed, ocf_generic_error};
  return out;
}

bool has_troupe_quorum(const session& s) {
  const auto status = answer_to<console::node_status>(local_daemon(s), console::ask_status{});
  return status && status->cluster && status->session && !status->unled;
}

bool is_troupe_in_maintenance(const session& s) {
  return std::ranges::any_of(cluster_status(s).directives, [](const auto& d) {
    return d.kind == command::directive_kind::maintenance && d.subject.empty();
  });
}

void form_cluster(const session& s, const config::cluster& target) {
  s.step("Forming the Troupe cluster, without resources");
  const auto port = target.nodes.front().addresses.front().port;
  s.wait_until(fmt::format("all nodes have joined, which needs port {} for UDP and TCP", port), [&] {
    if (!query<console::node_status>(s, console::ask_status{}).cluster)
      query<console::formed>(s, console::init{without_resources(target)});
    return is_settled(s);
  });
  if (const auto outdated = outdated_cluster(query<console::node_status>(s, console::ask_status{})))
    throw step_failure(outdated->why);
}

void await_troupe_nodes(const session& s) {
  for (const auto& node : s.state.nodes) change(node.machine(), "systemctl start trouped", s.timeout);
  s.wait_until("all nodes are online", [&] { return have_all_joined(s); });
}

void pause_troupe(const session& s) {
  s.step("Putting Troupe into maintenance");
  submit(s, command::directive{.kind = command::directive_kind::maintenance,
                               .note = s.given.undo ? "troupe takeover --undo" : "troupe takeover"});
  s.wait_until("Troupe is idle on all nodes", [&] { return is_troupe_in_maintenance(s) && is_settled(s); });
}

void request_fencing(const session& s, const std::string& node) {
  s.step("Fencing " + node + ", which cannot be reached");
  const auto answer =
      answer_to<console::ordered>(troupe_control_detail::local_daemon(s), console::fence{node_name{node}});
  if (!answer) s.say(answer.error().why);
}

void await_end_of_warnings(const session& s) {
  constexpr std::chrono::seconds limit{30}; // the daemons look for Pacemaker every 10 s
  const auto warns = [](const std::vector<console::finding>& all) {
    return std::ranges::any_of(all, [](const console::finding& f) { return ends_with_takeover(f.kind); });
  };
  holds_within(limit, [&] {
    const auto status = answer_to<console::node_status>(troupe_control_detail::local_daemon(s), console::ask_status{});
    return !status || !status->cluster || !(warns(status->findings) || warns(status->cluster->findings));
  });
}

void resume_troupe(const session& s) {
  s.step("Ending Troupe's maintenance");
  submit(s, command::directive{.kind = command::directive_kind::maintenance, .lifted = true});
}

void set_runtime_state(const session& s, const runtime_state& changes) {
  command::attributes batch;
  for (const auto& item : changes.attributes) {
    batch.items.push_back(item);
    if (batch.items.size() == attributes_per_command || &item == &changes.attributes.back())
      submit(s, std::exchange(batch, {}));
  }
  for (const auto& directive : changes.directives) submit(s, directive);
  for (const auto& ticket : changes.tickets) submit(s, ticket);
}

void load_configuration(const session& s) {
  s.step("Loading the configuration");
  configure(s, recorded_configuration(s));
}

std::vector<planned_action> troupe_plan(const session& s) {
  s.step("Probing the resources, and checking Troupe's plan");
  s.wait_until("Troupe has probed all resources", [&] { return is_settled(s); });
  const auto plan = query<console::plan_answer>(s, console::ask_plan{.after_maintenance = true});
  if (!plan.refused.empty() || plan.unled || plan.leaderless || plan.cut || plan.left_out > 0)
    throw step_failure("Troupe cannot compute a complete plan. See `troupe plan`");
  std::vector<planned_action> out;
  for (const auto& step : plan.steps) {
    if (step.kind == console::step_kind::fence) out.push_back({"fence", {}, step.node.text});
    if (step.action) out.push_back({std::string(name_of(*step.action)), step.resource.text, step.node.text});
  }
  // The plan assumes that a resource that failed during maintenance was repaired.
  for (const auto& h : cluster_status(s).holders)
    if (h.now != console::phase::running && std::ranges::count(out, h.resource.text, &planned_action::resource) == 0)
      out.push_back({"recover", h.resource.text, h.node.text});
  return out;
}

void release_resources(const session& s) {
  s.step("Releasing the resources from Troupe");
  configure(s, without_resources(troupe_configuration(s)));
  for (const auto& node : s.pacemaker_nodes())
    s.wait_until(node.name + " has released its resources", [&] {
      const auto text =
          must(run_script(node.machine(), "troupe config --socket " + shell_quoted(settings_of(node).control)));
      conf::diagnostics found;
      const auto known = conf::parse_cluster_file(text, found);
      return known && known->resources.empty();
    });
}

void request_shutdown(const session& s) {
  (void)ask(local_daemon(s), console::order{command::directive{.kind = command::directive_kind::shutdown,
                                                               .note = "handback to Pacemaker"}});
}

} // namespace troupe::cli::takeover
