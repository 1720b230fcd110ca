// The keys of an address's `track`. validate_addresses.cpp has the rules for their values.
#include "conf/table/sections.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>

namespace troupe::conf::rows {

row<config::resource> track_key() {
  using config::track;
  row_list<track> keys{
      key("http", &track::http, text(config::max_url, {"http://127.0.0.1/alive"}), "As `check.http`.").sensitive(),
      key("tcp", &track::tcp, text(config::max_url, {"127.0.0.1:443"}), "As `check.tcp`."),
      key("command", &track::command,
          list_of(text(config::max_text, {"/usr/local/bin/check-haproxy"}), 1, config::max_check_arguments),
          "As `check.command`.")
          .sensitive(),
      key("interface", &track::interface, text(config::max_interface_name, {"eth1"}),
          "A network interface that must have a carrier."),
      key("interval", &track::interval, time_span(100ms, 1h), "Time between two tests."),
      key("timeout", &track::timeout, time_span(100ms, 1h), "Time limit of one test."),
      key("fall", &track::fall, count(1, config::max_failures), "Consecutive failures until the condition has failed."),
      key("rise", &track::rise, count(1, config::max_failures), "Consecutive successes until it holds again."),
      key("weight", &track::weight, integer(-score::limit, score::limit),
          "With 0, the address avoids a node where the condition fails. A positive weight is added to the node's score "
          "while the condition holds, and a negative one while it fails."),
      key("required", &track::required, boolean(),
          "If true, the address runs only where the condition holds, and stops if it fails everywhere."),
      computed_key<track>(
          "nodes", &track::nodes,
          [](track& t, std::vector<node_name> nodes) {
            std::ranges::sort(nodes);
            t.nodes = std::move(nodes);
          },
          list_of(typed<node_name>(name_of_node()), 0, config::max_nodes), "The nodes that test the condition.")
          .if_unset("all nodes"),
      key("user", &track::user, text(config::max_user_name, {"nobody"}),
          "The user that runs `command`, with its groups.")
          .if_unset("the daemon's user")
          .since(feature::address_options),
  };
  return key_group("track", &config::resource::tracks, config::max_tracks,
                   "Conditions of a `troupe:address`, which every node that could hold it tests. Set one of `http`, "
                   "`tcp`, `command` and `interface` in each. A change restarts nothing.",
                   keys);
}

} // namespace troupe::conf::rows
