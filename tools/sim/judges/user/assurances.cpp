// I16 and I17: the cluster keeps its assurances, whatever faults it already had.
//
//   `status` promises to survive a loss    after that loss, every service runs again
//   a restart or node removal is accepted  every service runs again, and quorum stays
//   `leave` is accepted without --force    quorum stays
//
// A later fault or an unrelated request ends the assurance. So does a fault that no periodic check could have found.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace assurances_judge {

using namespace std::chrono_literals;

constexpr duration patience = 25s; // for the obstacles that end by themselves, such as a fence device with a fallback

// Only an attempt would show it. Fence devices are checked when the daemon starts, and then once an hour.
bool is_hidden(const world_health::fault_period& p) {
  using namespace faults;
  auto test = [&]<class K>(const K& kind) {
    if constexpr (std::is_same_v<K, fence_fails>) return p.from != instant{} && !kind.replaceable;
    return any_type_of<K, fence_lies, fence_hangs, fence_late, agent_fails, agent_hangs, agent_stuck, agent_slow,
                       agent_missing, disk_full, disk_sync_fails>;
  };
  return std::visit(test, p.what);
}

class assurance_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void struck(instant at, const fault& f) override {
    const auto* loss = std::get_if<faults::power_loss>(&f.what);
    if (promised_at_ == at && !promised_sites_.empty()) {
      if (std::holds_alternative<faults::fence_fails>(f.what)) return; // the devices at the site
      const auto* node = loss != nullptr ? config::find_node(world_.config(), loss->node) : nullptr;
      if (node != nullptr && promised_sites_.contains(node->site))
        return begin({"I16", "status promised to survive the loss of site " + node->site, node->name, true});
    }
    const bool promised = loss != nullptr && promised_at_ == at && promised_losses_ > 0;
    if (promised) {
      --promised_losses_;
      begin({"I16", "status promised to survive the loss of " + loss->node.text, loss->node, true});
    } else {
      end(at);
    }
  }

  void see(const truth_event& event) override {
    if (event.kind <= truth_kind::resumed) changed_at_ = event.at;
  }

  void answered(instant at, const exchange& done) override {
    const auto& call = done.call;
    if (const auto* status = std::get_if<console::node_status>(&done.answer)) {
      promised_at_ = at;
      promised_sites_.clear();
      if (status->cluster && status->cluster->survives)
        for (const auto& each : status->cluster->survives->sites)
          if (!each.obstacle) promised_sites_.insert(each.site);
      promised_losses_ = status->cluster && status->cluster->survives ? status->cluster->survives->tolerated_losses : 0;
    }
    if (!done.was_applied() && !std::holds_alternative<console::noted>(done.answer)) return;
    const auto* order = std::get_if<console::order>(&call.what);
    const auto* d = order != nullptr ? std::get_if<command::directive>(&order->what) : nullptr;
    if (!call.removes.empty())
      begin({"I17", "the removal of " + call.removes.text + " was accepted", call.removes, true});
    else if (call.what == console::request{console::leave{true}})
      begin({"I17", "leave was accepted on " + name_of(call.where).text, name_of(call.where), false});
    else if (d != nullptr && d->kind == command::directive_kind::restart && !d->lifted)
      begin({"I17", "the restart of " + d->subject + " was accepted", {}, true});
    else
      end(at);
  }

  void logged(const log_line& line) override {
    const auto kind = line.signal.kind;
    if (kind == env::log_kind::quorum_lost) leaders_.erase(line.machine);
    if (kind == env::log_kind::became_leader || kind == env::log_kind::leader_known) leaders_.insert(line.machine);
  }

  void each_second(instant at) override {
    if (!given_) return;
    const bool by_status = given_->invariant == "I16";
    if (!by_status && !has_quorum() && no_quorum_.count(world_, patience)) {
      report(at, "I17", given_->text + ", and the cluster has lost quorum",
             {symptom::request_costs_quorum, {}, given_->node, no_quorum_.since()});
      return end(at);
    }
    std::erase_if(services_, [&](const auto& s) { return fails_its_check(s.first, s.second.since()); });
    for (auto& [s, clock] : services_) {
      if (serving_count(world_, s) > 0 || (!by_status && !has_quorum()) || is_in_progress(world_, s.resource) ||
          !clock.count(world_, patience))
        continue;
      report(at, given_->invariant, fmt::format("{}, but {} is down {}", given_->text, s.name(), clock.text()),
             {by_status ? symptom::broken_promise : symptom::request_costs_service, s.resource, given_->node,
              clock.since()});
      return end(at);
    }
  }

private:
  struct assurance {
    std::string_view invariant;
    std::string text;
    node_name node;
    bool covers_services;
  };

  void fact(instant at, const command::command&, const cluster::state&) override {
    if (configured_since() == at)
      std::erase_if(services_, [&](const auto& s) { return world_.log().resource(s.first.resource) == nullptr; });
  }

  // A health check that needs another resource fails during that one's failover, and may reach failure-threshold.
  [[nodiscard]] bool fails_its_check(const service& s, instant since) const {
    return std::ranges::any_of(world_.log().all<cluster::failure_key>(), [&](const auto& f) {
      const auto& name = f.first.resource.text;
      return world_.relations(s.resource).tied.contains(name) &&
             world_.log().resource(name)->params.contains("needs") &&
             world_.log().time_of(f.second.value.last) >= since;
    });
  }

  // The cluster may do better than a healthy quorum, for example over a relay.
  [[nodiscard]] bool has_quorum() const {
    return world_.quorum().exists() ||
           2 * std::ranges::count_if(world_.log().voters(), [&](const voter& v) {
             return leaders_.contains(machine_of(v.node)) && world_.health().machine_ok(v.node, world_.now());
           }) > std::ssize(world_.log().voters());
  }

  void begin(assurance a) {
    const auto now = world_.now();
    if (given_ || now < changed_at_ + node_reports_within || !world_.quorum().exists() ||
        std::ranges::any_of(world_.health().periods(),
                            [&](const auto& p) { return p.from < now && p.until > now && is_hidden(p); }))
      return;
    count_case();
    no_quorum_ = outage_clock(now);
    for (const auto& s : services_of(world_.config()))
      if (a.covers_services && serving_count(world_, s) > 0 && is_wanted(world_, s)) services_.try_emplace(s, now);
    given_ = std::move(a);
  }

  void end(instant at) {
    changed_at_ = at;
    given_.reset();
    services_.clear();
  }

  instant changed_at_{}, promised_at_{};
  std::uint32_t promised_losses_ = 0;
  std::set<std::string> promised_sites_;
  std::optional<assurance> given_;
  std::map<service, outage_clock> services_;
  outage_clock no_quorum_{{}};
  std::set<machine_index> leaders_; // the nodes that know a leader
};

} // namespace assurances_judge

std::unique_ptr<observer> assurances_hold(const situation& w) {
  return std::make_unique<assurances_judge::assurance_observer>(w);
}

} // namespace troupe::sim
