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
std::vector<resource_request> transferable_requests(const session& s, const pugi::xml_document& cib) {
  const auto c = recorded_configuration(s);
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
  for (const auto& request : transferable_requests(s, document)) {
    const auto xml = fmt::format(R"(<{} id="{}"/>)", request.element.name(), request.element.attribute("id").value());
    commands.push_back("cibadmin --delete --xml-text=" + shell_quoted(xml));
  }
}

} // namespace transfer_detail

void copy_resource_requests(const session& s) {
  const auto document = parse_xml(s.state.cib);
  runtime_state state;
  for (const auto& request : transfer_detail::transferable_requests(s, document))
    if (const auto& end = request.directive.expires; !end || *end > current_date())
      state.directives.push_back(request.directive);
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

void copy_to_live_cib(const session& s) {
  using namespace transfer_detail;
  s.step("Copying attributes and operator requests to Pacemaker");
  const auto wanted = troupe_runtime_state(s);
  const auto cib = live_cib();
  // All transient attributes are overwritten: the probes have set theirs without knowing the earlier values.
  auto commands =
      attribute_commands(changes_to_merge(attributes_in(s.state.merged_cib), wanted.attributes, attributes_in(cib)));
  if (s.state.reached >= takeover_stage::loaded) delete_resource_requests(s, cib, commands);
  for (const auto& each : request_commands(cib, runtime_state_of(cib, current_date()), wanted))
    commands.push_back(each);
  edit_live_cib(s, commands);
  s.wait_until("the CIB has the transient attributes", [&] {
    const auto present = attributes_in(live_cib(), command::lifetime::reboot);
    return std::ranges::all_of(wanted.attributes, [&](const auto& item) {
      return item.lasts == command::lifetime::forever || item.value == "" || std::ranges::count(present, item) > 0;
    });
  });
}

} // namespace troupe::cli::takeover
