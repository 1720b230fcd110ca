// I3, I5 and I9 as the log alone shows them: what the kernel has let pass is counted here once more, by who is there
// and nothing else. So a planner whose mistake the kernel would forgive is told from a kernel that makes it.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

class grant_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    std::erase_if(lives_, [&](auto& l) { return !after.find(cluster::member_key{l.first}); }); // removed nodes
    if (auto* a = std::get_if<command::act>(&what.what)) judge_act(at, *a, after);
    if (auto* j = std::get_if<command::node_joined>(&what.what)) judge_join(at, *j, after);
    if (auto* r = std::get_if<command::report>(&what.what)) judge_report(at, *r);
    if (auto* l = std::get_if<command::node_lost>(&what.what)) judge_session(at, l->node, l->session, "lost", after);
    if (auto* l = std::get_if<command::suspected>(&what.what))
      judge_session(at, l->node, l->session, "suspected", after);
    if (auto* l = std::get_if<command::detach>(&what.what)) judge_session(at, l->node, l->session, "away", after);
  }

  void judge_act(instant at, const command::act& a, const cluster::state& after) {
    count_case();
    auto named = [&] {
      return fmt::format("{} on {} is told to {}", a.at.resource.text, a.at.node.text, name_of(a.action));
    };
    auto* m = after.find(cluster::member_key{a.at.node});
    if (!m || m->value.session != a.session)
      report(at, "I5", fmt::format("{} in session {}, which is over", named(), a.session.value));
    for (auto& relied : a.ifs) {
      bool itself = relied.kind == command::relies_on::what::cell && relied.resource == a.at.resource &&
                    (relied.node == a.at.node || relied.node == a.migrate_to);
      if (!itself && cluster::version_of(after, relied) != relied.version)
        report(at, "I5", named() + " for a reason that has changed since");
    }
    if (a.action != config::action::start && a.action != config::action::promote) return;
    bool promoted = a.action == config::action::promote;
    auto counted = count(a.at.resource, promoted, after);
    auto most = promoted ? most_promoted(*configuration(), a.at.resource.text)
                         : most_instances(*configuration(), a.at.resource.text);
    if (counted > most) report(at, "I3", fmt::format("{}: that may be {}, and {} may be", named(), counted, most));
  }

  // What a node has not yet looked for may run there.
  static std::size_t count(const resource_name& r, bool promoted, const cluster::state& s) {
    std::set<node_name> on;
    std::size_t sum = 0;
    for (auto& [key, h] : s.all<cluster::holder_key>()) {
      if (key.resource != r) continue;
      on.insert(key.node);
      if (!promoted || h.value.role == config::role::promoted) ++sum;
    }
    for (auto& [key, open] : s.all<cluster::inventory_key>())
      if (!on.contains(key.node) && std::ranges::find(open.value.pending, r) != open.value.pending.end()) ++sum;
    return sum;
  }

  void judge_join(instant at, const command::node_joined& j, const cluster::state& after) {
    auto& known = lives_[j.node];
    if (known.session != j.replaces)
      report(at, "I5",
             fmt::format("{} joins in the place of session {}, and its last one was {}", j.node.text, j.replaces.value,
                         known.session.value));
    known = {session_id{newest().value}, 0};
    auto* m = after.find(cluster::member_key{j.node});
    bool new_boot = m && m->value.boot == newest();
    if (new_boot && after.find(cluster::directive_key{command::directive_kind::fence, j.node.text}))
      report(at, "I9", fmt::format("{} has started anew, and is still to be fenced as ordered before", j.node.text));
  }

  void judge_report(instant at, const command::report& r) {
    auto& known = lives_[r.node];
    if (r.number != known.reports + 1)
      report(at, "I5", fmt::format("report {} of {} counts after its report {}", r.number, r.node.text, known.reports));
    known.reports = r.number;
  }

  void judge_session(instant at, const node_name& node, session_id named, const char* what,
                     const cluster::state& after) {
    auto* m = after.find(cluster::member_key{node});
    if (m && m->value.session != named)
      report(at, "I5", fmt::format("{} is called {} for its session {}, which is over", node.text, what, named.value));
  }

  struct life {
    session_id session;
    std::uint64_t reports = 0;
  };
  std::map<node_name, life> lives_;
};

} // namespace

std::unique_ptr<observer> sound_grants() {
  return std::make_unique<grant_observer>();
}

} // namespace troupe::sim
