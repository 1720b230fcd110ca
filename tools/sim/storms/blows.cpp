#include "tools/sim/storms/blows.hpp"

#include "messages/config/sites.hpp"
#include "messages/types/random.hpp"
#include "tools/sim/overloaded.hpp"
#include "tools/sim/scenarios/site_draws.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::storms {

namespace blows_detail {

using namespace sim::faults;

constexpr std::uint64_t fewest_blows = 2, most_blows = 6;

class drawer {
public:
  drawer(const config::cluster& c, std::uint64_t seed)
    : cluster_(c)
    , random_(seed)
    , has_devices_(!c.devices.empty()) {
    for (const auto& n : c.nodes) names_.push_back(n.name);
  }

  std::vector<sim::fault> draw() {
    std::vector<sim::fault> out;
    for (auto wanted = fewest_blows + random_.below(most_blows - fewest_blows + 1); out.size() < wanted;)
      if (auto one = blow()) out.push_back(std::move(*one));
    std::ranges::move(site_blow(), std::back_inserter(out));
    std::ranges::stable_sort(out, {}, &sim::fault::at);
    return out;
  }

private:
  duration seconds(std::uint64_t least, std::uint64_t most) {
    return std::chrono::seconds{static_cast<std::int64_t>(least + random_.below(most - least + 1))};
  }

  // None: this cluster has nothing of the kind that was drawn.
  std::optional<sim::fault> blow() {
    auto at = seconds(0, 35);
    random_.shuffle(names_);
    const auto& node = names_.front();
    sim::nodes others(names_.begin() + 1, names_.end());
    std::ranges::sort(others);
    auto lasting = [&](std::uint64_t most, sim::fault_kind what, bool possible = true) {
      return possible ? std::optional(sim::fault{at, seconds(1, most), std::move(what)}) : std::nullopt;
    };
    switch (random_.below(10)) {
    case 0:
    case 1: return lasting(25, power_loss{node});
    case 2:
    case 3: return lasting(25, partition{{node}, others}, !others.empty());
    case 4: return lasting(25, partition{{node}, {names_.back()}}, others.size() > 1);
    case 5: return lasting(20, loss{{}, {}, sim::rate{100'000}}, !others.empty());
    case 6: return lasting(10, sim::faults::pause{node});
    case 7: return lasting(8, daemon_restart{node});
    case 8: return lasting(25, fence_fails{}, has_devices_);
    default: return sim::fault{at, {}, service_dies{node, {}}};
    }
  }

  std::vector<sim::fault> site_blow() {
    const auto sites = config::sites_of(cluster_);
    if (sites.size() < 2 || random_.below(3) != 0) return {};
    const auto& site = *std::next(sites.begin(), static_cast<std::ptrdiff_t>(random_.below(sites.size())));
    const auto what = random_.below(2) == 0 ? sim::site_fault::dark : sim::site_fault::cut_off;
    const auto at = seconds(0, 15);
    return sim::faults_of_site(cluster_, site, what, at, seconds(1, 45));
  }

  const config::cluster& cluster_;
  random_source random_;
  bool has_devices_;
  sim::nodes names_;
};

std::string listed(const sim::nodes& names) {
  std::string out;
  for (const auto& n : names) out += (out.empty() ? "" : ", ") + n.text;
  return out;
}

} // namespace blows_detail

std::vector<sim::fault> draw_blows(const config::cluster& c, std::uint64_t seed) {
  return blows_detail::drawer(c, seed).draw();
}

std::string told(const sim::fault& blow) {
  using namespace sim::faults;
  auto what = std::visit(
      sim::overloaded{[](const power_loss& x) { return x.node.text + " loses power"; },
                      [](const partition& x) {
                        if (x.from.size() > 1) return blows_detail::listed(x.from) + " are cut off";
                        return x.from.front().text + " is cut off" + (x.to.size() == 1 ? " from " + x.to[0].text : "");
                      },
                      [](const loss& x) { return fmt::format("{} % of all packets are lost", x.of.ppm / 10'000); },
                      [](const sim::faults::pause& x) { return x.node.text + " is paused"; },
                      [](const daemon_restart& x) { return "the daemon of " + x.node.text + " is dead"; },
                      [](const fence_fails& x) {
                        return x.target.empty()
                                   ? std::string("no fence device answers")
                                   : "the fence devices of " + blows_detail::listed(x.target) + " are unreachable";
                      },
                      [](const service_dies& x) { return "a resource crashes on " + x.node.text; },
                      [&](const auto&) { return std::string(name_of(blow)); }},
      blow.what);
  return blow.lasts == duration{} ? what : what + " for " + sim::show(blow.lasts);
}

} // namespace troupe::storms
