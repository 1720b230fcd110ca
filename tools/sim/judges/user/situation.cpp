#include "tools/sim/judges/user/situation.hpp"

#include "conf/timers.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

using namespace std::chrono_literals;

static constexpr std::size_t max_ended_calls = 20'000;
// A recovery may need a call again, for example after a failover that had to be undone. More calls are no progress.
static constexpr std::size_t max_repeats = 3;
static constexpr duration longest_silence = 11s; // of a fence device that is not the only route

template <class Kind>
concept affects_links = requires(Kind kind) { kind.from; };

void situation::see(const truth_event& event) {
  now_ = event.at;
  if (event.kind <= truth_kind::resumed) return see_machine(event);
  if (event.kind == truth_kind::fault_began || event.kind == truth_kind::fault_ended) repeats_.clear();
  if (event.slice.empty()) return;
  auto& all = instances_[event.slice];
  const auto node = name_of(event.machine);
  if (event.kind == truth_kind::service_started) all[node] = {event.detail, event.at, event.at};
  if (event.kind == truth_kind::service_started && all.size() == 1) former_dependents_.erase(event.slice);
  if (event.cause == truth_cause::system_start) all[node].by_system = true;
  if (event.kind == truth_kind::service_stopped) all.erase(node);
  if (event.kind == truth_kind::promoted || event.kind == truth_kind::demoted)
    all[node].promoted = event.kind == truth_kind::promoted;
  if (event.kind == truth_kind::check_broken) all[node].broken = true;
  if (event.kind == truth_kind::reloaded) {
    all[node].parameters = event.detail;
    all[node].warms_since = event.at;
    all[node].by_system = false;
  }
  if (event.kind == truth_kind::check_broken || event.cause == truth_cause::crash ||
      event.cause == truth_cause::by_hand || event.cause == truth_cause::by_itself)
    failed_at_[event.slice] = event.at;
}

void situation::disturb_member(instant at) {
  member_disturbed_at_ = at;
  const bool may_restart = at <= daemon_stopped_at_ + detection_time(config());
  detected_by_ = std::max(detected_by_, at + (may_restart ? detection_time(config()) : 2 * config().tolerate));
}

void situation::see_machine(const truth_event& event) {
  const auto node = name_of(event.machine);
  health_.see(event);
  repeats_.clear();
  if (event.kind == truth_kind::daemon_down && event.cause != truth_cause::power_off) daemon_stopped_at_ = event.at;
  if (log_.is<cluster::joined>(node)) disturb_member(event.at);
  if (event.kind != truth_kind::power_off) return;
  quorum_.left(node);
  std::erase_if(open_calls_, [&](const auto& c) { return c.second.node == node; });
}

void situation::struck(instant at, const fault& f) {
  now_ = at;
  health_.struck(at, f);
  journals_.struck(at, f);
  if (std::visit([](const auto& kind) { return affects_links<decltype(kind)>; }, f.what)) disturb_member(at);
}

void situation::logged(const log_line& line) {
  health_.logged(line);
  journals_.logged(line);
}

// Each instance of a clone causes its own notifications, and a fence attempt reads the power several times.
instant situation::counts_until(const operation_event& op, call_kind kind) {
  const auto rounds = op.action == "notify" ? config().nodes.size() : kind == call_kind::fencing ? 3 : 1;
  const auto key = fmt::format("{} {} {} {} {}", op.machine.value, op.slice, op.action, op.notice, op.target);
  if (++repeats_[key] > (kind == call_kind::monitor ? SIZE_MAX : max_repeats * rounds)) return {};
  if (kind != call_kind::fencing || op.action != "status") return instant::max();
  const auto has_last_resort = [&](const config::fence_device& d) {
    return d.last_resort && std::ranges::count(d.targets, node_name{op.target}) > 0 &&
           !op.slice.ends_with(":" + d.name.text);
  };
  if (std::ranges::any_of(config().devices, has_last_resort)) return instant::max(); // it gets its whole timeout
  const auto is_other_level = [&](const config::fence_device& d) { return d.level != config().devices.front().level; };
  const auto can_fence = [&](const config::node& n) {
    return !n.witness && !n.light && log_.is<cluster::joined>(n.name);
  };
  const bool has_other_route =
      std::ranges::any_of(config().devices, is_other_level) || std::ranges::count_if(config().nodes, can_fence) > 1;
  return has_other_route ? op.at + longest_silence : instant::max();
}

