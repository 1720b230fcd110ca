#include "actors/cluster/evacuation.hpp"

#include "actors/cluster/attribute_records.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster {

static attribute_key evacuation_key(const node_name& node, std::string_view name = evacuation_attribute) {
  return {node, command::lifetime::forever, std::string(name)};
}

evacuation_state evacuation_of(const state& s, const node_name& node) {
  const auto* found = s.has(feature::evacuation) ? s.find(evacuation_key(node)) : nullptr;
  if (found == nullptr) return evacuation_state::ready;
  return evacuation_state_named(found->value.value).value_or(evacuation_state::ready);
}

bool awaits_evacuation(const state& s, const node_name& node) {
  auto now = evacuation_of(s, node);
  return now == evacuation_state::pending || now == evacuation_state::running;
}

void request_evacuation(transaction& t, const node_name& node, config::proof_kind method) {
  bool is_off = method == config::proof_kind::power || method == config::proof_kind::operator_word;
  if (!is_off || !t.now().has(feature::evacuation)) return;
  const auto* configured = config::find_node(t.now().config().value, node);
  if (configured == nullptr || !configured->attributes.contains(std::string(evacuation_attribute))) return;
  auto pending = evacuation_state_names[static_cast<std::size_t>(evacuation_state::pending)];
  set_attribute(t, evacuation_key(node), std::string(pending));
  set_attribute(t, evacuation_key(node, evacuation_error_attribute), std::nullopt);
}

bool is_valid_evacuation_step(const state& s, const command::attribute_item& item, bool by_operator) {
  if (item.name != evacuation_attribute || !s.has(feature::evacuation)) return true;
  auto next = item.value ? evacuation_state_named(*item.value) : evacuation_state::ready;
  if (!next || item.lasts != command::lifetime::forever) return false;
  auto now = evacuation_of(s, item.node);
  if (*next == now) return true;
  switch (*next) {
  case evacuation_state::pending: return false;
  case evacuation_state::running: return now == evacuation_state::pending;
  case evacuation_state::done:
    return now == evacuation_state::running || (by_operator && now == evacuation_state::pending);
  case evacuation_state::ready: return now == evacuation_state::done || by_operator;
  }
  return false;
}

} // namespace troupe::cluster
