#include "tools/sim/judges/user/assurance_judge.hpp"

#include "messages/promotion.hpp"
#include "tools/sim/requests/catalog.hpp"

#include <fmt/format.h>

namespace troupe::sim {

// For the obstacles that end by themselves, such as a fence device with a fallback.
static constexpr duration assurance_patience = std::chrono::seconds{25};

bool is_harmless_request(const command::body& request) {
  auto moves_nothing = [](const command::attribute_item& item) {
    return item.name != health_attribute && !item.name.starts_with(promotion_attribute({}));
  };
  const auto* set = std::get_if<command::attributes>(&request);
  if (set != nullptr) return std::ranges::all_of(set->items, moves_nothing);
  return std::holds_alternative<command::tick>(request); // of the console
}

// Fence devices are checked when the daemon starts, and then once an hour.
bool assurance_judge::is_hidden(const world_health::fault_period& p) const {
  using namespace faults;
  auto test = [&]<class K>(const K& kind) {
    if constexpr (std::is_same_v<K, fence_fails>) return p.from != instant{} && !kind.replaceable;
    return any_type_of<K, fence_lies, fence_hangs, fence_late, agent_fails, agent_hangs, agent_stuck, agent_slow,
                       agent_missing, disk_full, disk_sync_fails>;
  };
  return std::visit(test, p.what);
}

void assurance_judge::see(const truth_event& event) {
  if (event.kind <= truth_kind::resumed) changed_at_ = event.at;
}

void assurance_judge::logged(const log_line& line) {
  const auto kind = line.signal.kind;
  if (kind == env::log_kind::quorum_lost) leaders_.erase(line.machine);
  if (kind == env::log_kind::became_leader || kind == env::log_kind::leader_known) leaders_.insert(line.machine);
}

void assurance_judge::each_second(instant at) {
  if (!given_) return;
  const bool by_status = given_->invariant == "I16";
  if (!by_status && !has_quorum() && no_quorum_.count(world_, assurance_patience, has_slow_node())) {
    report(at, "I17", given_->text + ", and the cluster has lost quorum");
    return end(at);
  }
  std::erase_if(services_, [&](const auto& s) { return fails_its_check(s.first, s.second.since()); });
  for (auto& [s, clock] : services_) {
    if (serving_count(world_, s) > 0 || (!by_status && !has_quorum()) || is_in_progress(world_, s.resource) ||
        !clock.count(world_, assurance_patience, has_slow_node()))
      continue;
    report(at, given_->invariant, fmt::format("{}, but {} is down {}", given_->text, s.name(), clock.text()));
    return end(at);
  }
}

void assurance_judge::fact(instant at, const command::command&, const cluster::state&) {
  if (configured_since() == at) exempt([&](const service& s) { return world_.log().resource(s.resource) == nullptr; });
}

// A health check that needs another resource fails during that one's failover, and may reach failure-threshold.
bool assurance_judge::fails_its_check(const service& s, instant since) const {
  return std::ranges::any_of(world_.log().all<cluster::failure_key>(), [&](const auto& f) {
    const auto& name = f.first.resource.text;
    return world_.relations(s.resource).tied.contains(name) && world_.log().resource(name)->params.contains("needs") &&
           world_.log().time_of(f.second.value.last) >= since;
  });
}

// The cluster may do better than a healthy quorum, for example over a relay.
bool assurance_judge::has_quorum() const {
  return world_.quorum().exists() ||
         2 * std::ranges::count_if(world_.log().voters(), [&](const voter& v) {
           return leaders_.contains(machine_of(v.node)) && world_.health().machine_ok(v.node, world_.now());
         }) > std::ssize(world_.log().voters());
}

void assurance_judge::begin(assurance a, const std::set<service>& also) {
  const auto now = world_.now();
  if (given_ || now < changed_at_ + node_reports_within || !world_.quorum().exists() ||
      std::ranges::any_of(
          world_.health().periods(), [&](const auto& p) { return p.from < now && p.until > now && is_hidden(p); }))
    return;
  count_case();
  no_quorum_ = outage_clock(now);
  for (const auto& s : services_of(world_.config()))
    if (a.covers_services && serving_count(world_, s) > 0 && (is_wanted(world_, s) || also.contains(s)))
      services_.try_emplace(s, now);
  given_ = std::move(a);
}

void assurance_judge::end(instant at) {
  changed_at_ = at;
  given_.reset();
  services_.clear();
}

void assurance_judge::exempt(const std::function<bool(const service&)>& is_exempt) {
  std::erase_if(services_, [&](const auto& s) { return is_exempt(s.first); });
}

} // namespace troupe::sim
