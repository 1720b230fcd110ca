#include "tools/client/views/refusal_json.hpp"

#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

namespace troupe::cli {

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
