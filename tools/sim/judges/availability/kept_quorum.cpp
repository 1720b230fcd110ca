// I8: a node that shuts down does not take quorum away from a node that stays and can lead.
//
// The rule does not apply to a shutdown of the whole cluster, or to a node that has rejoined during its shutdown. The
// node decides from its own copy of the log, so a change of the members or voters counts only after a moment.
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace kept_quorum_judge {

constexpr duration known_after = std::chrono::seconds{2};

class departure_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (const auto* left = std::get_if<command::node_left>(&what.what))
      judge(at, *left, after);
    else if (std::holds_alternative<command::node_lost>(what.what) ||
             std::holds_alternative<command::voters_elected>(what.what) ||
             std::holds_alternative<command::node_joined>(what.what) ||
             std::holds_alternative<command::config_set>(what.what) ||
             std::holds_alternative<command::level_set>(what.what))
      changed_at_ = at;
    if (const auto* d = std::get_if<command::directive>(&what.what); d != nullptr && d->lifted) changed_at_ = at;
  }

  void judge(instant at, const command::node_left& left, const cluster::state& s) {
    const auto& voters = s.constitution().voters;
    const auto& c = s.config().value;
    const auto since = [&](command::directive_kind kind, const std::string& subject) {
      return s.version_of(cluster::directive_key{kind, subject}).value;
    };
    if (since(command::directive_kind::shutdown, "") > left.session.value ||
        since(command::directive_kind::standby, left.node.text) < left.session.value)
      return;
    const auto is_online = [&](const voter& v) { return cluster::acting_session(s, v.node).has_value(); };
    const auto stays = [&](const voter& v) {
      return is_online(v) && !cluster::has_own_standby(s, v.node) && cluster::fencing_ordered(s, v.node) == nullptr &&
             !config::is_witness(c, v.node) && !config::is_restricted(c, v.node);
    };
    if (std::ranges::none_of(voters, stays)) return;
    count_case();
    const auto online = std::ranges::count_if(voters, is_online);
    if (2 * online > std::ssize(voters) || std::ranges::count(voters, left.node, &voter::node) == 0) return;
    if (at >= changed_at_ + known_after)
      report(at, "I8", fmt::format("{} has shut down, and left {} of {} votes", left.node.text, online, voters.size()));
  }

  instant changed_at_{};
};

} // namespace kept_quorum_judge

std::unique_ptr<observer> shutdowns_keep_quorum() {
  return std::make_unique<kept_quorum_judge::departure_observer>();
}

} // namespace troupe::sim
