#include "actors/cluster/trust/restrictions.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace restriction_detail {

constexpr std::uint64_t node_bits = std::uint64_t{0xffff} << 48; // of a client id

bool may_set(const config::cluster& c, const node_name& author, const command::attribute_item& item) {
  const auto* node = config::find_node(c, author);
  if (item.node != author || node == nullptr) return false;
  if (const auto* reserved = find_reserved_attribute(item.name)) return reserved->self_reported;
  const bool configured = config::configured_attribute(*node, item.name) != nullptr;
  return !configured || !spoken_of(c.locations).contains(item.name);
}

struct allow_list {
  const config::cluster& configuration;
  const command::principal& by;

  [[nodiscard]] bool is_daemon_of(const node_name& node) const { return node == by.node && !by.user; }

  bool operator()(const command::node_joined& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::node_left& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::detach& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::report& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::lease& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::address_report& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::storage_report& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::fork_report& c) const { return is_daemon_of(c.node); }
  bool operator()(const command::findings_changed& c) const {
    return is_daemon_of(c.node) && c.source != command::finding_source::cluster;
  }
  bool operator()(const command::attribute_delayed& c) const { // the leader copies it to the attribute
    return may_set(configuration, by.node, {c.node, command::lifetime::reboot, c.name, {}});
  }
  bool operator()(const command::directive& c) const { // a graceful shutdown drains the node
    return c.kind == command::directive_kind::standby && is_daemon_of(node_name{c.subject}) && c.node.empty() &&
           !c.rolling;
  }
  bool operator()(const command::attributes& c) const {
    return std::ranges::all_of(c.items, [this](const auto& item) { return may_set(configuration, by.node, item); });
  }
  bool operator()(const command::operation_requested& c) const {
    return c.what == operations::request{operations::leave{by.node}};
  }
  bool operator()(const command::tick&) const { return true; }
  bool operator()(const command::denied&) const { return true; }
  template <class Other>
  bool operator()(const Other&) const {
    return false;
  }
};

} // namespace restriction_detail

bool only_concerns_author(const state& s, const command::command& c) {
  return std::visit(restriction_detail::allow_list{s.config().value, c.from.by}, c.what);
}

client_id client_id_of(const node_name& node, std::uint64_t random) {
  using restriction_detail::node_bits;
  const auto hash = get_le<std::uint64_t>(digest_of({std::as_bytes(std::span(node.text))}), 0);
  return client_id{(hash & node_bits) | (random & ~node_bits) | 1};
}

bool owns_client_id(const node_name& node, client_id client) {
  return client == client_id_of(node, client.value);
}

bool overrides_standby(const state& s, const command::provenance& from, const command::directive& d) {
  if (d.kind != command::directive_kind::standby || from.by.user) return false;
  if (d.subject == from.by.node.text) return false; // it has its own claim
  const auto* present = s.find(directive_key{d.kind, d.subject});
  return present != nullptr && present->value.owner != from.by.node.text &&
         config::is_restricted(s.config().value, from.by.node);
}

bool may_report_stray(const state& s, const node_name& node, const command::probed& found) {
  const auto& c = s.config().value;
  return !config::is_restricted(c, node) || (found.ordinal == 0 && !config::never_on(c, node).contains(found.resource));
}

config::consequence reported_policy(const state& s, const holder_key& at, config::consequence claimed) {
  if (!config::is_restricted(s.config().value, at.node)) return claimed;
  const auto* defined = definition_of(s, at.resource, s.find(at)->value.definition);
  const bool configured =
      defined != nullptr && std::ranges::count(defined->monitors, claimed, &config::monitor::on_fail) > 0;
  return configured ? claimed : config::consequence::usual;
}

bool keeps_a_leader(const state& s, const config::cluster& next) {
  const auto& voters = s.constitution().voters;
  const auto is_restricted = [&](const voter& v) { return config::is_restricted(next, v.node); };
  const auto becomes_restricted = [&](const voter& v) {
    return is_restricted(v) && !config::is_restricted(s.config().value, v.node);
  };
  return std::ranges::none_of(voters, becomes_restricted) ||
         std::ranges::any_of(voters, [&](const voter& v) { return !is_restricted(v) && acting_session(s, v.node); });
}

} // namespace troupe::cluster
