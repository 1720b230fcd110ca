#include "actors/resource/calls.hpp"

#include "agents/lsb/script.hpp"
#include "agents/ocf/exit_codes.hpp"

#include <algorithm>

namespace troupe::resource {

namespace {

// Anonymous instances go by the name of their resource.
agents::ocf::notices notices_of(const instance& what, std::uint32_t max, const notice_round* round) {
  agents::ocf::notices out;
  if (!round) return out;
  auto list = [&](const std::vector<command::placement>& places) {
    std::vector<agents::ocf::instance> all;
    for (auto& p : places) all.push_back({slice_of({what.resource, p.ordinal}), p.node.text});
    return all;
  };
  out.active = list(round->active);
  out.starting = list(round->what.starting);
  out.stopping = list(round->what.stopping);
  out.promoting = list(round->what.promoting);
  out.demoting = list(round->what.demoting);
  for (auto& p : round->active) {
    auto& of_role = p.role == config::role::promoted ? out.promoted : out.unpromoted;
    of_role.push_back({slice_of({what.resource, p.ordinal}), p.node.text});
  }
  for (auto i = round->active.size(); i < max; ++i) out.inactive.push_back(what.resource.text);
  for (auto& n : round->all_nodes) out.all_nodes.push_back(n.text);
  for (auto& n : round->present_nodes) out.available_nodes.push_back(n.text);
  return out;
}

agents::ocf::operation operation_on(const agent_place& here, const instance& what, const blueprint& how,
                                    const notice_round* round = nullptr) {
  agents::ocf::operation op;
  op.agent = how.definition->agent;
  op.resource = slice_of(what);
  op.params = how.definition->params;
  op.node = here.self.text;
  if (how.copies) {
    agents::ocf::cloned c;
    c.max = how.copies->max;
    c.node_max = how.copies->node_max;
    c.ordinal = what.ordinal;
    if (how.copies->promoted_max > 0)
      c.promotable = config::promotable_options{how.copies->promoted_max, how.copies->promoted_node_max};
    if (how.notify) c.notify = notices_of(what, c.max, round);
    op.clone = std::move(c);
  }
  if (auto& one = how.definition->numbered) op.clone = {one->max, one->node_max, true, one->number, {}, {}};
  return op;
}

std::string name_of(const config::agent_ref& agent) {
  return agent.standard + ":" + (agent.provider.empty() ? "" : agent.provider + ":") + agent.type;
}

// A unit is neither promoted nor told of others: conf refuses the one, and the other needs no program.
std::optional<agents::systemd::operation> on_unit(const agents::ocf::operation& op, const blueprint& how) {
  using agents::systemd::action;
  if (op.action == "start") return agents::systemd::operation{action::start, op.agent.type, how.units};
  if (op.action == "stop") return agents::systemd::operation{action::stop, op.agent.type, how.units};
  if (op.action != "monitor") return {};
  const auto what = op.interval == duration{} ? action::probe : action::monitor;
  return agents::systemd::operation{what, op.agent.type, how.units};
}

// Without the commands that it calls, an agent would act as if it were alone. What runs may still be looked at and
// stopped.
std::optional<agents::exited> why_not_called(const agents::ocf::installation& where, const std::string& action,
                                             const std::vector<std::string>& programs) {
  bool begins = action == "start" || action == "promote";
  if (!begins || !where.commands.empty() || where.called_by == nullptr) return {};
  auto called = where.called_by(programs);
  if (called.empty()) return {};
  return agents::exited{static_cast<int>(agents::ocf::code::installed), false, {},
                        std::string(agents::ocf::exit_reason_prefix) + "the agent calls " + called + ", and " +
                            where.no_commands + "\n"};
}

// The keeper of addresses carries it out. Validation has refused every feature that needs another action.
void set_address_call(agent_call& out, const agents::ocf::operation& op) {
  out.call.timeout = op.timeout;
  config::resource defined;
  defined.params = op.params;
  const auto ip = config::virtual_ip_of(defined);
  if (!ip) {
    out.refused = agents::exited{static_cast<int>(agents::ocf::code::configured), false, {},
                                 std::string(agents::ocf::exit_reason_prefix) + ip.error().text + "\n"};
    return;
  }
  const auto what = op.action == "start"  ? address::action::start
                    : op.action == "stop" ? address::action::stop
                                          : address::action::monitor;
  out.on_address = address::call{what, resource_name{op.resource}, *ip, op.timeout};
}

agent_call made(const agent_place& here, const blueprint& how, const agents::ocf::operation& op) {
  agent_call out;
  out.agent = name_of(op.agent);
  if (op.agent == config::address_agent()) {
    set_address_call(out, op);
    return out;
  }
  if (op.agent.standard == "systemd") {
    out.unit = on_unit(op, how);
    out.call.timeout = op.timeout;
    return out;
  }
  if (op.agent.standard == agents::lsb::standard) {
    out.programs = {agents::lsb::path_of(op.agent.type)};
    out.script = op.action;
    out.call = {
        {{}, agents::lsb::word_for(op.action)}, agents::ocf::environment(here.where, op), {}, op.timeout, kill_grace};
    out.call.environment[agents::lsb::by_itself] = "yes";
    out.call.output_is_prose = true;
    return out;
  }
  // conf lets no other standard in (conf::abilities); without a candidate it counts as not installed.
  if (auto paths = agents::ocf::candidates(here.where, op.agent); paths && op.agent.standard == "ocf")
    out.programs = std::move(*paths);
  out.refused = why_not_called(here.where, op.action, out.programs);
  out.call = {{{}, op.action}, agents::ocf::environment(here.where, op), {}, op.timeout, kill_grace};
  out.call.output_is_prose = true;
  return out;
}

} // namespace

duration first_timeout(const config::resource& r, config::action action) {
  return uses_unit_limit(r, action) ? config::least_unit_timeout : timeout_of(r, action);
}

agent_call call_for(const agent_place& here, const instance& what, const blueprint& how, config::action action,
                    const notice_round* round) {
  auto op = operation_on(here, what, how, round);
  op.action = name_of(action); // OCF's own words
  op.timeout = first_timeout(*how.definition, action);
  auto out = made(here, how, op);
  if (out.unit && uses_unit_limit(*how.definition, action)) out.unit->read_time_limit();
  return out;
}

agent_call migration_of(const agent_place& here, const instance& what, const blueprint& how, const node_name& source,
                        const node_name& target) {
  auto op = operation_on(here, what, how);
  op.action = source == here.self ? "migrate_to" : "migrate_from";
  op.timeout = how.definition->migrate;
  auto out = made(here, how, op);
  auto& said = out.call.environment;
  said["OCF_RESKEY_CRM_meta_migrate_target"] = target.text;
  if (!source.empty()) said["OCF_RESKEY_CRM_meta_migrate_source"] = source.text;
  return out;
}

// A notice has the time of a start.
agent_call notice_of(const agent_place& here, const instance& what, const blueprint& how, const notice_round& round,
                     command::notice_stage stage) {
  auto op = operation_on(here, what, how, &round);
  op.action = "notify";
  op.timeout = first_timeout(*how.definition, config::action::start);
  op.notify = agents::ocf::notice{stage == command::notice_stage::after ? "post" : "pre", std::string(name_of(round.operation))};
  return made(here, how, op);
}

agent_call reload_of(const agent_place& here, const instance& what, const blueprint& how) {
  auto op = operation_on(here, what, how);
  op.action = "reload-agent";
  op.timeout = first_timeout(*how.definition, config::action::start);
  return made(here, how, op);
}

agent_call position_of(const agent_place& here, const instance& what, const blueprint& how) {
  auto op = operation_on(here, what, how);
  op.action = "position";
  op.timeout = timeout_of(*how.definition, config::action::promote);
  return made(here, how, op);
}

agent_call probe_of(const agent_place& here, const instance& what, const blueprint& how) {
  auto op = operation_on(here, what, how);
  op.action = "monitor";
  op.interval = duration{};
  for (auto& m : how.definition->monitors) op.timeout = std::max(op.timeout, m.timeout);
  if (op.timeout == duration{}) op.timeout = usual_probe_timeout;
  return made(here, how, op);
}

agent_call monitor_of(const agent_place& here, const instance& what, const blueprint& how, const config::monitor& m) {
  auto op = operation_on(here, what, how);
  op.action = "monitor";
  op.interval = m.interval;
  op.timeout = m.timeout;
  op.monitored_role = m.only_in;
  if (m.depth > 0) op.check_level = m.depth;
  return made(here, how, op);
}

} // namespace troupe::resource
