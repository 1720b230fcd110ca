// Graceful shutdowns that would end quorum, and cut links of a pair in which only one node can serve.
#include "tools/sim/machines/address_table.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

void shut_down_in_turn(stage& s) {
  s.after(s.between(10s, 15s), [&s] {
    nodes voters;
    for (const auto& v : s.log().voters()) voters.push_back(v.node);
    s.random().shuffle(voters);
    // More than half of them. The last one returns first, or last.
    duration at{};
    for (std::size_t i = 0; 2 * i <= voters.size() && i + 1 < voters.size(); ++i) {
      s.after(at, [&s, node = voters[i]] { s.inject(s.between(25s, 50s), faults::machine_shutdown{node}); });
      at += one_in(s.random(), 4) ? s.between(0ms, 200ms) : s.between(5s, 12s);
    }
  });
}

void cut_link_of_unfit_node(stage& s) {
  s.after(s.between(25s, 30s), [&s] {
    const auto node = s.any_host();
    const auto cut = [&s, node] { s.inject(45s, faults::partition{{node}, s.others(node)}); };
    if (!one_in(s.random(), 3)) {
      s.inject(45s, faults::carrier_loss{{node}, std::string(default_interface)});
      return cut();
    }
    s.inject(8s, faults::agent_slow{{node}, "", "stop", 3s});
    s.request(command::directive{.kind = command::directive_kind::standby, .subject = node.text});
    s.after(2s, cut);
  });
}

} // namespace troupe::sim
