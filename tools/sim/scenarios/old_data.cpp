#include "tools/sim/scenarios/old_data.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/env/plant.hpp"
#include "tools/migrate/importer.hpp"
#include "tools/sim/scenarios/dice.hpp"

namespace troupe::sim {

namespace old_data_detail {

using namespace std::chrono_literals;
using cluster::state;

class forgetful_importer final : public cluster::importer {
public:
  forgetful_importer(std::vector<byte_buffer> history, bool omits_probes)
    : real_(migrate::make_importer(std::move(history)))
    , omits_probes_(omits_probes) {}

  result<state> form(const genesis& old) override { return real_->form(old); }
  result<state> read_snapshot(byte_view old) override { return real_->read_snapshot(old); }
  result<cluster::applied> apply(state& provisional, result<command::command>& entry) override {
    return real_->apply(provisional, entry);
  }

  state finish(state provisional, stamp cluster_time, stamp date) override {
    amend(provisional, forget_instances);
    auto imported = real_->finish(std::move(provisional), cluster_time, date);
    if (omits_probes_)
      amend(imported, [](cluster::transaction& t) {
        for (const auto& [key, probes] : std::map(t.now().all<cluster::inventory_key>())) t.erase(key);
      });
    return imported;
  }

private:
  static void amend(state& s, const std::function<void(cluster::transaction&)>& change) {
    cluster::transaction t(s, s.index(), s.now(), {});
    change(t);
    t.commit();
  }

  // A probe can only find an instance of the active definition, on a node that has not rebooted since. The resource
  // seems to be failing over, so that its start requests no probes of its own.
  static void forget_instances(cluster::transaction& t) {
    const auto& s = t.now();
    for (const auto& [key, held] : std::map(s.all<cluster::holder_key>())) {
      const auto* configured = cluster::standing_of(s, key.resource);
      const auto* node = cluster::member_of(s, key.node);
      if (configured == nullptr || configured->defined_at != held.value.definition || configured->may.max > 1) continue;
      if (!cluster::is_present(*node) || node->boot != key.boot || !cluster::is_ready(held.value)) continue;
      t.put(cluster::assignment_key{key.resource}, {{}, s.now()});
      cluster::rules::free_holder(t, key);
    }
  }

  std::shared_ptr<cluster::importer> real_;
  bool omits_probes_;
};

} // namespace old_data_detail

old_data_upgrade::old_data_upgrade(kernel& k, strike begin_fault, const plant_set& planted)
  : kernel_(k)
  , begin_fault_(std::move(begin_fault))
  , omits_probes_(planted.contains(plant::import_without_probes))
  , random_(k.random_for(import_draw)) {
  using namespace std::chrono_literals;
  kernel_.at(instant{time_between(random_, 35s, 60s)}, kernel_.world(), [this] { restart_all(); });
}

void old_data_upgrade::install_version(node::node_options& options) const {
  options.founding_level = is_upgraded_ ? known_level : oldest_level - 1;
  options.supported_level = is_upgraded_ ? known_level : oldest_level;
  options.make_importer = [omits_probes = omits_probes_](std::vector<byte_buffer> history) {
    return std::make_shared<old_data_detail::forgetful_importer>(std::move(history), omits_probes);
  };
}

void old_data_upgrade::restart_all() {
  using namespace std::chrono_literals;
  is_upgraded_ = true;
  const auto strike_after = [this](duration delay, duration lasts, fault_kind what) {
    const auto planned = std::make_shared<fault>(kernel_.now().time_since_epoch() + delay, lasts, std::move(what));
    kernel_.after(delay, kernel_.world(), [this, planned] { begin_fault_(*planned); });
  };
  const auto name_of = [this](std::uint64_t i) {
    return kernel_.hardware(machine_index{static_cast<std::uint32_t>(i)}).name;
  };
  for (std::size_t i = 0; i < kernel_.machine_count(); ++i)
    strike_after(time_between(random_, 0s, 1s), time_between(random_, 1s, one_in(random_, 4) ? 15s : 2s),
                 faults::daemon_restart{{name_of(i)}});
  if (one_in(random_, 2))
    strike_after(time_between(random_, 3s, 6s), time_between(random_, 1s, 10s),
                 faults::power_loss{name_of(random_.below(kernel_.machine_count()))});
}

} // namespace troupe::sim
