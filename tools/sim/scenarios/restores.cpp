#include "tools/sim/scenarios/restores.hpp"

#include "actors/node/succession.hpp"
#include "conf/check.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/sim/scenarios/incidents.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

namespace troupe::sim {

void disk_restorer::struck(instant, const fault& f) {
  using namespace std::chrono_literals;
  auto& k = world_.inside();
  if (const auto* taken = std::get_if<faults::disk_snapshot>(&f.what)) {
    snapshots_[taken->node] = read_disk(taken->node);
    after_snapshot(taken->node);
  }
  const auto* wiped = std::get_if<faults::disk_replaced>(&f.what);
  if (wiped != nullptr && world_.options().drawn.has(second_founding_draw) && k.find(wiped->node).value == 0)
    for (auto delay = 20s; delay < 80s; delay += 12s) k.after(delay, k.world(), [this] { found_again(); });
  const auto* leaving = std::get_if<faults::daemon_leaves>(&f.what);
  if (leaving != nullptr && world_.options().drawn.has(removed_seed_draw) &&
      leaving->node == world_.options().plan.machines.back())
    k.after(15s, k.world(), [this, node = leaving->node] { remove_node(node); });
  if (const auto* restored = std::get_if<faults::disk_restored>(&f.what)) restore(restored->node);
  if (const auto* recovered = std::get_if<faults::recovered>(&f.what)) recover(recovered->node);
}

void disk_restorer::applied(instant, machine_index, const node::applied_command& what) {
  if (what.after == nullptr) return;
  const auto version = what.after->version_of(cluster::configuration_key{});
  if (configuration_ && version == version_) return;
  configuration_ = what.after->config().value;
  version_ = version;
}

void disk_restorer::after_snapshot(const node_name& node) {
  using namespace std::chrono_literals;
  auto& k = world_.inside();
  const auto& drawn = world_.options().drawn;
  if (drawn.has(early_snapshot_draw)) k.after(1s, k.world(), [this] { add_other_nodes(); });
  if (!drawn.has(kept_fork_draw)) return;
  k.after(30s, k.world(), [this, other = all_except(world_.options().plan, node).front()] {
    const command::attribute_item item{other, command::lifetime::forever, std::string(change_after_snapshot), "1"};
    world_.people()->order(command::attributes{{item}});
  });
}

void disk_restorer::add_other_nodes() {
  if (!configuration_) return;
  auto& k = world_.inside();
  auto next = *configuration_;
  for (const auto& machine : identities(k)) {
    if (config::find_node(next, machine.name) != nullptr) continue;
    const auto text = transport::to_text(machine.where);
    auto& added = next.nodes.emplace_back();
    added.name = machine.name;
    added.key = machine.key;
    added.addresses = {{text.substr(0, text.rfind(':')), machine.where.port}};
    next.devices.front().targets.push_back(machine.name);
  }
  world_.people()->order_at(machine_index{0}, command::config_set{version_, std::move(next)});
}

void disk_restorer::remove_node(const node_name& node) {
  if (!configuration_) return;
  auto next = *configuration_;
  std::erase_if(next.nodes, [&](const config::node& n) { return n.name == node; });
  std::erase(next.devices.front().targets, node);
  world_.people()->order_at(machine_index{0}, command::config_set{version_, std::move(next)});
}

// `troupe init` on the first node. The judge sees its result in the logs.
void disk_restorer::found_again() {
  const auto* running = world_.daemon_of(machine_index{0});
  if (running == nullptr || !configuration_) return;
  auto init = [](caf::event_based_actor* self, const caf::actor& root, const config::cluster& c) {
    self->request(root, caf::infinite, node::init_cluster{c})
        .then([](const node::formed_cluster&) {}, [](const caf::error&) {});
  };
  running->root()->home_system().spawn(init, running->root(), *configuration_);
}

disk_restorer::files disk_restorer::read_disk(const node_name& node) {
  const auto& disk = world_.disk(world_.inside().find(node));
  files out;
  for (const auto& name : disk.names()) out[name] = disk.cached(name).value();
  return out;
}

void disk_restorer::restore(const node_name& node) {
  auto m = world_.inside().find(node);
  auto random = world_.inside().random_for("restore", m.value);
  world_.inside().effects().add(effect::disk_restored);
  world_.power_off(m, "restored from a snapshot");
  world_.disk(m).replace();
  for (const auto& [name, content] : snapshots_[node])
    world_.disk(m).carry_out({env::write_at{name, 0, content}, env::sync_file{name}, env::sync_folder{}}, {}, random);
  world_.restore_power(m);
}

// Like `troupe recover` with every other node named as gone. Where the command refuses, the node only reboots.
void disk_restorer::recover(const node_name& name) {
  auto& k = world_.inside();
  auto m = k.find(name);
  auto random = k.random_for("recover", k.hardware(m).life);
  world_.power_off(m, "recovered");
  world_.restore_power(m);
  auto& disk = world_.disk(m);
  auto charter = node::parse_charter(std::get<env::disk_answer>(disk.carry_out(node::read_charter(), {}, random)));
  auto estate = node::read_estate(charter, disk.names(), read_disk(name));
  auto refuse = [&](const std::string& why) { k.record().story(k.now(), k.name(m), "recover refuses: " + why); };
  if (!estate) return refuse(estate.error().text);

  cluster::heir heir;
  std::vector<cluster::gone_node> gone;
  for (const auto& n : estate->state.config().value.nodes) {
    if (n.name == name)
      heir = {name, journal_id{random.next() | 1}, estate->whose.machine, n.key, n.addresses};
    else
      gone.push_back({n.name, "destroyed"});
  }
  if (auto why = node::why_not_recover(*estate, heir, gone); !why.empty()) return refuse(why);
  node::operator_word by{"root", estate->state.now()};
  for (auto& b : by.fresh.bytes) b = static_cast<std::byte>(random.below(256));
  auto made = node::begin_anew(std::move(*estate), heir, gone, by);
  if (!made) return refuse(made.error().text);
  k.effects().add(effect::recovered);
  disk.carry_out(node::write_reservation(heir.journal), {}, random);
  disk.carry_out(node::write_genesis(*made), {}, random);
}

// The world replaces the addresses and keys.
config::cluster cluster_for_restores(const std::vector<node_name>& machines, const draws& drawn) {
  auto text = fmt::format("cluster = {{ name = 'restores', boot-grace = '{}s' }}\n", restore_boot_grace.count());
  std::string targets;
  for (std::size_t i = 0; i < (drawn.has(early_snapshot_draw) ? 1 : machines.size()); ++i) {
    text += fmt::format("node.{0} = {{ addresses = ['192.0.2.{1}:5410'], key = 'troupe-ed25519:{1:042}A=' }}\n",
                        machines[i].text, i + 1);
    targets += fmt::format("'{}',", machines[i].text);
  }
  text += fmt::format("fence.power = {{ agent = 'fence_sim', targets = [{}] }}\n", targets);
  text += "resource.db = { agent = 'ocf:troupe:simulated', monitor = { interval = '10s' } }\n";
  auto out = conf::check_text(text, conf::file_kind::cluster).cluster.value();
  if (drawn.has(second_founding_draw) && machines.size() > 1)
    for (auto& n : out.nodes) n.voter = n.name != machines.back();
  return out;
}

} // namespace troupe::sim
