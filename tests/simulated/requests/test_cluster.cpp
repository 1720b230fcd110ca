#include "tests/simulated/requests/test_cluster.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/client/views/show.hpp"
#include "tools/sim/alternatives.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace troupe::sim::request_matrix {

static constexpr duration poll_time = 50ms;
static constexpr duration request_wait = 3s;          // for quorum
static constexpr duration idle_time = 3s;             // longer than the wait for the health check
static constexpr duration idle_time_after_loss = 12s; // of a daemon; longer than late-margin
static constexpr duration short_life = 3s;            // of a service that dies after its start
static constexpr duration stuck_time = 70s;           // `leave` waits a minute for votes
static constexpr duration max_settle_time = 150s;     // one of two nodes stops after five minutes without quorum

std::string primary_of(const std::string& resource) {
  return "the primary of " + resource;
}

std::string daemon_on(const node_name& node) {
  return "a daemon on " + node.text;
}

bool is_accepted(const console::answer& a) {
  const auto* done = std::get_if<console::ordered>(&a);
  return done != nullptr ? done->what.refused == refusal::none : !std::holds_alternative<console::failed>(a);
}

std::string text_of(const console::answer& a) {
  if (const auto* failed = std::get_if<console::failed>(&a)) return failed->why;
  const auto* done = std::get_if<console::ordered>(&a);
  return done != nullptr && !is_accepted(a) ? std::string(name_of(done->what.refused)) : alternative_name(a);
}

// The faults never end, and nobody starts a daemon that has left.
static world_options world_for(const cluster_shape& shape, trace::line_sink trace) {
  world_options o{.seed = 1, .trace_sink = std::move(trace)};
  o.plan.machines = machine_names(shape.machines());
  o.plan.faults_for = o.plan.unattended_for = longest_run;
  o.sizes = node::tuning{};
  o.drawn = shape.has_addresses ? draws({"console", "addresses"}) : draws({"console"});
  o.with_operators = false;
  return o;
}

test_cluster::test_cluster(cluster_shape shape, trace::line_sink trace)
  : shape_(std::move(shape))
  , world_(world_for(shape_, std::move(trace))) {
  world_.watch(*this);
  run_rolling_clients();
  pass(1s);
  require(console::init{configuration_of(shape_, identities(world_.inside()))});
  settle();
  require(console::order{command::ticket_set{ticket_name, command::ticket_state::granted}});
  if (!runs("vip", busy_node)) // the first instance with a score was promoted
    require(console::order{command::operation_requested{operations::switchover{"db", {}, busy_node}}});
  settle();
  await("the usual placement", [&] {
    return runs("app", busy_node) && runs("vip", busy_node) && runs("billing", busy_node) && runs("tape", tape_node);
  });
}

bool test_cluster::has_daemon(const node_name& node) {
  return world_.daemon_of(machine(node)) != nullptr;
}

bool test_cluster::has_power(const node_name& node) {
  return world_.inside().hardware(machine(node)).power != power::off;
}

bool test_cluster::runs(const std::string& resource, const node_name& node) {
  return world_.processes(machine(node)).services().contains(resource);
}

bool test_cluster::is_starting(const std::string& resource) const {
  return std::ranges::count(starting_, resource, &instance::first) > 0;
}

const operations::record* test_cluster::open_operation() const {
  const operations::record* newest = nullptr;
  for (const auto& [key, found] : log_.all<cluster::operation_key>())
    if (!found.value.result) newest = &found.value;
  return newest;
}

node_name test_cluster::console_node(const node_name& avoided) {
  auto is_member = [&](const node_name& n) { return log_.empty() || config::find_node(log_.config(), n) != nullptr; };
  for (const auto& node : machine_names(shape_.full_nodes))
    if (node != avoided && has_daemon(node) && is_member(node)) return node;
  return !avoided.empty() && has_daemon(avoided) ? avoided : node_name{};
}

