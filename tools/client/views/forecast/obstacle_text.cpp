#include "tools/client/views/forecast/obstacle_text.hpp"

#include "messages/console/console.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/json_values.hpp"

#include <fmt/format.h>

namespace troupe::cli {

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
