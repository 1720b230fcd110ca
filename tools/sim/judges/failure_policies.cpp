// I14: `on-fail` and `on-twice` have the consequences that docs/reference/cluster-toml.md lists, and `block` holds
// until a cleanup. Where the consequence is a directive, heeded.cpp and maintenance.cpp judge that it is obeyed.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace policy_judge {

using command::directive_kind;
using config::consequence;

constexpr duration report_travels = std::chrono::seconds{30}; // a monitor's result may predate a new configuration

bool is_told_to_stop(const cluster::state& s, const resource_name& r) {
  const auto* d = s.find(cluster::directive_key{directive_kind::target_role, r.text});
  return d != nullptr && d->value.role == config::role::stopped;
}

bool got_policy_directive(const cluster::state& s, const resource_name& r) {
  return std::ranges::any_of(s.all<cluster::directive_key>(), [&](const auto& d) {
    return d.first.subject == r.text && d.second.version == s.index() &&
           cluster::find_claim(s, d.first, {command::origin_kind::failure_policy}) != nullptr;
  });
}

bool follows(consequence policy, const cluster::state& s, const cluster::holder_key& key, std::int32_t exit_code) {
  const auto& h = s.find(key)->value;
  const auto* up = std::get_if<cluster::running>(&h.now);
  const bool stoppable = !std::holds_alternative<cluster::stop_failed>(h.now);
  const bool can_be_fenced =
      s.config().value.fencing == config::fencing_policy::devices || cluster::is_guest(s, key.node);
  switch (policy) {
  case consequence::usual: return stoppable && !got_policy_directive(s, key.resource);
  case consequence::ignore: return false; // the failure must not even be reported
  case consequence::block: return !stoppable && !cluster::needs_death(h);
  case consequence::stop: return is_told_to_stop(s, key.resource);
  case consequence::standby: return in_standby(s, key.node);
  case consequence::fence: return can_be_fenced ? cluster::needs_death(h) : stoppable;
  case consequence::demote: break;
  }
  return (up != nullptr && up->to_demote) == (exit_code != ocf_not_running && h.role == config::role::promoted);
}

bool follows(config::twice_policy policy, const cluster::state& s, const resource_name& r, std::size_t kept) {
  switch (policy) {
  case config::twice_policy::keep: return kept > 0 && !got_policy_directive(s, r);
  case config::twice_policy::restart: return kept == 0;
  case config::twice_policy::stop: return is_told_to_stop(s, r);
  case config::twice_policy::block: break;
  }
  return kept > 1 && is_hands_off(s, r.text);
}

