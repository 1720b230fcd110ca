#include "conf/cluster/removal.hpp"

#include "conf/toml/nearest.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/numbered.hpp"

#include <algorithm>

namespace troupe::conf {

namespace removal_detail {

using name_set = std::set<std::string>;

void prune_groups(removal& out, name_set& gone) {
  for (auto& g : out.rest.groups) {
    auto lost = std::erase_if(g.members, [&](const auto& member) { return gone.contains(member.text); });
    if (lost == 0 || gone.contains(g.name.text)) continue;
    out.cleanup.push_back({"group", g.name.text, g.members.empty()});
    if (g.members.empty()) gone.insert(g.name.text);
  }
  std::erase_if(out.rest.groups, [](const auto& g) { return g.members.empty(); });
}

void prune_alternatives(removal& out, const name_set& gone) {
  for (auto& o : out.rest.orders) {
    auto left = o.or_first;
    left.insert(left.begin(), o.first);
    auto lost = std::erase_if(left, [&](const auto& name) { return gone.contains(name); });
    if (lost == 0 || left.empty() || gone.contains(o.then)) continue;
    o.first = left.front();
    o.or_first.assign(left.begin() + 1, left.end());
    out.cleanup.push_back({"order", "of the alternatives before " + o.then, false});
  }
}

void prune_constraints(removal& out, const name_set& gone) {
  auto drop_if = [&](bool affected, const char* section_name, std::string text) {
    if (affected) out.cleanup.push_back({section_name, std::move(text)});
    return affected;
  };
  std::erase_if(out.rest.locations, [&](const auto& l) {
    return drop_if(gone.contains(l.what), "location",
                   "of " + l.what + (l.node.empty() ? " where " + l.where : " on " + l.node.text));
  });
  std::erase_if(out.rest.colocations, [&](const auto& c) {
    return drop_if(gone.contains(c.what) || gone.contains(c.with), "colocation", "of " + c.what + " with " + c.with);
  });
  std::erase_if(out.rest.orders, [&](const auto& o) {
    return drop_if(gone.contains(o.first) || gone.contains(o.then), "order", o.first + " then " + o.then);
  });
  std::erase_if(out.rest.tickets,
                [&](const auto& t) { return drop_if(gone.contains(t.what), "ticket", t.name + " for " + t.what); });
}

bool raises(config::action what) {
  return what == config::action::start || what == config::action::promote;
}

// The resources in `down`, and those that cannot start without them.
std::set<resource_name> held_down(const config::model& m, const std::set<resource_name>& down) {
  const auto is_up = [&](const config::subject* s) {
    return std::ranges::none_of(s->members, [&](const auto* each) { return down.contains(each->as_resource->name); });
  };
  const auto binds = [&](const config::resolved_order& o) {
    return o.is_mandatory() && raises(o.rule.first_action) && raises(o.rule.then_action) &&
           (!o.has_alternatives() || std::ranges::none_of(o.firsts, is_up));
  };
  return config::with_dependents(
      m, down, {.order = binds, .colocation = [](const config::colocation& k) { return k.weight.must(); }});
}

} // namespace removal_detail

std::set<resource_name> abandoned_dependents(const config::cluster& c, const std::set<resource_name>& gone,
                                             const std::set<resource_name>& stopped) {
  const config::model m(c);
  auto out = removal_detail::held_down(m, gone);
  std::erase_if(out, [&](const resource_name& r) { return gone.contains(r); });
  auto holding = stopped;
  std::erase_if(holding, [&](const resource_name& r) { return !out.contains(r); });
  for (const auto& r : removal_detail::held_down(m, holding)) out.erase(r);
  return out;
}

result<std::vector<resource_name>> resources_named(const config::cluster& c, const std::string& name) {
  std::vector<std::string> known;
  for (const auto& g : c.groups) {
    if (g.name.text == name) return g.members;
    known.push_back(g.name.text);
  }
  for (const auto& r : c.resources) {
    if (r.name.text == name) return std::vector{r.name};
    known.push_back(r.name.text);
  }
  return failure("there is no resource or group '" + name + "'; " +
                 (known.empty() ? "none is configured" : suggestion(name, known, "configured")));
}

result<removal> without_resources(config::cluster c, const std::vector<std::string>& names) {
  using namespace removal_detail;
  const name_set named(names.begin(), names.end());
  auto gone = named;
  for (const auto& name : named) {
    auto members = resources_named(c, name);
    if (!members) return std::unexpected(members.error());
    for (const auto& member : *members) gone.insert(member.text);
  }
  removal out{std::move(c), {}};
  for (const auto& r : out.rest.resources) {
    if (!gone.contains(r.name.text)) continue;
    if (const auto* guest = config::guest_in(out.rest, r.name))
      return failure("guest node " + guest->text + " runs in " + r.name.text + "; remove the node first");
    if (named.contains(config::written_name(r))) continue;
    if (r.numbered)
      return failure(r.name.text + " is an instance of a numbered clone; remove " + config::written_name(r) +
                     ", or lower its clone.max");
    out.cleanup.push_back({"resource", r.name.text});
  }
  std::erase_if(out.rest.resources, [&](const auto& r) { return gone.contains(r.name.text); });
  prune_groups(out, gone);
  prune_alternatives(out, gone);
  prune_constraints(out, gone);
  return out;
}

} // namespace troupe::conf
