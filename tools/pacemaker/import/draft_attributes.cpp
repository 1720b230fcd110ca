// Cluster attributes, booth's tickets, and the parameters that rules select by cluster, site or node.
#include "conf/toml/units.hpp"
#include "messages/command/command.hpp"
#include "tools/pacemaker/import/draft.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

namespace troupe::pacemaker::import_cib {

void drafter::cluster_attribute(cib::text name, cib::text value) {
  auto& all = out_.cluster.attributes;
  if (conf::name_fault(name).empty() && value.size() <= command::max_attribute_value &&
      all.size() < config::max_parameters)
    all.emplace(name, value);
  else
    differs("cluster attribute", fmt::format("{}: invalid name, long value, or too many attributes; left out", name));
}

cib::rule_context drafter::context_on(const cib::node& node) const {
  auto context = at(in_.now);
  context.attribute = [this, &node](cib::text name) -> std::optional<cib::text> {
    if (name == "#uname") return node.uname;
    if (name == "#id") return node.id;
    if (name == "#kind") return node.type == "remote" ? "remote" : "cluster";
    auto own = cib::evaluate_one(node.attributes, name == "#site-name" ? "site-name" : name, at(in_.now));
    if (own || (name != "#cluster-name" && name != "#site-name")) return own;
    return cib::evaluate_one(from_.options, "cluster-name", at(in_.now));
  };
  return context;
}

std::map<cib::text, cib::text> drafter::parameter_values(const cib::resource& from) {
  const auto owners = known(from.id).parent.valid() ? cib::with_parents(from_, from.id) : std::vector{&from};
  const auto evaluate = [&](const cib::rule_context& context) {
    auto all = cib::evaluate(from.params, context);
    for (const auto* owner : owners) all.merge(cib::evaluate(owner->params, context));
    return all;
  };
  const bool has_rules = std::ranges::any_of(owners, [](const auto* owner) {
    return std::ranges::any_of(owner->params, [](const auto& set) { return set.when.has_value(); });
  });
  if (!has_rules || from_.nodes.empty()) return evaluate(at(in_.now));
  auto first = evaluate(context_on(from_.nodes.front()));
  if (std::ranges::any_of(from_.nodes, [&](const auto& n) { return evaluate(context_on(n)) != first; })) {
    out_.node_dependent.emplace(from.id);
    differs("parameters by node", fmt::format("{}: the parameters differ between nodes; those of {} apply to all nodes",
                                              from.id, from_.nodes.front().uname));
  }
  return first;
}

void drafter::booth() {
  const auto root = cib::cib_element(from_.owner->xml);
  const bool has_site = !root.select_node("configuration/resources//primitive[@type='booth-site']").node().empty();
  for (const auto& ticket : in_.tickets) {
    const auto state = root.child("status").child("tickets").find_child_by_attribute("id", ticket.name.c_str());
    if (!has_site && !state.attribute("expires") && !state.attribute("booth-cfg-name")) continue;
    out_.booth_tickets.insert(ticket.name);
    differs("booth", fmt::format("ticket {}: booth renews this lease with crm_ticket, and does not work with Troupe. A "
                                 "ticket in Troupe never expires, so two sites could hold it. Stop booth on all sites "
                                 "before you manage the ticket by hand",
                                 ticket.name));
  }
}

} // namespace troupe::pacemaker::import_cib
