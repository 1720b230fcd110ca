#include "actors/cluster/attributes/attribute_records.hpp"

namespace troupe::cluster {

void set_attribute(transaction& t, const attribute_key& key, const std::optional<std::string>& text) {
  auto set_typed = [&](const auto& typed_key) {
    auto record = text ? attribute_forms::record_from(typed_key, *text) : std::nullopt;
    if (record)
      t.put(typed_key, *record);
    else
      t.erase(typed_key);
    return record.has_value();
  };
  auto typed = attribute_forms::record_key_of(key);
  if ((typed && std::visit(set_typed, *typed)) || !text)
    t.erase(key);
  else
    t.put(key, {*text});
}

bool attribute_exists(const state& s, const attribute_key& key) {
  if (s.find(key) != nullptr) return true;
  auto typed = attribute_forms::record_key_of(key);
  return typed && std::visit([&](const auto& typed_key) { return s.find(typed_key) != nullptr; }, *typed);
}

std::size_t attribute_count(const state& s, const node_name& node) {
  auto count = s.all<storage_key>().count({node}) + s.all<fork_key>().count({node});
  if (node.empty())
    count += s.all<ticket_key>().size() + s.all<alert_progress_key>().size() + s.all<cleanup_key>().size() +
             s.all<recovery_key>().size();
  const auto& all = s.all<attribute_key>();
  for (auto at = all.lower_bound({node, {}, {}}); at != all.end() && at->first.node == node; ++at) ++count;
  return count;
}

log_index delivered_up_to(const state& s, const std::string& alert) {
  const alert_progress_key key{alert};
  if (const auto* progress = s.find(key)) return progress->value.all;
  const auto* set_by_hand = s.find(attribute_forms::attribute_key_of(key));
  return set_by_hand != nullptr ? attribute_forms::leading_index(set_by_hand->value.value) : log_index{};
}

} // namespace troupe::cluster
