#include "actors/cluster/trust/secret_holders.hpp"

#include "actors/cluster/holdings.hpp"
#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace secret_detail {

attribute_key copy_on(const node_name& node, const std::string& name) {
  return {node, command::lifetime::forever, std::string(config::secret_attribute) + name};
}

node_name responsible_for(const state& s, const std::string& name) {
  for (const auto& n : s.config().value.nodes)
    if (!n.restricted && acting_session(s, n.name) && s.find(copy_on(n.name, name)) != nullptr) return n.name;
  return {};
}

bool is_in_use(const state& s, const node_name& node, const std::string& name) {
  return any_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    const auto* defined = definition_of(s, key.resource, h.definition);
    return defined != nullptr && config::secrets_in(defined->params).contains(name);
  });
}

} // namespace secret_detail

void secret_holders::touched(const state& s, const record_key& key) {
  if (const auto* changed = std::get_if<member_key>(&key)) { // each report touches it, so look for a real change
    if (acting_session(s, changed->node) ? online_.insert(changed->node).second : online_.erase(changed->node) > 0)
      recheck();
    return;
  }
  const auto* noted = std::get_if<attribute_key>(&key);
  if ((noted != nullptr && noted->name.starts_with(config::secret_attribute)) ||
      std::holds_alternative<configuration_key>(key) || std::holds_alternative<charter_key>(key) ||
      (waits_for_stop_ && std::holds_alternative<holder_key>(key)))
    recheck();
}

std::vector<command::attribute_item> secret_holders::corrections(const state& s, const std::string& name,
                                                                 const std::string& value) {
  const auto& c = s.config().value;
  std::vector<command::attribute_item> added;
  std::vector<command::attribute_item> removed;
  for (const auto& n : c.nodes) {
    if (std::max(added.size(), removed.size()) == command::max_attribute_items) break;
    const auto key = secret_detail::copy_on(n.name, name);
    const bool has_copy = s.find(key) != nullptr;
    if (entitled_.try_emplace(n.name, c, n).first->second.includes(name) == has_copy) continue;
    if (!has_copy) {
      if (conf::can_seal_for(n.key)) added.push_back({n.name, key.lasts, key.name, conf::seal(n.key, name, value)});
    } else if (secret_detail::is_in_use(s, n.name, name)) {
      waits_for_stop_ = true;
    } else {
      removed.push_back({n.name, key.lasts, key.name, {}});
    }
  }
  return added.empty() ? removed : added;
}

std::optional<command::secret_copies> secret_holders::next(const state& s) {
  if (!std::exchange(outdated_, false)) return std::nullopt;
  if (config::is_restricted(s.config().value, self_)) return std::nullopt;
  const auto version = s.version_of(configuration_key{});
  if (std::exchange(configuration_, version) != version) entitled_.clear();
  waits_for_stop_ = false;
  const auto& all = s.all<attribute_key>();
  const auto is_own_copy = [&](auto at) {
    return at != all.end() && at->first.node == self_ && at->first.name.starts_with(config::secret_attribute);
  };
  const auto first = all.lower_bound(secret_detail::copy_on(self_, ""));
  if (!is_own_copy(first)) return std::nullopt;
  online_.clear();
  for (const auto& n : s.config().value.nodes)
    if (acting_session(s, n.name)) online_.insert(n.name);
  for (auto at = first; is_own_copy(at); ++at) {
    const auto& key = at->first;
    const auto name = key.name.substr(config::secret_attribute.size());
    command::secret_copies out{version, at->second.version, {}};
    const auto value = conf::open_sealed(key_, name, at->second.value.value);
    if (!value)
      out.items.push_back({self_, key.lasts, key.name, {}}); // another node then provides a good copy
    else if (secret_detail::responsible_for(s, name) == self_)
      out.items = corrections(s, name, *value);
    if (!out.items.empty()) return out;
  }
  return std::nullopt;
}

std::optional<std::string> secret_holders::reseal(const std::string& name, const std::string& sealed,
                                                  const public_key& recipient) const {
  const auto value = conf::open_sealed(key_, name, sealed);
  return value && conf::can_seal_for(recipient) ? std::optional(conf::seal(recipient, name, *value)) : std::nullopt;
}

} // namespace troupe::cluster
