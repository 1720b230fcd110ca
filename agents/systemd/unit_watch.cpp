#include "agents/systemd/unit_watch.hpp"

#include "agents/systemd/boot_units.hpp"
#include "agents/systemd/containers.hpp"

#include <algorithm>
#include <sstream>

namespace troupe::agents::systemd {

namespace watch_detail {

// The pattern of a service also covers the socket, timer and path of the same name.
std::string pattern_of(std::string_view unit) {
  for (const auto prefix : container_scopes)
    if (unit.starts_with(prefix) && unit.ends_with(".scope")) return std::string(prefix) + "*.scope";
  return std::string(unit.substr(0, unit.rfind('.'))) + ".*";
}

} // namespace watch_detail

void unit_watch::watch(const config::cluster& c) {
  by_pattern_.clear();
  for (const auto& r : c.resources) {
    for (const auto& guess : units_like(r)) watch_also(guess.unit, r.name);
    if (r.agent.standard == "lsb") watch_also(unit_name(r.agent.type.substr(r.agent.type.rfind('/') + 1)), r.name);
    if (runs_container(r))
      for (const auto prefix : container_scopes) watch_also(std::string(prefix) + ".scope", r.name);
  }
}

void unit_watch::watch_also(const std::string& unit, const resource_name& resource) {
  const auto pattern = watch_detail::pattern_of(unit);
  if (by_pattern_.size() < max_watched_names || by_pattern_.contains(pattern)) by_pattern_[pattern].insert(resource);
}

std::optional<command> unit_watch::ask(const filter& is_wanted) {
  auto call = program({systemctl, "list-units", "--state=active,activating,reloading,refreshing", "--plain", "--full",
                       "--no-legend", "--no-pager", "--"});
  const auto options = call.arguments.size();
  for (const auto& [pattern, resources] : by_pattern_)
    if (std::ranges::any_of(resources, is_wanted)) call.arguments.push_back(pattern);
  if (call.arguments.size() > options) return call;
  seen_.clear();
  return std::nullopt;
}

unit_watch::news unit_watch::take(std::string_view listed, const filter& is_wanted) {
  news out;
  decltype(seen_) seen;
  std::istringstream lines{std::string(listed)};
  for (std::string line; std::getline(lines, line);) {
    std::string unit, load, state;
    std::istringstream(line) >> unit >> load >> state;
    const auto watched = by_pattern_.find(watch_detail::pattern_of(unit));
    if (watched == by_pattern_.end()) continue;
    for (const auto& resource : watched->second) {
      if (!is_wanted(resource)) continue;
      const auto before = seen_.find({resource, unit, state});
      const int times = before == seen_.end() ? 0 : before->second;
      seen[{resource, unit, state}] = std::min(times + 1, hints_per_unit);
      if (times < hints_per_unit) out.suspects.insert(resource);
    }
  }
  seen_ = std::move(seen);
  return out;
}

void unit_watch::forget(const resource_name& resource) {
  const auto first = seen_.lower_bound({resource, {}, {}});
  seen_.erase(first, std::find_if(first, seen_.end(), [&](const auto& s) { return std::get<0>(s.first) != resource; }));
}

} // namespace troupe::agents::systemd
