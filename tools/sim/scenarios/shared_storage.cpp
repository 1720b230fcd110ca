#include "tools/sim/scenarios/shared_storage.hpp"

#include "actors/cluster/fencing/storage_access.hpp"
#include "tools/sim/machines/disk_array.hpp"

#include <algorithm>

namespace troupe::sim {

namespace keeper_detail {

constexpr duration looks_every = std::chrono::seconds{1};
constexpr duration takes_his_time = std::chrono::seconds{40};

} // namespace keeper_detail

void rest_on_storage(config::cluster& c, random_source random, bool on_first_level) {
  config::fence_device d;
  d.name = device_name{std::string(array_device)};
  d.agent = config::scsi_agent;
  d.params["devices"] = "/dev/shared";
  d.proves = config::proof_kind::storage;
  for (const auto& n : c.nodes)
    if (!n.witness) d.targets.push_back(n.name);
  std::ranges::sort(d.targets);
  d.retries = static_cast<std::uint32_t>(random.below(3));
  d.timeout = std::chrono::seconds{2};
  d.budget = std::chrono::seconds{4};
  auto where = on_first_level ? 0 : random.below(4);
  for (auto& other : c.devices) {
    if (where < 2) ++other.level;
    if (where == 3) d.level = std::max(d.level, other.level + 1);
  }
  c.devices.insert(std::ranges::upper_bound(c.devices, d.name, {}, &config::fence_device::name), d);
  for (auto& r : c.resources)
    if (random.below(3) != 0) r.accepts.insert(config::proof_kind::storage);
}

storage_keeper::storage_keeper(kernel& k, instant calm_from, std::function<void(machine_index)> reboot)
  : kernel_(k)
  , calm_from_(calm_from)
  , reboot_(std::move(reboot)) {
  kernel_.after(keeper_detail::looks_every, kernel_.world(), [this] { look(); });
}

void storage_keeper::applied(const node::applied_command& what) {
  if (what.index <= newest_ || what.after == nullptr) return;
  newest_ = what.index;
  for (const auto& [key, m] : what.after->all<cluster::member_key>()) {
    auto machine = kernel_.find(key.node);
    if (cluster::access_of(*what.after, key.node).is == cluster::access::out)
      out_.try_emplace(machine, shut_out{kernel_.now(), kernel_.hardware(machine).boot});
    else
      out_.erase(machine);
  }
}

void storage_keeper::look() {
  auto now = kernel_.now();
  for (const auto& [m, is] : out_) {
    bool due = now >= calm_from_ || now >= is.since + keeper_detail::takes_his_time;
    if (due && kernel_.hardware(m).boot == is.boot && kernel_.hardware(m).power == power::on) reboot_(m);
  }
  kernel_.after(keeper_detail::looks_every, kernel_.world(), [this] { look(); });
}

} // namespace troupe::sim
