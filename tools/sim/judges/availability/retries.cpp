// What becomes of failures. I14: what has failed again and again is started with growing pauses.
// I9: a monitor that fails less often in a row than is tolerated costs no service.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/user/health.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr std::uint32_t often = 5; // from here on there is a pause of seconds
constexpr duration least_pause = std::chrono::seconds{2};
constexpr duration longest_monitored = std::chrono::seconds{30}; // as often as is tolerated

class retry_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto* a = std::get_if<command::act>(&what.what);
    if (a && a->action == config::action::start && a->debug == command::debug_mode{}) judge_start(at, *a, after);
  }

  void judge_start(instant at, const command::act& a, const cluster::state& s) {
    auto* past = s.find(cluster::failure_key{a.at.resource, a.at.node});
    if (!past || past->value.in_a_row() < often) return;
    count_case();
    if (s.now() >= past->value.last + std::chrono::floor<stamp::duration>(least_pause)) return;
    report(at, "I14",
           fmt::format("{} on {} is started {} after its failure number {}", a.at.resource.text, a.at.node.text,
                       show(s.now() - past->value.last), past->value.count));
  }
};

class monitor_observer final : public log_observer {
public:
  void begins(const scenario& s) override { health_.begins(s); }
  void struck(instant at, const fault& f) override { health_.struck(at, f); }
  void operation(const operation_event& op) override {
    if (op.began() || (!op.scope.starts_with("monitor-") && op.action != checks)) return;
    auto& m = seen_[{op.slice, name_of(op.machine)}];
    if (op.action == checks) { // it follows a good monitor, and fails it
      if (op.status != 0) m.in_a_row = m.before_last + 1;
      m.most = std::max(m.most, m.in_a_row);
      return;
    }
    m.before_last = m.in_a_row;
    if (op.status < 0 || op.status > 128) m.timed_out = true;
    // Whether it is the right role the log has to say.
    bool good = op.status == 0 || (op.status == 8 && most_promoted(*configuration(), op.slice) > 0);
    m.in_a_row = good ? 0 : m.in_a_row + 1;
    m.most = std::max(m.most, m.in_a_row);
    if (!good && m.in_a_row <= borne_by(resource_name{op.slice}, m.timed_out)) count_case();
    m.role_changed |= std::exchange(m.last_good, good ? *op.status : m.last_good) != m.last_good;
  }

private:
  struct monitored {
    std::uint32_t in_a_row = 0; // that failed
    std::uint32_t most = 0;     // since the last word about it
    int last_good = 0;
    bool role_changed = false;
    bool timed_out = false;
    std::uint32_t before_last = 0; // in_a_row before the latest call
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto* r = std::get_if<command::report>(&what.what);
    if (!r) return;
    for (auto& item : r->items) {
      auto* told = std::get_if<command::monitored>(&item);
      auto found = told ? seen_.find({told->resource.text, r->node}) : seen_.end();
      if (found == seen_.end()) continue;
      auto m = found->second;
      found->second.most = m.in_a_row;
      found->second.role_changed = found->second.timed_out = false;
      auto tolerated = borne_by(told->resource, m.timed_out);
      bool other_role =
          told->exit_code == 0 || told->exit_code == 8; // than before its promotion, if none has seen that
      auto* h = after.find(cluster::holder_key{told->resource, 0, r->node, cluster::member_of(after, r->node)->boot});
      other_role = other_role || (h && h->value.role == config::role::promoted && m.last_good == 0);
      bool right = told->healthy || other_role || has_unseen_calls(told->resource.text, r->node, at) ||
                   m.role_changed || m.most == 0 || m.most > tolerated;
      if (!right)
        report(at, "I9",
               fmt::format("{} on {} is called unhealthy after {} failed monitors in a row, and {} are tolerated",
                           told->resource.text, r->node.text, m.most, tolerated));
    }
  }
  // An agent that is missing or cannot be launched fails without a process. One that cannot be killed never ends.
  [[nodiscard]] bool has_unseen_calls(const std::string& slice, const node_name& node, instant at) const {
    auto hits = [&](auto& f) { return includes(f.on, node) && (f.slice.empty() || f.slice == slice); };
    auto since = at - longest_monitored;
    return health_.had<faults::agent_missing>(since, hits) || health_.had<faults::agent_stuck>(since, hits) ||
           health_.had<faults::launch_fails>(since, hits);
  }
  [[nodiscard]] std::uint32_t borne_by(const resource_name& name, bool timed_out) const {
    const auto* r = configured_resource(*configuration(), name.text);
    if (!r || r->monitors.size() != 1) return 0;
    const auto usual = r->monitors.front().tolerate_failures;
    return timed_out ? std::min(usual, r->monitors.front().tolerate_timeouts.value_or(usual)) : usual;
  }

  world_health health_;
  std::map<std::pair<std::string, node_name>, monitored> seen_;
};

} // namespace

std::unique_ptr<observer> failures_pause() {
  return std::make_unique<retry_observer>();
}
std::unique_ptr<observer> monitors_borne() {
  return std::make_unique<monitor_observer>();
}

} // namespace troupe::sim
