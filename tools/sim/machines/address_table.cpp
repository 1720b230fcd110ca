#include "tools/sim/machines/address_table.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/scenarios/dice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::sim {

// The service network is not the cluster's own, so no partition affects it.
static std::string service_ip(machine_index machine) {
  return fmt::format("198.18.{}.{}", machine.value / 256, machine.value % 256);
}

static std::string service_mac(machine_index machine) {
  return fmt::format("02:00:00:00:{:02x}:{:02x}", machine.value / 256, machine.value % 256);
}

address_table::address_table(kernel& k, machine_index machine, const address_book& book)
  : kernel_(k)
  , machine_(machine)
  , book_(book)
  , random_(k.random_for("address calls", machine.value)) {
  // The fault takes effect only after its event.
  k.truth().subscribe([this](const truth_event& event) {
    if (event.kind < truth_kind::fault_began) return;
    kernel_.after({}, kernel_.world(), [this] {
      const auto before = std::exchange(without_carrier_, kernel_.faults().without_carrier(machine_));
      if (before != without_carrier_) tell_watchers();
    });
  });
}

// --- the calls ---

void address_table::start_timer(duration length, done on_done) {
  enqueue([this, length, reply = std::move(on_done)] {
    spare_ends_ = local_now() + length;
    reply({});
  });
}

void address_table::set_gates(agents::address::gates all, std::vector<config::virtual_ip>, bool swap_timers,
                              done on_done) {
  enqueue([this, wanted = std::move(all), swap_timers, reply = std::move(on_done)] {
    if (swap_timers && !spare_ends_) return reply(failure("the spare timer has not been started"));
    if (swap_timers) active_ends_ = std::exchange(spare_ends_, std::nullopt);
    gates_ = wanted;
    publish();
    reply({});
  });
}

void address_table::add(config::virtual_ip address, done on_done) {
  enqueue([this, added = std::move(address), reply = std::move(on_done)] {
    const auto& of = book_.at(added);
    if (kernel_.faults().agent(machine_, of.resource, "start").fails) {
      kernel_.effects().add(effect::agent_failed);
      return reply(failure("cannot add " + added.ip));
    }
    present_.try_emplace(added.ip, present_address{added, of});
    publish();
    tell_watchers();
    reply({});
  });
}

void address_table::remove(config::virtual_ip address, done on_done) {
  enqueue([this, removed = std::move(address.ip), reply = std::move(on_done)] {
    if (present_.erase(removed) != 0) tell_watchers();
    publish();
    reply({});
  });
}

void address_table::announce(config::virtual_ip address) {
  enqueue([this, ip = std::move(address.ip)] {
    const auto found = present_.find(ip);
    if (found != present_.end() && passes(ip)) kernel_.tell(truth_kind::announced, machine_, found->second.of.resource);
  });
}

void address_table::inspect(agents::address::question what,
                            std::function<void(result<agents::address::survey>)> on_found) {
  enqueue([this, asked = std::move(what), reply = std::move(on_found)] {
    agents::address::survey found;
    for (const auto& address : asked.addresses) {
      const auto there = present_.find(address.ip);
      const bool is_present = there != present_.end();
      found.addresses.push_back({is_present, link_of(interface_of(is_present ? there->second.address : address)),
                                 service_mac(machine_), service_ip(machine_)});
    }
    for (const auto& name : asked.interfaces) found.interfaces.push_back(link_of(name));
    if (asked.with_gates) found.installed = gates_;
    reply(std::move(found));
  });
}

void address_table::ask(std::vector<agents::address::neighbour_question> questions, duration wait,
                        std::function<void(result<agents::address::neighbour_answers>)> on_answers) {
  enqueue([this, asked = std::move(questions), wait, reply = std::move(on_answers)] {
    agents::address::neighbour_answers answers;
    for (const auto& question : asked) answers.push_back(answer_to(question));
    kernel_.after(wait, kernel_.life_of(machine_), [reply, answers] { reply(answers); });
  });
}

std::string address_table::answer_to(const agents::address::neighbour_question& question) const {
  const auto is_attached = [&](machine_index m) {
    const bool is_cut =
        question.interface == default_interface && kernel_.faults().is_cut_from_service_network(m, m == machine_);
    if (is_cut) kernel_.effects().add(effect::neighbour_silent);
    return !is_cut && !kernel_.faults().without_carrier(m).contains(question.interface);
  };
  if (!is_attached(machine_) || !kernel_.answers(machine_)) return {};
  for (machine_index m{0}; m.value < kernel_.machine_count(); ++m.value)
    if (service_ip(m) == question.ip) return is_attached(m) && kernel_.answers(m) ? service_mac(m) : std::string{};
  for (const auto* other : neighbours_) {
    const auto mac = service_mac(other->machine_);
    if (other->answers_for(question) && is_attached(other->machine_) && (question.mac.empty() || question.mac == mac))
      return mac;
  }
  if (!kernel_.faults().duplicates_addresses() || !question.mac.empty()) return {};
  kernel_.effects().add(effect::address_duplicated);
  return "02:00:00:ff:ff:ff";
}

