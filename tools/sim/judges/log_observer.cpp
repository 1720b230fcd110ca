#include "tools/sim/judges/log_observer.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace troupe::sim {

void log_observer::applied(instant at, machine_index who, const node::applied_command& what) {
  reached(who, what.index);
  if (!what.after || what.index <= newest_) return;
  newest_ = what.index;
  if (auto version = what.after->version_of(cluster::configuration_key{}); version_ != version) {
    version_ = version;
    configuration_ = what.after->config().value;
    since_ = at;
  }
  if (what.refused == refusal::none && what.what) fact(at, *what.what, *what.after);
}

machine_index machine_of(const node_name& name) {
  std::uint32_t number = 0;
  std::from_chars(name.text.data() + 1, name.text.data() + name.text.size(), number);
  return machine_index{number - 1};
}

node_name name_of(machine_index m) {
  return node_name{fmt::format("n{}", m.value + 1)};
}

std::optional<log_index> leading_number(const std::string& scope) {
  std::uint64_t number = 0;
  auto [stopped, wrong] = std::from_chars(scope.data(), scope.data() + scope.size(), number);
  return wrong == std::errc{} ? std::optional(log_index{number}) : std::nullopt;
}

std::optional<log_index> act_number(const operation_event& op) {
  if (op.slice.starts_with("check::")) return std::nullopt; // `troupe drill` numbers its own calls
  bool all_of_it = op.scope.find_first_not_of("0123456789") == std::string::npos;
  return all_of_it && op.target.empty() ? leading_number(op.scope) : std::nullopt;
}

std::vector<std::pair<std::string, machine_index>> acts_ended_by(const command::command& what) {
  std::vector<std::pair<std::string, machine_index>> all;
  if (auto* r = std::get_if<command::report>(&what.what))
    for (auto& item : r->items)
      if (auto* done = std::get_if<command::act_done>(&item)) all.emplace_back(done->resource.text, machine_of(r->node));
  return all;
}

static const config::resource* resource_of(const config::cluster& c, const std::string& slice) {
  auto found = std::find_if(c.resources.begin(), c.resources.end(), [&](auto& r) { return r.name.text == slice; });
  return found == c.resources.end() ? nullptr : &*found;
}

const config::group* group_of(const config::cluster& c, const std::string& slice) {
  for (auto& g : c.groups)
    for (auto& m : g.members)
      if (m.text == slice) return &g;
  return nullptr;
}

static std::optional<config::clone_options> clone_of(const config::cluster& c, const std::string& slice) {
  if (auto* g = group_of(c, slice); g && g->clone) return g->clone;
  auto* r = resource_of(c, slice);
  if (!r) return std::nullopt;
  if (r->promotable && !r->clone) return config::clone_options{};
  return r->clone;
}

bool is_clone(const config::cluster& c, const std::string& slice) {
  return clone_of(c, slice).has_value();
}

bool is_address(const config::cluster& c, const std::string& slice) {
  const auto* r = resource_of(c, slice);
  return r != nullptr && config::is_address(*r);
}

bool stands_alone(const config::cluster& c, const std::string& slice) {
  auto names = [&](auto&... all) { return ((all == slice) || ...); };
  const auto* r = resource_of(c, slice);
  return r != nullptr && !is_clone(c, slice) && group_of(c, slice) == nullptr && r->uses.empty() &&
         config::guest_in(c, r->name) == nullptr && !config::is_address(*r) &&
         std::ranges::none_of(
             c.orders, [&](auto& o) { return names(o.first, o.then) || std::ranges::count(o.or_first, slice) != 0; }) &&
         std::ranges::none_of(c.colocations, [&](auto& k) { return names(k.what, k.with); }) &&
         std::ranges::none_of(c.tickets, [&](auto& t) { return names(t.what); }) &&
         std::ranges::none_of(c.locations, [&](auto& l) { return names(l.what); });
}

std::size_t most_instances(const config::cluster& c, const std::string& slice) {
  auto clone = clone_of(c, slice);
  if (!clone) return 1;
  auto able = static_cast<std::size_t>(std::ranges::count(c.nodes, false, &config::node::witness));
  return std::min<std::size_t>(clone->max.value_or(config::max_nodes), able);
}

std::size_t most_promoted(const config::cluster& c, const std::string& slice) {
  auto* r = resource_of(c, slice);
  return r && r->promotable ? std::min<std::size_t>(r->promotable->max, most_instances(c, slice)) : 0;
}

std::vector<std::string> members_of(const config::cluster& c, const std::string& name) {
  for (auto& g : c.groups) {
    if (g.name.text != name) continue;
    std::vector<std::string> all;
    for (auto& m : g.members) all.push_back(m.text);
    return all;
  }
  return {name};
}

} // namespace troupe::sim
