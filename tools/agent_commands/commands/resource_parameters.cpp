// Reads and changes parameters and meta attributes. target-role and maintenance are requests in Troupe, and everything
// else is configuration.
#include "agents/metadata.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/secrets.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/commands/crm_resource.hpp"
#include "tools/agent_commands/resource_text.hpp"
#include "tools/agent_commands/views/cib.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

// The nearest value wins, from the resource up to rsc_defaults.
static std::optional<std::string> inherited_value(pugi::xml_node e, const char* set, const std::string& name) {
  for (; e; e = e.parent()) {
    auto defaults = e.child("rsc_defaults");
    if (auto pair = (defaults ? defaults : e).child(set).find_child_by_attribute("name", name.c_str()))
      return pair.attribute("value").value();
  }
  return {};
}

static std::optional<std::string> parameter_value(session& s, const resource_request& r) {
  auto target = target_named(s, r.id);
  const auto* first = target.members.empty() ? nullptr : target.members.front();
  pugi::xml_document doc;
  auto configuration = add_cib_configuration(doc, s);
  auto e = find_resource_element(configuration, r.id);
  if (!e && first != nullptr) e = find_resource_element(configuration, config::written_name(*first)); // "NAME:0"
  auto value = inherited_value(e, r.meta ? "meta_attributes" : "instance_attributes", r.parameter);
  if (!value && !r.meta && std::string_view(e.name()) != "primitive")
    throw command_error(unimplemented,
                        "Troupe keeps no parameters for a group or clone. Name a resource in " + r.id + ".");
  if (value || !r.meta) return value;
  // The configuration does not record whether a default was written out, so the effective value is reported.
  if (r.parameter == "target-role") return "Started";
  if (r.parameter == "is-managed") return "true";
  return first == nullptr ? std::nullopt : meta_of(s.configuration(), first->name.text, r.parameter);
}

void get_parameter(session& s, const resource_request& r) {
  s.focus_on(r.id);
  auto value = parameter_value(s, r);
  if (!value) return s.warn("Attribute '" + r.parameter + "' not found for '" + r.id + "'");
  if (*value == secret_placeholder || value->find(conf::mask) != std::string::npos)
    throw command_error(not_permitted, r.parameter + " of " + r.id + " is secret");
  s.print(s.from.terminal ? printable(*value) : *value);
}

static command_error invalid_value(const resource_request& r, const char* expected) {
  return {usage, fmt::format("'{}' is not a valid value for {}: use {}", *r.value, r.parameter, expected)};
}

static bool flag_value(const resource_request& r, bool if_deleted) {
  auto flag = r.value ? flag_of(*r.value) : if_deleted;
  if (!flag) throw invalid_value(r, "true or false");
  return *flag;
}

static score score_value(const resource_request& r) {
  auto text = lower_case(r.value.value_or("0"));
  if (text.starts_with('+')) text.erase(0, 1);
  if (text == "infinity" || text == "-infinity")
    return text == "infinity" ? score::infinity() : score::minus_infinity();
  const auto number = parse_integer<std::int64_t>(text);
  if (!number) throw invalid_value(r, "an integer or INFINITY");
  return score{*number};
}

static config::role role_value(const resource_request& r, bool promotable) {
  auto word = lower_case(r.value.value_or("started"));
  if (word == "stopped") return config::role::stopped;
  if (word == "started") return promotable ? config::role::promoted : config::role::started;
  if (promotable && (word == "promoted" || word == "master")) return config::role::promoted;
  if (promotable && (word == "unpromoted" || word == "slave")) return config::role::started;
  throw invalid_value(r, promotable ? "Started, Stopped, Promoted or Unpromoted" : "Started or Stopped");
}

