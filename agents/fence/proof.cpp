#include "agents/fence/proof.hpp"

#include <algorithm>
#include <array>

namespace troupe::agents::fence {

namespace proof_detail {

constexpr std::string_view shuts_out = "shuts a node out of a storage or a network, and its machine lives on";
constexpr std::string_view reads_nothing = "cannot tell whether a machine is off";

struct known_agent {
  std::string_view name, why;
};
// They say that they switch power.
constexpr std::array misleading{
    known_agent{"fence_sbd", "asks a machine to end itself, and nobody reads back that it has"},
    known_agent{"fence_crosslink", "takes a machine for off that does not answer over a cable"},
    known_agent{"fence_evacuate", "has what ran on a machine started elsewhere, and switches no power"},
    known_agent{"fence_aws_vpc_net",
                "reports \"off\" when the security groups are changed, while the machine may still run"},
    known_agent{"fence_dummy", "is for tests, and switches nothing"},
};
// They say what they are, where they can be asked.
constexpr std::array elsewhere{
    known_agent{"fence_scsi", shuts_out},
    known_agent{"fence_mpath", shuts_out},
    known_agent{"fence_brocade", shuts_out},
    known_agent{"fence_cisco_mds", shuts_out},
    known_agent{"fence_ifmib", shuts_out},
    known_agent{"fence_sanbox2", shuts_out},
    known_agent{"fence_compute", shuts_out},
    known_agent{"fence_kdump", reads_nothing},
    known_agent{"fence_heuristics_ping", reads_nothing},
    known_agent{"fence_watchdog", reads_nothing},
    known_agent{"fence_rcd_serial", reads_nothing},
    known_agent{"fence_ovh", reads_nothing},
};

template <class Table>
std::string_view look_up(const Table& table, std::string_view agent) {
  auto at = std::find_if(table.begin(), table.end(), [&](const auto& k) { return k.name == agent; });
  return at == table.end() ? std::string_view() : at->why;
}

std::string_view why_of(std::string_view agent, const metadata* described) {
  if (auto why = look_up(misleading, agent); !why.empty()) return why;
  if (described == nullptr || described->actions.empty()) return look_up(elsewhere, agent);
  bool lets_in = std::any_of(described->actions.begin(), described->actions.end(),
                             [](const auto& a) { return a.name == "on" && a.automatic; });
  if (lets_in) return shuts_out;
  return described->can("status") ? std::string_view() : reads_nothing;
}

} // namespace proof_detail

bool shuts_nodes_out(std::string_view agent, std::string_view why) {
  return why.ends_with(proof_detail::shuts_out) && agent != "fence_compute"; // that only tells OpenStack of a loss
}

std::string no_proof(std::string_view agent, const metadata* described) {
  auto why = proof_detail::why_of(agent, described);
  return why.empty() ? std::string() : std::string(agent) + " " + std::string(why);
}

} // namespace troupe::agents::fence