class policy_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    end_blocks(what.what, after);
    if (const auto* cleanup = std::get_if<command::cleanup>(&what.what)) forget_earlier_retries(*cleanup, after);
    if (const auto* act = std::get_if<command::act>(&what.what)) judge_action(at, *act, after);
    const auto* r = std::get_if<command::report>(&what.what);
    if (r == nullptr) return;
    const auto* member = cluster::member_of(after, r->node);
    if (member == nullptr) return;
    auto judge_item = [&](const auto& item) {
      const cluster::holder_key key{item.resource, item.ordinal, r->node, member->boot};
      const auto* h = after.find(key);
      const auto* defined = h != nullptr ? cluster::definition_of(after, key.resource, h->value.definition) : nullptr;
      if (defined != nullptr) judge({at, after, key, *defined}, item);
    };
    for (const auto& item : r->items) std::visit(judge_item, item);
    seen_running_.clear();
    for (const auto& [key, h] : after.all<cluster::holder_key>())
      seen_running_[key] = std::holds_alternative<cluster::running>(h.value.now);
  }

  struct reported_instance {
    instant at;
    const cluster::state& after;
    cluster::holder_key key;
    const config::resource& defined;
  };
  void judge(const reported_instance&, const auto&) {}

  void judge(const reported_instance& it, const command::act_done& done) {
    auto action = actions_.extract(done.act);
    if (!action || done.end != command::act_end::failed) return;
    const auto policy = config::on_fail(it.defined, action.mapped());
    if (action.mapped() != config::action::stop || policy == consequence::block)
      judge_failure(it, policy, done.exit_code);
  }

  void judge(const reported_instance& it, const command::monitored& result) {
    const auto* failures = it.after.find(cluster::failure_key{it.key.resource, it.key.node});
    if (result.healthy || failures == nullptr || failures->version != newest() ||
        failures->value.operation != cluster::failed_operation::monitor)
      return; // an action has overtaken it
    const auto& monitors = it.defined.monitors;
    if (std::ranges::count(monitors, result.on_fail, &config::monitor::on_fail) != 0)
      judge_failure(it, result.on_fail, result.exit_code);
    else if (!monitors.empty() && configured_since() + report_travels < it.at)
      judge_failure(it, monitors.front().on_fail, result.exit_code);
  }

  void judge(const reported_instance& it, const command::probed& probe) {
    const auto& name = it.key.resource;
    const auto* r = configured_resource(*configuration(), name.text);
    if (r == nullptr || probe.found != command::finding::started || seen_running_.contains(it.key) ||
        !it.after.find(it.key)->value.found || is_clone(*configuration(), name.text))
      return;
    const auto policy = r->on_twice.value_or(config::twice_policy::keep);
    std::size_t copies = 0, kept = 0;
    cluster::for_each_holder_of(it.after, name, [&](const cluster::holder_key& key, const cluster::holder& h) {
      const auto* m = cluster::member_of(it.after, key.node);
      const bool ran = key == it.key || (seen_running_.contains(key) && seen_running_.at(key));
      if (!ran || std::holds_alternative<cluster::unknown>(h.now) || m == nullptr || m->boot != key.boot ||
          !cluster::is_present(*m))
        return;
      if (is_hands_off(it.after, name.text, key.node) && !got_policy_directive(it.after, name)) return;
      ++copies;
      if (std::holds_alternative<cluster::running>(h.now)) ++kept;
    });
    if (copies < 2) return;
    count_case();
    if (!follows(policy, it.after, name, kept))
      report(it.at, "I14",
             fmt::format("{} was found twice, and on-twice = {} is not applied", name.text, config::name_of(policy)));
  }

  void judge_failure(const reported_instance& it, consequence policy, std::int32_t exit_code) {
    const auto& key = it.key;
    if (is_hands_off(it.after, key.resource.text, key.node)) return;
    if (policy != consequence::usual) count_case();
    if (policy == consequence::block) blocked_.try_emplace(key, it.at);
    if (!follows(policy, it.after, key, exit_code))
      report(it.at, "I14",
             fmt::format("{} failed on {}, and on-fail = {} is not applied", key.resource.text, key.node.text,
                         config::name_of(policy)));
  }

  // A block belongs to one instance, and so it also ends with the boot of its node.
  void end_blocks(const command::body& what, const cluster::state& after) {
    const auto* cleanup = std::get_if<command::cleanup>(&what);
    std::erase_if(blocked_, [&](const auto& block) {
      const auto& key = block.first;
      const auto* m = cluster::member_of(after, key.node);
      if (m == nullptr || m->boot != key.boot || std::holds_alternative<cluster::down>(m->here) ||
          cluster::standing_of(after, key.resource) == nullptr)
        return true;
      if (cluster::has_expired_lease(after, key.node) && cluster::is_address(after, key.resource) && !after.find(key))
        return true; // the expiry has ended the instance
      return cleanup != nullptr && (cleanup->resource.empty() || cleanup->resource == key.resource) &&
             (cleanup->node.empty() || cleanup->node == key.node);
    });
  }

  // A retry of a failed stop that began before a cleanup does not count as the stop after it
  // (docs/internals/safety-fencing.md).
  void forget_earlier_retries(const command::cleanup& cleanup, const cluster::state& after) {
    for (const auto& [key, h] : after.all<cluster::holder_key>())
      if (h.value.open && std::holds_alternative<cluster::stop_failed>(h.value.now) &&
          (cleanup.resource.empty() || cleanup.resource == key.resource) &&
          (cleanup.node.empty() || cleanup.node == key.node))
        actions_.erase(h.value.open->id);
  }

  void judge_action(instant at, const command::act& act, const cluster::state& s) {
    if (!act.migrate_to) actions_[newest()] = act.action;
    if (act.debug != command::debug_mode{}) return;
    const auto* h = s.find(
        cluster::holder_key{act.at.resource, act.at.ordinal, act.at.node, cluster::member_of(s, act.at.node)->boot});
    const bool stops_found_copy = h != nullptr && h->value.found && act.action == config::action::stop;
    std::erase_if(blocked_, [&](const auto& block) {
      const auto& [key, since] = block;
      if (key.resource != act.at.resource || (key.node != act.at.node && is_clone(*configuration(), key.resource.text)))
        return false;
      if (stops_found_copy && key.node != act.at.node) return false; // see docs/internals/safety.md, "Stray instances"
      report(at, "I14",
             fmt::format("{} on {} is told to {}, although on-fail has blocked it since {}", key.resource.text,
                         act.at.node.text, config::name_of(act.action), show_time(since)));
      return true;
    });
  }

  std::map<log_index, config::action> actions_;
  std::map<cluster::holder_key, instant> blocked_;
  std::map<cluster::holder_key, bool> seen_running_; // all holders, as of the previous report
};

} // namespace policy_judge

std::unique_ptr<observer> failure_policies() {
  return std::make_unique<policy_judge::policy_observer>();
}

} // namespace troupe::sim
