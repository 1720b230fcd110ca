#include "actors/console/inquiry/resources/unmanaged_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace troupe::console {

namespace unmanaged_view {

using command::directive_kind;
using place_list = std::vector<command::placement>;

std::size_t promoted_in(const place_list& places) {
  return static_cast<std::size_t>(std::ranges::count(places, config::role::promoted, &command::placement::role));
}

class finder {
public:
  finder(cluster_status& out, const cluster::state& s)
    : out_(out)
    , s_(s) {
    for (const auto& [key, d] : s.all<cluster::directive_key>())
      if (key.kind == directive_kind::maintenance) in_maintenance_.insert(key.subject);
    node_in_maintenance_ = std::ranges::any_of(
        s.config().value.nodes, [&](const config::node& n) { return in_maintenance_.contains(n.name.text); });
  }

  void run() {
    for (auto& line : out_.services) {
      if (line.wanted == config::role::stopped) continue;
      if (line.now == service_state::left_alone && line.places.empty() &&
          cluster::may_be_active(s_, line.resource).active == 0)
        report(line, {});
      if (const auto node = may_lack_instances(line) ? node_of_missing_instance(line) : std::nullopt) {
        line.now = service_state::left_alone;
        report(line, *node);
      }
    }
    for (auto& [cause, f] : by_cause_) add(out_.findings, std::move(f));
  }

private:
  [[nodiscard]] bool may_lack_instances(const service_line& line) const {
    if (line.now != service_state::good || !line.cloned || (line.managed && !node_in_maintenance_)) return false;
    const auto& may = cluster::standing_of(s_, line.resource)->may;
    return (line.places.size() < may.max || promoted_in(line.places) < may.promoted_max) &&
           !supervisor::too_early_to_place(s_, line.resource);
  }

  std::optional<node_name> node_of_missing_instance(const service_line& line) {
    const auto& wanted = places_if_managed(line.resource);
    const bool lacks_instance = wanted.size() > line.places.size();
    if (!lacks_instance && promoted_in(wanted) <= promoted_in(line.places)) return std::nullopt;
    for (const auto& p : wanted) {
      const auto now = std::ranges::find(line.places, p.node, &command::placement::node);
      const bool missing = now == line.places.end() || (!lacks_instance && now->role < p.role);
      if (missing && (!line.managed || in_maintenance_.contains(p.node.text))) return p.node;
    }
    return std::nullopt;
  }

  const place_list& places_if_managed(const resource_name& r) {
    if (if_managed_.empty()) {
      auto copy = s_;
      cluster::transaction what_if(copy, copy.index().next(), copy.now(), {});
      for (const auto& subject : in_maintenance_)
        what_if.erase(cluster::directive_key{directive_kind::maintenance, subject});
      auto configuration = s_.config().value;
      for (auto& each : configuration.resources) each.managed = true;
      for (auto& item : scheduler::place_part(what_if.now(), configuration, {}).items)
        if_managed_[item.resource] = std::move(item.places);
    }
    return if_managed_[r];
  }

  // One finding for each maintenance request and node. A full one is followed by another, so that all are named.
  void report(const service_line& line, const node_name& node) {
    for (const auto& subject : {std::string{}, line.group, line.resource.text, node.text}) {
      if (!in_maintenance_.contains(subject)) continue;
      const finding first{
          .kind = finding_kind::down_in_maintenance, .node = node, .resource = line.resource, .name = subject};
      auto& f = by_cause_.try_emplace({subject, node}, first).first->second;
      if (f.resources.size() == max_finding_subjects) add(out_.findings, std::exchange(f, first));
      return f.resources.push_back(line.resource);
    }
    add(out_.findings, {.kind = finding_kind::down_unmanaged, .node = node, .resource = line.resource});
  }

  cluster_status& out_;
  const cluster::state& s_;
  std::set<std::string> in_maintenance_; // the subjects of the requests
  bool node_in_maintenance_ = false;
  std::map<resource_name, place_list> if_managed_; // computed on first use
  std::map<std::pair<std::string, node_name>, finding> by_cause_;
};

} // namespace unmanaged_view

void add_unmanaged_findings(cluster_status& out, const cluster::state& s) {
  unmanaged_view::finder(out, s).run();
}

} // namespace troupe::console
