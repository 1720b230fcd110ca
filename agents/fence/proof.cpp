#include "agents/fence/proof.hpp"

#include <algorithm>
#include <array>

namespace troupe::agents::fence {

namespace proof_detail {

struct limitation {
  std::string_view why{}; // empty: the agent switches power
  bool fences_storage = false;
};
constexpr limitation shuts_out{"only cuts off storage or network access, so the node keeps running", true};
constexpr limitation reads_nothing{"cannot report whether a node is off"};

struct known_agent {
  std::string_view name;
  limitation limit;
};
// They say that they switch power.
constexpr std::array misleading{
    known_agent{"fence_sbd", {"asks a node to reset itself and does not verify the reset"}},
    known_agent{"fence_crosslink", {"assumes that a node is off if it does not respond over a cable"}},
    known_agent{"fence_evacuate", {"evacuates instances and does not switch power"}},
    known_agent{"fence_aws_vpc_net",
                {"reports \"off\" when the security groups are changed, while the machine may still run"}},
    known_agent{"fence_dummy", {"is a test agent and does not switch power"}},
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
limitation look_up(const Table& table, std::string_view agent) {
  auto at = std::find_if(table.begin(), table.end(), [&](const auto& k) { return k.name == agent; });
  return at == table.end() ? limitation{} : at->limit;
}

limitation limitation_of(std::string_view agent, const metadata* described) {
  if (auto known = look_up(misleading, agent); !known.why.empty()) return known;
  if (described == nullptr || described->actions.empty()) return look_up(elsewhere, agent);
  bool lets_in = std::any_of(described->actions.begin(), described->actions.end(),
                             [](const auto& a) { return a.name == "on" && a.automatic; });
  if (lets_in) return shuts_out;
  return described->can("status") ? limitation{} : reads_nothing;
}

} // namespace proof_detail

bool shuts_nodes_out(std::string_view agent, const metadata* described) {
  // fence_compute only notifies OpenStack of a loss.
  return proof_detail::limitation_of(agent, described).fences_storage && agent != "fence_compute";
}

proof_ability ability_of(std::string_view agent, const metadata* described) {
  return {no_proof(agent, described), shuts_nodes_out(agent, described),
          described != nullptr && described->find("disable_timeout") != nullptr};
}

std::string no_proof(std::string_view agent, const metadata* described) {
  auto why = proof_detail::limitation_of(agent, described).why;
  return why.empty() ? std::string() : std::string(agent) + " " + std::string(why);
}

} // namespace troupe::agents::fence
