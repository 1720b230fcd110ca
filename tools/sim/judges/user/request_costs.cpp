// I17: an accepted standby, ban, move, start, stop or fence request costs neither quorum nor a service, unless it stops
// that service itself or its answer warns of the loss.
#include "messages/causes/kinds.hpp"
#include "tools/sim/judges/user/assurance_judge.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim {

namespace request_costs_judge {

bool is_judged(const command::body& what) {
  using enum command::directive_kind;
  const auto* d = std::get_if<command::directive>(&what);
  return d != nullptr && !d->lifted &&
         (d->kind == standby || d->kind == ban || d->kind == move || d->kind == target_role || d->kind == fence);
}

bool ends_quorum(const operations::cause& warning) {
  return warning.kind.starts_with("voter-") || warning.kind == cause_kind::only_voter;
}

bool announces_loss(const operations::cause& warning, const service& s) {
  return std::ranges::count(warning.resources, resource_name{s.resource}) != 0 &&
         warning.kind != cause_kind::deferred && (s.promoted || warning.kind != "would-demote");
}

class cost_observer final : public assurance_judge {
public:
  using assurance_judge::assurance_judge;

  void struck(instant at, const fault&) override { disturbed(at); }

  // The log has the request before its answer arrives.
  void answered(instant at, const exchange& done) override {
    if (std::holds_alternative<console::leave>(done.call.what)) return disturbed(at);
    const auto* answer = std::get_if<console::ordered>(&done.answer);
    if (answer == nullptr || answer->what.index != judged_) return;
    for (const auto& warning : answer->warnings) {
      if (ends_quorum(warning.what) || warning.what.kind == cause_kind::plan_incomplete) return end(at);
      exempt([&](const service& s) { return announces_loss(warning.what, s); });
    }
  }

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    assurance_judge::fact(at, what, after);
    if (!what.from.by.user || is_harmless_request(what.what)) return;
    const bool is_alone = at >= disturbed_at_ + node_reports_within &&
                          world_.log().directive(command::directive_kind::shutdown, "") == nullptr &&
                          std::ranges::all_of(after.all<cluster::operation_key>(),
                                              [](const auto& r) { return r.second.value.result.has_value(); });
    if (!is_alone || !is_judged(what.what) || judged_ != log_index{}) return disturbed(at);
    const auto& asked = std::get<command::directive>(what.what);
    disturbed_at_ = at;
    judged_ = after.index();
    begin(
        {"I17", "the " + kind_name(console::order{asked}) + " for " + asked.subject + " had no such warning", {}, true},
        dependents_of_stop(asked));
  }

  // They are no longer wanted, but the request does not name them.
  [[nodiscard]] std::set<service> dependents_of_stop(const command::directive& asked) const {
    std::set<service> found;
    for (const auto& s : services_of(world_.config()))
      if (asked.kind == command::directive_kind::target_role && is_requested(world_, s) && wanted_before_.contains(s))
        found.insert(s);
    return found;
  }

  void each_second(instant at) override {
    assurance_judge::each_second(at);
    wanted_before_.clear();
    if (at + std::chrono::seconds{1} < disturbed_at_ + node_reports_within) return;
    for (const auto& s : services_of(world_.config()))
      if (is_wanted(world_, s)) wanted_before_.insert(s);
  }

  void disturbed(instant at) {
    end(at);
    disturbed_at_ = at;
    judged_ = {};
  }

  instant disturbed_at_{};
  log_index judged_{};
  std::set<service> wanted_before_;
};

} // namespace request_costs_judge

std::unique_ptr<observer> requests_announce_costs(const situation& w) {
  return std::make_unique<request_costs_judge::cost_observer>(w);
}

} // namespace troupe::sim
