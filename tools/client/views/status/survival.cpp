#include "tools/client/views/status/survival.hpp"

#include "messages/types/text.hpp"
#include "tools/client/views/forecast/obstacle_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace {

using console::cluster_status;
using console::presence;

// The status knows a better remedy for some obstacles.
obstacle_words words_in(const cluster_status& c, const console::failover_obstacle& o) {
  using console::obstacle_kind;
  auto words = words_of(o);
  for (const auto& m : c.members) {
    if (o.kind == obstacle_kind::no_quorum && m.node == o.node && m.given_up)
      words.remedy = "Replace " + m.node.text + ".";
    if (!o.lost_sites.empty() && o.resources.empty() && m.witness && m.here != presence::joined)
      words = {"the witness " + m.node.text + " is offline", "Bring " + m.node.text + " online."};
    if (o.kind == obstacle_kind::fence_device_failing && m.shut_out && m.here == presence::joined)
      words.remedy = "Reboot " + m.node.text + " to restore its storage access.";
  }
  // These follow from the configuration, and may be intended.
  bool configured = o.kind == obstacle_kind::no_node || o.kind == obstacle_kind::no_fence_device ||
                    o.kind == obstacle_kind::proof_not_accepted;
  if (configured && !o.resources.empty()) words.cause += " (quorum survives)";
  return words;
}

// Continues the sentence about nodes.
std::string site_survival_text(const cluster_status& c) {
  const auto& sites = c.survives->sites;
  if (sites.empty()) return {};
  auto first = std::ranges::find_if(sites, [](const auto& each) { return each.obstacle.has_value(); });
  if (first == sites.end()) return ", or of any one site";
  if (first->obstacle->kind == console::obstacle_kind::not_checked)
    return ". The loss of a site was not checked. Run `troupe rehearse`.";
  std::vector<std::string> names;
  for (const auto& each : sites)
    if (each.obstacle) names.push_back(each.site);
  return fmt::format(", but not of site {}. {}", fmt::join(names, " or "),
                     obstacle_text(*first->obstacle, words_in(c, *first->obstacle)));
}

std::string with_cut_link_risk(std::string promise, const cluster_status& c) {
  const auto names = texts_of(c.survives->unmeasured);
  if (names.empty()) return promise;
  if (!promise.ends_with('.')) promise += '.';
  const auto turn = std::chrono::ceil<std::chrono::seconds>(c.survives->unmeasured_turn).count();
  const auto result = turn == 0 ? std::string("A cut link may power off both sides")
                                : fmt::format("A failover from a hung node can wait {}s", turn);
  return fmt::format("{} {}: the power-off time of {} is not measured. Run `troupe fence {}`{}, which powers that node "
                     "off.",
                     promise, result, fmt::join(names, " and "), names.size() == 1 ? names.front() : "NODE",
                     names.size() == 1 ? "" : " for each in turn");
}

// Continues a verdict that is not a promise.
std::string pair_survival_text(const console::survival& forecast) {
  constexpr std::size_t most_named = 4;
  const auto& all = forecast.pair_addresses;
  if (all.empty()) return {};
  const auto names = all.size() > most_named ? fmt::format("{} addresses", all.size())
                                             : fmt::format("{}", fmt::join(texts_of(all), ", "));
  return fmt::format(" With pair-failover, {} survive{} the loss of either node.", names, all.size() == 1 ? "s" : "");
}

} // namespace

std::string cost_across_cut(const console::cluster_status& c, const node_name& going) {
  std::vector<node_name> left;
  for (const auto& m : c.members)
    if (is_present_voter(c, m) && m.node != going) left.push_back(m.node);
  for (const auto& m : c.members)
    if (left.size() == 2 && std::ranges::count(left, m.node) + std::ranges::count(left, m.cut_from) == 2)
      return fmt::format("the link between {} and {} is down: without {} they have no quorum, and one may fence the "
                         "other",
                         m.node.text, m.cut_from.text, going.text);
  return {};
}

std::string survival_text(const console::node_status& s) {
  if (!s.cluster || s.replica.leader.empty()) return {};
  const auto& c = *s.cluster;
  if (!c.survives)
    return fmt::format("unknown. Restart trouped on {} with the new version to see what the cluster survives.",
                       s.node.text);
  auto tolerated = c.survives->tolerated_losses;
  if (tolerated > 0) {
    std::string lost = c.members.size() == 2 ? "either node" : "any one node";
    if (tolerated > 1) lost = fmt::format("any {} nodes", tolerated);
    if (c.voters.size() == 1 && c.fails_over_by_lease)
      return fmt::format("survives the loss of {} (pair-failover). Changes need {}, the only voter.", lost,
                         c.voters.front().node.text);
    return with_cut_link_risk("survives the loss of " + lost + site_survival_text(c), c);
  }
  auto obstacle = c.survives->obstacle.value_or(console::failover_obstacle{console::obstacle_kind::not_checked});
  return (obstacle.lost.empty() ? "not assured: " : "not assured. ") + obstacle_text(obstacle, words_in(c, obstacle)) +
         pair_survival_text(*c.survives);
}

nlohmann::ordered_json survival_json(const console::node_status& s) {
  if (!s.cluster || !s.cluster->survives) return nullptr;
  auto sites = nlohmann::ordered_json::array();
  for (const auto& each : s.cluster->survives->sites)
    sites.push_back({{"site", each.site}, {"survives", !each.obstacle}, {"obstacle", obstacle_json(each.obstacle)}});
  return {{"tolerated_losses", s.cluster->survives->tolerated_losses},
          {"obstacle", obstacle_json(s.cluster->survives->obstacle)},
          {"sites", sites},
          {"pair_addresses", texts_of(s.cluster->survives->pair_addresses)},
          {"unmeasured", texts_of(s.cluster->survives->unmeasured)}};
}

} // namespace troupe::cli
