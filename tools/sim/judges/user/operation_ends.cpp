// I17: an operation ends by its deadline, and leaves no claim and no reservation. A switchover leaves no directive.
// A cancellation does not free a node on which the command of a rolling update is running.
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace ends_judge {

std::string title_of(const operations::record& r) {
  return fmt::format("operation {} ({})", r.id.value, operations::describe(r.what).title);
}

class end_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    auto before = std::exchange(overdue_, {});
    for (const auto& [key, found] : world_.log().all<cluster::operation_key>()) {
      const auto& r = found.value;
      if (r.result || !r.deadline || at < world_.log().time_of(*r.deadline)) continue;
      auto& clock = overdue_.insert(*before.try_emplace(key.id, at).first).first->second;
      if (can_decide() && clock.count(world_))
        report(at, "I17", fmt::format("{} is past its deadline {}", title_of(r), clock.text()));
    }
  }

  [[nodiscard]] bool settled(instant) const override { return first_open() == nullptr; }

  // Operators have cancelled it.
  void at_end(instant end) override {
    if (const auto* r = first_open()) report(end, "I17", title_of(*r) + " never ends");
  }

private:
  [[nodiscard]] bool can_decide() const {
    return world_.quorum().exists() && !world_.quorum().is_half() && !world_.quorum().may_wait() &&
           world_.now() >= world_.member_disturbed_at() + detection_time(world_.config());
  }

  [[nodiscard]] const operations::record* first_open() const {
    for (const auto& [key, found] : world_.log().all<cluster::operation_key>())
      if (!found.value.result) return &found.value;
    return nullptr;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto earlier = std::exchange(placements_, requested_placements(after));
    for (const auto& [key, found] : after.all<cluster::operation_key>()) {
      if (found.version != after.index()) continue;
      const auto& r = found.value;
      if (r.result) judge_remains(at, r, after);
      if (frees_node_early(what, r, after))
        report(at, "I17", title_of(r) + " has freed its node while the command is running");
      if (std::holds_alternative<operations::switchover>(r.what) && !what.from.by.user &&
          !std::ranges::includes(earlier, placements_))
        report(at, "I17", title_of(r) + " has left a move or a ban");
    }
  }

  // `failures_since` is the start of the command.
  static bool frees_node_early(const command::command& what, const operations::record& r, const cluster::state& s) {
    const auto* p = std::get_if<operations::rolling_update_progress>(&r.step);
    if (p == nullptr || p->client != operations::command_state::running) return false;
    if (!r.result || r.result->why.kind != cause_kind::cancelled) return false;
    const bool confirmed = std::holds_alternative<command::operation_reported>(what.what);
    const auto* m = s.find(cluster::member_key{p->remaining.at(0)});
    const bool same_boot = m != nullptr && m->value.configured && m->value.boot_mark == p->boot_mark && !p->fenced;
    return !confirmed && same_boot &&
           s.now() - p->failures_since < operations::step_timeout_of(std::get<operations::rolling_update>(r.what));
  }

  void judge_remains(instant at, const operations::record& r, const cluster::state& s) {
    count_case();
    if (r.reserved != operations::reservation{}) report(at, "I17", title_of(r) + " has ended, and keeps a reservation");
    for (const auto& [key, d] : s.all<cluster::directive_key>())
      if (cluster::find_claim(s, key, cluster::origin_of_operation(r.id)) != nullptr)
        report(at, "I17", fmt::format("{} has ended, and keeps a claim on '{}'", title_of(r), key.subject));
  }

  // The moves and bans in an operator's name.
  static std::set<cluster::directive_key> requested_placements(const cluster::state& s) {
    using enum command::directive_kind;
    std::set<cluster::directive_key> keys;
    for (const auto& [key, d] : s.all<cluster::directive_key>())
      if ((key.kind == move || key.kind == ban) && cluster::find_claim(s, key, {}) != nullptr) keys.insert(key);
    return keys;
  }

  std::map<log_index, outage_clock> overdue_;
  std::set<cluster::directive_key> placements_;
};

} // namespace ends_judge

std::unique_ptr<observer> operations_end(const situation& w) {
  return std::make_unique<ends_judge::end_observer>(w);
}

} // namespace troupe::sim
