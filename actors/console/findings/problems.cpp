#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "messages/console/sites.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"

#include <map>
#include <set>

namespace troupe::console {

namespace grouping {

using diagnosis::blocker_kind;
using diagnosis::blocker_scope;

using topic = std::pair<finding_scope, std::string>;

topic topic_of_kind(finding_kind kind) {
  return {finding_scope::none, std::string(entry_of(kind).name)};
}

urgency worst_of(const finding_list& group) {
  auto worst = urgency::notice;
  for (const auto& f : group) worst = std::min(worst, urgency_of(f));
  return worst;
}

// These make it unnecessary to say what else the resource waits for.
bool explains_wait(const finding& f) {
  return urgency_of(f) != urgency::warning || f.kind == finding_kind::down_unmanaged;
}

bool is_about_site(const finding& f) {
  return (f.kind == finding_kind::site_unclean || f.kind == finding_kind::site_offline) && !f.nodes.empty();
}

class grouper {
public:
  explicit grouper(const node_status& s)
    : status_(s)
    , no_quorum_(s.cluster && quorum_of(s).state == quorum_state::no) {
    for (const auto& site : site_views(s))
      if (site.online.empty())
        for (const auto& node : site.nodes) first_of_lost_site_[node] = site.nodes.front();
  }

  std::vector<problem> run(finding_list found) {
    std::ranges::stable_sort(found, {}, &finding::kind); // causes are placed before their consequences
    std::vector<problem> out;
    for (auto& f : found) {
      if (is_stall(f.kind) || f.kind == finding_kind::launch_failing) stalled_.insert(f.node);
      if (f.how != severity::remark) {
        named_.insert(f.resource);
        named_.insert(f.resources.begin(), f.resources.end());
      }
      if (f.kind == finding_kind::down_in_maintenance)
        for (const auto& r : f.resources) of_root_causes_[r] = home_of(f);
      if (const auto home = home_of(f))
        groups_[*home].push_back(std::move(f));
      else
        out.push_back({f, {}, urgency_of(f)});
    }
    if (status_.cluster) add_resources();
    for (auto& [about, group] : groups_) {
      for (auto& f : group) {
        const bool names_cause = f.kind == finding_kind::no_eligible_node || f.kind == finding_kind::resource_waiting;
        if (f.what.empty()) f = names_cause ? with_cause(f, *services_.at(f.resource)->cause) : describe(f);
      }
      std::ranges::stable_sort(group, {}, &finding::kind);
      add_affected(about, group);
      out.push_back({group.front(), {group.begin() + 1, group.end()}, worst_of(group)});
    }
    std::ranges::stable_sort(out, {}, [](const problem& p) { return std::pair{p.label, p.cause.kind}; });
    return out;
  }

private:
  [[nodiscard]] topic node_topic(const node_name& node) const {
    if (no_quorum_) return {finding_scope::quorum, {}};
    if (first_of_lost_site_.contains(node)) return {finding_scope::node, first_of_lost_site_.at(node).text};
    if (status_.cluster && has_presence(*status_.cluster, node, presence::suspected)) // they were lost together
      return topic_of_kind(finding_kind::node_suspected);
    return {finding_scope::node, node.text};
  }

  [[nodiscard]] std::optional<topic> existing(const topic& about) const {
    return groups_.contains(about) ? std::optional{about} : std::nullopt;
  }

  // A broken device belongs to the fencing that needs it.
  [[nodiscard]] topic device_topic(const device_name& device) const {
    if (no_quorum_ && !status_.unproved.empty()) return {finding_scope::quorum, {}};
    if (status_.cluster)
      for (const auto& p : status_.cluster->proofs)
        if (std::ranges::count(p.devices, device) > 0) return node_topic(p.node);
    return {finding_scope::device, device.text};
  }

  template <class Matches>
  [[nodiscard]] std::optional<topic> first_node_topic(Matches matches) const {
    if (status_.cluster)
      for (const auto& m : status_.cluster->members)
        if (matches(m) && groups_.contains(node_topic(m.node))) return node_topic(m.node);
    return std::nullopt;
  }

  [[nodiscard]] topic resource_topic(const finding& f) const {
    topic own{finding_scope::resource, f.resource.text};
    if (f.action && (no_quorum_ || stalled_.contains(f.node))) return node_topic(f.node);
    if (f.kind != finding_kind::no_failover_node) return own;
    for (const auto& r : f.resources)
      if (const auto failing = existing({finding_scope::resource, r.text});
          failing && worst_of(groups_.at(*failing)) <= urgency::warning)
        return *failing;
    return first_node_topic([&](const auto& m) { return m.node != f.node; }).value_or(own);
  }

  [[nodiscard]] std::optional<topic> home_of(const finding& f) const {
    if (f.how != severity::pending) return std::nullopt;
    switch (entry_of(f.kind).scope) {
    case finding_scope::quorum: return topic{finding_scope::quorum, {}};
    case finding_scope::node: return node_topic(is_about_site(f) ? f.nodes.front() : f.node);
    case finding_scope::resource: return resource_topic(f);
    case finding_scope::device: return f.device.empty() ? std::nullopt : std::optional{device_topic(f.device)};
    case finding_scope::network: return topic_of_kind(f.kind);
    case finding_scope::none: break;
    }
    return std::nullopt;
  }