void situation::operation(const operation_event& op) {
  using enum call_kind;
  now_ = op.at;
  if (op.action == tells) return;
  const auto node = name_of(op.machine);
  if (op.began()) {
    const auto kind = !op.target.empty()               ? fencing
                      : op.action == checks            ? check
                      : op.action != "monitor"         ? action
                      : op.scope.starts_with("probe-") ? probe
                                                       : monitor;
    const auto& subject = kind == fencing ? op.target : op.slice;
    open_calls_[{op.machine, op.slice, op.scope}] = {kind,
                                                     node,
                                                     subject,
                                                     op.at,
                                                     instant::max(),
                                                     counts_until(op, kind),
                                                     op.action == "start",
                                                     op.scope.starts_with("alone-")};
    return;
  }
  const bool passed = op.action == checks && op.status == 0;
  if (passed && find(op.slice, node) != nullptr) instances_[op.slice][node].checked = true;
  auto ended = open_calls_.extract({op.machine, op.slice, op.scope});
  if (!ended || passed || (ended.mapped().kind == monitor && op.at < ended.mapped().from + 1s)) return;
  // After a failed attempt, the target gets twice `tolerate` to rejoin.
  ended.mapped().to =
      op.at + (ended.mapped().kind == fencing && op.status != 0 && op.status != 2 ? 2 * config().tolerate : 0s);
  ended_calls_.push_front(std::move(ended.mapped()));
  if (ended_calls_.size() > max_ended_calls) ended_calls_.pop_back();
}

void situation::applied(instant at, machine_index who, const node::applied_command& what) {
  quorum_.applied(name_of(who), what.index);
  if (what.after == nullptr || what.index <= log_.index()) return;
  now_ = at;
  if (what.after->constitution().voters != log_.voters()) quorum_.voters_changed(what.index);
  journals_.applied(at, who, what);
  const auto version = log_.config_version();
  if (version != what.after->version_of(cluster::configuration_key{})) note_removals(what.after->config().value);
  log_.follow(at, *what.after);
  if (version != log_.config_version() || dependencies_.empty()) dependencies_ = dependencies_in(config());
  if (version != log_.config_version())
    longest_lease_ = std::max(longest_lease_, conf::timers_of(config()).lease_lasts);
  if (what.what == nullptr || what.refused != refusal::none) return;
  if (what.what->from.by.user) repeats_.clear();
  read(what.what->what);
}

bool situation::was_ordered(const std::string& first, const std::string& then) const {
  return former_dependents_.contains(first) && former_dependents_.at(first).contains(then);
}

void situation::note_removals(const config::cluster& next) {
  auto remaining = dependencies_in(next);
  for (const auto& [name, each] : dependencies_)
    for (const auto& need : each.needs)
      if (need.ordered && !std::ranges::contains(remaining[name].needs, need.resource, &dependencies::need::resource))
        former_dependents_[need.resource].insert(name);
  for (const auto& r : next.resources) removed_.erase(r.name);
  for (const auto& r : config().resources) {
    if (std::ranges::count(next.resources, r.name, &config::resource::name) > 0) continue;
    if (next.on_removal == config::removal_policy::release)
      for (auto& [node, each] : instances_[r.name.text]) each.released = true;
    removal record{r.agent.type, {}};
    auto own = r.params;
    for (const auto& other : config().resources) {
      if (other.name == r.name || other.agent.type != r.agent.type) continue;
      record.older.insert(other.name);
      std::erase_if(own, [&](const auto& parameter) { return std::ranges::count(other.params, parameter) > 0; });
    }
    if (own.empty()) removed_[r.name] = std::move(record);
  }
}

bool situation::may_be_renamed(const resource_name& removed, const config::resource& added) const {
  const auto found = removed_.find(removed);
  return found != removed_.end() && found->second.agent_type == added.agent.type &&
         !found->second.older.contains(added.name);
}

bool situation::had_fault(const node_name& node, instant since) const {
  return !health_.machine_ok(node, since) || std::ranges::any_of(log_.voters(), [&](const voter& v) {
    return log_.is<cluster::joined>(v.node) && !health_.link_ok(node, v.node, since);
  });
}