console::answer test_cluster::ask(const node_name& where, console::request what) {
  const auto answer = std::make_shared<std::optional<console::answer>>();
  world_.ask({machine(where), std::move(what), root_user, request_wait},
             [answer](const exchange& done) { *answer = done.answer; });
  passes_until([&] { return answer->has_value() || !has_daemon(where); }, stuck_time);
  return answer->value_or(console::failed{"no answer", console::because(console::refusal_kind::no_answer)});
}

void test_cluster::require(console::request what, const node_name& avoided) {
  if (const auto answer = ask(console_node(avoided), std::move(what)); !is_accepted(answer))
    throw std::runtime_error("a request of the preparation was refused: " + text_of(answer));
}

void test_cluster::let_db_lag(const node_name& node) {
  db_lags_on_.insert(node);
  world_.processes(machine(node)).fall_behind("db");
}

bool test_cluster::passes_until(const std::function<bool()>& done, duration limit) {
  for (const auto end = now() + limit; !done(); pass(poll_time)) {
    if (!world_.stuck().empty()) throw std::runtime_error(world_.stuck());
    if (now() >= end) return false;
  }
  return true;
}

void test_cluster::await(std::string_view what, const std::function<bool()>& done) {
  if (!passes_until(done, 1min)) throw std::runtime_error(fmt::format("the test waited in vain for {}", what));
}

void test_cluster::settle() {
  active_at_ = now();
  auto is_idle = [&] {
    const bool is_fencing = std::ranges::any_of(log_.all<cluster::directive_key>(), [](const auto& d) {
      return d.first.kind == command::directive_kind::fence;
    });
    const auto needed = open_operation() ? stuck_time : is_fencing ? idle_time_after_loss : idle_time;
    return starting_.empty() && now() >= active_at_ + needed && now() >= daemon_changed_at_ + idle_time_after_loss;
  };
  passes_until(is_idle, max_settle_time);
}

void test_cluster::see(const truth_event& event) {
  active_at_ = event.at;
  if (event.kind <= truth_kind::daemon_down) daemon_changed_at_ = event.at;
  const auto& node = world_.inside().hardware(event.machine).name;
  const bool ends = event.kind == truth_kind::service_stopped || event.kind == truth_kind::demoted;
  if (ends && undisturbed_.erase({event.slice, node}) > 0)
    events_.insert({topic::interrupted, event.slice + " on " + node.text});
  if (event.kind == truth_kind::promoted && db_lags_on_.contains(node)) events_.insert({topic::lost_data, node.text});
  if (event.kind == truth_kind::patch_began) events_.insert({topic::patched, node.text});
  if (event.kind == truth_kind::service_started && event.slice == "app" && app_dies_on_.contains(node))
    world_.inside().after(short_life, world_.inside().world(), [this, m = event.machine] {
      strike(faults::service_dies{world_.inside().hardware(m).name, "app"});
    });
  if (event.kind != truth_kind::power_off) return;
  std::erase_if(starting_, [&](const instance& i) { return i.second == node; });
  if (event.cause != truth_cause::shutdown) events_.insert({topic::fenced, node.text});
}

void test_cluster::operation(const operation_event& op) {
  if (op.action != "start") return;
  const instance started{op.slice, world_.inside().hardware(op.machine).name};
  op.began() ? void(starting_.insert(started)) : void(starting_.erase(started));
  op.status == 0 ? void(start_failed_.erase(started)) : void(start_failed_.insert(started));
}

void test_cluster::applied(instant at, machine_index, const node::applied_command& what) {
  if (what.after == nullptr) return;
  log_.follow(at, *what.after);
  for (const auto& [key, found] : log_.all<cluster::operation_key>())
    if (found.version == what.index) active_at_ = at;
}

void test_cluster::run_rolling_clients() {
  for (const auto& [key, found] : log_.all<cluster::operation_key>())
    if (const auto& r = found.value;
        r.admitted && !r.result && std::holds_alternative<operations::rolling_update>(r.what))
      run_rolling_client(r);
  world_.inside().after(250ms, world_.inside().world(), [this] { run_rolling_clients(); });
}

