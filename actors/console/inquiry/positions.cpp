#include "actors/console/inquiry/positions.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/promotion.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::console {

namespace positions_detail {

bool is_named_after(std::string_view attribute, std::string_view resource) {
  if (attribute.size() <= resource.size() || attribute.starts_with(config::secret_attribute)) return false;
  auto parts = [](char c) { return c == '-' || c == '_'; };
  return (attribute.starts_with(resource) && parts(attribute[resource.size()])) ||
         (attribute.ends_with(resource) && parts(attribute[attribute.size() - resource.size() - 1]));
}

// By node; those of the cluster have none.
std::map<node_name, std::vector<std::string>> noted_of(const cluster::state& s, const resource_name& r) {
  std::map<node_name, std::vector<std::string>> out;
  for (const auto& [key, found] : s.all<cluster::attribute_key>())
    if (is_named_after(key.name, r.text)) out[key.node].push_back(key.name + " = " + found.value.value);
  return out;
}

// Galera's agent promotes only who joins others, or is told to begin. The scores of pgsqlms last, and one that lasts
// until a reboot would hide them. pgsql takes back a score that it has not given.
std::string choice(const config::resource& r) {
  auto set = [](const std::string& name, const char* value) {
    return fmt::format("`troupe attribute set NODE {} {} --until-reboot`", name, value);
  };
  if (r.agent.type == "pgsqlms") return fmt::format("`troupe attribute set NODE {} 1001`", promotion_attribute(r.name));
  if (r.agent.type == "pgsql") return fmt::format("`troupe attribute set NODE {}-data-status LATEST`", r.name.text);
  auto score = set(promotion_attribute(r.name), "100");
  return r.agent.type == "galera" ? set(r.name.text + "-bootstrap", "true") + ", then " + score : score;
}

// A node on which the resource does not run. Its data may be the newest, and no agent can tell.
struct absent {
  node_name node;
  std::string why;
  std::string way_back;
};

std::vector<absent> who_is_absent(const cluster::state& s, const resource_name& r) {
  std::set<node_name> there;
  cluster::for_each_holder_of(s, r,
                              [&](const cluster::holder_key& at, const cluster::holder&) { there.insert(at.node); });
  std::vector<absent> out;
  for (const auto& n : s.config().value.nodes) {
    if (n.witness) continue;
    const auto& name = n.name.text;
    const auto* m = cluster::member_of(s, n.name);
    if (m == nullptr || !cluster::is_present(*m))
      out.push_back({n.name, "away", "bring back " + name});
    else if (s.find(cluster::directive_key{command::directive_kind::standby, name}) != nullptr)
      out.push_back({n.name, "on standby", fmt::format("`troupe unstandby {}`", name)});
    else if (!there.contains(n.name) && s.find(cluster::failure_key{r, n.name}) != nullptr)
      out.push_back({n.name, "failed", fmt::format("mend it on {}", name)});
  }
  return out;
}

// What goes before the way that may lose data.
std::string safe_way(const std::vector<absent>& missed) {
  std::vector<std::string> steps;
  for (const auto& each : missed) steps.push_back(each.way_back);
  return fmt::format("{}; or, if what is only there may be lost", fmt::join(steps, ", "));
}

finding positions(const cluster::state& s, const config::resource& r, const std::vector<absent>& missed) {
  auto noted = noted_of(s, r.name);
  std::vector<std::string> told;
  for (const auto& n : s.config().value.nodes) {
    if (n.witness) continue;
    auto gone = std::ranges::find(missed, n.name, &absent::node);
    const auto& its = noted[n.name];
    told.push_back(fmt::format("{}{}: {}", n.name.text, gone == missed.end() ? "" : " (" + gone->why + ")",
                               its.empty() ? "nothing" : fmt::to_string(fmt::join(its, ", "))));
  }
  if (const auto& common = noted[{}]; !common.empty()) told.push_back(fmt::format("all: {}", fmt::join(common, ", ")));
  return {.kind = finding_kind::primary_undecided,
          .resource = r.name,
          .what = fmt::format("what the agent of {} has noted: {}", r.name.text, fmt::join(told, "; ")),
          .way_out = fmt::format(
              "{}, choose the most advanced NODE: {}",
              missed.empty() ? "if that stays so, and no other node has newer data" : safe_way(missed), choice(r))};
}

// None of its instances has come up, and one has been starting for long.
bool starts_in_vain(const cluster::state& s, const resource_name& r, stamp now) {
  bool up = false;
  bool slow = false;
  cluster::for_each_holder_of(s, r, [&](const cluster::holder_key&, const cluster::holder& h) {
    up = up || std::holds_alternative<cluster::running>(h.now);
    slow = slow || (h.open && h.open->action == config::action::start && now >= h.open->since + long_start);
  });
  return slow && !up;
}

bool is_rabbitmq(const config::resource& r) {
  auto names_it = [](const std::string& text) { return text.find("rabbitmq") != std::string::npos; };
  return names_it(r.agent.type) || std::ranges::any_of(r.params, [&](const auto& p) { return names_it(p.second); });
}

finding waiting_for(const std::vector<absent>& missed, const config::resource& r) {
  std::vector<std::string> names;
  for (const auto& each : missed) names.push_back(each.node.text);
  return {.kind = finding_kind::peers_awaited,
          .resource = r.name,
          .what =
              fmt::format("no instance of {} has come up yet: it may wait for {}", r.name.text, fmt::join(names, ", ")),
          .way_out = fmt::format("{}, {}", safe_way(missed),
                                 is_rabbitmq(r) ? "say `rabbitmqctl force_boot` where it ran last, and end that broker"
                                                : "tell the service to go on without")};
}

} // namespace positions_detail

void add_positions(cluster_status& out, const cluster::state& s, stamp now) {
  using namespace positions_detail;
  const auto& all = s.config().value.resources;
  for (const auto& line : out.services) {
    bool undecided = line.now == service_state::not_promoted;
    bool waits = line.cloned && starts_in_vain(s, line.resource, now);
    if ((!undecided && !waits) || out.findings.size() >= max_findings) continue;
    auto r = std::ranges::find(all, line.resource, &config::resource::name);
    if (r == all.end()) continue;
    auto missed = who_is_absent(s, r->name);
    if (waits && !missed.empty())
      add(out.findings, waiting_for(missed, *r));
    else if (undecided && r->promotable)
      add(out.findings, positions(s, *r, missed));
  }
}

} // namespace troupe::console
