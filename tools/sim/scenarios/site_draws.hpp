// Clusters that span two sites, and faults that strike a whole site. These are made of ordinary faults, so every judge
// understands them.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

enum class site_fault : std::uint8_t {
  dark,     // its machines and fence devices lose power
  cut_off,  // it runs on, but no packet and no fence request passes in or out
  link_cut, // the same, except that witnesses still reach it
};

// The first half of the nodes is at site "a", the second at "b", and an odd one at "c". Guests are at none.
void divide_into_sites(config::cluster& c);

std::vector<fault> faults_of_site(const config::cluster& c, const std::string& site, site_fault what, duration at,
                                  duration lasts);

// The draw "sites": adds up to three such faults to the plan, which keeps about a quarter of its other faults.
void draw_site_faults(scenario& s, random_source& random);

} // namespace troupe::sim
