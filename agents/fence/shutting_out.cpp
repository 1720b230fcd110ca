#include "agents/fence/shutting_out.hpp"

#include "agents/fence/parameters.hpp"
#include "agents/fence/proof.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::agents::fence {

std::string unfit(const config::fence_device& d, const metadata* described) {
  auto why = no_proof(d.agent, described);
  if (!config::shuts_out(d)) return why.empty() ? unfit_flag(d.agent, d.params) : why;
  if (!shuts_nodes_out(d.agent, described)) return d.agent + " does not support unfencing";
  bool reads_back = described == nullptr || described->actions.empty() || described->can("status");
  return reads_back ? std::string() : d.agent + " cannot report whether a node has storage access";
}

config::parameters parameters_for(const config::fence_device& d, const node_name& target) {
  auto out = d.params;
  if (config::shuts_out(d) && d.agent == config::scsi_agent && !target.empty())
    out["key"] = config::reservation_key(d, target);
  return out;
}

} // namespace troupe::agents::fence
