#include "tools/client/views/refusal_text.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/events/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace {

constexpr const char* listed = ". Run `troupe status` to list the names.";

std::string no_node(const node_name& n) {
  return "there is no node '" + n.text + "'" + listed;
}
std::string no_resource(const std::string& name) {
  return "there is no resource or group '" + name + "'" + listed;
}

std::string nothing_to_lift(const command::directive& d) {
  switch (d.kind) {
  case command::directive_kind::standby: return d.subject + " is not in standby";
  case command::directive_kind::maintenance:
    return "maintenance is not on for " + (d.subject.empty() ? "the whole cluster" : d.subject);
  case command::directive_kind::target_role: return d.subject + " has no start or stop request to cancel";
  case command::directive_kind::move: return d.subject + " has no move request to cancel";
  case command::directive_kind::fence:
    return "there is no request to fence " +
           d.subject + ". Check `troupe history` to see whether the node was already fenced.";
  case command::directive_kind::ban: return d.subject + " is not banned from " + (d.node.empty() ? "any node" : d.node.text);
  case command::directive_kind::restart: return d.subject + " has no restart to cancel";
  case command::directive_kind::rolling: return "there is no rolling update";
  case command::directive_kind::shutdown: break;
  }
  return {};
}

std::string restart_refusal(const command::directive& d, refusal why) {
  switch (why) {
  case refusal::not_held:
    return d.subject + " is not running" +
           (d.node.empty() ? ". Run `troupe start " + d.subject + "`." : " on " + d.node.text + ". Check `troupe status`.");
  case refusal::act_open:
    return "a restart of " + d.subject + " or of a related resource is in progress. Run `troupe wait`, then try again.";
  case refusal::wrong_phase: return d.subject + " is in maintenance or unmanaged. Run `troupe why " + d.subject + "`.";
  case refusal::not_joined: return d.subject + " or a dependent may be active on an offline node. Check `troupe status`.";
  default: return {};
  }
}

// Empty: the code says it all.
std::string text_of(const command::directive& d, refusal why) {
  using kind = command::directive_kind;
  if (why == refusal::no_directive) return nothing_to_lift(d);
  if (why == refusal::act_open && d.lifted) return "only an operation has requested this. Run `troupe operation list`.";
  if (auto text = d.kind == kind::restart ? restart_refusal(d, why) : ""; !text.empty()) return text;
  if (why == refusal::unknown_node && !d.node.empty()) return no_node(d.node);
  if (why == refusal::not_promotable) return d.subject + " is not promotable: `promotable` is not set in its configuration";
  if (why == refusal::unknown_node) return no_node(d.kind == kind::move ? d.to : node_name{d.subject});
  if (why != refusal::unknown_resource) return {};
  return d.kind == kind::maintenance ? "there is no node, resource or group '" + d.subject + "'" + listed
                                     : no_resource(d.subject);
}
std::string text_of(const command::cleanup& c, refusal why) {
  if (why == refusal::unknown_node) return no_node(c.node);
  return why == refusal::unknown_resource ? no_resource(c.resource.text) : std::string();
}
std::string text_of(const command::loss_accepted& c, refusal why) {
  const auto& name = c.resource.text;
  switch (why) {
  case refusal::unknown_node: return no_node(c.node);
  case refusal::unknown_resource: return no_resource(name);
  case refusal::not_promotable: return name + " is not promotable: `promotable` is not set in its configuration";
  case refusal::not_held: return name + " does not run on " + c.node.text + ". Choose a node with a healthy replica.";
  case refusal::node_barred:
    return "A standby, a ban or a location forbids the promotion of " + name + " on " + c.node.text +
           ". Remove it, or choose another node. See `troupe why " + name + "`.";
  case refusal::wrong_phase:
    return "The replica of " + name + " on " + c.node.text + " is not known to lag, and no notification has failed. " +
           "See `troupe why " + name + "`.";
  case refusal::would_promote_twice:
    return name + " has a primary, or may still have one on a node that is not yet fenced or probed. See `troupe why " +
           name + "`. To change a running primary, use `troupe switchover`.";
  default: return {};
  }
}
std::string text_of(const command::attributes& c, refusal why) {
  return why == refusal::unknown_node && !c.items.empty() ? no_node(c.items.front().node) : std::string();
}
std::string text_of(const command::level_set& c, refusal why) {
  return why == refusal::bad_level
             ? "the feature level is already " + std::to_string(c.level) + ", or a node runs a version that does not "
                   "support it. Upgrade and restart trouped on every node first."
             : std::string();
}
std::string text_of(const console::fence& c, refusal why) {
  if (why != refusal::boot_gone) return {};
  return c.target.text + " has rebooted or was fenced in the meantime; nothing was done. Check `troupe status`.";
}
std::string text_of(const auto&, refusal) {
  return {};
}

} // namespace

