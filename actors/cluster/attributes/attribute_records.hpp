// Some records also have an attribute name, under which released programs set and list them. The name and the record
// are one entry of the state: at most one of them exists, and it counts towards max_attributes.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/attribute_forms.hpp"

namespace troupe::cluster {

template <attribute_forms::has_attribute_form Key>
void set_record(transaction& t, const Key& key, std::optional<record_of_t<Key>> record) {
  t.erase(attribute_forms::attribute_key_of(key));
  if (record)
    t.put(key, std::move(*record));
  else
    t.erase(key);
}

// Writes the record that the attribute stands for, or else the attribute.
void set_attribute(transaction& t, const attribute_key& key, const std::optional<std::string>& text);
bool attribute_exists(const state& s, const attribute_key& key);
std::size_t attribute_count(const state& s, const node_name& node); // an empty name: of the cluster

// The position up to which all recipients of the alert have received their events.
log_index delivered_up_to(const state& s, const std::string& alert);

} // namespace troupe::cluster
