#include "tools/sim/plants/hooks.hpp"

#include "actors/consensus/plants.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/resource/messages.hpp"
#include "actors/supervisor/actions/wait.hpp"
#include "messages/address/tracking.hpp"
#include "messages/config/model.hpp"
#include "tools/sim/plants/kernel_plants.hpp"

namespace troupe::sim {

namespace faulty_code {

// The replica is a pure core with its own flags. Its unit tests use some that the simulator does not.
constexpr std::pair<plant, consensus::plant> replica_plants[] = {
    {plant::answer_before_sync, consensus::plant::answer_before_sync},
    {plant::forget_promise, consensus::plant::forget_promise},
    {plant::count_minority, consensus::plant::count_minority},
    {plant::skip_phase_one_values, consensus::plant::skip_phase_one_values},
    {plant::let_refetched_voter_vote, consensus::plant::let_refetched_voter_vote},
    {plant::accept_below_promise, consensus::plant::accept_below_promise},
    {plant::choose_any_ballot, consensus::plant::choose_any_ballot},
    {plant::stand_after_boot, consensus::plant::stand_after_boot},
    {plant::silence_is_proof, consensus::plant::silence_is_proof},
    {plant::keep_old_proof, consensus::plant::keep_old_proof},
    {plant::half_goes_on, consensus::plant::half_goes_on},
    {plant::one_proof_for_all, consensus::plant::one_proof_for_all},
    {plant::ignore_stalls, consensus::plant::ignore_stalls},
    {plant::stop_during_stall, consensus::plant::stop_during_stall},
    {plant::trust_one_way_link, consensus::plant::trust_one_way_link},
    {plant::trust_deaf_peer, consensus::plant::trust_deaf_peer},
    {plant::wait_for_stalled_peer, consensus::plant::wait_for_stalled_peer},
};

std::optional<supervisor::wait> wait_for_fenced_node(const cluster::state& s, const command::cell& at) {
  for (const auto& [key, found] : s.all<cluster::member_key>())
    if (std::holds_alternative<cluster::down>(found.value.here))
      return supervisor::wait{at, supervisor::hold::not_joined, {}, key.node};
  return std::nullopt;
}

supervisor::known_faults faults_without_devices(const cluster::state& s, const console::own_knowledge& known) {
  auto found = console::faults_of(s, known);
  for (const auto& d : s.config().value.devices) found.untested_devices.insert(d.name);
  return found;
}

class hooks final : public env::plant_hooks {
public:
  hooks(plant_set planted, env::calendar& wall_clock)
    : planted_(std::move(planted))
    , wall_clock_(wall_clock) {}

  bool has(plant which) const override { return planted_.contains(which); }

  consensus::plants replica_flags() const override {
    consensus::plants flags;
    for (const auto& [which, flag] : replica_plants)
      if (has(which)) flags = flags.with(flag);
    return flags;
  }

  // Offloaded work may read the clock here, because the simulator has only one thread.
  void before_apply(command::command& c) const override {
    if (has(plant::own_clock_in_apply)) c.from.at = wall_clock_.now();
  }

  void after_apply(cluster::state& s, const command::command& c, cluster::applied& done) const override {
    cluster::kernel_plants::spoil_state(s, c, done, planted_);
  }

  std::shared_ptr<const config::model> model_for_orders(const cluster::state& s) const override {
    if (!has(plant::ignore_orders)) return s.shared_model();
    auto unordered = std::make_shared<config::cluster>(s.config().value);
    unordered->orders.clear();
    return std::make_shared<const config::model>(std::move(unordered));
  }

  std::optional<supervisor::wait> delay_start(const cluster::state& s, const command::cell& at) const override {
    if (!has(plant::groups_wait_for_fenced) || s.model().group_of(at.resource).empty()) return std::nullopt;
    return wait_for_fenced_node(s, at);
  }

  std::optional<supervisor::wait> delay_promotion(const cluster::state& s, const command::cell& at) const override {
    return has(plant::primary_waits_for_fenced) ? wait_for_fenced_node(s, at) : std::nullopt;
  }

  std::function<bool(resource::happened&)> make_report_filter() const override {
    return [this, reported = std::set<resource::instance>{}](resource::happened& h) mutable {
      if (auto* p = std::get_if<command::probed>(&h.item); p && has(plant::skip_probe))
        p->found = command::finding::not_held;
      if (auto* m = std::get_if<command::monitored>(&h.item); m && has(plant::tell_first_finding))
        return reported.insert({m->resource, m->ordinal}).second;
      return true;
    };
  }

  void before_track_report(address::tracking_results& results) const override {
    for (auto& each : results.networks) {
      if (has(plant::ignore_neighbours)) each.silent.clear();
      if (has(plant::ignore_duplicate_address)) each.other_mac.clear();
    }
    if (!has(plant::ignore_tracks)) return;
    for (auto& each : results.conditions) each = {each.id, address::verdict::holds};
  }

  void before_change_check(const cluster::state* active, config::cluster& next) const override {
    if (has(plant::accept_conflicts) && active != nullptr) next = active->config().value;
    if (!has(plant::ignore_sharing)) return;
    for (auto& r : next.resources) r.shared.clear();
    for (auto& d : next.devices) d.shared_plugs = false;
  }

  void before_change_attempt(const cluster::state& s, command::config_set& change) const override {
    if (has(plant::overwrite_changes)) change.replaces = s.version_of(cluster::configuration_key{});
    if (has(plant::restore_blindly)) change.restored.as_of = {};
  }

private:
  plant_set planted_;
  env::calendar& wall_clock_;
};

} // namespace faulty_code

std::unique_ptr<env::plant_hooks> make_plant_hooks(const plant_set& planted, env::calendar& wall_clock) {
  if (planted.empty()) return nullptr;
  return std::make_unique<faulty_code::hooks>(planted, wall_clock);
}

std::shared_ptr<console::survival_check> make_survival_check(bool ignores_device_faults) {
  if (!ignores_device_faults) return std::make_shared<console::survival_check>();
  return std::make_shared<console::survival_check>(faulty_code::faults_without_devices);
}

} // namespace troupe::sim
