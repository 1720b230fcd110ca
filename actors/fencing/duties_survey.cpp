// The reading that precedes the `off` of an attempt. See duties.hpp.
#include "actors/fencing/duties.hpp"
#include "actors/fencing/last_resort.hpp"
#include "messages/console/console.hpp"

#include <algorithm>

namespace troupe::fencing {

// Above the attempts in the log, and below the jobs of power_readings.
static constexpr std::uint64_t first_early_job = std::uint64_t{1} << 59U;

static bool can_be_read(const config::fence_device& device, const node_name& target) {
  return has_power_plugs(device) && std::ranges::binary_search(device.targets, target);
}

duties::outputs duties::suspected(const node_name& target, bool may_declare) {
  outputs out;
  if (!is_here(target)) return out;
  auto proven = proven_levels(target);
  if (!may_declare) proven.clear();
  if (proven.empty() && (surveys_.contains(target) || routes_to(target) < 2)) return out;
  auto& open = surveys_.try_emplace(target, survey{.session = members_.at(target).session, .before_attempt = true})
                   .first->second;
  const auto is_duty = [&](const auto& each) { return each.second.target == target && !each.second.closed; };
  if (!open.before_attempt && (proven.empty() || std::ranges::any_of(duties_, is_duty))) return out;
  if (!std::exchange(open.before_attempt, true)) open.readings.forget_answers();
  open.proven = std::move(proven);
  const job reading{.attempt = log_index{first_early_job + ++early_surveys_}, .target = target};
  for (const auto& device : devices_) {
    if (!can_be_read(device, target) || distrust_of(device.name, target) != nullptr) continue;
    auto call = open.proven.contains(device.level) ? open.readings.read_again(device.name, reading)
                                                   : open.readings.read_ahead(device.name, reading);
    if (call) out.emplace_back(std::move(*call));
  }
  return out;
}

// This is no proof yet. The attempt that follows switches the plugs off, and reads them again.
void duties::declare_loss(const device_name& device, const node_name& target, outputs& out) {
  const auto open = surveys_.find(target);
  const auto own = std::ranges::find(devices_, device, &config::fence_device::name);
  if (open == surveys_.end() || !open->second.before_attempt || own == devices_.end() || !is_here(target)) return;
  const auto proven = open->second.proven.find(own->level);
  if (proven == open->second.proven.end()) return;
  std::string names;
  for (const auto& each : devices_) {
    if (each.level != own->level || !can_be_read(each, target)) continue;
    if (!open->second.readings.reads_off(each.name)) return;
    names += (names.empty() ? "" : ", ") + each.name.text;
  }
  auto c = command::from_node(self_, {}, reason::node_silent);
  c.what =
      command::node_lost{.node = target,
                         .session = open->second.session,
                         .evidence = console::cut("no answer, and its power is off at " + names, command::max_note),
                         .off_plugs = proven->second};
  out.emplace_back(say{std::move(c)});
}

duties::outputs duties::answers_again(const node_name& target) {
  outputs out;
  const auto open = surveys_.find(target);
  if (open == surveys_.end() || !open->second.before_attempt) return out;
  for (auto& call : open->second.readings.withdrawals()) out.emplace_back(std::move(call));
  surveys_.erase(open);
  return out;
}

std::size_t duties::routes_to(const node_name& target) const {
  std::set<std::uint32_t> levels;
  for (const auto& device : devices_)
    if (std::ranges::binary_search(device.targets, target)) levels.insert(device.level);
  const auto executors = std::ranges::count_if(executors_, [&](const auto& n) { return n != target && is_here(n); });
  return levels.size() * static_cast<std::size_t>(executors);
}

void duties::read_power(log_index id, duty& d, outputs& out) {
  auto& kept = surveys_.try_emplace(d.target, survey{members_.at(d.target).session}).first->second;
  auto& open = kept.readings;
  if (!std::exchange(kept.before_attempt, false) && d.of.failures == 0) open.forget_answers();
  d.at = phase::reading;
  bool waits = false;
  for (const auto& device : devices_) {
    if (!can_be_read(device, d.target)) continue;
    std::optional<order> call;
    if (auto own = d.parts.find(device.name); own != d.parts.end()) {
      waits = own->second.unread = true;
      const job reading{.attempt = id, .target = d.target, .for_off = true};
      call = open.await(device.name, before_next_route(reading, devices_, device.name));
    } else if (distrust_of(device.name, d.target) == nullptr) {
      call = open.read_ahead(device.name, {.attempt = id, .target = d.target});
    }
    if (call) out.emplace_back(std::move(*call));
  }
  waits ? take_readings(d.target, out) : power_off(id, d, out);
}

duties::outputs duties::fell_silent(const device_name& device, const job_silent& silent) {
  outputs out;
  if (precedes_last_resort(devices_, silent.what.target, device)) return out;
  if (auto open = surveys_.find(silent.what.target); open != surveys_.end())
    open->second.readings.fell_silent(device, silent);
  take_readings(silent.what.target, out);
  return out;
}

void duties::take_readings(const node_name& target, outputs& out) {
  auto open = surveys_.find(target);
  if (open == surveys_.end()) return;
  const auto results = open->second.readings.take_results();
  auto found = std::ranges::find_if(
      duties_, [&](const auto& each) { return each.second.target == target && each.second.at == phase::reading; });
  if (found == duties_.end()) return;
  auto& d = found->second;
  for (const auto& each : results) {
    auto own = d.parts.find(each.device);
    if (own == d.parts.end()) continue; // an earlier attempt was closed while it waited for this reading
    if (each.how.proves && !has_answered(each.how))
      return fail(found->first, d, each.device.text + ": " + each.how.note, out);
    own->second.unread = false;
    using agents::fence::power;
    if (has_answered(each.how) && !each.early) own->second.just_read = each.how.reached ? power::off : power::on;
  }
  if (std::ranges::any_of(d.parts, [](const auto& each) { return each.second.unread; })) return;
  open->second.readings.forget_answers();
  if (auto why = distrusted_plugs(d); !why.empty()) return fail(found->first, d, why, out);
  power_off(found->first, d, out);
}

// A survey ends when its target is fenced or has rejoined. Between two attempts its calls go on.
void duties::end_surveys(outputs& out) {
  std::erase_if(surveys_, [&](const auto& each) {
    const auto& target = each.first;
    const auto is_reading = [&](const auto& d) { return d.second.target == target && d.second.at == phase::reading; };
    if (std::ranges::any_of(duties_, is_reading)) return false;
    const auto m = members_.find(target);
    const auto last = attempts_.find(target);
    if (m != members_.end() && m->second.session == each.second.session) {
      if (each.second.before_attempt && !std::holds_alternative<cluster::down>(m->second.here)) return false;
      if (last != attempts_.end() && last->second.value.ended != cluster::attempt::end::proved) return false;
    }
    for (auto& call : each.second.readings.withdrawals()) out.emplace_back(std::move(call));
    return true;
  });
}

} // namespace troupe::fencing
