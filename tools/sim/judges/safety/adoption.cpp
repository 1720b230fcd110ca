// A service that was started by hand before the cluster began to manage it (docs/reference/changes.md).
// I4: it does not start a second time, even if its node is lost.
// I9: a new resource that runs in the right place is not restarted.
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace adoption_judge {

using namespace std::chrono_literals;

class adoption_observer final : public user_judge {
public:
  using user_judge::user_judge;

private:
  static constexpr duration adopted_within = 20s;
  struct candidate {
    node_name node;
    instant started, managed;
    bool is_new;
  };

  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (configured_since() == at) note_candidates(at);
    if (!world_.log().all<cluster::directive_key>().empty()) directed_at_ = at;
    const auto* act = std::get_if<command::act>(&what.what);
    if (act == nullptr || act->action != config::action::start) return;
    if (const auto found = candidates_.extract(act->at.resource.text))
      judge_start(at, found.key(), act->at.node, found.mapped());
  }

  void note_candidates(instant at) {
    const auto before = std::exchange(managed_, {});
    for (const auto& r : world_.config().resources) {
      const auto& name = r.name.text;
      managed_[name] = r.managed;
      const bool is_new = !before.contains(name);
      if (!r.managed || (!is_new && before.at(name)) || is_clone(world_.config(), name)) continue;
      for (const auto& [node, instance] : world_.instances(name))
        if (instance.by_system) {
          candidates_[name] = {node, instance.since, at, is_new};
          count_case();
        }
    }
  }

  void judge_start(instant at, const std::string& name, const node_name& node, const candidate& c) {
    const auto& health = world_.health();
    if (health.had<faults::agent_fails>(c.started) || health.had<faults::agent_missing>(c.started) ||
        health.had<faults::boot_starts>({}))
      return;
    const auto* real = world_.find(name, c.node);
    if (node != c.node && real != nullptr && real->since == c.started && !world_.log().is<cluster::down>(c.node))
      report(at, "I4",
             fmt::format("{} starts on {} while it runs on {}, where it was started by hand", name, node.text,
                         c.node.text));
    const auto disturbed_at =
        std::max({directed_at_, configured_since(), world_.member_disturbed_at(), world_.failed_at(name)});
    if (node == c.node && c.is_new && disturbed_at <= c.managed && at < c.managed + adopted_within)
      report(at, "I9", fmt::format("{} was healthy on {}, and is restarted during its adoption", name, node.text));
  }

  std::map<std::string, bool> managed_;
  std::map<std::string, candidate> candidates_;
  instant directed_at_{};
};

} // namespace adoption_judge

std::unique_ptr<observer> running_services_are_adopted(const situation& w) {
  return std::make_unique<adoption_judge::adoption_observer>(w);
}

} // namespace troupe::sim
