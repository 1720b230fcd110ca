// I16: once the nodes of a plain pair are together, the log has each address on the node that serves it, and on no
// other. A failover counts as no failure of the address.
#include "tools/sim/judges/addresses/pair_rules.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace pair_record_judge {

using namespace std::chrono_literals;

constexpr duration reported_within = 2s;

class record_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    auto before = std::exchange(differs_since_, {});
    const auto is_in_quorum = [&](const config::node& n) { return world_.quorum().contains(n.name); };
    if (!std::ranges::all_of(world_.config().nodes, is_in_quorum)) return;
    for (const auto* r : pair_addresses(world_)) {
      const auto& name = r->name.text;
      const auto is_left_alone_on = [&](const config::node& n) { return is_left_alone(world_, name, n.name); };
      if (std::ranges::any_of(world_.config().nodes, is_left_alone_on)) continue; // the log adopts nothing then
      count_case();
      const auto real = real_holders(name);
      const auto logged = logged_holders(name);
      if (real == logged) continue;
      const auto since = differs_since_[name] = before.try_emplace(name, at).first->second;
      if (at >= since + reported_within)
        report(at, "I16",
               fmt::format("the address {} is served on [{}], but the log has it on [{}]", name, fmt::join(real, ", "),
                           fmt::join(logged, ", ")));
    }
  }

private:
  void fact(instant at, const command::command&, const cluster::state&) override {
    for (const auto& [key, failure] : world_.log().all<cluster::failure_key>())
      if (failure.version == newest() && fails_over_in_pair(world_, key.resource.text) &&
          world_.health().agent_ok(key.resource.text, key.node, {}))
        report(at, "I16", fmt::format("the log counts a failure of {} on {}", key.resource.text, key.node.text));
  }

  [[nodiscard]] std::vector<std::string> real_holders(const std::string& resource) const {
    std::vector<std::string> found;
    for (const auto& [node, instance] : world_.instances(resource)) found.push_back(node.text);
    return found;
  }

  [[nodiscard]] std::vector<std::string> logged_holders(const std::string& resource) const {
    std::vector<std::string> found;
    for (const auto& [key, holder] : world_.log().all<cluster::holder_key>())
      if (key.resource.text == resource) found.push_back(key.node.text);
    return found;
  }

  std::map<std::string, instant> differs_since_;
};

} // namespace pair_record_judge

std::unique_ptr<observer> log_follows_pair(const situation& w) {
  return std::make_unique<pair_record_judge::record_observer>(w);
}

} // namespace troupe::sim
