#include "tools/troupe/takeover/check_results.hpp"

#include "conf/toml/units.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::takeover {

namespace check_results_detail {

constexpr std::uint16_t port_of_firewalld_service = 5410;

bool can_be_fenced(const config::cluster& c, const std::vector<device_result>& results, const std::string& target) {
  std::map<std::uint32_t, std::set<std::string>> levels;
  for (const auto& d : c.devices)
    if (std::ranges::count(d.targets, node_name{target}) > 0) levels[d.level].insert(d.name.text);
  std::map<std::string, std::set<std::string>> working; // by the node that calls the devices
  for (const auto& r : results)
    if (r.target == target && r.error.empty()) working[r.node].insert(r.device);
  for (const auto& level : levels)
    for (const auto& caller : working)
      if (std::ranges::includes(caller.second, level.second)) return true;
  return false;
}

std::string firewall_command(std::uint16_t port, bool for_corosync) {
  const auto rule = for_corosync                        ? fmt::format("--add-port={}/udp", port)
                    : port == port_of_firewalld_service ? std::string("--add-service=troupe")
                                                        : fmt::format("--add-port={0}/udp --add-port={0}/tcp", port);
  return fmt::format("`firewall-cmd --permanent {} && firewall-cmd --reload` or `ufw allow {}`", rule, port);
}

void add_once(std::vector<blocker>& to, blocker b) {
  if (std::ranges::count(to, b.subject, &blocker::subject) == 0) to.push_back(std::move(b));
}

} // namespace check_results_detail

check_verdict judge_devices(const config::cluster& c, const std::vector<device_result>& results) {
  using namespace check_results_detail;
  check_verdict out;
  for (const auto& r : results) {
    if (r.error.empty()) continue;
    const auto text = fmt::format("{} cannot fence {} with device {}: {}", r.node, r.target, r.device, r.error);
    if (can_be_fenced(c, results, r.target))
      out.warnings.push_back(text);
    else
      add_once(out.blockers, {"fencing-failed", r.target,
                              text + ". There would be no failover from " + r.target +
                                  ". Fix the device, or add --skip-check fencing"});
  }
  return out;
}

check_verdict judge_ports(const std::vector<port_result>& results, bool for_corosync) {
  using namespace check_results_detail;
  check_verdict out;
  for (const auto& r : results) {
    if (r.udp && r.tcp) continue;
    const auto text = fmt::format("{} cannot reach {} at {} by {}. Open the port on {}, for example with {}", r.sender,
                                  r.node, conf::text_of(r.address), r.udp ? "TCP" : (r.tcp ? "UDP" : "UDP and TCP"),
                                  r.node, firewall_command(r.address.port, for_corosync));
    const auto is_other_path = [&](const auto& o) {
      return o.node == r.node && o.sender == r.sender && o.udp && o.tcp;
    };
    if (std::ranges::any_of(results, is_other_path))
      out.warnings.push_back(text);
    else
      add_once(out.blockers, {"port-closed", r.node, text});
  }
  return out;
}

} // namespace troupe::cli::takeover
