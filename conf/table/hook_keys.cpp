// The keys of an address's `hook`.
#include "conf/table/sections.hpp"

#include <algorithm>

namespace troupe::conf::rows {

row<config::resource> hook_key() {
  using config::hook;
  using state = config::hook_state;
  row_list<hook> keys{
      key("on", &hook::on,
          set_of(one_of<state>({{"active", state::active},
                                {"backup", state::backup},
                                {"fault", state::fault},
                                {"stopped", state::stopped}})),
          "The states of the address on this node that run the hook.")
          .required(R"(["active"])"),
      key("command", &hook::command,
          list_of(text(config::max_text, {"/usr/local/bin/claim-ip"}), 1, config::max_check_arguments),
          "The program, with an absolute path, and its arguments. No shell is used.")
          .required(R"(["/usr/local/bin/claim-ip"])")
          .sensitive(),
      key("timeout", &hook::timeout, time_span(100ms, 1h), "Time limit of one run."),
      key("retries", &hook::retries, count(0, config::max_hook_retries),
          "How often a failed run is repeated while the state lasts."),
      key("user", &hook::user, text(config::max_user_name, {"nobody"}), "The user that runs it, with its groups.")
          .if_unset("the daemon's user"),
      computed_key<hook>(
          "nodes", &hook::nodes,
          [](hook& h, std::vector<node_name> nodes) {
            std::ranges::sort(nodes);
            h.nodes = std::move(nodes);
          },
          list_of(typed<node_name>(name_of_node()), 0, config::max_nodes), "The nodes that run the hook.")
          .if_unset("all nodes"),
      key("ignore-exit-code", &hook::ignore_exit_code, boolean(),
          "If true, the hook fails only if it times out or cannot be run, which includes the exit codes 126 and 127.")
          .since(feature::address_options),
  };
  return key_group("hook", &config::resource::hooks, config::max_hooks,
                   "Programs that a node runs when a `troupe:address` changes its state there. A change restarts "
                   "nothing.",
                   keys);
}

} // namespace troupe::conf::rows
