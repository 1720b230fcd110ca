#include "actors/diagnosis/pair_sightings.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace pair_reading {

using address::obstacle;

struct obstacle_row {
  obstacle kind;
  std::string_view name; // finding::name
  std::string_view cause;
  std::string_view way_out{}; // {0}: this node, {1}: the address
};

constexpr std::string_view force_on = "To serve it anyway, run `troupe address stand-in {1} on` on {0}";
constexpr obstacle_row obstacle_rows[] = {
    {obstacle::shutting_down, "shutting-down", "trouped is shutting down", "Start trouped on {0} again"},
    {obstacle::fenced, "fenced", "the node was confirmed to be off", "Reboot {0}"},
    {obstacle::overridden, "overridden", "an operator has turned the stand-in off",
     "To serve it, run `troupe address stand-in {1} on` on {0}"},
    {obstacle::maintenance, "maintenance", "the address is in maintenance or unmanaged", force_on},
    {obstacle::stopped, "stopped", "the address is stopped", force_on},
    {obstacle::standby, "standby", "the node is in standby", force_on},
    {obstacle::banned, "banned", "the address is banned from this node", force_on},
    {obstacle::no_carrier, "no-carrier", "the link is down",
     "Check the interface, the cable and the switch port of {0}"},
    {obstacle::track_failed, "track-failed", "a required track has failed",
     "Fix the tracked service or interface on {0}"},
    {obstacle::not_tested, "not-tested", "the link or a required track has no result yet"},
    {obstacle::answered, "answered", "another machine answers ARP for the address",
     "If that machine is not the other node, remove the address there. If the network answers for dead machines, set "
     "`ignore-arp` when the pair is together again"},
    {obstacle::waiting, "waiting", "it checks that no other machine serves the address"},
};

// The tracker's words for the first failed condition of the address, or of one that must run with it.
std::string failure_detail(const cluster::state& s, const own_knowledge& known, const resource_name& resource,
                           bool of_link) {
  const auto& failed = known.addresses.failed_conditions;
  for (const auto& together : config::address_sets(s.model())) {
    if (!std::ranges::binary_search(together, resource)) continue;
    for (const auto& member : together)
      for (const auto& c : cluster::conditions_of(*s.model().named(member.text).as_resource)) {
        const auto found = std::ranges::find(failed, c.id, &address::condition_result::id);
        if (found != failed.end() && (of_link ? c.link.has_value() : c.track.required) && c.applies_to(known.self))
          return found->cause;
      }
  }
  return {};
}

finding finding_of(const cluster::state& s, const own_knowledge& known, const resource_name& resource, obstacle why) {
  const auto* row = std::ranges::find(obstacle_rows, why, &obstacle_row::kind);
  TROUPE_ASSERT(row != std::end(obstacle_rows), "each obstacle of an unserved address has a row");
  const bool passes = why == obstacle::waiting || why == obstacle::not_tested;
  finding f{.kind = passes ? finding_kind::address_stand_in_pending : finding_kind::address_not_served,
            .node = known.self,
            .resource = resource,
            .name = std::string(row->name),
            .nodes = {known.addresses.status.peer},
            .cause = std::string(row->cause)};
  if (why == obstacle::no_carrier || why == obstacle::track_failed)
    if (const auto detail = failure_detail(s, known, resource, why == obstacle::no_carrier); !detail.empty())
      f.cause += ": " + detail;
  f = describe(std::move(f));
  f.way_out = fmt::format(fmt::runtime(row->way_out), known.self.text, resource.text);
  // With quorum an override is refused, and the ordinary commands work.
  if (row->way_out == force_on && known.addresses.status.has_log) {
    f.next_command = "troupe why " + resource.text;
    f.way_out = "Run `" + f.next_command + "` to see the request or rule";
  }
  return f;
}

