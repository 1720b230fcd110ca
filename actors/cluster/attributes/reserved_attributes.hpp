// The attributes that the cluster itself relies on. Only root may set or unset them: a wrong value can fake a fencing
// proof, make two nodes fence each other, or start a resource in two clusters.
#pragma once

#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/ticket.hpp"

#include <array>

namespace troupe::cluster {

inline constexpr std::string_view slowest_off_attribute = "slowest-off"; // a duration, as in cluster.toml
inline constexpr std::string_view sbd_attribute = "sbd/";                // followed by the name of the device

struct reserved_attribute {
  std::string_view name;
  bool is_prefix = false;
  bool causes_alerts = false;
  bool self_reported = false; // a restricted node may set it for itself
};

inline constexpr std::array reserved_attributes{
    reserved_attribute{.name = attribute_forms::alert_progress_prefix, .is_prefix = true},
    reserved_attribute{.name = "trouble/", .is_prefix = true, .self_reported = true},
    reserved_attribute{.name = config::secret_attribute, .is_prefix = true},
    reserved_attribute{.name = attribute_forms::storage_attribute},
    reserved_attribute{.name = sbd_attribute, .is_prefix = true, .self_reported = true},
    reserved_attribute{.name = attribute_forms::cleanup_attribute},
    reserved_attribute{.name = slowest_off_attribute, .causes_alerts = true},
    reserved_attribute{.name = config::ticket_prefix, .is_prefix = true, .causes_alerts = true},
};

// nullptr: users and agents may use the name.
constexpr const reserved_attribute* find_reserved_attribute(std::string_view name) {
  for (const auto& each : reserved_attributes)
    if (each.is_prefix ? name.starts_with(each.name) : name == each.name) return &each;
  return nullptr;
}

} // namespace troupe::cluster