void test_cluster::run_rolling_client(const operations::record& update) {
  using operations::rolling_event, operations::rolling_task;
  const auto& p = std::get<operations::rolling_update_progress>(update.step);
  const auto& node = p.remaining.at(0);
  switch (operations::task_of(p, update.waits_for)) {
  case rolling_task::none: return;
  case rolling_task::log_in:
    return report_step(update, node, has_power(node) ? rolling_event::logged_in : rolling_event::login_failed);
  case rolling_task::start_command: return report_step(update, node, rolling_event::starting);
  case rolling_task::run_command:
    if (patched_.emplace(update.id, node).second) return patch(update, node);
    if (!patching_) report_step(update, node, rolling_event::succeeded);
    return;
  case rolling_task::check_shutdown:
    if (!std::get<operations::rolling_update>(update.what).expect_reboot)
      report_step(update, node, rolling_event::stays_up);
  }
}

void test_cluster::patch(const operations::record& update, const node_name& node) {
  auto& k = world_.inside();
  patching_ = true;
  k.tell(truth_kind::patch_began, machine(node));
  k.after(patch_time_, k.world(), [this, m = machine(node)] {
    patching_ = false;
    if (patch_effect_) patch_effect_(world_.inside().hardware(m).name);
  });
  if (std::get<operations::rolling_update>(update.what).expect_reboot)
    k.after(patch_time_ + 1s, k.boot_of(machine(node)),
            [this, m = machine(node)] { strike(faults::machine_shutdown{world_.inside().hardware(m).name}, 1s); });
}

void test_cluster::report_step(const operations::record& update, const node_name& node,
                               operations::rolling_event event) {
  world_.ask({machine(update.origin), console::order{command::operation_reported{update.id, {node, event}}}, root_user,
              request_wait},
             {});
}

void test_cluster::begin_observation() {
  events_.clear();
  undisturbed_.clear();
  for (const auto& node : world_.options().plan.machines)
    for (const auto& [resource, service] : world_.processes(machine(node)).services())
      if (!start_failed_.contains({resource, node})) undisturbed_.emplace(resource, node);
}

facts test_cluster::observed() {
  auto all = events_;
  add_services(all);
  add_settings(all);
  return all;
}

// An agent whose start fails may leave a process behind. That process serves nobody.
void test_cluster::add_services(facts& to) {
  for (const auto& node : world_.options().plan.machines)
    for (const auto& [resource, service] : world_.processes(machine(node)).services()) {
      if (start_failed_.contains({resource, node}) && !starting_.contains({resource, node})) continue;
      if (!starting_.contains({resource, node})) to.insert({topic::serves, resource});
      if (service.promoted) to.insert({topic::serves, primary_of(resource)});
    }
}

void test_cluster::add_settings(facts& to) {
  auto add = [&](std::string text) { to.insert({topic::setting, std::move(text)}); };
  for (const auto& node : world_.options().plan.machines)
    if (has_daemon(node)) add(daemon_on(node));
  const auto encoded = config::encode(log_.config());
  const std::string_view bytes(reinterpret_cast<const char*>(encoded.data()), encoded.size());
  add(fmt::format("the configuration {:x}", std::hash<std::string_view>{}(bytes)));
  for (const auto& [key, d] : log_.all<cluster::directive_key>())
    add(fmt::format("the directive {} {} {}{} {}", cli::name_of(key.kind), key.subject, key.node.text, d.value.to.text,
                    config::name_of(d.value.role)));
  for (const auto& [key, t] : log_.all<cluster::ticket_key>())
    add(fmt::format("the ticket {} {}", key.name, command::name_of(t.value.state)));
  for (const auto& [key, a] : log_.all<cluster::attribute_key>())
    if (key.lasts == command::lifetime::forever) add(fmt::format("the attribute {} of {}", key.name, key.node.text));
  for (const auto& [key, t] : log_.all<cluster::token_key>())
    add(fmt::format("the token {}{}", key.id.text, t.value.revoked ? " revoked" : ""));
}

} // namespace troupe::sim::request_matrix
