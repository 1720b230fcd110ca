// Operations: how long each may take, what follows when it fails, and the monitors.
#include "conf/cluster/defaults.hpp"
#include "conf/toml/units.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/draft.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace troupe::pacemaker::import_cib {

using namespace std::chrono_literals;

namespace operations_detail {

std::int64_t interval_of(const cib::operation& op) {
  auto said = std::ranges::find(op.attributes, cib::text{"interval"}, &cib::name_value::first);
  return said == op.attributes.end() ? 0 : cib::to_interval_ms(said->second).value_or(0);
}

// What counts for one operation of a resource: its own word, else the defaults for that agent and that operation.
class settings_of {
public:
  settings_of(const cib::contents& all, const cib::resource& r, const cib::operation& op, stamp now) {
    cib::rule_context c{now, {}, r.standard, r.provider, r.agent, op.name, interval_of(op)};
    for (auto& [name, value] : op.attributes)
      if (!value.empty()) values_.emplace(name, value);
    values_.merge(cib::evaluate(op.meta, c));
    for (auto& [name, value] : cib::evaluate(all.operation_defaults, c))
      if (name == "timeout" || name == "on-fail") values_.emplace(name, value); // the others are told by resources()
  }

  cib::text operator[](cib::text name) const { return cib::value_in(values_, name); }
  [[nodiscard]] std::optional<duration> timeout() const {
    return within(cib::to_interval_ms((*this)["timeout"]).value_or(0), 100ms, 24h);
  }

private:
  std::map<cib::text, cib::text> values_;
};

// As it is configured, or with nothing but its name. Of monitors only the probe is meant.
cib::operation single(const cib::resource& r, cib::text name) {
  auto found = std::ranges::find_if(
      r.operations, [&](auto& op) { return op.name == name && (name != "monitor" || interval_of(op) == 0); });
  return found != r.operations.end() ? *found : cib::operation{{}, name, {}, {}, {}};
}

} // namespace operations_detail

using operations_detail::interval_of;
using operations_detail::settings_of;
using operations_detail::single;

// What follows when that operation fails. Of a stop only what leaves no doubt whether it runs.
config::consequence drafter::on_fail(const cib::resource& from, cib::text operation, cib::text said) {
  using config::consequence;
  bool stops = operation == "stop";
  if (said.empty() || said == (stops ? "fence" : "restart")) return consequence::usual;
  if (said == "block") return consequence::block;
  for (auto each : {consequence::stop, consequence::standby, consequence::fence})
    if (!stops && said == name_of(each)) return each;
  if ((operation == "promote" || operation == "monitor") && said == "demote") return consequence::demote;
  if (operation == "monitor" && said == "ignore") return consequence::ignore;
  differs("on-fail", fmt::format("{}: on-fail={} of its {}: not supported", from.id, said, operation));
  return consequence::usual;
}

void drafter::operations(const cib::resource& from, config::resource& to) {
  bool is_promotable_clone = false;
  if (auto id = ids_.find(from.id); id != ids_.end())
    for (auto r = id->second; r.valid(); r = in_.resources[r].parent)
      is_promotable_clone = is_promotable_clone || in_.resources[r].promotable;
  for (auto [action, timeout] : {std::pair{config::action::start, &to.start_timeout},
                                 {config::action::stop, &to.stop_timeout},
                                 {config::action::promote, &to.promote_timeout},
                                 {config::action::demote, &to.demote_timeout}}) {
    settings_of said{from_, from, single(from, name_of(action)), in_.now};
    *timeout = said.timeout().value_or(conf::default_timeout(to.agent, action));
    const bool is_used = action == config::action::start || action == config::action::stop || is_promotable_clone;
    if (is_used && !said.timeout()) out_.has_default_timeouts = true;
    if (auto then = on_fail(from, name_of(action), said["on-fail"]); then != config::consequence::usual)
      to.on_fail.emplace(action, then);
  }
  for (auto& op : from.operations) {
    settings_of said{from_, from, op, in_.now};
    for (const auto* name : {"start-delay", "interval-origin"})
      if (auto v = said[name]; !v.empty() && v != "0" && v != "0s")
        remark(name, fmt::format("{}: {}={} of its {}: not supported", from.id, name, v, op.name));
    if (op.name == "monitor" && interval_of(op) > 0) monitor(from, op, to);
  }
  std::ranges::stable_sort(to.monitors, {}, &config::monitor::interval);
}

