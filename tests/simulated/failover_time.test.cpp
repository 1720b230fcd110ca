// The duration of the last failover in `status`, against the outage on the simulated machines.
#include "actors/env/caf.hpp"
#include "tests/simulated/as_written.hpp"
#include "tools/sim/observer.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim::failover_time_test {

using namespace std::chrono_literals;

// The last contact precedes a power loss by up to one tick, and the report of a start follows the start.
constexpr duration precision = 500ms;

class scene final : public observer {
public:
  // `db` runs on `holder`.
  scene(std::size_t count, machine_index holder, duration tolerate = config::default_tolerate)
    : machines(options_for(count))
    , tolerate_(tolerate) {
    machines.watch(*this);
    machines.inside().truth().subscribe([this](const truth_event& e) {
      if (e.kind == truth_kind::service_started) started_on_ = e.machine, started_at_ = e.at;
    });
    machines.inside().at(instant{5s}, machines.inside().world(), [this, count, holder] { form(count, holder); });
    pass(30s);
    REQUIRE((started_on_ == holder));
  }

  void applied(instant, machine_index, const node::applied_command& c) override {
    if (c.after == nullptr) return;
    for (const auto& [key, found] : c.after->all<cluster::member_key>()) boots_[key.node] = found.value.boot;
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader) leader_ = name_at(line.machine);
  }

  [[nodiscard]] bool leads(machine_index m) const { return leader_ == name_at(m); }
  [[nodiscard]] machine_index holder() const { return started_on_.value(); }
  [[nodiscard]] instant started_at() const { return started_at_; }
  [[nodiscard]] instant now() { return machines.inside().now(); }
  void pass(duration time) { machines.run_until(now() + time); }
  void begin(fault_kind what, duration lasts) { machines.begin({now().time_since_epoch(), lasts, std::move(what)}); }
  void cut_power(machine_index m, duration lasts = 24h) { begin(faults::power_loss{name_at(m), true}, lasts); }
  void confirm_off(machine_index target, machine_index at) {
    const auto answer = ask(at, console::fence{name_at(target), boots_.at(name_at(target)), "unplugged"});
    REQUIRE(std::holds_alternative<console::ordered>(answer));
  }

  // Lets `time` pass, and returns when each of these machines last wrote to its disk.
  std::map<machine_index, instant> watch_writes(const std::vector<machine_index>& watched, duration time) {
    std::map<machine_index, instant> out;
    std::map<machine_index, stamp> dates;
    for (const auto end = now() + time; now() < end; pass(10ms))
      for (const auto m : watched) {
        const auto date = machines.disk(m).last_written();
        if (std::exchange(dates.try_emplace(m, date).first->second, date) != date) out[m] = now();
      }
    return out;
  }

  // The device leaves the node off, so a power cut brings it back.
  void test_fencing(machine_index target, machine_index at) {
    const auto boot = boots_.at(name_at(target));
    REQUIRE(std::holds_alternative<console::ordered>(ask(at, console::fence{name_at(target)})));
    pass(30s);
    cut_power(target, 1s);
    pass(2min);
    REQUIRE((boots_.at(name_at(target)) > boot));
  }

  // Waits until `db` has started again, and compares the time since `from` with what `survivor` reports.
  void check_outage(instant from, machine_index survivor) {
    for (int seconds = 0; seconds < 300 && started_at_ < from; ++seconds) pass(1s);
    REQUIRE((started_at_ > from));
    pass(2s);
    const auto answer = ask(survivor, console::ask_status{.with_survival = true});
    const auto reported = std::get<console::node_status>(answer).last_failover.value();
    CHECK(reported.recovered == 1);
    CHECK((reported.to - reported.from) / 1ms >= (started_at_ - from - precision) / 1ms);
    CHECK((reported.to - reported.from) / 1ms <=
          (started_at_ - from + precision * (tolerate_ / config::default_tolerate)) / 1ms);
  }

  static node_name name_at(machine_index m) { return machine_names(m.value + 1).back(); }

  world machines;

