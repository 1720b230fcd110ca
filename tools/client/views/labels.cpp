#include "tools/client/views/labels.hpp"

namespace troupe::cli {

labels::labels(const std::vector<problem>& problems) {
  for (const auto& p : problems) {
    add(p.cause);
    for (const auto& f : p.consequences) add(f);
  }
}

health labels::worse(const by_name& found, const std::string& name, health state) {
  const auto at = found.find(name);
  return at == found.end() ? state : std::min(at->second, state);
}

void labels::add(const console::finding& f) {
  const auto urgency = urgency_of(f);
  if (urgency == console::urgency::notice) return;
  const auto mark = [&](by_name& found, const std::string& name) {
    if (!name.empty()) found[name] = worse(found, name, health_of(urgency));
  };
  mark(resources_, f.resource.text);
  for (const auto& each : f.resources) mark(resources_, each.text);
  mark(devices_, f.device.text);
  // In a finding about a resource or a device, the node only says where it happened.
  const bool has_other_subject = !f.resource.empty() || !f.resources.empty() || !f.device.empty();
  if (entry_of(f.kind).scope == console::finding_scope::node || !has_other_subject) mark(nodes_, f.node.text);
}

} // namespace troupe::cli
