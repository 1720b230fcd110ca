#include "tools/sim/crowd/meter.hpp"

#include "tools/sim/crowd/crowd.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::crowd {

static double in_seconds(duration d) {
  return std::chrono::duration<double>(d).count();
}

void meter::fact(instant at, const command::command& what, const cluster::state&) {
  if (!formed_) formed_ = at;
  if (const auto* join = std::get_if<command::node_joined>(&what.what)) joined_.insert(join->node);
  if (!found_.joined && joined_.size() == configuration()->nodes.size()) found_.joined = at - *formed_;
}

void meter::see(const sim::truth_event& event) {
  if (event.kind == sim::truth_kind::service_started && event.at < rests_until) found_.serving = event.at - *formed_;
  bool lost = event.kind == sim::truth_kind::service_stopped && event.cause == sim::truth_cause::power_off;
  if (lost && !sim::is_clone(*configuration(), event.slice)) loss_ = loss{event.at, event.slice};
}

void meter::operation(const sim::operation_event& op) {
  if (!loss_) return;
  if (op.action == "off") loss_->fenced = op.target;
  bool fences = !op.target.empty() && op.target == loss_->fenced; // the periodic checks of other plugs delay nothing
  if (fences && op.began()) loss_->call_began = op.at;
  if (fences && !op.began() && loss_->call_began != instant{}) loss_->fencing += op.at - loss_->call_began;
  if (op.slice != loss_->service || op.action != "start") return;
  found_.failovers.push_back(op.at - loss_->at - loss_->fencing);
  loss_.reset();
}

void meter::actors(instant at, sim::machine_index who, const std::vector<watching::actor_row>& rows) {
  if (at < rests_from || at > rests_until) return;
  count now{at};
  for (const auto& row : rows) now.handled += row.handled;
  at_rest_.try_emplace(who, now, now).first->second.second = now;
}

figures meter::read() const {
  auto out = found_;
  for (const auto& [who, counts] : at_rest_) {
    const auto& [first, last] = counts;
    if (last.at == first.at) continue;
    auto rate = static_cast<double>(last.handled - first.handled) / in_seconds(last.at - first.at);
    if (who.value < full_nodes)
      out.of_busiest_full = std::max(out.of_busiest_full, rate);
    else
      out.of_light += rate / static_cast<double>(at_rest_.size() - full_nodes);
  }
  return out;
}

std::string to_text(const figures& f) {
  auto after = [](std::optional<duration> d) { return d ? fmt::format("after {:.1f} s", in_seconds(*d)) : "never"; };
  auto text = fmt::format("all have joined: {}\nall services run: {}\n", after(f.joined), after(f.serving));
  text += fmt::format("messages in a second at rest: {:.1f} on a light node, {:.0f} on the busiest other one\n",
                      f.of_light, f.of_busiest_full);
  for (auto each : f.failovers)
    text += fmt::format("a node is lost, until its service is started elsewhere: {:.2f} s\n", in_seconds(each));
  return text;
}

} // namespace troupe::crowd
