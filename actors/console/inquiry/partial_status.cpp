#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/status_view.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::console {

namespace partial_view {

// Corrects each line as as_known_here() would correct its record.
class reader {
public:
  reader(const cluster::state& s, const own_knowledge& known)
    : s_(s)
    , known_(known)
    , out_(cluster::status_of_nodes(s)) {
    for (const auto& node : awaited(s, known)) awaited_.insert(node);
    for (auto& line : out_.members) {
      if (!awaited_.contains(line.node)) continue;
      auto m = *cluster::member_of(s, line.node);
      m.here = cluster::under_suspicion{s.now(), awaited_text(s)};
      line = cluster::member_line_of(s, {line.node}, m);
    }
  }

  void add_node_directives() {
    add_directives([](const std::string&) { return false; });
  }

  void add_all_records() {
    find_corrections();
    for (const auto& [key, found] : s_.all<cluster::holder_key>()) add_holder(key, found.value);
    for (const auto& [key, found] : s_.all<cluster::failure_key>()) add_failure(key, found.value);
    correct_pair_holders(out_.holders, s_, sightings_of(s_, known_));
    add_directives([](const std::string&) { return true; });
    add_device_findings();
  }

  void add_records_of(const std::string& id, const config::cluster& c) {
    find_corrections();
    const auto names = names_concerning(c, id);
    const auto& failures = s_.all<cluster::failure_key>();
    for (const auto& name : names) {
      const resource_name resource{name};
      cluster::for_each_holder_of(s_, resource, [this](const auto& key, const auto& h) { add_holder(key, h); });
      for (auto at = failures.lower_bound({resource}); at != failures.end() && at->first.resource == resource; ++at)
        add_failure(at->first, at->second.value);
    }
    auto seen = sightings_of(s_, known_);
    std::erase_if(seen, [&](const auto& each) { return !names.contains(each.first.text); });
    correct_pair_holders(out_.holders, s_, seen);
    add_directives([&](const std::string& subject) { return names.contains(subject); });
    if (std::ranges::count(c.devices, device_name{id}, &config::fence_device::name) > 0) add_device_findings();
  }

  cluster_status finish(stamp now) && {
    for (auto& a : out_.attempts) a.age = now - a.opened_at;
    cluster::show_dates(out_, s_, now);
    return std::move(out_);
  }

private:
  void find_corrections() {
    for (const auto& key : doubted_holders(s_, known_)) doubted_.insert(key);
    const auto* self = cluster::member_of(s_, known_.self);
    if (self == nullptr) return;
    for (const auto& [resource, ordinal] : with_lapsed_addresses(s_, known_).stopped.instances)
      stopped_.insert({resource, ordinal, known_.self, self->boot});
  }

  void add_holder(const cluster::holder_key& key, cluster::holder h) {
    if (stopped_.contains(key)) return;
    if (awaited_.contains(key.node) || doubted_.contains(key)) h.now = cluster::unknown{};
    append(out_.holders, out_.left_out, cluster::holder_line_of(s_, key, h), max_holder_rows);
  }

  void add_failure(const cluster::failure_key& key, const cluster::failures& f) {
    if (f.count > 0) append(out_.failures, out_.left_out, cluster::failure_line_of(key, f));
  }

  // Those for a node or for the cluster are always wanted.
  template <class Wanted>
  void add_directives(Wanted is_wanted) {
    for (const auto& [key, found] : s_.all<cluster::directive_key>())
      if (key.subject.empty() || is_wanted(key.subject) || cluster::member_of(s_, node_name{key.subject}) != nullptr)
        append(out_.directives, out_.left_out, cluster::directive_line_of(key, found.value));
  }

  void add_device_findings() {
    cluster_status published;
    add_published_findings(published, s_);
    std::erase_if(published.findings, [](const finding& f) {
      return f.kind != finding_kind::fence_device_failing && f.kind != finding_kind::fence_device_unusable;
    });
    out_.findings = limited(std::move(published.findings));
  }

  const cluster::state& s_;
  const own_knowledge& known_;
  cluster_status out_;
  std::set<node_name> awaited_;
  std::set<cluster::holder_key> stopped_, doubted_;
};

} // namespace partial_view

cluster_status partial_status(const cluster::state& s, const own_knowledge& known, stamp now, status_scope scope,
                              const std::string& resource, const std::string& caller) {
  TROUPE_ASSERT(scope != status_scope::whole, "the whole status needs an inquiry");
  partial_view::reader view(s, known);
  if (scope == status_scope::nodes)
    view.add_node_directives();
  else if (resource.empty())
    view.add_all_records();
  else
    view.add_records_of(resource, *configuration_for_agent(s, caller, known.self));
  return std::move(view).finish(std::max(now, s.now()));
}

} // namespace troupe::console
