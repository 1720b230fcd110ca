// For tests of plugs: three nodes on one PDU, with db on n1.
#pragma once

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/testing/script.hpp"

namespace troupe::cluster::test {

inline config::cluster on_one_pdu() {
  auto c = three_nodes();
  config::fence_device d;
  d.name = device_name{"pdu"};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}, node_name{"n2"}, node_name{"n3"}};
  d.timeout = 20s;
  d.budget = 60s;
  c.devices = {d};
  return c;
}

inline config::cluster on_two_pdus() {
  auto c = on_one_pdu();
  c.devices.push_back(c.devices.front());
  c.devices.back().name = device_name{"pdu2"};
  c.devices.back().params["ip"] = "192.0.2.2";
  return c;
}

struct plug_script : script {
  explicit plug_script(config::cluster c = on_one_pdu(), std::uint32_t level = known_level)
    : script(std::move(c), level) {
    assemble();
    run("db", "n1");
  }

  refusal plug_is(command::plug_event event, log_index about) {
    return say(command::plug_report{plug.device, plug.target, event, about,
                                    plug_identity(s.config().value.devices.front(), plug.target), "busy"},
               "n2");
  }
  [[nodiscard]] bool distrusted() const { return is_plug_distrusted(s, plug.device, plug.target); }
  template <class Change>
  refusal change_device(Change change) {
    auto next = s.config().value;
    change(next.devices.front());
    return operator_says(command::config_set{s.version_of(configuration_key{}), next});
  }

  plug_key plug{node_name{"n1"}, device_name{"pdu"}};
};

} // namespace troupe::cluster::test
