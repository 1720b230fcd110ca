// A node's findings as attributes named "trouble/...". `troupe attributes` lists findings in this form, and a stored
// attribute of this form counts as a finding. The name gives the kind and the subject. The value is the text; for a
// fence device it is only the cause.
#pragma once

#include "messages/command/records.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::cluster {

inline constexpr std::string_view trouble_attribute = "trouble/";
inline constexpr std::string_view fence_trouble_attribute = "trouble/fence/"; // followed by DEVICE or DEVICE/TARGET
inline constexpr std::string_view failed_disk_attribute = "trouble/disk/";    // followed by DEVICE

// Unset: the kind has no attribute.
[[nodiscard]] std::optional<std::string> trouble_name(const console::finding& f);
[[nodiscard]] std::string trouble_text(const console::finding& f);

// The kind is `other` if the name is unknown.
[[nodiscard]] console::finding finding_from_attribute(const attribute_key& key, const std::string& value);

} // namespace troupe::cluster
