// Colocations and orders: pairs of names, as the scheduler's input has them.
#include "messages/actions.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace troupe::pacemaker::import_cib {

void drafter::constraints() {
  locations();
  colocations();
  orders();
  choices();
  tickets();
  containers();
}

bool drafter::is_of_connection(sched::resource_id r) const {
  return in_.resources[r].remote_connection && !in_.resources[r].parent.valid();
}

// The name under which ours know it; empty: it has none, which was said.
std::string drafter::named(sched::resource_id r, const std::string& constraint) {
  auto& what = in_.resources[r];
  auto found = name_of_.find(what.name);
  bool device = std::any_of(out_.cluster.devices.begin(), out_.cluster.devices.end(),
                            [&](auto& d) { return d.name.text == what.name; });
  if (device || what.agent.starts_with("stonith:"))
    remark("fence device",
           fmt::format("{}: refers to fence device {}, which any node can use; left out", constraint, what.name));
  else if (is_of_connection(r))
    remark("remote node",
           fmt::format("{}: refers to the connection to {}, which needs no connection resource; left out",
                       constraint, what.name));
  else if (found == name_of_.end() && !left_out_.contains(what.name))
    differs("unknown resource", fmt::format("{}: refers to unknown resource {}; left out", constraint, what.name));
  else if (found == name_of_.end())
    differs("missing dependency", fmt::format("{}: refers to {}, which was not imported; left out", constraint, what.name));
  if (found == name_of_.end()) return {};
  auto parent = what.parent;
  if (parent.valid() && in_.resources[parent].kind == sched::resource_kind::clone)
    differs("inside of a clone", fmt::format("{}: refers to {} in the clone {}; now applies to the whole clone", constraint,
                                             what.name, in_.resources[parent].name));
  return found->second;
}

namespace {

std::optional<config::role> role_in(sched::role r) {
  if (r == sched::role::promoted) return config::role::promoted;
  if (r == sched::role::unpromoted) return config::role::unpromoted;
  return {};
}

} // namespace

bool drafter::is_promotable(const std::string& name) const {
  auto& groups = out_.cluster.groups;
  auto group = std::ranges::find(groups, name, [](auto& g) { return g.name.text; });
  return std::ranges::any_of(out_.cluster.resources, [&](auto& r) {
    bool meant =
        group == groups.end() ? r.name.text == name : std::ranges::find(group->members, r.name) != group->members.end();
    return meant && r.promotable;
  });
}

void drafter::colocations() {
  std::map<std::tuple<std::string, std::optional<config::role>, std::string, std::optional<config::role>>, std::size_t>
      known;
  auto& list = out_.cluster.colocations;
  for (auto& c : in_.colocations) {
    auto& id = in_.constraint_names[c.origin.at()];
    auto what = named(c.dependent, id), with = named(c.primary, id);
    if (!what.empty() && is_of_connection(c.primary))
      differs("remote node",
              fmt::format("{}: colocates {} with a remote connection, which Troupe does not have; left out", id, what));
    if (what.empty() || with.empty()) continue;
    if (what == with) {
      differs("inside of a clone", fmt::format("{}: colocates {} with itself; left out", id, what));
      continue;
    }
    auto said = std::ranges::find(from_.colocations, cib::text{id}, &cib::constraint::id);
    std::string by{c.node_attribute < 0 || said == from_.colocations.end() ? cib::text{} : (*said)["node-attribute"]};
    if (c.node_attribute >= 0 && usable_name(by) != by) {
      differs("node-attribute", fmt::format("{}: invalid node attribute name; left out", id));
      continue;
    }
    auto influence = c.influence == in_.resources[c.dependent].critical ? std::nullopt : c.influence;
    if (c.primary_role == sched::role::stopped && c.weight < score{} &&
        sched::is_clone_like(in_.resources[c.primary].kind)) {
      remark("colocation by role", fmt::format("{}: anti-colocation with stopped instances has no effect; left out", id));
      continue;
    }
    if (c.dependent_role == sched::role::stopped || c.primary_role == sched::role::stopped)
      differs("colocation by role", fmt::format("{}: colocation with the Stopped role is not supported", id));
    auto a = is_promotable(what) ? role_in(c.dependent_role) : std::nullopt;
    auto b = is_promotable(with) ? role_in(c.primary_role) : std::nullopt;
    auto [at, fresh] = known.emplace(std::tuple{what, a, with, b}, list.size());
    if (fresh)
      list.push_back({what, a, with, b, c.weight, by, influence});
    else if (list[at->second].by != by)
      differs("node-attribute", fmt::format("{}: second colocation of the same resources, with a different node "
                                            "attribute; left out", id));
    else {
      list[at->second].weight += c.weight;
      remark("colocation twice", fmt::format("{}: second colocation of the same resources; the scores are added", id));
    }
  }
}

