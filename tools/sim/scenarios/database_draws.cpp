#include "tools/sim/scenarios/database_draws.hpp"

#include "tools/sim/machines/replicating_agent.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"

namespace troupe::sim {

namespace database_draws {

using namespace std::chrono_literals;

// One incident, for the primary and the replicas of this moment.
class incident {
public:
  incident(stage& s, replicated_database& database, machine_index primary)
    : s_(s)
    , database_(database)
    , primary_(s.outside().inside().hardware(primary).name) {
    for (const auto m : database.connected_to(primary)) replicas_.push_back(s.outside().inside().hardware(m).name);
    s.random().shuffle(replicas_);
  }

  void begin() {
    if (replicas_.empty()) return lose_primary();
    static constexpr std::array kinds{&incident::lag,           &incident::restart_replica, &incident::spoil_position,
                                      &incident::stop_replicas, &incident::hit_winner,      &incident::delay_request};
    (this->*pick(s_.random(), kinds))();
  }

private:
  [[nodiscard]] instant now() const { return s_.outside().inside().now(); }
  database_server& server(const node_name& node) { return database_.on(s_.outside().inside().find(node)); }
  void crash(const node_name& node) { s_.inject({}, faults::service_dies{node, std::string(drawn_database)}); }

  void lose_primary(duration delay = {}) {
    s_.after(delay, [&s = s_, node = primary_] {
      switch (s.random().below(5)) {
      case 0: return s.inject({}, faults::service_dies{node, std::string(drawn_database)});
      case 1: return s.inject(s.between(5s, 20s), faults::partition{{node}, s.others(node)});
      case 2: return s.inject(s.between(100ms, 5s), faults::power_loss{node});
      default: return s.inject(s.between(15s, 30s), faults::power_loss{node, true});
      }
    });
  }

  // One replica receives nothing, and the others apply nothing.
  void lag() {
    const auto lasts = s_.between(1s, 8s);
    for (const auto& node : replicas_) server(node).applies_from = now() + lasts + 1s;
    if (replicas_.size() > 1) server(replicas_.front()).receives_from = now() + lasts + 1s;
    lose_primary(lasts);
  }

  // Only one replica has acknowledged the last commits, and it loses them.
  void restart_replica() {
    const auto node = replicas_.front();
    const auto before = s_.between(1s, 3s);
    const auto after = s_.between(0s, 8s);
    server(node).applies_from = now() + before;
    for (const auto& other : replicas_)
      if (other != node) server(other).receives_from = now() + before + after + 1s;
    s_.after(before, [&s = s_, &restarted = server(node), node, until = now() + before + after + 1s] {
      restarted.receives_from = until;
      s.inject({}, faults::service_dies{node, std::string(drawn_database)});
    });
    lose_primary(before + after);
  }

  void spoil_position() {
    const auto on = one_in(s_.random(), 2) ? nodes{} : nodes{replicas_.front()};
    const std::string resource(drawn_database);
    const std::array<fault_kind, 3> kinds{faults::agent_slow{on, resource, "position", s_.between(1s, 12s)},
                                          faults::agent_fails{on, resource, "position"},
                                          faults::agent_hangs{on, resource, "position"}};
    s_.inject(s_.between(10s, 25s), pick(s_.random(), kinds));
    lag();
  }

  // The primary goes on alone.
  void stop_replicas() {
    for (const auto& node : replicas_) {
      s_.inject(s_.between(5s, 15s), faults::agent_slow{{node}, std::string(drawn_database), "start", 3s});
      crash(node);
    }
    lose_primary(s_.between(1s, 12s));
  }

  void hit_winner() {
    auto& k = s_.outside().inside();
    k.truth().subscribe([&s = s_, &k, is_due = true](const truth_event& event) mutable {
      if (event.kind != truth_kind::promoted || event.slice != drawn_database || !std::exchange(is_due, false)) return;
      s.after(s.between(0ms, 2s),
              [&s, node = k.hardware(event.machine).name] { s.inject(s.between(1s, 20s), faults::power_loss{node}); });
    });
    lose_primary();
  }

  // The replicas return, and the primary's request for them is still undecided when they fail again.
  void delay_request() {
    database_.set_requests().subscribe(
        [&s = s_, &database = database_, is_due = true](const machine_index& primary) mutable {
          const auto replicas = database.connected_to(primary);
          if (replicas.empty() || !std::exchange(is_due, false)) return;
          s.after({}, [&s, primary, replicas] { disturb_request(s, primary, replicas); });
        });
    for (const auto& node : replicas_) crash(node);
  }

  static void disturb_request(stage& s, machine_index primary, const std::vector<machine_index>& replicas) {
    const auto& k = s.outside().inside();
    const auto lasts = s.between(2s, 6s);
    for (const auto& node : s.outside().options().plan.machines) s.inject(lasts, faults::disk_slow{node, lasts});
    for (const auto m : replicas) s.inject({}, faults::service_dies{k.hardware(m).name, std::string(drawn_database)});
    if (one_in(s.random(), 3)) s.inject(s.between(10ms, 1s), faults::daemon_restart{k.hardware(primary).name});
  }

  stage& s_;
  replicated_database& database_;
  node_name primary_;
  nodes replicas_;
};

// Without a primary, an impatient operator accepts the loss. With one, the cluster must refuse that.
void strike(stage& s) {
  auto* database = s.outside().database(std::string(drawn_database));
  if (database == nullptr) return;
  const auto primaries = database->primaries();
  if (one_in(s.random(), primaries.empty() ? 2 : 8))
    s.request(std::get<console::order>(
                  draw_request(console::order{command::loss_accepted{}}, s.log(), s.leader(), s.random()))
                  .what);
  if (!primaries.empty()) incident(s, *database, primaries.front()).begin();
}

} // namespace database_draws

void add_database(config::cluster& c, random_source& random) {
  using namespace std::chrono_literals;
  const std::string name(drawn_database);
  auto r = draw_resource(name, random);
  r.agent.type = replicating_agent;
  r.clone.emplace();
  if (c.nodes.size() > 2 && one_in(random, 4)) r.clone->max = 2;
  r.promotable.emplace().by_position = true;
  r.target = config::role::promoted;
  r.monitors.front().interval = time_between(random, 1s, 5s);
  c.resources.push_back(r);
  if (one_in(random, 2)) {
    const auto writer = name + "-writer";
    c.resources.push_back(draw_resource(writer, random));
    c.orders.push_back({.first = name, .first_action = config::action::promote, .then = writer});
    c.colocations.push_back({writer, {}, name, config::role::promoted, score::infinity()});
  }
  std::ranges::sort(c.resources, {}, &config::resource::name);
}

void aim_at_database(stage& s) {
  using namespace std::chrono_literals;
  s.after(s.between(3s, 10s), [&s] { s.repeat(12s, 35s, [&s] { database_draws::strike(s); }); });
}

} // namespace troupe::sim
