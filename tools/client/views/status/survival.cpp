#include "tools/client/views/status/survival.hpp"

#include "messages/console/console.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/json_values.hpp"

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
  const bool loses_only_voter = c.voters.size() == 1 && std::ranges::contains(o.lost, c.voters.front().node);
  if (configured && !o.resources.empty() && !loses_only_voter) words.cause += " (quorum survives)";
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

namespace obstacle_detail {

std::vector<std::string> lost_names(const console::failover_obstacle& o) {
  return o.lost_sites.empty() ? texts_of(o.lost) : o.lost_sites;
}

// "db is", "db, web and 3 more are"
std::string resources_with(const console::failover_obstacle& o, std::string_view singular, std::string_view plural) {
  return fmt::format("{}{} {}", fmt::join(texts_of(o.resources), ", "),
                     o.more > 0 ? fmt::format(" and {} more", o.more) : "",
                     o.resources.size() == 1 ? singular : plural);
}

} // namespace obstacle_detail

obstacle_words words_of(const console::failover_obstacle& o) {
  using namespace obstacle_detail;
  using kind = console::obstacle_kind;
  const auto& node = o.node.text;
  auto first = o.resources.empty() ? std::string{} : o.resources.front().text;
  auto see_why = fmt::format("See `troupe why {}`.", first);
  auto see_plan = fmt::format("See `troupe plan --fail {}`.", fmt::join(lost_names(o), " --fail "));
  switch (o.kind) {
  case kind::resources_down: return {resources_with(o, "is", "are") + " not running as configured", see_why};
  case kind::no_quorum:
    if (node.empty())
      return {"too few votes remain",
              o.lost_sites.empty() ? "Add voting nodes." : "Add a witness at a third location."};
    return {node + " is offline", "Bring " + node + " online."};
  case kind::single_voter:
    return {node + " has the only vote", "Use three voting nodes, or two with a fence device for each."};
  case kind::stalled_voter: return {node + " cannot vote", "Check the disk and the network of " + node + "."};
  case kind::cut_link: return {"a link between " + node + " and another voter is down", "Repair the link."};
  case kind::mass_loss:
    return {"the mass-loss brake blocks fencing of " + node, fmt::format("In that case run `troupe fence {}`.", node)};
  case kind::no_fence_device: return {node + " has no fence device", "Add a fence device."};
  case kind::fence_device_failing:
    return {fmt::format("fence device {} cannot fence {}", o.device.text, node), "Fix the device."};
  case kind::fence_device_lost:
    return {fmt::format("fence device {} fails with the site", o.device.text),
            fmt::format("Then verify that the site is off, and run `troupe fence {} --confirmed-off`.{}",
                        o.lost_sites.empty() ? node : o.lost_sites.front(),
                        o.resources.empty() ? "" : " For automatic failover, use watchdogs.")};
  case kind::proof_not_accepted:
    return {fmt::format("{} does not accept the available fencing of {}", first, node), "Check its `accepts` key."};
  case kind::maintenance:
    return {(o.directive_subject.empty() ? "the cluster" : o.directive_subject) + " is in maintenance",
            fmt::format("Run `{}`.", console::lifting(command::directive_kind::maintenance, o.directive_subject))};
  case kind::unmanaged: return {"a resource has managed = false", see_plan};
  case kind::standby: return {node + " is in standby", fmt::format("Run `troupe unstandby {}`.", node)};
  case kind::no_node: return {"no other node can run " + first, see_why};
  case kind::start_failed:
    return {fmt::format("{} has failed on {}", first, node),
            fmt::format("Fix the cause, then run `troupe cleanup {}`.", first)};
  case kind::unfit_node:
    return {fmt::format("a track or the interface of {} has failed on {}", first, node),
            fmt::format("Fix the service or the link on {}.", node)};
  case kind::not_promotable: return {"no other instance of " + first + " can be promoted", see_why};
  case kind::replica_behind:
    return {fmt::format("the replica of {} on {} lags", first, node), "Check the replication."};
  case kind::late_fencing:
    return {fmt::format("{} runs no action while an earlier fence action may still take effect", node),
            "Wait until that time has passed."};
  case kind::not_checked: return {"not every node failure could be checked", "Run `troupe rehearse`."};
  case kind::shared_plug:
    return {fmt::format("{} shares its plug on fence device {} with another node", node, o.device.text),
            "Give each node its own plug."};
  case kind::blocked:
  case kind::unknown: break;
  }
  return {"the recovery is blocked", see_plan};
}

std::string obstacle_text(const console::failover_obstacle& o, const obstacle_words& words) {
  using namespace obstacle_detail;
  if (o.lost.empty() || o.kind == console::obstacle_kind::not_checked) return words.cause + ". " + words.remedy;
  auto lost = lost_names(o);
  if (!o.lost_sites.empty())
    for (auto& name : lost) name.insert(0, "site ");
  // A link that fails its checks in one protocol or direction can still carry an election.
  const char* quorum = o.kind == console::obstacle_kind::cut_link ? "quorum may be lost" : "quorum is lost";
  const auto effect = o.kind == console::obstacle_kind::replica_behind
                          ? resources_with(o, "has", "have") + " no up-to-date primary"
                          : resources_with(o, "stays", "stay") + " down";
  return fmt::format("If {} {}, {}: {}. {}", fmt::join(lost, " and "), lost.size() == 1 ? "fails" : "fail",
                     o.resources.empty() ? quorum : effect, words.cause, words.remedy);
}

nlohmann::ordered_json obstacle_json(const std::optional<console::failover_obstacle>& o) {
  using nlohmann::ordered_json;
  if (!o) return nullptr;
  return {{"kind", name_of(o->kind)},
          {"lost", texts_of(o->lost)},
          {"lost_sites", o->lost_sites},
          {"resources", texts_of(o->resources)},
          {"more", o->more},
          {"node", text_or_null(o->node.text)},
          {"device", text_or_null(o->device.text)},
          {"directive_subject", text_or_null(o->directive_subject)}};
}

} // namespace troupe::cli
