#include "tools/sim/requests/node_changes.hpp"

#include "actors/console/enrollment/admission.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/sim/machines/sim_network.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

void node_changes::leave(machine_index where) {
  at_.ask({where, console::ask_status{}}, [this, where](const exchange& done) {
    const auto* status = std::get_if<console::node_status>(&done.answer);
    if (status != nullptr && status->cluster && cli::why_not_leave(*status).empty())
      at_.ask({where, console::leave{true}}, {});
  });
}

void node_changes::remove(machine_index where, const node_name& node) {
  expect_removal();
  at_.ask({where, console::order{command::operation_requested{operations::remove_node{node}, {}, 120s}}}, {});
}

void node_changes::expect_removal() {
  if (!complete_) complete_ = log_.config();
}

bool node_changes::restore(machine_index where, random_source& random) {
  if (complete_ == log_.config()) complete_.reset();
  if (!complete_) return false;
  for (const auto& n : complete_->nodes) {
    if (config::find_node(log_.config(), n.name) != nullptr) continue;
    if (wiped_.insert(n.name).second) at_.inject({at_.k.now().time_since_epoch(), 1s, faults::disk_replaced{n.name}});
    auto request = draw_request(console::order{command::token_created{}}, log_, n.name, random);
    std::get<command::token_created>(std::get<console::order>(request).what).grant.node = n.name;
    at_.ask({where, std::move(request)}, {});
    return true;
  }
  at_.ask({where, console::order{command::config_set{log_.config_version(), *complete_}}}, {});
  return true;
}

// The node uses its token at once. The signed exchange with the sponsor is not simulated.
void node_changes::applied(const node::applied_command& what) {
  const auto* token = what.what != nullptr ? std::get_if<command::token_created>(&what.what->what) : nullptr;
  const auto* n = token != nullptr && complete_ ? config::find_node(*complete_, token->grant.node) : nullptr;
  if (n == nullptr) return;
  using enum command::node_role;
  const auto address = address_of(at_.k.find(n->name));
  const auto& sponsor = what.what->from.by.node;
  auto decision = console::decide_admission(*what.after, what.after->now(), sponsor,
                                            {{},
                                             address,
                                             token->key,
                                             {{n->name, n->key, {address}},
                                              n->witness ? witness
                                              : n->light ? light
                                                         : full,
                                              n->site,
                                              known_level}});
  if (auto* change = std::get_if<command::config_set>(&decision)) {
    auto call = std::make_shared<console_call>(console_call{at_.k.find(sponsor), console::order{std::move(*change)}});
    at_.k.after({}, at_.k.world(), [this, call] { at_.ask(*call, {}); });
  }
}

} // namespace troupe::sim
