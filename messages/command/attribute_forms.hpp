// Records that also have an attribute name and a text. `troupe attribute` sets them, and `troupe attributes` lists
// them, in this form. The kernel converts such an attribute, so a change of a name or a text needs a new level.
//
// An attribute becomes a record only if the record converts back to the same text. Any other value stays an ordinary
// attribute.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::attribute_forms {

inline constexpr std::string_view storage_attribute = "fencing/storage";
inline constexpr std::string_view cleanup_attribute = "troupe-cleaned-up";
inline constexpr std::string_view alert_progress_prefix = "alerts/";

using attribute_record_key = std::variant<cluster::storage_key, cluster::ticket_key, cluster::fork_key,
                                          cluster::alert_progress_key, cluster::cleanup_key, cluster::recovery_key>;

cluster::attribute_key attribute_key_of(const cluster::storage_key& key);
cluster::attribute_key attribute_key_of(const cluster::ticket_key& key);
cluster::attribute_key attribute_key_of(const cluster::fork_key& key);
cluster::attribute_key attribute_key_of(const cluster::alert_progress_key& key);
cluster::attribute_key attribute_key_of(const cluster::cleanup_key& key);
cluster::attribute_key attribute_key_of(const cluster::recovery_key& key);
// Unset: the attribute stands for no record.
std::optional<attribute_record_key> record_key_of(const cluster::attribute_key& key);

template <class Key>
concept has_attribute_form = requires(const Key& key) { attribute_key_of(key); };

std::string attribute_text(const cluster::storage_record& record);
std::string attribute_text(const cluster::ticket_record& record);
std::string attribute_text(const cluster::fork_record& record);
std::string attribute_text(const command::alert_position& record);
std::string attribute_text(const cluster::last_cleanup& record);
std::string attribute_text(const cluster::recovery_record& record);

// The inverse of attribute_text(). Unset: no record has this text.
template <has_attribute_form Key>
std::optional<cluster::record_of_t<Key>> record_from(const Key& key, const std::string& text);

// The number at the start of a progress attribute that is not a valid position; 0 if there is none.
log_index leading_index(std::string_view text);

// The command that `what` stands for, if it sets a single attribute of these. Unset: it stands only for itself.
std::optional<command::body> command_in(const command::body& what);

} // namespace troupe::attribute_forms
