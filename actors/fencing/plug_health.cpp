#include "actors/fencing/plug_health.hpp"

#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

using agents::fence::power;

static std::string read_error_in(const std::vector<plug_reading>& plugs) {
  for (const auto& p : plugs)
    if (p.power.is == power::unknown)
      return fmt::format("cannot read the power state of {} (plug {}): {}", p.target.text, p.plug, p.power.why);
  return {};
}

void plug_health::set_targets(const std::vector<node_name>& targets) {
  auto before = std::exchange(targets_, {});
  for (const auto& name : targets) targets_[name] = {.reads_off = before[name].reads_off, .fault = before[name].fault};
}

void plug_health::set_online(const node_name& target, bool online) {
  if (online)
    online_.insert(target);
  else
    online_.erase(target);
  auto found = targets_.find(target);
  if (found == targets_.end()) return;
  found->second.suspect = false;
  found->second.off_plug.reset();
  if (found->second.reads_off) found->second = {}; // the node may really have been off
}

void plug_health::fencing_failed(const node_name& target, std::string cause, instant keep_until, bool was_readable) {
  auto found = targets_.find(target);
  if (found == targets_.end()) return;
  bool is_new = std::exchange(found->second.fault, std::move(cause)).empty();
  found->second.keep_fault_until = keep_until;
  found->second.cannot_switch = was_readable || (found->second.cannot_switch && !is_new);
  found->second.reads_off = false;
  if (is_new)
    for (auto& [name, t] : targets_) t.verified = false;
}

void plug_health::fencing_succeeded(const node_name& target) {
  set_online(target, false); // without quorum, the state does not show that
  auto found = targets_.find(target);
  if (found != targets_.end() && !found->second.fault.empty()) found->second = {};
}

void plug_health::doubt(const node_name& target) {
  if (auto found = targets_.find(target); found != targets_.end()) found->second.verified = false;
}

bool plug_health::was_read_as_off(const node_name& target) const {
  auto found = targets_.find(target);
  return found != targets_.end() && found->second.off_plug.has_value();
}

void plug_health::blame_plug(const node_name& target) {
  auto found = targets_.find(target);
  if (found == targets_.end()) return;
  auto& t = found->second;
  if (!t.off_plug) return;
  t.reads_off = true;
  t.fault = fmt::format("plug {} is off although {} is online. If the plug is wrong, fencing reports success while the "
                        "node keeps running (risk of split brain)",
                        *t.off_plug, target.text);
}

void plug_health::record(instant now, const std::vector<plug_reading>& plugs, bool is_test) {
  TROUPE_ASSERT(!plugs.empty(), "every target has a plug");
  auto found = targets_.find(plugs.front().target);
  if (found == targets_.end()) return;
  auto& t = found->second;
  auto fault = read_error_in(plugs);
  bool online = is_online(found->first);
  bool off = online && std::ranges::all_of(plugs, [](const auto& p) { return p.power.is == power::off; });
  bool confirmed = std::exchange(t.suspect, !fault.empty()) || is_test;
  t.read_at = now;
  t.off_plug = off ? std::optional(plugs.front().plug) : std::nullopt;
  t.verified = fault.empty() && online && !off;
  if (off && t.reads_off) return;
  if (is_test && fault.empty() && !t.cannot_switch) t.keep_fault_until = {};
  if (fault.empty() ? now < t.keep_fault_until : !confirmed) return;
  t.reads_off = false;
  t.fault = std::move(fault);
}

std::vector<node_name> plug_health::due(instant now) const {
  std::vector<node_name> out;
  for (const auto& [name, t] : targets_) {
    bool stale = is_online(name) && (!t.verified || now >= t.read_at + reading_valid_for);
    if (t.fault.empty() ? stale : now >= t.keep_fault_until) out.push_back(name);
  }
  std::ranges::stable_sort(out, {}, [&](const node_name& name) { return targets_.at(name).read_at; });
  out.resize(std::min(out.size(), max_targets_per_check));
  return out;
}

plug_faults plug_health::faults() const {
  plug_faults out;
  for (const auto& [name, t] : targets_)
    if (!t.fault.empty()) out.emplace(name, t.fault);
  return out;
}

bool plug_health::all_fail() const {
  return !targets_.empty() && faults().size() == targets_.size();
}

bool plug_health::is_settled() const {
  return std::ranges::all_of(targets_, [&](const auto& each) {
    return each.second.fault.empty() && (each.second.verified || !is_online(each.first));
  });
}

} // namespace troupe::fencing