// Linux answers for a paused daemon. A paused virtual machine is silent.
bool address_table::answers_for(const agents::address::neighbour_question& question) const {
  const auto found = present_.find(question.ip);
  return found != present_.end() && interface_of(found->second.address) == question.interface && passes(question.ip) &&
         kernel_.hardware(machine_).clock.running();
}

void address_table::connect(address_table& other) {
  neighbours_.push_back(&other);
  other.neighbours_.push_back(this);
}

void address_table::watch(std::function<bool()> on_change) {
  if (has_daemon_) watchers_.push_back(std::move(on_change));
}

// --- their queue ---

void address_table::enqueue(std::function<void()> call) {
  if (!has_daemon_) return;
  TROUPE_ASSERT(calls_.size() < max_address_calls, "a daemon calls its host without bound");
  calls_.push_back(std::move(call));
  if (calls_.size() == 1) schedule_next_call();
}

void address_table::schedule_next_call() {
  using namespace std::chrono_literals;
  kernel_.after(time_between(random_, 1ms, 2ms), kernel_.life_of(machine_), [this] {
    run_first_call();
    if (!calls_.empty()) schedule_next_call();
  });
}

// The call stays in the queue while it runs, so that a callback which makes another call schedules no second event.
void address_table::run_first_call() {
  if (calls_.empty()) return;
  calls_.front()();
  calls_.pop_front();
}

void address_table::finish_calls() {
  has_daemon_ = false;
  while (!calls_.empty()) run_first_call();
}

void address_table::daemon_ended() {
  has_daemon_ = false;
  calls_.clear();
  watchers_.clear();
}

void address_table::tell_watchers() {
  kernel_.after({}, kernel_.life_of(machine_),
                [this] { std::erase_if(watchers_, [](const auto& on_change) { return !on_change(); }); });
}

// --- the machine ---

void address_table::lose_power() {
  present_.clear();
  gates_.clear();
  active_ends_ = spare_ends_ = std::nullopt;
  publish(truth_cause::power_off);
}

void address_table::remove_all() {
  if (present_.empty()) return;
  kernel_.effects().add(effect::address_removed);
  present_.clear();
  publish(truth_cause::address_removed);
  tell_watchers();
}

void address_table::clock_changed() {
  publish();
}

bool address_table::has(const std::string& resource) const {
  return std::ranges::any_of(present_, [&](const auto& each) { return each.second.of.resource == resource; });
}

instant address_table::local_now() const {
  return kernel_.hardware(machine_).clock.local(kernel_.now());
}

bool address_table::passes(const std::string& ip) const {
  const auto gate = gates_.find(ip);
  if (gate == gates_.end()) return true;
  return gate->second == agents::address::gate::leased && active_ends_ && local_now() < *active_ends_;
}

agents::address::link_status address_table::link_of(const std::string& name) const {
  using agents::address::link_state;
  if (!kernel_.faults().without_carrier(machine_).contains(name)) return {name, link_state::up};
  kernel_.effects().add(effect::carrier_lost);
  return {name, link_state::no_carrier};
}

void address_table::publish(truth_cause of_removals) {
  std::map<std::string, std::string> serving; // with which parameters
  for (const auto& [ip, each] : present_)
    if (passes(ip)) serving[each.of.resource] = each.of.parameters;

  for (const auto& resource : std::set(served_)) {
    if (serving.contains(resource)) continue;
    served_.erase(resource);
    if (has(resource)) kernel_.effects().add(effect::gate_closed);
    kernel_.tell(truth_kind::service_stopped, machine_, resource,
                 has(resource) ? truth_cause::gate_closed : of_removals);
  }
  for (const auto& [resource, parameters] : serving)
    if (served_.insert(resource).second) kernel_.tell(truth_kind::service_started, machine_, resource, parameters);
  wake_at_end_of_timer();
}

// An earlier event that is already scheduled does as well: it schedules the next one.
void address_table::wake_at_end_of_timer() {
  const auto& clock = kernel_.hardware(machine_).clock;
  if (!active_ends_ || !clock.running() || local_now() >= *active_ends_) return;
  const auto when = clock.when(*active_ends_);
  if (wakes_at_ && *wakes_at_ <= when) return;
  wakes_at_ = when;
  kernel_.at(when, kernel_.world(), [this, when] {
    if (wakes_at_ != when) return;
    wakes_at_.reset();
    publish();
  });
}

} // namespace troupe::sim
