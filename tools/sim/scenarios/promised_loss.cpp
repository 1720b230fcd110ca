#include "tools/sim/scenarios/promised_loss.hpp"

#include "actors/console/service/gathering.hpp"
#include "actors/env/plant.hpp"
#include "tools/sim/plants/hooks.hpp"
#include "tools/sim/scenarios/site_draws.hpp"
#include "tools/sim/world.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace promised_loss_detail {

using namespace std::chrono_literals;

constexpr instant earlier_loss_at{22s};
constexpr instant directive_at{30s};
constexpr instant question_at{35s};
constexpr duration recovers_within = 75s;
constexpr std::uint64_t weakness_odds = 4; // each weakness is drawn in one of this many runs

class promised_loss final : public drill {
public:
  explicit promised_loss(world_options& options)
    : random_(options.seed)
    , machines_(options.plan.machines)
    , check_(make_survival_check(options.plants.contains(plant::promise_without_fencing))) {
    std::ranges::sort(machines_);
    draw_cluster();
    if (options.drawn.has("promised-site-loss")) draw_sites();
    if (weakened())
      options.plan.plan.insert(options.plan.plan.begin(), {0s, options.plan.faults_for, faults::fence_fails{}});
    options.given = cluster_;
    if (options.plants.contains(plant::misplaced_fence_device)) options.given->devices.front().site = "elsewhere";
    options.calm = true;
  }

  void start(world& w) override {
    world_ = &w;
    auto& k = w.inside();
    w.people()->stay_away_until(question_at + recovers_within + 2s);
    for (auto kind : {command::directive_kind::standby, command::directive_kind::maintenance})
      if (weakened())
        k.at(directive_at, k.world(),
             [this, kind] { world_->people()->order(command::directive{.kind = kind, .subject = any_node().text}); });
    if (!lost_before_.empty())
      k.at(earlier_loss_at, k.world(), [this] {
        world_->begin({earlier_loss_at.time_since_epoch(), question_at - earlier_loss_at + recovers_within + 2s,
                       faults::power_loss{lost_before_}});
      });
    k.at(question_at, k.world(), [this] { ask_status(); });
    k.at(question_at + 1s, k.world(), [this] { site_.empty() ? inject_loss() : inject_site_loss(); });
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::promoted) promoted_.insert({event.slice, event.machine});
    if (event.kind == truth_kind::demoted || event.kind == truth_kind::service_stopped)
      promoted_.erase({event.slice, event.machine});
  }

