#include "actors/console/enrollment/admission.hpp"

#include "actors/cluster/holdings.hpp"
#include "conf/membership/join_conflict.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace admission_detail {

using command::node_role;
using transport::enrollment::applicant;
using transport::enrollment::verdict;

config::node node_of(const applicant& who) {
  config::node n;
  n.name = who.node.name;
  n.key = who.node.key;
  for (const auto& at : who.node.addresses) n.addresses.push_back(conf::parse_address(transport::to_text(at)).value());
  n.witness = who.role == node_role::witness;
  n.light = who.role == node_role::light;
  n.restricted = who.role != node_role::full;
  n.opt_in = n.light; // or it would get the secrets of every resource
  n.site = who.site;
  return n;
}

std::optional<join_reply> check_token(const cluster::token_record& token, stamp now, const applicant& who) {
  static const std::string fix = ". Run `troupe token create` on a node of the cluster.";
  switch (token.state_at(now)) {
  case command::token_state::expired: return join_reply{verdict::token_expired, "the token has expired" + fix};
  case command::token_state::revoked: return join_reply{verdict::token_revoked, "the token was revoked" + fix};
  case command::token_state::used: return join_reply{verdict::token_used, "the token has no uses left" + fix};
  case command::token_state::valid: break;
  }
  const auto& grant = token.grant;
  if (grant.role != node_role::full && grant.role != who.role)
    return join_reply{verdict::not_granted,
                      fmt::format("the token is only for a {0} node. Use --{0}.", name_of(grant.role))};
  if (!grant.node.empty() && grant.node != who.node.name)
    return join_reply{verdict::not_granted,
                      fmt::format("the token is only for node {0}. Use --name {0}.", grant.node.text)};
  return std::nullopt;
}

// The checks that the reader of cluster.toml would make, and the version.
std::string fault_of(const cluster::state& s, const applicant& who) {
  if (auto fault = conf::name_fault(who.node.name.text); !fault.empty()) return "invalid node name: " + fault;
  if (auto fault = conf::name_fault(who.site); !who.site.empty() && !fault.empty()) return "invalid site: " + fault;
  const auto& c = s.config().value;
  if (c.nodes.size() >= config::max_nodes && config::find_node(c, who.node.name) == nullptr)
    return fmt::format("the cluster has reached the limit of {} nodes", config::max_nodes);
  if (who.level < s.constitution().level)
    return fmt::format("the cluster is at level {}, but this machine supports only level {}. Install a newer version.",
                       s.constitution().level, who.level);
  return {};
}

// Only an unused token that was created for this name, after the node had gone, replaces it. So neither a machine with
// a wrong host name, nor the holder of an older token, nor the replaced machine can take a node's place.
std::optional<join_reply> check_replacement(const cluster::state& s, const command::token_id& id,
                                            const config::node& existing, const config::node& added) {
  const auto& token = *s.find(cluster::token_key{id});
  const auto& member = *s.find(cluster::member_key{existing.name});
  bool is_gone = cluster::is_away(member.value) && !cluster::holds_anything(s, existing.name);
  if (!is_gone || token.value.grant.node != existing.name || token.value.uses > 0 || token.version < member.version)
    return join_reply{
        verdict::name_taken,
        fmt::format("the cluster already has a node named {0}, with another key. Choose a name with "
                    "--name. To replace {0}, {1}use a new token from `troupe token create --replace {0}`.",
                    existing.name.text, is_gone ? "" : "shut it down or fence it, then ")};
  auto same_place = added;
  same_place.addresses.clear();
  if (auto difference = conf::join_conflict(existing, same_place); !difference.empty())
    return join_reply{verdict::unsuitable, difference};
  return std::nullopt;
}

} // namespace admission_detail

join_reply admission_reply(const cluster::state& s, const node_name& sponsor, const node_name& applicant) {
  namespace protocol = transport::enrollment;
  join_reply out{protocol::verdict::admitted};
  auto add = [&](const node_name& name) {
    const auto* n = config::find_node(s.config().value, name);
    // A new node takes the cluster's initial state from a seed, so a seed must be fully trusted.
    if (n == nullptr || n->restricted || (n->light && name != sponsor) || name == applicant) return;
    if (out.seeds.size() == protocol::max_seeds) return;
    if (std::ranges::count(out.seeds, name, &transport::pinned_node::name) > 0) return;
    transport::pinned_node seed{name, n->key, {}};
    for (const auto& a : n->addresses)
      if (auto at = transport::make_endpoint(a.host, a.port);
          at && seed.addresses.size() < protocol::max_seed_addresses)
        seed.addresses.push_back(*at);
    out.seeds.push_back(std::move(seed));
  };
  add(sponsor);
  for (const auto& v : s.constitution().voters) add(v.node);
  for (const auto& n : s.config().value.nodes) add(n.name);
  return out;
}

std::variant<join_reply, command::config_set> decide_admission(const cluster::state& s, stamp now,
                                                               const node_name& sponsor, const join_request& request) {
  using admission_detail::verdict;
  const auto& present = s.config().value;
  if (const auto* own = config::find_node(present, sponsor); own == nullptr || own->restricted)
    return join_reply{verdict::retry, sponsor.text + " may not add nodes. Create a token on an unrestricted node."};
  auto id = command::id_of_token(request.token);
  const auto* token = s.find(cluster::token_key{id});
  if (token == nullptr || token->value.key != request.token || token->value.grant.is_for_api())
    return join_reply{verdict::retry, sponsor.text + " does not know the token. Create a new token."};

  auto added = admission_detail::node_of(request.who);
  const auto* existing = config::find_node(present, added.name);
  // The node's own key authorizes a repeated request, so an interrupted join can finish after its token has expired.
  if (existing != nullptr && existing->key == added.key) {
    if (auto difference = conf::join_conflict(*existing, added); !difference.empty())
      return join_reply{verdict::unsuitable, difference};
    return admission_reply(s, sponsor, added.name);
  }
  if (auto refused = admission_detail::check_token(token->value, now, request.who)) return *refused;
  if (existing != nullptr)
    if (auto refused = admission_detail::check_replacement(s, id, *existing, added)) return *refused;
  if (auto fault = admission_detail::fault_of(s, request.who); !fault.empty())
    return join_reply{verdict::unsuitable, fault};

  command::config_set change{s.version_of(cluster::configuration_key{}), present,
                             fmt::format("{} node {} (join from {})", existing != nullptr ? "replace" : "add",
                                         added.name.text, to_text(request.from))};
  change.token = id;
  auto& nodes = change.configuration.nodes;
  auto place = std::ranges::lower_bound(nodes, added.name, {}, &config::node::name);
  if (existing == nullptr) {
    nodes.insert(place, added);
  } else {
    place->key = added.key;
    place->addresses = added.addresses;
    place->restricted = place->restricted || added.restricted;
  }
  return change;
}

} // namespace troupe::console
