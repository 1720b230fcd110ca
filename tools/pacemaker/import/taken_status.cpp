#include "tools/pacemaker/import/taken_status.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "tools/pacemaker/cib/rules.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::pacemaker::cib {

namespace {

// What operators and agents have said of a node, in its permanent attributes too.
bool of_the_moment(text attribute) {
  return attribute == "standby" || attribute == "maintenance" || attribute.starts_with("master-") ||
         attribute.starts_with("#health");
}

resource* find(std::vector<resource>& all, text id) {
  for (auto& r : all) {
    if (r.id == id) return &r;
    if (auto* inner = find(r.children, id)) return inner;
  }
  return nullptr;
}

bool is_device(const resource& r) {
  return r.standard == "stonith";
}
bool has_only_devices(const resource& r) {
  if (r.kind == resource_kind::primitive) return is_device(r) || (r.provider == "pacemaker" && r.agent == "remote");
  return r.kind != resource_kind::bundle && !r.children.empty() && std::ranges::all_of(r.children, has_only_devices);
}

// With us a device has no place, and nothing is ever started for it; nor for the connection to a light node. So that
// both can be compared it is what it is there, where it is there: alone, or among others. `beside`: what is in the same
// folder with us.
void place_devices(std::vector<resource>& beside, const std::vector<resource>& there, const nv_sets& defaults,
                   std::set<text>& placed) {
  for (std::size_t i = 0; i < there.size(); ++i) {
    auto& theirs = there[i];
    if (has_only_devices(theirs)) {
      auto copy = theirs;
      copy.from_template = {};
      copy.meta.insert(copy.meta.end(), defaults.begin(), defaults.end());
      placed.insert(theirs.id);
      for (auto& inner : theirs.children) placed.insert(inner.id);
      beside.insert(beside.begin() + static_cast<std::ptrdiff_t>(std::min(i, beside.size())), std::move(copy));
    } else {
      auto* ours = find(beside, theirs.id); // a clone may have another name
      place_devices(ours ? ours->children : beside, theirs.children, defaults, placed);
    }
  }
}

// How the peer gets to what runs in a machine or a container, and where it notes scores: nothing of the kind is here.
void take_ways_in(std::vector<resource>& all, const std::vector<resource>& there, std::set<text>& connections,
                  const nv_sets& inherited = {}) {
  for (auto& theirs : there) {
    auto params = theirs.params;
    params.insert(params.end(), inherited.begin(), inherited.end());
    take_ways_in(all, theirs.children, connections, params);
    auto* ours = find(all, theirs.id);
    if (!ours) continue;
    if (theirs.standard == "service" && ours->standard == "systemd") ours->standard = theirs.standard; // the same unit
    if (theirs.kind == resource_kind::primitive && ours->standard != "ocf" && ours->agent == theirs.agent)
      ours->params = params;                                // no unit or init script has ever read them
    if (theirs.agent == "controld" && ours->agent == "dlm") // the same daemon
      ours->provider = theirs.provider, ours->agent = theirs.agent, ours->params = theirs.params;
    if (theirs.bundle && ours->bundle) ours->bundle->control_port = theirs.bundle->control_port;
    for (auto set : theirs.meta) {
      std::erase_if(set.values,
                    [](auto& v) { return !v.first.starts_with("remote-") && v.first != "container-attribute-target"; });
      for (auto& [name, value] : set.values)
        if (name == "remote-node") connections.insert(value);
      ours->meta.push_back(std::move(set));
    }
  }
}

// These run only where a location says so, as all does there; with us a location of its own says that of the rest.
void keep_to_locations(contents& to, std::set<text> these) {
  auto unnamed = these;
  for (auto& l : to.locations)
    if (these.contains(l["rsc"])) {
      l.attributes.insert(l.attributes.begin(), {"resource-discovery", "exclusive"});
      unnamed.erase(l["rsc"]);
    }
  for (auto& r : to.resources)
    if (unnamed.contains(r.id))
      r.meta.insert(r.meta.begin(), {{}, score::infinity(), {}, {{"target-role", "Stopped"}}});
}

// Where the peer did not heed its quorum, that says nothing of ours: a majority of our voters is among its members.
bool has_our_majority(const config::cluster& c, const contents& status) {
  auto voters = config::electors(c);
  auto here = std::ranges::count_if(status.states, [&](const node_state& n) {
    return std::ranges::binary_search(voters, node_name{std::string{n.uname}}) && is_true(n.in_membership, false);
  });
  return 2 * static_cast<std::size_t>(here) > voters.size();
}

// Records under names that only the other configuration explains would look like those of services that were removed:
// under the name of a clone, and of a numbered instance that was not found beside another one, where ours have no
// numbers.
void forget_other_names(contents& to, const std::vector<resource>& there) {
  auto is_numbered = [](const resource& r) {
    return is_true(evaluate_one(r.meta, "globally-unique", {}).value_or(""), false);
  };
  auto stem = [](const resource_history& h) { return h.id.substr(0, h.id.rfind(':')); };
  auto found_nothing = [](const operation_record& o) {
    return o.operation == "monitor" && o.interval_ms == 0 && o.rc == static_cast<int>(agents::ocf::code::not_running);
  };
  for (auto clone : there) {
    if (clone.kind != resource_kind::clone || clone.children.empty()) continue;
    auto* ours = find(to.resources, std::string{clone.id});
    if (!ours) ours = find(to.resources, std::string{clone.children.front().id} + "-clone");
    bool lost_numbers = ours && is_numbered(clone) && !is_numbered(*ours);
    for (auto& node : to.states) {
      auto& all = node.resources;
      for (auto h = all.begin(); h != all.end();) {
        bool spare = lost_numbers && find(clone.children, stem(*h)) &&
                     std::ranges::all_of(h->operations, found_nothing) && std::ranges::count(all, stem(*h), stem) > 1;
        h = spare || h->id == clone.id ? all.erase(h) : std::next(h);
      }
    }
  }
}

} // namespace

