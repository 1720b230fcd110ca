#include "tools/sim/scenarios/site_draws.hpp"

#include "messages/config/sites.hpp"

namespace troupe::sim {

void divide_into_sites(config::cluster& c) {
  const auto half = c.nodes.size() / 2;
  for (std::size_t i = 0; i < c.nodes.size(); ++i) {
    if (!c.nodes[i].runs_in.empty()) continue;
    c.nodes[i].site = i < half ? "a" : "b";
    if (i == 2 * half) c.nodes[i].site = "c";
  }
}

// The nodes that have no fence device at the site, or none outside it.
static nodes without_device(const config::cluster& c, const std::string& site, bool at_site) {
  nodes found;
  for (const auto& n : c.nodes) {
    auto serves = [&](const config::fence_device& d) {
      return std::ranges::count(d.targets, n.name) > 0 && ((d.site.empty() ? n.site : d.site) == site) == at_site;
    };
    if (!n.witness && std::ranges::none_of(c.devices, serves)) found.push_back(n.name);
  }
  return found;
}

std::vector<fault> faults_of_site(const config::cluster& c, const std::string& site, site_fault what, duration at,
                                  duration lasts) {
  const auto inside = config::nodes_in(c, site);
  nodes outside;
  for (const auto& n : c.nodes)
    if (n.site != site && !(n.witness && what == site_fault::link_cut)) outside.push_back(n.name);
  if (inside.empty() || outside.empty()) return {}; // in a fault, an empty list means all nodes
  std::vector<fault> struck;
  auto unfenceable = [&](const nodes& targets, const nodes& from) {
    if (!targets.empty()) struck.push_back({at, lasts, faults::fence_fails{targets, false, from}});
  };
  if (what == site_fault::dark) {
    unfenceable(without_device(c, site, false), {});
    for (const auto& n : inside) struck.push_back({at, lasts, faults::power_loss{n}});
    return struck;
  }
  unfenceable(without_device(c, site, false), outside);
  unfenceable(without_device(c, site, true), inside);
  struck.push_back({at, lasts, faults::partition{inside, outside}});
  return struck;
}

void draw_site_faults(scenario& s, random_source& random) {
  using namespace std::chrono_literals;
  auto up_to = [&](duration most) {
    return 1ms * static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(most / 1ms) + 1));
  };
  config::cluster layout;
  auto& device = layout.devices.emplace_back();
  device.targets = s.machines;
  std::ranges::sort(device.targets);
  for (const auto& name : device.targets) layout.nodes.emplace_back().name = name;
  divide_into_sites(layout);
  layout.nodes.back().witness = layout.nodes.back().site == "c";
  std::erase_if(s.plan, [&](const fault&) { return random.below(4) != 0; });
  for (auto left = 1 + random.below(3); left > 0; --left) {
    device.site = random.below(4) == 0 ? "elsewhere" : "";
    const std::string site(1, std::string_view("aabbc")[random.below(5)]);
    const auto what = static_cast<site_fault>(random.below(3));
    const auto at = up_to(s.faults_for * 3 / 4);
    const auto lasts = std::min<duration>(1s + up_to(60s), s.faults_for - at);
    const auto batteries = random.below(2) == 0 ? 0s : 3s; // machines do not all lose power at the same instant
    for (auto& f : faults_of_site(layout, site, what, at, lasts)) {
      if (std::holds_alternative<faults::power_loss>(f.what)) f.at += up_to(batteries);
      s.plan.push_back(std::move(f));
    }
  }
}

} // namespace troupe::sim
