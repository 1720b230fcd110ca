// I16: when `status` says ok, every wanted service runs with its current parameters and passes its health check. It may
// lag by the time that a monitor or the failure detector needs.
#include "messages/config/virtual_ip.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace status_judge {

using namespace std::chrono_literals;

class status_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const service s{event.slice, event.kind == truth_kind::promoted};
    if (s.promoted || event.kind == truth_kind::service_started) wrong_since_.erase(s);
  }

  void each_second(instant at) override {
    auto before = std::exchange(wrong_since_, {});
    for (const auto& s : services_of(world_.config()))
      if (is_wrong(s)) wrong_since_[s] = before.try_emplace(s, at).first->second;
  }

  void answered(instant at, const exchange& done) override {
    const auto* status = std::get_if<console::node_status>(&done.answer);
    const auto* asked = std::get_if<console::ask_status>(&done.call.what);
    if (asked != nullptr && asked->scope != console::status_scope::whole) return; // it says nothing about health
    if (status == nullptr || !status->cluster || !cli::is_healthy(*status)) return;
    count_case();
    for (const auto& [s, since] : wrong_since_) {
      if (world_.log().resource(s.resource) == nullptr || !is_wrong(s) || done.asked_at <= since + allowed_lag(s))
        continue;
      if (is_checked_again(s.resource) || std::exchange(reported_[s], since) == since) continue;
      const bool down = is_short(world_, s);
      report(at, "I16",
             fmt::format("status on {} says ok, but {} has {} since {}", status->node.text, s.name(),
                         down ? "been down or short of instances" : "had old parameters", show_time(since)));
    }
  }

private:
  // The end of maintenance clears a failure until the monitor has answered.
  [[nodiscard]] bool is_checked_again(const std::string& resource) const {
    return std::ranges::any_of(world_.log().resource(resource)->monitors,
                               [&](const auto& m) { return world_.now() < maintenance_ended_ + m.timeout; });
  }

  void fact(instant at, const command::command&, const cluster::state&) override {
    const auto count = std::ranges::count_if(world_.log().all<cluster::directive_key>(), [](const auto& d) {
      return d.first.kind == command::directive_kind::maintenance;
    });
    if (std::exchange(maintenances_, count) > count) maintenance_ended_ = at;
  }

  [[nodiscard]] bool is_wrong(const service& s) const {
    const auto& r = *world_.log().resource(s.resource);
    if (!is_short(world_, s)) return !s.promoted && !outdated_on(world_, r).empty();
    auto misleads = [&](const auto& h) {
      return h.first.resource == r.name && !world_.health().agent_ok(s.resource, h.first.node, world_.now());
    };
    return is_wanted(world_, s) && (time_to_notice(r) || config::is_address(r)) &&
           std::ranges::none_of(world_.log().all<cluster::holder_key>(), misleads);
  }

  [[nodiscard]] duration allowed_lag(const service& s) const {
    const auto monitor = time_to_notice(*world_.log().resource(s.resource)).value_or(0s);
    const bool slow = !world_.quorum().exists() || world_.quorum().has_grey_node();
    return std::max(monitor, detection_time(world_.config())) + (slow ? node_reports_within : 1s);
  }

  std::map<service, instant> wrong_since_, reported_;
  std::ptrdiff_t maintenances_ = 0;
  instant maintenance_ended_{};
};

} // namespace status_judge

std::unique_ptr<observer> ok_is_true(const situation& w) {
  return std::make_unique<status_judge::status_observer>(w);
}

} // namespace troupe::sim
