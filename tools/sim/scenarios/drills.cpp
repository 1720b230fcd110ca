#include "tools/sim/scenarios/drills.hpp"

#include "tools/sim/scenarios/drill_faults.hpp"
#include "tools/sim/scenarios/promised_loss.hpp"
#include "tools/sim/world.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace drill_detail {

using namespace std::chrono_literals;

class scripted : public drill {
public:
  void prepare(world_options& options) {
    cluster_.name = "drill";
    cluster_.fencing = config::fencing_policy::devices;
    cluster_.no_quorum = config::no_quorum_policy::freeze;
    auto& device = cluster_.devices.emplace_back();
    device.name = device_name{"power"};
    device.agent = "fence_sim";
    device.targets = options.plan.machines;
    std::ranges::sort(device.targets);
    device.timeout = 5s;
    device.budget = 10s;
    for (const auto& name : device.targets) cluster_.nodes.emplace_back().name = name;
    first_ = options.plan.machines.front();
    last_ = options.plan.machines.back();
    configure();
    options.given = cluster_;
    options.calm = true;
  }

  void start(world& w) final {
    world_ = &w;
    script();
  }

  void applied(instant, machine_index, const node::applied_command& what) final {
    if (!what.after) return;
    auto version = what.after->version_of(cluster::configuration_key{});
    if (version_ && version <= *version_) return;
    version_ = version;
    cluster_ = what.after->config().value;
  }

protected:
  virtual void configure() = 0;
  virtual void script() {}

  config::resource& add(const char* name, config::parameters params = {}) {
    auto position = std::ranges::lower_bound(cluster_.resources, resource_name{name}, {}, &config::resource::name);
    auto& r = *cluster_.resources.emplace(position);
    r.name = resource_name{name};
    r.agent = {"ocf", "troupe", "simulated"};
    r.params = std::move(params);
    r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = 60s;
    r.monitors.push_back({.interval = 5s, .timeout = 20s, .only_in = {}});
    r.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
    return r;
  }
  config::resource& configured(const char* name) {
    auto found = std::ranges::find(cluster_.resources, resource_name{name}, &config::resource::name);
    TROUPE_ASSERT(found != cluster_.resources.end(), "a drill changes only its own resources");
    return *found;
  }
  void prefer(const char* name, const node_name& node) { cluster_.locations.push_back({name, node, score{100}}); }
  void order(const char* first, const char* then) {
    auto& o = cluster_.orders.emplace_back();
    o.first = first;
    o.then = then;
  }

  void after(duration delay, std::function<void()> step) {
    auto& k = world_->inside();
    k.at(instant{drill_begins + delay}, k.world(), std::move(step));
  }
  void change_after(duration delay, const std::function<void()>& edit) {
    after(delay, [this, edit] {
      if (!version_) return; // a scenario file has kept the cluster from forming
      auto active = cluster_;
      edit();
      submit({*version_, std::exchange(cluster_, std::move(active))});
    });
  }
  process_table& on(const node_name& node) { return world_->processes(world_->inside().find(node)); }
  std::ptrdiff_t instances(const std::string& name) {
    return std::ranges::count_if(cluster_.nodes, [&](const auto& n) { return on(n.name).services().contains(name); });
  }

  world* world_ = nullptr;
  config::cluster cluster_;
  node_name first_, last_;

private:
  // A request expires while there is no quorum, so it is repeated until it is applied or the run ends.
  void submit(const command::config_set& change) {
    if (version_ != change.replaces) return;
    auto& k = world_->inside();
    world_->people()->order_at(k.find(first_), change);
    k.after(5s, k.world(), [this, again = std::make_shared<command::config_set>(change)] { submit(*again); });
  }

  std::optional<log_index> version_;
};

