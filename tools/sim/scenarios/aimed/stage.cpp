#include "tools/sim/scenarios/aimed/stage.hpp"

#include "tools/sim/scenarios/incidents.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

stage::stage(world& w, std::string_view draw, instant until)
  : world_(w)
  , until_(until)
  , random_(w.inside().random_for(draw))
  , leader_(w.options().plan.machines.front()) {}

void stage::after(duration delay, step next) {
  if (delay >= time_left()) return;
  world_.inside().after(delay, world_.inside().world(), [this, next = std::move(next)] {
    if (!log_.empty()) next();
  });
}

void stage::repeat(duration least, duration most, const step& next) {
  for (duration delay{}; delay + least < time_left(); delay += between(least, most)) after(delay, next);
}

void stage::inject(duration lasts, fault_kind what) {
  if (time_left() <= 0s) return;
  world_.begin({world_.inside().now().time_since_epoch(), std::min(lasts, time_left()), std::move(what)});
}

void stage::isolate(const node_name& node, duration lasts) {
  inject(lasts, faults::partition{{node}, others(node)});
  inject(lasts, faults::fence_fails{{node}});
}

void stage::request(command::body what) {
  world_.people()->order_at(world_.inside().find(leader_), std::move(what));
}

void stage::reconfigure(const std::function<void(config::cluster&)>& edit) {
  auto next = log_.config();
  edit(next);
  std::ranges::sort(next.resources, {}, &config::resource::name);
  std::ranges::sort(next.groups, {}, &config::group::name);
  request(command::config_set{log_.config_version(), std::move(next)});
}

nodes stage::others(const node_name& node) const {
  return all_except(world_.options().plan, node);
}

node_name stage::any_host(const node_name& except) {
  nodes hosts;
  for (const auto& n : log_.config().nodes)
    if (!n.witness && !n.light && n.name != except) hosts.push_back(n.name);
  return hosts.empty() ? leader_ : pick(random_, hosts);
}

node_name stage::host_of(const std::string& resource, bool promoted) {
  for (const auto& node : world_.options().plan.machines)
    if (const auto& all = on(node).services(); all.contains(resource) && all.at(resource).promoted == promoted)
      return node;
  return any_host();
}

void stage::applied(instant at, machine_index, const node::applied_command& what) {
  if (what.after == nullptr || what.index <= log_.index()) return;
  log_.follow(at, *what.after);
  if (on_command_) after({}, std::exchange(on_command_, {}));
}

void stage::logged(const log_line& line) {
  if (line.signal.kind == env::log_kind::became_leader) leader_ = world_.inside().hardware(line.machine).name;
}

config::resource& ensure_resource(config::cluster& c, const std::string& name) {
  const auto position = std::ranges::lower_bound(c.resources, resource_name{name}, {}, &config::resource::name);
  if (position != c.resources.end() && position->name.text == name) return *position;
  auto& r = *c.resources.emplace(position);
  r.name = resource_name{name};
  r.agent = {"ocf", "troupe", "simulated"};
  r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = 40s;
  r.monitors.push_back({.interval = 5s, .timeout = 6s, .only_in = {}});
  r.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
  if (c.fencing == config::fencing_policy::off) r.accepts.insert(config::proof_kind::assumed);
  return r;
}

} // namespace troupe::sim