void take_status(contents& to, const config::cluster& c, const contents& status) {
  auto options = evaluate(status.options, {});
  bool unheeded = options["no-quorum-policy"] == "ignore" || options["no_quorum_policy"] == "ignore";
  to.have_quorum = unheeded && has_our_majority(c, status) ? text{"1"} : status.have_quorum;
  to.no_quorum_panic = status.no_quorum_panic;
  to.dc_uuid = status.dc_uuid;
  to.execution_date = status.execution_date;
  to.feature_set = status.feature_set;
  to.newer = status.newer;
  to.states = status.states;
  to.tickets = status.tickets;
  forget_other_names(to, status.resources);
  for (auto& [name, value] : options)
    if (name == "maintenance-mode" || name == "stop-all-resources" || name == "have-watchdog")
      to.options.front().values.emplace_back(name, value);
  for (auto& n : to.nodes)
    if (auto there = std::ranges::find(status.nodes, n.uname, &node::uname); there != status.nodes.end()) {
      n.id = there->id;
      n.type = there->type;
      auto moment = there->attributes;
      for (auto& set : moment) std::erase_if(set.values, [](auto& v) { return !of_the_moment(v.first); });
      n.attributes.insert(n.attributes.begin(), moment.begin(), moment.end());
    }
  if (status.nodes.empty()) to.nodes.clear(); // prepared for any: ours are stand-ins
  std::erase_if(to.resources, is_device);
  std::set<text> placed;
  place_devices(to.resources, status.resources, status.resource_defaults, placed);
  take_ways_in(to.resources, status.resources, placed);
  // There a connection makes its node, if nothing else is said of that.
  std::erase_if(to.nodes, [&](const node& n) {
    return placed.contains(n.uname) && std::ranges::find(status.nodes, n.uname, &node::uname) == status.nodes.end();
  });
  auto take_those = [&](std::vector<constraint> contents::* list, text whose) {
    std::ranges::copy_if(status.*list, std::back_inserter(to.*list),
                         [&](const constraint& l) { return placed.contains(l[whose]); });
  };
  take_those(&contents::locations, "rsc");
  take_those(&contents::colocations, "rsc");
  take_those(&contents::orders, "then");
  if (!is_true(evaluate_one(status.options, "symmetric-cluster", {}).value_or("true"), true))
    keep_to_locations(to, placed);
}

} // namespace troupe::pacemaker::cib