private:
  bool weakened() {
    bool drawn = random_.below(weakness_odds) == 0;
    sound_ = sound_ && !drawn;
    return drawn;
  }
  const node_name& any_node() { return machines_[random_.below(machines_.size())]; }

  void draw_cluster() {
    cluster_.name = "drill";
    cluster_.fencing = config::fencing_policy::devices;
    for (const auto& name : machines_) cluster_.nodes.emplace_back().name = name;
    auto& device = cluster_.devices.emplace_back();
    device.name = device_name{"power"};
    device.agent = "fence_sim";
    device.targets = machines_;
    device.params["monitor_logs_in"] = "1";
    device.reboot = false;
    device.timeout = 5s;
    device.budget = 10s;
    bool watchdogs = random_.below(2) == 0;
    for (const auto* name : {"app", "cache", "db", "mail", "web"}) {
      auto& r = cluster_.resources.emplace_back();
      r.name = resource_name{name};
      r.agent = {"ocf", "troupe", "simulated"};
      r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = 20s;
      r.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
      if (watchdogs) r.accepts.insert(config::proof_kind::watchdog);
    }
    cluster_.resources[1].promotable.emplace().score = 1;
    cluster_.resources[1].target = config::role::promoted;
    auto& order = cluster_.orders.emplace_back();
    order.first = "db";
    order.then = "app";
    for (std::size_t i = 1; i < machines_.size(); ++i)
      if (weakened()) cluster_.locations.push_back({"db", machines_[i], score::minus_infinity()});
  }

  void draw_sites() {
    divide_into_sites(cluster_);
    site_ = random_.below(2) == 0 ? "a" : "b";
    auto& device = cluster_.devices.front();
    static constexpr std::array places{"", "", "a", "elsewhere"};
    device.site = places[random_.below(places.size())];
    const bool has_witness = machines_.size() > 1 && machines_.size() % 2 == 1;
    cluster_.nodes.back().witness = has_witness;
    if (has_witness) device.targets.pop_back();
    const bool watchdogs = cluster_.resources.front().accepts.contains(config::proof_kind::watchdog);
    sound_ = sound_ && has_witness && (watchdogs || device.site == "elsewhere");
    if (has_witness && weakened()) // the loss comes on top of an earlier one
      lost_before_ = any_node();
  }

  void ask_status() {
    const auto& node = any_node();
    const auto* running = world_->daemon_of(world_->inside().find(node));
    if (running == nullptr) return;
    console::status_place where{node, running->root(), std::make_shared<watching::actor_directory>(), "drill", check_};
    auto ask = [this](caf::event_based_actor* self, const console::status_place& place) {
      console::gather_status(self, place, [this](const console::answer& answer) {
        const auto* status = std::get_if<console::node_status>(&answer);
        if (status == nullptr || !status->cluster || !status->cluster->survives) return;
        promised_ = status->cluster->survives->tolerated_losses;
        site_promised_ = std::ranges::count(status->cluster->survives->sites, console::site_survival{site_}) > 0;
      });
    };
    running->root()->home_system().spawn(ask, where);
  }

  void inject_loss() {
    auto& k = world_->inside();
    if (promised_ == 0) {
      if (sound_ && machines_.size() > 1) report(k.now(), "I8", "status promises no failover in a healthy cluster");
      return;
    }
    while (lost_.size() < promised_) lost_.insert(any_node().text);
    for (const auto& node : lost_)
      world_->begin({k.now().time_since_epoch(), recovers_within + 1s, faults::power_loss{node_name{node}}});
    k.after(recovers_within, k.world(), [this] { judge(); });
  }

  void inject_site_loss() {
    auto& k = world_->inside();
    if (!site_promised_) {
      if (sound_) report(k.now(), "I8", "status promises no site failover in a healthy cluster");
      return;
    }
    lost_.insert("site " + site_);
    // Without a witness, a site that is only cut off may win the fence race.
    const auto what = cluster_.nodes.back().witness && random_.below(2) == 0 ? site_fault::cut_off : site_fault::dark;
    for (const auto& f : faults_of_site(cluster_, site_, what, k.now().time_since_epoch(), recovers_within + 1s))
      world_->begin(f);
    k.after(recovers_within, k.world(), [this] { judge(); });
  }

  bool is_served(const config::resource& r) {
    return std::ranges::any_of(machines_, [&](const node_name& node) {
      auto m = world_->inside().find(node);
      return r.promotable ? promoted_.contains({r.name.text, m})
                          : world_->processes(m).services().contains(r.name.text);
    });
  }

  void judge() {
    for (const auto& r : cluster_.resources)
      if (!is_served(r))
        report(world_->inside().now(), "I8",
               fmt::format("status promised to survive the loss of {}, but {} is down", fmt::join(lost_, " and "),
                           r.name.text));
  }

  random_source random_;
  std::vector<node_name> machines_;
  std::shared_ptr<console::survival_check> check_;
  config::cluster cluster_;
  world* world_ = nullptr;
  bool sound_ = true;
  std::size_t promised_ = 0;
  std::string site_; // to be lost; empty: nodes are lost
  bool site_promised_ = false;
  node_name lost_before_;
  std::set<std::string> lost_;
  std::set<std::pair<std::string, machine_index>> promoted_;
};

} // namespace promised_loss_detail

std::unique_ptr<drill> prepare_promised_loss(world_options& options) {
  if (!options.drawn.has("promised-loss") && !options.drawn.has("promised-site-loss")) return nullptr;
  return std::make_unique<promised_loss_detail::promised_loss>(options);
}

} // namespace troupe::sim
