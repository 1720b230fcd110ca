// For tests of sites: the nodes a1, a2 ... at site a, b1, b2 ... at site b, and the witness w9 at site c. Each site has
// its own power switch. Node X runs the resource "on-X".
#pragma once

#include "tests/simulated/as_written.hpp"

#include <fmt/format.h>

namespace troupe::sites_test {

struct layout {
  int at_a = 3, at_b = 3;
  bool witness = true;
  bool watchdogs = false;
  bool declared = true; // false: `site` is only an attribute
  std::string settings{}, of_devices{}, of_witness{};
};

inline std::string text_of(const layout& l) {
  auto at = [&](char site) {
    return l.declared ? fmt::format("site = '{}'\n", site) : fmt::format("attributes.site = '{}'\n", site);
  };
  auto text = "[cluster]\nname = 'stretched'\n" + l.settings;
  for (char site : {'a', 'b'}) {
    std::string targets;
    for (int i = 1; i <= (site == 'a' ? l.at_a : l.at_b); ++i) {
      auto name = fmt::format("{}{}", site, i);
      targets += "'" + name + "',";
      text += as_written::node(name, at(site)) + as_written::prefers("on-" + name, name);
      text += fmt::format("[resource.on-{}]\nagent = 'ocf:troupe:simulated'\nmonitor.interval = '10s'\n", name);
      if (l.watchdogs) text += "accepts = ['power', 'reboot', 'operator', 'watchdog']\n";
    }
    text += fmt::format("[fence.power-{}]\nagent = 'fence_sim'\ntargets = [{}]\n{}", site, targets, l.of_devices);
  }
  return l.witness ? text + as_written::node("w9", "witness = true\n" + at('c') + l.of_witness) : text;
}

inline config::cluster cluster_of(const layout& l) {
  return as_written::read_text(text_of(l));
}

inline std::string listed(const std::vector<node_name>& nodes) {
  std::string out;
  for (const auto& n : nodes) out += (out.empty() ? "" : " ") + n.text;
  return out;
}

inline std::string voters_in(const cluster::state& s) {
  std::vector<node_name> nodes;
  for (const auto& v : s.constitution().voters) nodes.push_back(v.node);
  return listed(nodes);
}

} // namespace troupe::sites_test
