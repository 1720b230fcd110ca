// Families as they are filled: each has one name and one help, whoever adds to it.
#pragma once

#include "tools/metrics/metrics.hpp"

#include <map>

namespace troupe::metrics {

class collector {
public:
  void add(const std::string& name, const std::string& help, labels of, double value) {
    auto& to = found_[name];
    to.name = name;
    to.help = help;
    to.samples.push_back({std::move(of), value});
  }

  std::vector<family> families() && {
    std::vector<family> out;
    for (auto& [name, each] : found_) out.push_back(std::move(each));
    return out;
  }

private:
  std::map<std::string, family> found_;
};

void add_pacemaker(const answers& of, collector& to); // ha_cluster_pacemaker_...
void add_corosync(const answers& of, collector& to);  // ha_cluster_corosync_..., ha_cluster_sbd_...
void add_own(const answers& of, collector& to);       // troupe_...

// What several of them ask.
bool is_directed(const console::cluster_status& c, command::directive_kind kind, const std::string& subject);
// Without quorum the membership is out of date, so a node must also be reachable.
bool is_online(const console::node_status& s, const console::member_line& m);
// Whether a node says with this attribute that it cannot use the device.
bool is_trouble_of(const device_name& device, const command::attribute_item& said);

} // namespace troupe::metrics