std::string refusal_text(const console::request& asked, refusal why) {
  std::string text;
  if (auto* order = std::get_if<console::order>(&asked))
    text = std::visit([&](auto& what) { return text_of(what, why); }, order->what);
  if (auto* fence = std::get_if<console::fence>(&asked)) text = text_of(*fence, why);
  return text.empty() ? std::string(plain_text(why)) : text;
}

std::string still_needed(const console::cluster_status& c, const std::vector<node_name>& kept) {
  using console::presence;
  std::string names;
  for (auto& m : c.members) {
    bool away = m.here == presence::never_seen || m.here == presence::left || m.here == presence::down;
    bool holds = std::ranges::find(c.holders, m.node, &console::holder_line::node) != c.holders.end();
    if (!m.configured || std::ranges::find(kept, m.node) != kept.end() || (away && !holds)) continue;
    names += (names.empty() ? "" : ", ") + m.node.text;
  }
  return names;
}

namespace refusal_subjects_of {

using command::directive_kind;
using console::refusal_subjects;

// The subject of a maintenance can be a node or a resource.
refusal_subjects request(const command::directive& d) {
  if (d.kind == directive_kind::standby || d.kind == directive_kind::fence) return {{"node", d.subject}};
  if (d.kind == directive_kind::maintenance) return {{"name", d.subject}};
  return {{"resource", d.subject}, {"node", d.to.empty() ? d.node.text : d.to.text}};
}
refusal_subjects request(const command::cleanup& c) {
  return {{"resource", c.resource.text}, {"node", c.node.text}};
}
refusal_subjects request(const command::loss_accepted& c) {
  return {{"resource", c.resource.text}, {"node", c.node.text}};
}
refusal_subjects request(const command::attributes& c) {
  if (c.items.size() != 1) return {};
  return {{"node", c.items.front().node.text}, {"name", c.items.front().name}};
}
refusal_subjects request(const command::evacuation& e) {
  return {{"node", e.node.text}};
}
refusal_subjects request(const console::fence& f) {
  return {{f.site ? "site" : "node", f.target.text}};
}
refusal_subjects request(const console::debug_start& d) {
  return {{"resource", d.resource.text}, {"node", d.node.text}};
}
template <class Other>
refusal_subjects request(const Other&) {
  return {};
}
refusal_subjects request(const console::order& o) {
  return std::visit([](const auto& what) { return request(what); }, o.what);
}

} // namespace refusal_subjects_of

nlohmann::ordered_json with_cause(nlohmann::ordered_json object, const console::refusal_cause& cause) {
  object["kind"] = cause.kind.empty() ? name_of(console::refusal_kind::failed) : cause.kind;
  auto& subjects = object["subjects"] = nlohmann::ordered_json::object();
  for (const auto& [role, name] : cause.subjects) subjects[role] = name;
  return object;
}

nlohmann::ordered_json error_json(const std::string& why, const console::refusal_cause& cause,
                                  nlohmann::ordered_json object) {
  object["error"] = why;
  return with_cause(std::move(object), cause);
}

console::refusal_cause cause_of(const console::ordered& configuration_change) {
  return console::because(console::kind_of(configuration_change.what.refused),
                          {{"changed", fmt::format("{}", fmt::join(configuration_change.conflicts, ", "))}});
}

console::refusal_cause cause_of(const console::request& asked, refusal why) {
  auto subjects = std::visit([](const auto& what) { return refusal_subjects_of::request(what); }, asked);
  auto kind = console::kind_of(why);
  if (why == refusal::unknown_node) std::erase_if(subjects, [](const auto& each) { return each.first != "node"; });
  if (why == refusal::unknown_resource) subjects.erase("node");
  if (why == refusal::unknown_resource && subjects.contains("name")) kind = console::refusal_kind::unknown_name;
  return console::because(kind, std::move(subjects));
}

} // namespace troupe::cli