void drafter::monitor(const cib::resource& from, const cib::operation& op, config::resource& to) {
  settings_of said{from_, from, op, in_.now};
  if (!cib::to_bool(said["enabled"]).value_or(true) || to.monitors.size() == config::max_monitors)
    return remark("disabled operation", fmt::format("{}: a disabled monitor is left out", from.id));
  config::monitor m{*within(interval_of(op), 100ms, 24h), said.timeout().value_or(20s), {}, 0};
  auto role = simulate::role_named(said["role"]);
  if (role == sched::role::promoted) m.only_in = config::role::promoted;
  if (role == sched::role::unpromoted || role == sched::role::started) m.only_in = config::role::started;
  if (role == sched::role::stopped)
    return remark("monitor of stopped resources",
                  fmt::format("{}: monitors for the Stopped role are not supported", from.id));
  auto depth = cib::evaluate_one(op.params, "OCF_CHECK_LEVEL", at(in_.now)).value_or(said["OCF_CHECK_LEVEL"]);
  std::uint32_t level = 0;
  if (std::from_chars(depth.data(), depth.data() + depth.size(), level).ec == std::errc{} && level <= config::max_depth)
    m.depth = level;
  else if (!depth.empty())
    differs("operation parameter", fmt::format("OCF_CHECK_LEVEL={} of {}, monitor: not supported", depth, from.id));
  m.on_fail = on_fail(from, op.name, said["on-fail"]);
  if (m.on_fail == config::consequence::demote && m.only_in != config::role::promoted)
    m.on_fail = config::consequence::usual; // as by the peer
  to.monitors.push_back(m);
}

// Whole minutes are said here, once for both halves.
void drafter::migration(const cib::resource& from, config::resource& to) {
  auto& r = known(from.id);
  if (!r.allow_migrate) return;
  if (is_in_clone(in_, r) || to.agent.standard != "ocf")
    return differs("live migration", fmt::format("{}: allow-migrate is not supported for this resource; it moves by "
                                                 "stop and start",
                                                 from.id));
  duration longest{};
  for (const auto* half : {"migrate_to", "migrate_from"}) {
    settings_of said{from_, from, single(from, half), in_.now};
    longest = std::max(longest, said.timeout().value_or(duration{}));
    if (auto then = said["on-fail"]; !then.empty() && then != "restart")
      differs("on-fail",
              fmt::format("{}: on-fail={} of its {}: not supported; the resource is restarted", from.id, then, half));
  }
  to.migrate = std::clamp<duration>(longest, 1min, config::longest_migration);
  if (longest > to.migrate)
    differs("live migration", fmt::format("{}: the migration timeout is {} instead of {}", from.id,
                                          conf::text_of(to.migrate), conf::text_of(longest)));
}

// Probes, notifications and reloads have no timeout of their own here. A shorter one fails calls that passed before. A
// longer one lets a call that hangs delay a failover.
void drafter::borrowed_timeouts(const cib::resource& from, const config::resource& to) {
  constexpr duration pacemaker_default = 20s;
  const auto is_configured = [&](cib::text name) { return !single(from, name).attributes.empty(); };
  const auto timeout = [&](cib::text name) { return settings_of{from_, from, single(from, name), in_.now}.timeout(); };
  duration of_monitors = to.monitors.empty() ? pacemaker_default : duration{};
  for (auto& m : to.monitors) of_monitors = std::max(of_monitors, m.timeout);
  // Without any monitor, Pacemaker takes the timeout of a probe from op_defaults.
  const auto of_probe = is_configured("monitor") || to.monitors.empty() ? timeout("monitor") : std::nullopt;
  if (of_probe && *of_probe != of_monitors) {
    const auto text = fmt::format("{}: probes use the longest monitor timeout: {} instead of {}", from.id,
                                  conf::text_of(of_monitors), conf::text_of(*of_probe));
    *of_probe > of_monitors ? differs("probe timeout", text) : remark("probe timeout", text);
  }
  const auto compare_with_start = [&](const char* feature, const char* calls, std::optional<duration> own) {
    if (own && *own != timeout_of(to, config::action::start))
      remark(feature, fmt::format("{}: {} use the start timeout: {} instead of {}", from.id, calls,
                                  conf::text_of(timeout_of(to, config::action::start)), conf::text_of(*own)));
  };
  bool is_notified = false;
  if (auto id = ids_.find(from.id); id != ids_.end() && to.agent.standard == "ocf")
    for (auto r = id->second; r.valid(); r = in_.resources[r].parent)
      is_notified = is_notified || in_.resources[r].notify;
  // If neither has a timeout, the note about default timeouts covers it.
  if (is_notified && (timeout("notify") || timeout("start")))
    compare_with_start("notify timeout", "notifications", timeout("notify").value_or(pacemaker_default));
  else if (is_configured("notify") && timeout("notify") > timeout_of(to, config::action::start))
    compare_with_start("notify timeout", "notifications", timeout("notify"));
  if (is_configured("reload-agent")) compare_with_start("reload timeout", "reloads", timeout("reload-agent"));
}

} // namespace troupe::pacemaker::import_cib
