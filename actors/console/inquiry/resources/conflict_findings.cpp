#include "actors/console/inquiry/resources/conflict_findings.hpp"

#include "conf/conflicts/conflicts.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

// Of each kind, so that they cannot crowd out an outage. `troupe check` lists all.
static constexpr std::size_t max_conflicts_shown = 8;

static finding finding_of_conflict(const conf::conflict& found) {
  using kind = conf::party::kind;
  bool first_is_resource = found.first.is == kind::resource && found.second.is != kind::resource;
  const auto& subject = first_is_resource ? found.first : found.second;
  const auto& other = first_is_resource ? found.second : found.first;
  finding f{.kind = finding_kind::fence_plug_shared, .cause = found.thing};
  if (subject.is == kind::plug) {
    f.device = subject.device;
    f.nodes = {node_name{other.name}, node_name{subject.name}};
    return f;
  }
  f.resource = resource_name{subject.name};
  if (other.is == kind::resource) {
    f.kind = finding_kind::resource_conflict;
    f.resources = {resource_name{other.name}};
  } else {
    f.kind = finding_kind::address_conflict;
    f.nodes = {node_name{other.name}};
    f.device = other.device;
  }
  return f;
}

void add_conflicts(std::vector<finding>& out, const config::cluster& c) {
  std::map<finding_kind, std::size_t> shown;
  for (const auto& each : conf::find_conflicts(c)) {
    if (each.first.is == each.second.is && each.first.name == each.second.name) continue; // its agent reports it
    if (auto f = finding_of_conflict(each); ++shown[f.kind] <= max_conflicts_shown) add(out, std::move(f));
  }
}

} // namespace troupe::console