  void add_resources() {
    for (const auto& s : status_.cluster->services) services_[s.resource] = &s;
    for (const auto& s : status_.cluster->services) {
      if (!s.cause || s.now == service_state::stopped) continue;
      const auto scope = diagnosis::row_of(*s.cause).scope;
      const auto outside = scope == blocker_scope::quorum ? existing({finding_scope::quorum, {}})
                           : scope == blocker_scope::node ? existing(node_topic(s.cause->node))
                                                          : std::nullopt;
      const auto* root = services_.at(s.cause->resource)->cause ? services_.at(s.cause->resource) : &s;
      if (!outside && !of_root_causes_.contains(root->resource)) of_root_causes_[root->resource] = own_topic(*root);
      if (const auto home = outside ? outside : of_root_causes_.at(root->resource); home && (outside || root != &s))
        affected_[*home].push_back(s.resource);
    }
  }

  // Adds the resource to the group's one finding of this kind.
  topic collect(topic about, finding_kind kind, const resource_name& r) {
    auto& group = groups_[about];
    auto found = std::ranges::find(group, kind, &finding::kind);
    if (found == group.end()) found = group.insert(found, finding{.kind = kind, .resource = r});
    found->resources.push_back(r);
    return about;
  }

  // The cluster is healthy only if every wanted instance runs, so a resource gets a finding here if it has none yet.
  std::optional<topic> own_topic(const service_line& root) {
    using enum finding_kind;
    const auto& r = root.resource;
    const auto& why = diagnosis::row_of(*root.cause);
    const bool is_named = why.scope == blocker_scope::request || why.scope == blocker_scope::node;
    const topic own{finding_scope::resource, r.text};
    const topic shared{finding_scope::none, root.cause->what};
    if (why.kind == blocker_kind::stopped) return collect(own, dependency_stopped, r);
    if (root.now == service_state::nowhere)
      return collect(existing(own).value_or(is_named ? shared : topic_of_kind(no_eligible_node)), no_eligible_node, r);
    if (root.now == service_state::not_placed) {
      const auto absent =
          first_node_topic([&](const auto& m) { return m.here == presence::never_seen && !is_joining(status_, m); });
      return collect(absent.value_or(topic_of_kind(placement_pending)), placement_pending, r);
    }
    const bool waits = root.now != service_state::good && why.kind != blocker_kind::in_progress &&
                       why.kind != blocker_kind::not_running;
    if (waits && (!existing(own) || std::ranges::none_of(groups_[own], explains_wait))) {
      if (why.scope == blocker_scope::request) return collect(existing(own).value_or(shared), resource_waiting, r);
      groups_[own].push_back({.kind = resource_waiting,
                              .node = root.cause->node,
                              .resource = r,
                              .resources = {r},
                              .cause = root.cause->what,
                              .what = root.cause->what});
    }
    if (existing(own) || named_.contains(r) || root.wanted == config::role::stopped) return existing(own);
    return collect(topic_of_kind(resource_not_running), resource_not_running, r);
  }

  [[nodiscard]] bool has_instance(const resource_name& r, phase in) const {
    bool found = false;
    for_each_holder(*status_.cluster, r, [&](const holder_line& h) { found = found || h.now == in; });
    return found;
  }

  // Puts the resources that were traced to the group right behind its cause.
  void add_affected(const topic& about, finding_list& group) {
    finding blocked{.kind = finding_kind::resources_blocked}, delayed{.kind = finding_kind::resources_delayed};
    finding unknown{.kind = finding_kind::resources_unknown};
    const bool routine = worst_of(group) == urgency::progress;
    for (const auto& r : affected_[about]) {
      if (r == group.front().resource) continue;
      if (has_instance(r, phase::unknown))
        (no_quorum_ ? unknown : routine ? delayed : blocked).resources.push_back(r);
      else
        (routine || has_instance(r, phase::running) ? delayed : blocked).resources.push_back(r);
    }
    if (about.first == finding_scope::resource) blocked.resource = delayed.resource = resource_name{about.second};
    const auto awaits_fencing = [&](const proof_line& p) {
      return p.node.text == about.second && !p.here && !p.left_over;
    };
    if (about.first == finding_scope::node && status_.cluster && !is_about_site(group.front()) &&
        std::ranges::any_of(status_.cluster->proofs, awaits_fencing))
      blocked.node = node_name{about.second};
    for (const auto* f : {&delayed, &unknown, &blocked})
      if (!f->resources.empty()) group.insert(group.begin() + 1, describe(*f));
  }

  const node_status& status_;
  bool no_quorum_;
  std::set<node_name> stalled_;                       // no action can end on these
  std::set<resource_name> named_;                     // by a finding that is not a notice
  std::map<node_name, node_name> first_of_lost_site_; // the nodes of a lost site share one topic
  std::map<topic, finding_list> groups_;              // none is empty
  std::map<topic, std::vector<resource_name>> affected_;
  std::map<resource_name, const service_line*> services_;
  std::map<resource_name, std::optional<topic>> of_root_causes_;
};

} // namespace grouping

std::vector<problem> group_by_cause(const node_status& s, std::vector<finding> found) {
  return grouping::grouper(s).run(std::move(found));
}

} // namespace troupe::console