// A call may go on for its timeout, and land up to `late-margin` later.
void situation::note_fencing(const node_name& target) {
  auto& until = may_land_until_[target];
  until = std::max(until, log_.after(config().late_margin));
  for (const auto& d : config().devices) until = std::max(until, log_.after(d.timeout + config().late_margin));
}

void situation::note_maintenance() {
  for (auto& [resource, on_nodes] : instances_)
    for (auto& [node, real] : on_nodes)
      if (real.broken && log_.resource(resource) != nullptr && is_left_alone(*this, resource, node))
        real.maintained_until = now_;
}

void situation::read(const command::body& what) {
  if (std::holds_alternative<command::directive>(what)) note_maintenance();
  if (const auto* join = std::get_if<command::node_joined>(&what))
    quorum_.joined(join->node), mass_loss_.erase(join->node);
  if (const auto* left = std::get_if<command::node_left>(&what)) quorum_.left(left->node);
  if (const auto* late = std::get_if<command::late_power_off>(&what)) note_fencing(late->target);
  for (const auto& [key, attempt] : log_.all<cluster::attempt_key>())
    if (attempt.version == log_.index()) note_fencing(key.target);
  for (const auto& [key, owed] : log_.all<cluster::inventory_key>())
    if (owed.version == log_.index()) probe_wanted_at_[key.node] = now_;
  const auto* lost = std::get_if<command::node_lost>(&what);
  if (lost != nullptr) reset_at_[lost->node] = log_.after(longest_lease_);
  if (lost == nullptr || !log_.is<cluster::under_suspicion>(lost->node)) return;
  const auto& c = config();
  const auto since = now_ - 10 * c.tolerate - detection_time(c);
  const auto faulty = std::ranges::count_if(c.nodes, [&](const auto& n) { return had_fault(n.name, since); });
  if (c.mass_loss == config::mass_loss_policy::wait && faulty > std::max<std::ptrdiff_t>(2, std::ssize(c.nodes) / 4))
    mass_loss_.insert(lost->node);
}

void situation::each_second(instant at) {
  now_ = at;
  if (log_.empty()) return;
  quorum_.update(at, log_, health_, journals_.voters_left());
  note_maintenance();
}

const std::map<node_name, situation::instance>& situation::instances(const std::string& resource) const {
  static const std::map<node_name, instance> none;
  auto found = instances_.find(resource);
  return found == instances_.end() ? none : found->second;
}

const situation::instance* situation::find(const std::string& resource, const node_name& node) const {
  const auto& all = instances(resource);
  return all.contains(node) ? &all.at(node) : nullptr;
}

const replicated_database* situation::database(const std::string& resource) const {
  return databases_ != nullptr && databases_->contains(resource) ? &databases_->at(resource) : nullptr;
}

std::vector<const situation::call*> situation::calls(instant since) const {
  std::vector<const call*> found;
  for (const auto& [key, c] : open_calls_) found.push_back(&c);
  for (auto c = ended_calls_.begin(); c != ended_calls_.end() && c->to + 2 * config().tolerate > since; ++c)
    if (c->to > since) found.push_back(&*c);
  return found;
}

instant situation::failed_at(const std::string& resource) const {
  return failed_at_.contains(resource) ? failed_at_.at(resource) : instant{};
}

instant situation::fencing_may_land_until(const node_name& target) const {
  const auto* attempt = log_.find(cluster::attempt_key{target});
  if (attempt != nullptr && attempt->ended == cluster::attempt::end::open) return instant::max();
  return may_land_until_.contains(target) ? log_.time_of(may_land_until_.at(target)) : instant{};
}

// A new leader counts the grace again.
bool situation::is_in_boot_grace(const node_name& node) const {
  return log_.is<cluster::never_seen>(node) && probe_wanted_at_.contains(node) &&
         now_ < std::max(probe_wanted_at_.at(node), detected_by_) + config().boot_grace;
}

instant situation::reset_by_watchdog_at(const node_name& lost) const {
  return reset_at_.contains(lost) ? log_.time_of(reset_at_.at(lost)) : instant{};
}

} // namespace troupe::sim
