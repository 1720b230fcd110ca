#include "tools/sim/scenarios/restores.hpp"

#include "actors/node/succession.hpp"
#include "conf/check.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"

#include <fmt/format.h>

namespace troupe::sim {

void disk_restorer::struck(instant, const fault& f) {
  if (const auto* taken = std::get_if<faults::disk_snapshot>(&f.what)) snapshots_[taken->node] = read_disk(taken->node);
  if (const auto* restored = std::get_if<faults::disk_restored>(&f.what)) restore(restored->node);
  if (const auto* recovered = std::get_if<faults::recovered>(&f.what)) recover(recovered->node);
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
config::cluster cluster_for_restores(const std::vector<node_name>& machines) {
  auto text = fmt::format("cluster = {{ name = 'restores', boot-grace = '{}s' }}\n", restore_boot_grace.count());
  std::string targets;
  for (std::size_t i = 0; i < machines.size(); ++i) {
    text += fmt::format("node.{0} = {{ addresses = ['192.0.2.{1}:5410'], key = 'troupe-ed25519:{1:042}A=' }}\n",
                        machines[i].text, i + 1);
    targets += fmt::format("'{}',", machines[i].text);
  }
  text += fmt::format("fence.power = {{ agent = 'fence_sim', targets = [{}] }}\n", targets);
  text += "resource.db = { agent = 'ocf:troupe:simulated', monitor = { interval = '10s' } }\n";
  return conf::check_text(text, conf::file_kind::cluster).cluster.value();
}

} // namespace troupe::sim