std::optional<pair_sighting> by_keeper(const cluster::state& s, const own_knowledge& known,
                                       const resource_name& resource) {
  const auto& status = known.addresses.status;
  const auto found = status.addresses.find(resource);
  if (found == status.addresses.end()) return std::nullopt;
  const auto& local = found->second;
  if (local.stands_in) return pair_sighting{known.self, true};
  if (status.peer.empty()) return std::nullopt;
  const bool is_alone = status.is_apart || known.unled;
  if (local.is_active) return is_alone && !status.has_log ? std::optional(pair_sighting{known.self}) : std::nullopt;
  if (local.why_not == obstacle::peer_serves) {
    const bool has_yielded = cluster::may_be_active_on(s, resource, known.self).active > 0;
    return is_alone || has_yielded ? std::optional(pair_sighting{status.peer}) : std::nullopt;
  }
  if (!is_alone || local.why_not == obstacle::none) return std::nullopt;
  if (local.why_not == obstacle::stopped) return pair_sighting{.is_stopped = true};
  return pair_sighting{.why = finding_of(s, known, resource, local.why_not)};
}

std::optional<pair_sighting> by_log(const cluster::state& s, const resource_name& resource) {
  std::optional<pair_sighting> out;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder&) {
    if (cluster::is_observed(s, key) && !cluster::acting_session(s, key.node)) out = pair_sighting{key.node};
  });
  return out;
}

} // namespace pair_reading

pair_sightings sightings_of(const cluster::state& s, const own_knowledge& known) {
  using namespace pair_reading;
  pair_sightings out;
  for (const auto& r : s.config().value.resources) {
    if (!r.pair_failover) continue;
    auto seen = by_keeper(s, known, r.name);
    if (!seen && !known.unled) seen = by_log(s, r.name);
    if (seen) out.emplace(r.name, std::move(*seen));
  }
  if (out.empty() || known.unled || !cluster::is_plain_pair(s)) return out;
  const auto peer = cluster::peer_in_pair(s, s.constitution().voters.front().node).value();
  for (const auto& [resource, why] : cluster::prohibitions_on(s, peer))
    if (const auto found = out.find(resource); found != out.end() && found->second.serving == peer)
      found->second.is_unwanted = peer != known.self && why != cluster::prohibition::maintenance;
  return out;
}

std::string text_of(const resource_name& resource, const pair_sighting& seen, const node_name& self) {
  if (seen.why) return text_of(*seen.why);
  if (seen.is_stopped) return resource.text + " is stopped";
  const auto runs = fmt::format("{} runs on {}", resource.text, seen.serving.text);
  if (seen.stands_in) return runs + " as a stand-in (pair-failover)";
  if (seen.is_unwanted) return runs + ", which is cut off and has missed a stop, ban or standby";
  return runs + (seen.serving == self ? ", which needs no quorum for it (pair-failover)"
                                      : ", which is cut off from this node but still answers for the address");
}

std::string why_no_plain_pair(const cluster::state& s) {
  if (cluster::is_plain_pair(s)) return {};
  return fmt::format("it needs exactly two full nodes and one voter (nodes: {}, voters: {})",
                     s.config().value.nodes.size(), s.constitution().voters.size());
}

std::optional<failed> override_refusal(const cluster::state& s, const resource_name& resource) {
  const refusal_subjects subjects{{"resource", resource.text}};
  const auto* configured = s.model().named(resource.text).as_resource;
  if (configured == nullptr || !config::is_address(*configured))
    return failed{"there is no address '" + resource.text + "'. Run `troupe address list` to see the addresses.",
                  because(refusal_kind::unknown_resource, subjects)};
  if (!configured->pair_failover)
    return failed{fmt::format("{0} has no stand-in, because `pair-failover` is not set. With quorum, run `troupe set "
                              "resource.{0}.pair-failover true`.",
                              resource.text),
                  because(refusal_kind::wrong_state, subjects)};
  if (const auto why = why_no_plain_pair(s); !why.empty())
    return failed{fmt::format("{} has no stand-in, because `pair-failover` does not act: {}.", resource.text, why),
                  because(refusal_kind::wrong_state, subjects)};
  return std::nullopt;
}

} // namespace troupe::console
