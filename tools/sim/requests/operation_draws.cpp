#include "tools/sim/alternatives.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/requests/console_users.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

static void add_licence(stage& s) {
  using enum config::ticket_loss;
  static constexpr std::array policies{stop, freeze, fence, fence};
  const std::string ticket(licence_ticket), resource(licensed_resource);
  if (std::ranges::count(s.log().config().tickets, ticket, &config::ticket::name) != 0) return;
  s.request(command::ticket_set{ticket, command::ticket_state::granted});
  s.reconfigure([&](config::cluster& c) {
    ensure_resource(c, resource);
    c.tickets.push_back({ticket, resource, false, pick(s.random(), policies)});
  });
}

void request_operations(stage& s) {
  add_licence(s);
  auto kinds = alternatives_of<operations::request>();
  std::erase(kinds, operations::request{operations::remove_node{}});
  const auto seed = s.outside().options().seed;
  const auto first = kinds[(seed + seed / 40) % kinds.size()]; // the deck repeats every 40 seeds
  // The judge of their costs needs a calm period before them.
  s.after(node_reports_within + 3s, [&s, first] {
    s.outside().users().operations().play(first);
    s.after(25s, [&s] { s.repeat(12s, 25s, [&s] { s.outside().users().operations().play_any(); }); });
  });
}

void request_operations_in_faults(stage& s) {
  add_licence(s);
  s.repeat(8s, 30s, [&s] { s.outside().users().operations().play_any(); });
}

void request_rolling_updates(stage& s) {
  s.repeat(15s, 30s, [&s] { s.outside().users().operations().play(operations::rolling_update{}); });
}

// The resource is stopped, because the request is refused for one that runs. Sometimes two operators ask at once.
void request_debug_starts(stage& s) {
  s.reconfigure([](config::cluster& c) { ensure_resource(c, "trial").target = config::role::stopped; });
  s.repeat(8s, 30s, [&s] {
    for (auto left = 1 + s.random().below(2); left > 0; --left) {
      const auto node = s.any_host();
      s.outside().ask({s.outside().inside().find(node), console::debug_start{resource_name{"trial"}, node}}, {});
    }
  });
}

} // namespace troupe::sim