static void set_target_role(session& s, const resource_request& r, const resource_target& target) {
  constexpr auto kind = command::directive_kind::target_role;
  // Without the attribute, Pacemaker starts the resource, or follows its group. A configured `target` must not return.
  const auto* group = group_of(s.configuration(), target.name);
  bool follows_group = group != nullptr && s.directive(kind, group->name.text) != nullptr;
  bool starts = std::ranges::all_of(target.members, [](auto* m) {
    return m->target == (m->promotable ? config::role::promoted : config::role::started);
  });
  s.direct({.kind = kind,
            .subject = target.name,
            .lifted = !r.value && (starts || follows_group),
            .role = role_value(r, target.is_promotable())});
  // The request of a member would override that of its group.
  for (const auto* m : target.members)
    if (r.value && m->name.text != target.name && s.directive(kind, m->name.text) != nullptr)
      s.direct({.kind = kind, .subject = m->name.text, .lifted = true});
}

static void configure_meta(config::resource& to, const resource_request& r) {
  if (r.parameter == "is-managed") {
    to.managed = flag_value(r, true);
  } else if (r.parameter == "priority") {
    to.priority = score_value(r).value();
  } else if (r.parameter == "resource-stickiness") {
    to.stickiness = r.value ? std::optional(score_value(r)) : std::nullopt;
  } else if (r.parameter == "migration-threshold") {
    auto count = score_value(r).must() ? 0 : score_value(r).value();
    if (count < 0 || std::cmp_greater(count, config::max_failures)) throw invalid_value(r, "0 to 1000, or INFINITY");
    to.failure_threshold = static_cast<std::uint32_t>(count);
  } else if (r.parameter == "failure-timeout") {
    auto time = agents::parse_time(r.value.value_or("0"));
    if (!time || (*time != duration{} && (*time < std::chrono::seconds{1} || *time > conf::longest)))
      throw invalid_value(r, "a duration such as 60s");
    to.failure_timeout = *time == duration{} ? std::nullopt : time;
  } else {
    throw command_error(unimplemented,
                        "this command cannot change " + r.parameter + ". Use `troupe set` or `troupe edit`.");
  }
}

static void configure(config::resource& to, const resource_request& r) {
  if (r.meta) return configure_meta(to, r);
  if (auto fault = conf::name_fault(r.parameter); !fault.empty())
    throw command_error(usage, "invalid parameter name '" + r.parameter + "': " + fault);
  if (!r.value) return void(to.params.erase(r.parameter));
  if (printable(*r.value, "\n\t") != *r.value) throw command_error(usage, "the value must be plain UTF-8 text");
  to.params[r.parameter] = *r.value;
}

static void change_configuration(session& s, const resource_request& r, const resource_target& target) {
  if (s.called_by_agent())
    throw command_error(unimplemented, "agents cannot change the configuration: use `troupe set` or `troupe apply`");
  const auto& first = *target.members.front();
  if (!r.meta && config::written_name(first) != target.name)
    throw command_error(unimplemented, "a group has no parameters in Troupe. Name one of its members.");
  s.reconfigure([&](config::cluster& c) {
    for (auto& each : c.resources)
      if (std::ranges::count(target.members, each.name, &config::resource::name) > 0) configure(each, r);
  });
}

void set_parameter(session& s, const resource_request& r) {
  auto target = managed_target(s, r.id);
  if (const auto& first = *target.members.front(); first.numbered && first.name.text == target.name)
    throw command_error(unimplemented,
                        "all instances have the same attributes. Name " + config::written_name(first) + " instead.");
  if (r.meta && r.parameter == "target-role") {
    set_target_role(s, r, target);
  } else if (r.meta && r.parameter == "maintenance") {
    if (find_member(s.cluster(), node_name{target.name}) != nullptr)
      throw command_error(error, "a node is also named " + target.name + ". Rename the resource.");
    s.direct({.kind = command::directive_kind::maintenance, .subject = target.name, .lifted = !flag_value(r, false)});
  } else {
    change_configuration(s, r, target);
  }
  if (r.quiet) return;
  auto owner = r.meta ? outer_id(s.configuration(), target.name) : target.name;
  s.print(fmt::format("{0} '{1}' option: id={1}-{2}_attributes-{3} name={3}{4}", r.value ? "Set" : "Deleted", owner,
                      r.meta ? "meta" : "instance", r.parameter, r.value ? " value=" + *r.value : ""));
}

} // namespace troupe::agent_commands