private:
  static world_options options_for(std::size_t count) {
    world_options o{.seed = 1, .drawn = draws({"console"}), .with_operators = false};
    o.plan.machines = machine_names(count);
    o.plan.faults_for = 48h;
    return o;
  }

  console::answer ask(machine_index at, console::request what) {
    auto answer = std::make_shared<std::optional<console::answer>>();
    machines.ask({at, std::move(what)}, [answer](const exchange& done) { *answer = done.answer; });
    for (int tenths = 0; tenths < 200 && !*answer; ++tenths) pass(100ms);
    return answer->value();
  }

  void form(std::size_t count, machine_index holder) {
    auto text = as_written::dummy("db") + as_written::prefers("db", name_at(holder).text);
    for (const auto& name : machine_names(count)) text += as_written::node(name.text);
    auto c = as_written::read_text(conf::cluster_text::head + text +
                                   "[fence.power]\nagent = 'fence_sim'\ntargets = ['n1']\n");
    const auto drawn = draw_cluster(identities(machines.inside()), machines.inside().random_for("cluster"));
    for (std::size_t i = 0; i < c.nodes.size(); ++i) {
      c.nodes[i].key = drawn.nodes[i].key;
      c.nodes[i].addresses = drawn.nodes[i].addresses;
    }
    c.resources[0].agent = {"ocf", "troupe", "simulated"};
    c.devices[0].targets = machine_names(count);
    c.devices[0].reboot = false;
    c.tolerate = tolerate_;
    const auto root = machines.daemon_of(holder)->root();
    auto init = [](caf::event_based_actor* self, const caf::actor& to, const config::cluster& what) {
      self->request(to, caf::infinite, troupe::node::init_cluster{what}).then([](const troupe::node::formed_cluster&) {
      });
    };
    root->home_system().spawn(init, root, c);
  }

  duration tolerate_;
  node_name leader_;
  std::map<node_name, log_index> boots_;
  std::optional<machine_index> started_on_;
  instant started_at_{};
};

constexpr machine_index n1{0}, n2{1}, n3{2};

// Each node is lost once, so one of the losses is that of the leader.
void for_each_loss(std::size_t count, const std::function<void(scene&, machine_index, machine_index)>& then) {
  for (auto lost : std::vector{n1, n2, n3}) {
    if (lost.value >= count) return;
    CAPTURE(count);
    CAPTURE(lost.value);
    scene s(count, lost);
    then(s, lost, lost == n1 ? n2 : n1);
  }
}

TEST_CASE("failover time: it includes the time without a working fence device") {
  for (std::size_t count : {2U, 3U})
    for_each_loss(count, [](scene& s, machine_index lost, machine_index survivor) {
      const auto from = s.now();
      s.begin(faults::fence_fails{}, 20s);
      s.cut_power(lost);
      s.check_outage(from, survivor);
    });
}

TEST_CASE("failover time: a proven plug saves the wait for tolerate, also that of the leader") {
  std::set<bool> lost_the_leader;
  for (const bool tested : {false, true})
    for (const auto lost : {n1, n2, n3}) {
      CAPTURE(tested);
      CAPTURE(lost.value);
      scene s(3, lost, 10s);
      for (const auto each : tested ? std::vector{n1, n2, n3} : std::vector<machine_index>{})
        s.test_fencing(each, each == n1 ? n2 : n1);
      const auto holder = s.holder();
      const bool leads = s.leads(holder); // then the loss has to wait for an election
      if (tested) lost_the_leader.insert(leads);
      const auto from = s.now();
      s.cut_power(holder);
      s.check_outage(from, holder == n1 ? n2 : n1);
      const auto took_ms = (s.started_at() - from) / 1ms;
      CAPTURE(took_ms);
      CHECK((tested ? took_ms <= (leads ? 6000 : 4000) : took_ms > 10'000));
    }
  CHECK(lost_the_leader.size() == 2);
}

TEST_CASE("failover time: it includes the wait for a confirmation") {
  for (std::size_t count : {2U, 3U})
    for_each_loss(count, [](scene& s, machine_index lost, machine_index survivor) {
      const auto from = s.now();
      s.begin(faults::fence_fails{}, 1h);
      s.cut_power(lost);
      s.pass(40s);
      s.confirm_off(lost, survivor);
      s.check_outage(from, survivor);
    });
}

TEST_CASE("failover time: it includes the time before a restart of the survivor's daemon") {
  scene s(2, n2);
  const auto from = s.now();
  s.begin(faults::fence_fails{}, 30s);
  s.cut_power(n2);
  s.pass(15s);
  s.begin(faults::daemon_restart{scene::name_at(n1)}, 1s);
  s.check_outage(from, n1);
}

TEST_CASE("failover time: it includes the time without quorum") {
  for (auto outage : {1s, 30s})
    for_each_loss(3, [&](scene& s, machine_index lost, machine_index survivor) {
      const auto from = s.now();
      s.cut_power(lost);
      s.begin(faults::partition{}, outage);
      s.check_outage(from, survivor);
    });
}

TEST_CASE("failover time: after a power cut it counts from the last write") {
  scene s(3, n3);
  const auto written = s.watch_writes({n1, n2}, 11s); // even an idle node writes every 10 seconds
  REQUIRE(written.size() == 2);
  const auto from = std::min(written.at(n1), written.at(n2));
  s.cut_power(n1, 1s);
  s.cut_power(n2, 40s);
  s.cut_power(n3);
  s.pass(60s);
  SUBCASE("boot-grace passes") {}
  SUBCASE("an operator confirms") {
    s.confirm_off(n3, n1);
  }
  s.check_outage(from - 3 * config::default_tolerate, n1); // n3 may have been silent for so long before
}

} // namespace troupe::sim::failover_time_test
