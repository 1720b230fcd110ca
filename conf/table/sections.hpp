// The sections of the key table, by the file that has their rows.
#pragma once

#include "conf/table/row.hpp"

namespace troupe::conf::rows {

// cluster_keys.cpp
section_spec cluster_section();
section_spec node_section();
section_spec access_section();
// resource_keys.cpp
section_spec resource_section();
section_spec group_section();
// check_keys.cpp
row<config::resource> check_key();
row<config::resource> drill_key();
// track_keys.cpp
row<config::resource> track_key();
// hook_keys.cpp
row<config::resource> hook_key();
// constraint_keys.cpp
section_spec location_section();
section_spec ticket_section();
section_spec colocation_section();
section_spec order_section();
// fence_keys.cpp
section_spec fence_section();
// alert_keys.cpp
section_spec alert_section();

} // namespace troupe::conf::rows