// A resource gets another name and node, or two resources exchange their disks.
class renames final : public scripted {
  void configure() override {
    add("a", {{"disk", "1"}});
    add("b", {{"disk", "2"}, {"takes", "1000"}});
    prefer("a", first_);
    prefer("b", last_);
  }
  void script() override {
    auto random = world_->inside().random_for("drill");
    bool swaps = random.below(2) == 0;
    change_after(1s * static_cast<std::int64_t>(random.below(20)), [this, swaps] {
      if (swaps) return std::swap(configured("a").params, configured("b").params);
      configured("b").name = resource_name{"c"};
      cluster_.locations.pop_back();
      prefer("c", first_);
    });
  }
  // A disk is in use from the beginning of a start, which is before the service counts as started.
  void operation(const operation_event& op) override {
    if (!op.began() || op.action != "start") return;
    auto starting = std::ranges::find(cluster_.resources, resource_name{op.slice}, &config::resource::name);
    if (starting == cluster_.resources.end()) return;
    const auto& disk = disks_[op.slice] = starting->params.at("disk");
    for (const auto& [other, its_disk] : disks_)
      if (other != op.slice && its_disk == disk && instances(other) > 0)
        report(op.at, "I3", fmt::format("{} starts while {} uses disk {}", op.slice, other, disk));
  }
  std::map<std::string, std::string> disks_; // by resource, as of its last start
};

// An unmanaged resource is moved by hand to a node that is cut off. Then it is managed again.
class moved_by_hand final : public scripted {
  void configure() override {
    add("db");
    prefer("db", first_);
  }
  void script() override {
    change_after(0s, [this] { configured("db").managed = false; });
    after(3s, [this] {
      on(first_).kill_service("db", std::string(by_hand));
      on(last_).start_by_itself("db");
    });
    change_after(20s, [this] { configured("db").managed = true; });
  }
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_started && instances("db") > 1)
      report(event.at, "I4", "db starts while it runs on a node that is neither probed nor fenced");
  }
};

// Running resources are added to the configuration, and their probes answer in any order.
class adoption final : public scripted {
  void configure() override { add("other"); }
  void script() override {
    change_after(0s, [this] {
      for (const auto* name : {"fs", "db", "app"}) {
        on(last_).start_by_itself(name);
        add(name);
      }
      cluster_.groups.push_back({config::group_name{"stack"}, {resource_name{"fs"}, resource_name{"db"}}, {}});
      order("stack", "app");
    });
  }
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_stopped)
      report(event.at, "I9", event.slice + " was healthy and is stopped during adoption");
  }
};

// After a power cut the node that ran the database boots late.
class late_node final : public scripted {
  void configure() override {
    add("app");
    add("db", {{"takes", "2000"}});
    prefer("app", first_);
    prefer("db", last_);
    order("db", "app");
  }
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_started && event.slice == "app" && instances("db") == 0)
      report(event.at, "I6", "app starts while db runs on no node");
  }
};

// A clone may use one more node while a dependent is starting slowly elsewhere.
class slow_dependent final : public scripted {
  void configure() override {
    add("app", {{"takes", "40000"}}).target = config::role::stopped;
    add("db").clone.emplace();
    order("db", "app");
    prefer("app", first_);
    cluster_.locations.push_back({"db", last_, score::minus_infinity()});
  }
  void script() override {
    change_after(0s, [this] { configured("app").target = config::role::started; });
    change_after(3s, [this] { cluster_.locations.pop_back(); });
    after(15s, [this] {
      if (!on(last_).services().contains("db"))
        report(world_->inside().now(), "I8", "db on " + last_.text + " waits for app on another node");
    });
  }
};

std::unique_ptr<scripted> requested(const draws& drawn) {
  if (drawn.has("renames")) return std::make_unique<renames>();
  if (drawn.has("moved-by-hand")) return std::make_unique<moved_by_hand>();
  if (drawn.has("adoption")) return std::make_unique<adoption>();
  if (drawn.has("late-node")) return std::make_unique<late_node>();
  if (drawn.has("slow-dependent")) return std::make_unique<slow_dependent>();
  return nullptr;
}

} // namespace drill_detail

std::unique_ptr<drill> prepare_drill(world_options& options) {
  if (options.drawn.has("promised-loss") || options.drawn.has("promised-site-loss"))
    return prepare_promised_loss(options);
  auto chosen = drill_detail::requested(options.drawn);
  if (chosen) chosen->prepare(options);
  return chosen;
}

} // namespace troupe::sim
