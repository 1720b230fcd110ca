// I5 as well: after a fence attempt its target gets no acts until late-margin is over [K7], because what the device was
// told may land late. Measured from the last word of the device, by the world's clock: the cluster closes the attempt
// later, so it can only be later still. What switches the machine on again may land whenever it likes; and the end of
// an instance that the system has started beside the cluster need not wait. Nobody can keep a call to its time
// on a machine that is paused. A fence test delays nothing for the resources that were placed on its node.
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration clocks_drift = std::chrono::milliseconds{250}; // and count whole ticks, in late-margin

class early_act_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind != truth_kind::paused) return;
    for (auto& [attempt, caller] : called_from_)
      if (caller == event.machine) paused_.insert(attempt);
  }

  void operation(const operation_event& op) override {
    if (!op.target.empty()) { // of a fence agent, whose scope begins with the attempt's number
      auto attempt = leading_number(op.scope);
      if (!attempt || op.action != "off") return; // a reading lands nowhere
      if (op.began()) return void(called_from_[*attempt] = op.machine);
      if (!paused_.contains(*attempt)) last_word_[*attempt] = op.at;
      return;
    }
    auto act = act_number(op);
    if (!act || !op.began() || exempt_.contains(*act)) return;
    auto shot = closed_.find(name_of(op.machine));
    if (shot == closed_.end() || *act < shot->second.attempt) return;
    auto& [attempt, said, margin] = shot->second;
    count_case();
    if (op.at >= said + margin - clocks_drift) return;
    report(op.at, "I5",
           fmt::format("n{} begins to {} {} {} after the last word of the device that was to switch it off, and "
                       "late-margin is {}",
                       op.machine.value + 1, op.action, op.slice, show(op.at - said), show(margin)));
  }

private:
  struct closed_attempt {
    log_index attempt;
    instant said;
    duration margin;
  };

  void fact(instant, const command::command& c, const cluster::state& after) override {
    if (auto* act = std::get_if<command::act>(&c.what)) {
      auto* m = cluster::member_of(after, act->at.node);
      cluster::holder_key key{act->at.resource, act->at.ordinal, act->at.node, m ? m->boot : log_index{}};
      if (cluster::is_stray(after, key) || cluster::is_retryable_stop(after, key)) exempt_.insert(after.index());
      if (const auto test = tested_.find(act->at.node); test != tested_.end() && test->second.contains(key.resource))
        exempt_.insert(after.index());
    }
    if (const auto* attempt = std::get_if<command::fence_attempt>(&c.what)) note_attempt(attempt->target, after);
    for (auto& [key, found] : after.all<cluster::attempt_key>()) {
      auto& a = found.value;
      auto said = last_word_.find(a.id);
      if (a.ended == cluster::attempt::end::open || said == last_word_.end()) continue;
      auto& known = closed_[key.target];
      if (known.attempt != a.id) known = {a.id, said->second, configuration()->late_margin};
    }
  }

  void note_attempt(const node_name& target, const cluster::state& s) {
    const auto* request = s.find(cluster::directive_key{command::directive_kind::fence, target.text});
    if (request == nullptr || !request->value.test_from) return void(tested_.erase(target));
    auto& placed = tested_[target];
    for (const auto& [key, found] : s.all<cluster::holder_key>())
      if (key.node == target) placed.insert(key.resource);
    for (const auto& [key, found] : s.all<cluster::assignment_key>())
      if (std::ranges::count(found.value.places, target, &command::placement::node) > 0) placed.insert(key.resource);
  }

  std::map<node_name, std::set<resource_name>> tested_; // the latest attempt on the node was a test
  std::map<log_index, instant> last_word_;              // of the devices, by attempt
  std::map<log_index, machine_index> called_from_;
  std::set<log_index> paused_;
  std::map<node_name, closed_attempt> closed_;
  std::set<log_index> exempt_; // stops of stray instances, and retries of failed stops
};

} // namespace

std::unique_ptr<observer> no_early_act() {
  return std::make_unique<early_act_observer>();
}

} // namespace troupe::sim
