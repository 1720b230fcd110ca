#include "tools/troupe/takeover/state_transfer.hpp"

#include "tools/troupe/takeover/nodes.hpp"
#include "tools/troupe/takeover/pacemaker_control.hpp"
#include "tools/troupe/takeover/resource_requests.hpp"
#include "tools/troupe/takeover/troupe_control.hpp"

#include <fmt/format.h>

namespace troupe::cli::takeover {

namespace transfer_detail {

attribute_list attributes_in(const std::string& cib, command::lifetime lasts = command::lifetime::forever) {
  return with_lifetime(runtime_state_of(cib, current_date()).attributes, lasts);
}

std::string newest_stored_cib(const session& s) {
  std::map<std::pair<long long, long long>, std::string> by_version;
  for (const auto& node : s.pacemaker_nodes()) {
    const auto cib = stored_cib(node);
    const auto document = parse_xml(cib);
    const auto root = document.child("cib");
    by_version[{root.attribute("admin_epoch").as_llong(), root.attribute("epoch").as_llong()}] = cib;
  }
  return by_version.rbegin()->second;
}

attribute_list configured_attributes(const config::cluster& c) {
  attribute_list out;
  for (const auto& node : c.nodes)
    for (const auto& [name, value] : node.attributes)
      out.push_back({node.name, command::lifetime::forever, name, value});
  return out;
}

// From the saved CIB. A reboot since then voids a node's transient attributes.
runtime_state saved_transient_state(const session& s) {
  auto state = runtime_state_of(s.state.cib, current_date());
  state.attributes = with_lifetime(state.attributes, command::lifetime::reboot);
  for (const auto& node : s.pacemaker_nodes())
    if (boot_of(node) != node.boot)
      std::erase_if(state.attributes, [&](const auto& item) { return item.node.text == node.name; });
  return state;
}

// The others name a resource or node that Troupe does not have, and stay in the CIB.
std::vector<resource_request> transferable_requests(const config::cluster& c, const pugi::xml_document& cib) {
  const auto has_name = [](const auto& all, const std::string& name) {
    return std::ranges::any_of(all, [&](const auto& each) { return each.name.text == name; });
  };
  auto requests = resource_requests_in(cib);
  std::erase_if(requests, [&](const resource_request& request) {
    const auto& d = request.directive;
    const auto& node = d.node.empty() ? d.to.text : d.node.text;
    return !(has_name(c.resources, d.subject) || has_name(c.groups, d.subject)) ||
           !(node.empty() || has_name(c.nodes, node));
  });
  return requests;
}

// Troupe's directives replace the requests that the takeover has copied.
void delete_resource_requests(const session& s, const std::string& cib, command_list& commands) {
  const auto document = parse_xml(cib);
  for (const auto& request : transferable_requests(recorded_configuration(s), document)) {
    const auto xml = fmt::format(R"(<{} id="{}"/>)", request.element.name(), request.element.attribute("id").value());
    commands.push_back("cibadmin --delete --xml-text=" + shell_quoted(xml));
  }
}

// Pacemaker gets its own fail counts back, in place of the bans that stood for them. After a complete takeover, that
// applies only to the bans that remain.
runtime_state state_for_pacemaker(const session& s) {
  auto wanted = troupe_runtime_state(s);
  std::vector<failure_ban> remaining;
  for (const auto& ban : s.state.bans) {
    const auto is_same = [own = directive_for(ban)](const command::directive& d) {
      return d.kind == own.kind && d.subject == own.subject && d.node == own.node && d.role == own.role;
    };
    if (std::erase_if(wanted.directives, is_same) > 0) remaining.push_back(ban);
  }
  const bool complete = s.state.reached == takeover_stage::complete;
  const auto is_of_a_ban = [&](const command::attribute_item& item) {
    return std::ranges::any_of(remaining, [&](const failure_ban& ban) { return is_attribute_of(item, ban); });
  };
  for (const auto& item : fail_count_attributes(s.state.cib))
    if (!complete || is_of_a_ban(item)) wanted.attributes.push_back(item);
  if (complete) std::ranges::remove_copy_if(troupe_fail_counts(s), std::back_inserter(wanted.attributes), is_of_a_ban);
  return wanted;
}

command_list request_changes(const session& s, const std::string& cib, const runtime_state& wanted) {
  command_list commands;
  if (s.state.reached >= takeover_stage::loaded) delete_resource_requests(s, cib, commands);
  std::ranges::copy(request_commands(cib, runtime_state_of(cib, current_date()), wanted), std::back_inserter(commands));
  return commands;
}

// Pacemaker stores no empty transient value, and rewrites control characters.
void await_transient_attributes(const session& s, const attribute_list& wanted) {
  s.wait_until("the CIB has the transient attributes", [&] {
    const auto cib = live_cib();
    auto present = attributes_in(cib, command::lifetime::reboot);
    std::ranges::copy(fail_count_attributes(cib), std::back_inserter(present));
    return std::ranges::all_of(wanted, [&](const auto& item) {
      return item.lasts == command::lifetime::forever || item.value == "" || std::ranges::count(present, item) > 0 ||
             std::ranges::any_of(item.value.value_or(""), [](unsigned char c) { return std::iscntrl(c) != 0; });
    });
  });
}

} // namespace transfer_detail

std::vector<command::directive> resource_directives(const std::string& cib, const config::cluster& c) {
  const auto document = parse_xml(cib);
  std::vector<command::directive> out;
  for (const auto& request : transfer_detail::transferable_requests(c, document))
    if (const auto& end = request.directive.expires; !end || *end > current_date()) out.push_back(request.directive);
  return out;
}

void copy_resource_requests(const session& s) {
  runtime_state state;
  state.directives = resource_directives(s.state.cib, recorded_configuration(s));
  for (const auto& ban : s.state.bans)
    if (auto d = directive_for(ban); !d.expires || *d.expires > current_date())
      state.directives.push_back(std::move(d));
  set_runtime_state(s, state);
}

void copy_to_troupe(session& s) {
  using namespace transfer_detail;
  const bool first = s.state.merged_cib.empty();
  if (first) s.step("Copying attributes and operator requests to Troupe");
  const auto newest = newest_stored_cib(s);
  const auto base = first ? configured_attributes(troupe_configuration(s)) : attributes_in(s.state.merged_cib);
  auto changes = first ? saved_transient_state(s) : runtime_state{};
  for (const auto& item : attributes_in(newest)) changes.attributes.push_back(item);
  changes.attributes = changes_to_merge(base, changes.attributes, troupe_runtime_state(s).attributes);
  set_runtime_state(s, changes);
  s.state.merged_cib = newest;
  s.save();
}

void copy_to_stored_cibs(session& s) {
  using namespace transfer_detail;
  s.step("Writing the permanent attributes to the CIB");
  const auto wanted = with_lifetime(troupe_runtime_state(s).attributes, command::lifetime::forever);
  for (const auto& node : s.pacemaker_nodes()) {
    const auto stored = attributes_in(stored_cib(node));
    edit_stored_cib(s, node, attribute_commands(changes_to_merge(stored, wanted, stored)));
  }
  s.state.merged_cib = newest_stored_cib(s);
  s.save();
}

void copy_transient_attributes(const session& s) {
  const auto wanted = with_lifetime(troupe_runtime_state(s).attributes, command::lifetime::reboot);
  edit_live_cib(s, attribute_commands(wanted));
  transfer_detail::await_transient_attributes(s, wanted);
}

void copy_to_live_cib(const session& s) {
  using namespace transfer_detail;
  s.step("Copying attributes and operator requests to Pacemaker");
  const auto wanted = state_for_pacemaker(s);
  const auto cib = live_cib();
  // All transient attributes are overwritten: the probes have set theirs without knowing the earlier values.
  auto commands =
      attribute_commands(changes_to_merge(attributes_in(s.state.merged_cib), wanted.attributes, attributes_in(cib)));
  std::ranges::copy(request_changes(s, cib, wanted), std::back_inserter(commands));
  edit_live_cib(s, commands);
  await_transient_attributes(s, wanted.attributes);
}

std::string cib_after_handback(const session& s) {
  using namespace transfer_detail;
  const auto wanted = state_for_pacemaker(s);
  const auto cib = with_online_nodes(newest_stored_cib(s));
  const auto stored = attributes_in(cib);
  auto commands = attribute_commands(changes_to_merge(stored, wanted.attributes, stored), cib_kind::copy);
  for (auto& each : commands) each += " 2>/dev/null || true";
  std::ranges::copy(request_changes(s, cib, wanted), std::back_inserter(commands));
  return edited_cib(cib, commands);
}

} // namespace troupe::cli::takeover