namespace {

std::optional<config::action> action_of(sched::task t) {
  switch (t) {
  case sched::task::start: return config::action::start;
  case sched::task::stop: return config::action::stop;
  case sched::task::promote: return config::action::promote;
  case sched::task::demote: return config::action::demote;
  default: return {};
  }
}

// The same two, the other way round; it has no reverse itself.
config::order reverse_of(const config::order& o) {
  return {o.then, undoing(o.then_action), o.first, undoing(o.first_action), o.kind, false};
}

// Here only an order of starts and promotions has a reverse. Of another one it is written out.
std::vector<config::order> both_ways(config::order o) {
  auto up = (brings_up(o.first_action) ? 1 : 0) + (brings_up(o.then_action) ? 1 : 0);
  if (!o.symmetrical || o.kind == config::order_kind::serial || up == 2) return {o};
  auto reverse = reverse_of(o);
  if (up == 0) return reverse.symmetrical = true, std::vector{reverse};
  o.symmetrical = false;
  return {o, reverse};
}

} // namespace

// Of two orders of the same actions the stronger one stays, and of the other what it says of the way back.
void drafter::add_order(config::order to, const std::string& id) {
  auto& list = out_.cluster.orders;
  auto [at, fresh] = orders_.emplace(std::tuple{to.first, to.first_action, to.then, to.then_action}, list.size());
  if (fresh) return list.push_back(std::move(to));
  auto& kept = list[at->second];
  if (kept == to) return remark("order twice", fmt::format("{}: duplicate; left out", id));
  remark("order twice", fmt::format("{}: merged with an earlier order constraint on the same actions", id));
  if (to.kind == config::order_kind::mandatory && kept.kind != to.kind) std::swap(kept, to);
  if (kept.kind == to.kind) {
    kept.symmetrical = kept.symmetrical || to.symmetrical;
    kept.at_least = kept.at_least == 0 || to.at_least == 0 ? 0 : std::max(kept.at_least, to.at_least);
  } else if (to.symmetrical && !kept.symmetrical)
    add_order(reverse_of(to), id);
}

void drafter::orders() {
  for (auto& o : in_.orders) {
    auto& id = in_.constraint_names[o.origin.at()];
    auto first = named(o.first, id), then = named(o.then, id);
    if (!then.empty() && is_of_connection(o.first) && o.kind == sched::order_kind::mandatory)
      differs("remote node", fmt::format("{}: {} will not wait for the remote node to be online; left out", id, then));
    if (first.empty() || then.empty()) continue;
    auto a = action_of(o.first_task), b = action_of(o.then_task);
    if (first == then) {
      remark("order", fmt::format("{}: orders {} after itself; left out", id, first));
      continue;
    }
    if (!a || !b) {
      differs("order action", fmt::format("{}: unsupported action; left out", id));
      continue;
    }
    if ((changes_role(*a) && !is_promotable(first)) || (changes_role(*b) && !is_promotable(then))) {
      remark("order", fmt::format("{}: refers to a role change of a resource that is not promotable; left out", id));
      continue;
    }
    config::order to{first,
                     *a,
                     then,
                     *b,
                     o.kind == sched::order_kind::mandatory ? config::order_kind::mandatory
                                                            : config::order_kind::optional,
                     o.symmetrical};
    if (o.kind == sched::order_kind::optional && in_.resources[o.then].restarts_with_optional) {
      to.kind = config::order_kind::mandatory;
      differs("restart-type",
              fmt::format("{}: made mandatory, so that {} restarts with {}; it can no longer run alone", id, then,
                          first));
    }
    if (o.kind == sched::order_kind::serialize) to.kind = config::order_kind::serial, to.symmetrical = true;
    if (to.kind == config::order_kind::mandatory && brings_up(*a))
      to.at_least = std::min(o.minimum, config::max_instances);
    else if (o.minimum > 0)
      differs("require-all", fmt::format("{}: a minimum number of instances is supported only in a mandatory order "
                                         "after a start", id));
    for (auto& each : both_ways(to)) add_order(each, id);
  }
}

