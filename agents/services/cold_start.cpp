// After a full outage, a replicated service may wait for a node that could have the newest data.
#include "agents/services/advice.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/promotion.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::agents::services {

namespace cold_start {

// Galera promotes only a node that joins others or is told to bootstrap. The scores of pgsqlms are persistent, and a
// reboot-lifetime score would hide them. pgsql deletes a score that it has not set.
std::string commands_to_choose(const config::resource& r) {
  auto set = [](const std::string& name, const char* value) {
    return fmt::format("`troupe attribute set NODE {} {}`", name, value);
  };
  if (r.agent.type == "pgsqlms") return set(promotion_attribute(r.name), "1001");
  if (r.agent.type == "pgsql") return set(r.name.text + "-data-status", "LATEST");
  auto promote = set(promotion_attribute(r.name), "100 --until-reboot");
  if (r.agent.type != "galera") return promote;
  return set(r.name.text + "-bootstrap", "true --until-reboot") + ", then " + promote;
}

bool is_rabbitmq(const config::resource& r) {
  auto names_it = [](const std::string& value) { return value.find("rabbitmq") != std::string::npos; };
  return names_it(r.agent.type) || std::ranges::any_of(r.params, [&](const auto& p) { return names_it(p.second); });
}

struct absence {
  std::string state;
  std::string remedy;
};

std::optional<absence> absence_of(const replica& r) {
  if (!r.online) return absence{"offline", fmt::format("Bring {} online.", r.node.text)};
  if (r.standby) return absence{"standby", fmt::format("Run `troupe unstandby {}`.", r.node.text)};
  if (!r.may_be_active && r.failure) return absence{"failed", fmt::format("Fix the failure on {}.", r.node.text)};
  return {};
}

// Lists the missing nodes, and recommends their return before `last_resort`.
console::finding advise(console::finding_kind kind, const replica_set& set, const std::string& last_resort) {
  console::finding out{.kind = kind, .resource = set.resource.name};
  std::string remedies;
  for (const auto& r : set.replicas)
    if (auto missing = absence_of(r)) {
      out.nodes.push_back(r.node);
      remedies += missing->remedy + " ";
    }
  out = describe(std::move(out));
  out.way_out = remedies.empty() ? "If this persists and no other node has newer data, " + last_resort
                                 : remedies + "Only if you accept losing newer data there, " + last_resort;
  return out;
}

std::string listed(const attribute_map& attributes) {
  std::string out;
  for (const auto& [name, value] : attributes) out += fmt::format("{}{} = {}", out.empty() ? "" : ", ", name, value);
  return out.empty() ? "none" : out;
}

} // namespace cold_start

bool is_named_after(std::string_view attribute, const resource_name& resource) {
  const auto& name = resource.text;
  if (attribute.size() <= name.size() || attribute.starts_with(config::secret_attribute)) return false;
  auto separates = [](char c) { return c == '-' || c == '_'; };
  return (attribute.starts_with(name) && separates(attribute[name.size()])) ||
         (attribute.ends_with(name) && separates(attribute[attribute.size() - name.size() - 1]));
}

console::finding how_to_choose_primary(const replica_set& set) {
  using namespace cold_start;
  auto out = advise(console::finding_kind::primary_undecided, set,
                    "choose the most advanced NODE: " + commands_to_choose(set.resource));
  std::vector<std::string> positions;
  for (const auto& r : set.replicas) {
    auto missing = absence_of(r);
    positions.push_back(r.node.text + (missing ? " (" + missing->state + "): " : ": ") + listed(r.attributes));
  }
  if (!set.cluster_attributes.empty()) positions.push_back("cluster: " + listed(set.cluster_attributes));
  out.impact = fmt::format("Agent attributes: {}.", fmt::join(positions, "; "));
  return out;
}

std::optional<console::finding> awaited_peers(const replica_set& set) {
  using namespace cold_start;
  auto out =
      advise(console::finding_kind::peers_awaited, set,
             is_rabbitmq(set.resource) ? "run `rabbitmqctl force_boot` on the node that ran last, and stop that broker."
                                       : "force the service to start without the missing nodes.");
  return out.nodes.empty() ? std::nullopt : std::optional(out);
}

} // namespace troupe::agents::services