// The meta attribute `container`, where that is no guest: it is where the other one is, and comes after it.
void drafter::containers() {
  for (auto r : ids_of(in_.resources)) {
    auto& inside = in_.resources[r];
    if (!inside.container.valid() || inside.remote_connection) continue;
    auto what = name_of_.find(inside.name), with = name_of_.find(in_.resources[inside.container].name);
    auto is_its_machine = [&](auto& n) { return n.container == inside.container; };
    if (what == name_of_.end() || with == name_of_.end() || std::ranges::any_of(in_.nodes, is_its_machine)) continue;
    out_.cluster.colocations.push_back({what->second, {}, with->second, {}});
    add_order({.first = with->second, .then = what->second}, inside.name);
  }
}

// Sets of which any one will do.
void drafter::choices() {
  for (auto& o : in_.any_of_orders) {
    auto& id = in_.constraint_names[o.origin.at()];
    std::vector<std::string> any;
    for (auto r : o.any)
      if (auto name = named(r, id); !name.empty() && std::ranges::find(any, name) == any.end()) any.push_back(name);
    auto a = action_of(o.any_task), b = action_of(o.then_task);
    if (!a || !b || any.size() > config::max_choices) {
      differs("require-all", fmt::format("{}: too many alternatives, or an unsupported action; left out", id));
      continue;
    }
    for (auto r : o.then)
      if (auto then = named(r, id); !then.empty() && !any.empty())
        out_.cluster.orders.push_back(
            {any.front(), *a, then, *b, config::order_kind::mandatory, o.symmetrical, {any.begin() + 1, any.end()}});
  }
}

// Who must stop without it to be promoted needs it to run; who is only demoted, to be promoted.
void drafter::tickets() {
  std::set<std::string> granted;
  for (auto& d : in_.ticket_dependencies) {
    auto& id = in_.constraint_names[d.origin.at()];
    auto& ticket = in_.tickets[d.needs];
    auto what = named(d.what, id);
    if (what.empty()) continue;
    bool to_be_promoted = d.in_role == sched::role::promoted && is_promotable(what);
    config::ticket t{usable_name(ticket.name), what, to_be_promoted && d.on_loss != sched::ticket_loss::stop};
    if (d.on_loss == sched::ticket_loss::fence) t.on_loss = config::ticket_loss::fence;
    if (d.on_loss == sched::ticket_loss::freeze) t.on_loss = config::ticket_loss::freeze;
    if (t.name != ticket.name) differs("name", fmt::format("{}: ticket {} renamed to {}", id, ticket.name, t.name));
    if (t.on_loss == config::ticket_loss::freeze && t.promoted)
      differs("ticket", fmt::format("{}: revoking the ticket freezes all instances of {}", id, what));
    if (d.in_role == sched::role::unpromoted && t.on_loss != config::ticket_loss::stop)
      differs("ticket", fmt::format("{}: applies to all instances of {}, not only the unpromoted ones", id, what));
    auto& list = out_.cluster.tickets;
    if (std::ranges::find(list, t) == list.end()) list.push_back(t);
    if (ticket.granted && !out_.booth_tickets.contains(ticket.name) && granted.insert(t.name).second)
      remark("ticket",
             fmt::format("ticket {}: currently {}, which is not stored in this file; run `troupe ticket {} {}`", t.name,
                         ticket.standby ? "in standby" : "granted", ticket.standby ? "standby" : "grant", t.name));
  }
}

} // namespace troupe::pacemaker::import_cib
