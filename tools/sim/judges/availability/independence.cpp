// I8: a service that died, or is promoted no more, gets an operation, or what is ordered behind it does, within a
// bound: its monitor's interval and time-out as often as failures are tolerated, and a moment for everybody else.
// Judged only where nothing global is wrong: agents of other services may be as slow as they like.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/plans.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration calm_before = std::chrono::seconds{25};
constexpr duration a_moment = std::chrono::seconds{5};
constexpr duration looked_at_within = std::chrono::seconds{3};
constexpr duration longest_act = std::chrono::seconds{100};

class independence_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override { weather_.struck(at, f); }

  void see(const truth_event& event) override {
    weather_.see(event);
    judge_due(event.at);
    if (event.kind == truth_kind::daemon_up) std::erase_if(busy_, [&](auto& b) { return b.first.second == event.machine; });
    bool died = event.kind == truth_kind::service_stopped && event.cause == truth_cause::crash;
    bool lost_role = event.kind == truth_kind::demoted && event.cause == truth_cause::by_itself;
    if ((!died && !lost_role) || !configuration()) return;
    auto& c = *configuration();
    auto r = std::find_if(c.resources.begin(), c.resources.end(), [&](auto& x) { return x.name.text == event.slice; });
    if (r == c.resources.end() || r->monitors.empty() || ignores_failures(*r) ||
        disturbed(event.slice, event.machine, event.at) ||
        std::ranges::any_of(busy_, [&](auto& b) { return b.first.first == event.slice; }))
      return;
    duration bound{};
    for (auto& m : r->monitors) {
      auto one = (m.tolerate_failures + 1) * (m.interval + m.timeout);
      bound = bound == duration{} || m.only_in ? std::max(bound, one) : std::min(bound, one);
    }
    count_case();
    waiting_[event.slice] = {event.at, event.at + bound + a_moment, event.machine, died ? "died" : "lost its role"};
    // Its node hears of the end of its processes, and looks at once; less soon for what ends again and again.
    auto& before = ended_[event.slice];
    // Its processes are watched anew when the report of an act is in the log.
    bool watched = !acted_on_.contains({event.slice, event.machine});
    if (died && watched && (before == instant{} || before + calm_before < event.at))
      unseen_[event.slice] = {event.at, event.at + looked_at_within, event.machine, "died"};
    before = event.at;
  }

  void operation(const operation_event& op) override {
    if (auto died = unseen_.find(op.slice); died != unseen_.end() && died->second.where == op.machine)
      unseen_.erase(died);
    // Its own start or promotion waits for the health check, until its timeout.
    if (auto w = waiting_.find(op.slice);
        w != waiting_.end() && op.action == checks && acted_on_.contains({op.slice, op.machine}))
      w->second.due = std::max(w->second.due, op.at + a_moment);
    bool act = op.scope.find_first_not_of("0123456789") == std::string::npos;
    if (!act && !op.scope.ends_with("-stop")) return; // the one after migrate_to
    acted_on_.insert({op.slice, op.machine});
    if (!op.began()) return void(busy_.erase({op.slice, op.machine}));
    busy_[{op.slice, op.machine}] = op.at;
    std::erase_if(waiting_, [&](auto& w) { return w.first == op.slice || comes_after(w.first, op.slice); });
  }

  void at_end(instant end) override { judge_due(end); }

private:
  struct death {
    instant at, due;
    machine_index where;
    std::string_view how;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (std::holds_alternative<command::report>(what.what) || std::holds_alternative<command::assigned>(what.what)) {
      given_up_.clear();
      unstopped_.clear();
      for (auto& [key, h] : after.all<cluster::holder_key>()) {
        auto* configured = cluster::standing_of(after, key.resource);
        bool leaves = configured && configured->may.promoted_max > 0 &&
                      after.find(cluster::assignment_key{key.resource}) && !belongs_on(after, key.resource.text, key.node);
        if (leaves || std::holds_alternative<cluster::stop_failed>(h.value.now))
          given_up_.insert({key.resource.text, machine_of(key.node)});
        if (std::holds_alternative<cluster::stop_failed>(h.value.now))
          unstopped_.insert({key.resource.text, machine_of(key.node)});
      }
    }
    if (const auto* r = std::get_if<command::report>(&what.what))
      for (const auto& item : r->items)
        std::visit([&](auto& i) { acted_on_.erase({i.resource.text, machine_of(r->node)}); }, item);
    directed_ = hands_off_subjects(after);
    for (auto& [key, directive] : after.all<cluster::directive_key>())
      if (key.kind != command::directive_kind::rolling) directed_.insert(key.subject);
    for (auto& [key, attempt] : after.all<cluster::attempt_key>()) // [K7]
      if (attempt.value.ended == cluster::attempt::end::open) directed_.insert(key.target.text);
    for (const auto& [key, member] : after.all<cluster::member_key>()) // and after it, while its call may land
      if (after.now() < member.value.acts_from) directed_.insert(key.node.text);
    judge_due(at);
  }

  // Somebody wants something of it, of its group, of its machine or of the whole cluster.
  [[nodiscard]] bool directed(const std::string& slice, machine_index where) const {
    auto* g = configuration() ? group_of(*configuration(), slice) : nullptr;
    return directed_.contains("") || directed_.contains(slice) || directed_.contains(name_of(where).text) ||
           (g && directed_.contains(g->name.text));
  }
  [[nodiscard]] bool disturbed(const std::string& slice, machine_index where, instant now) const {
    return directed(slice, where) || given_up_.contains({slice, where}) || !weather_.network_calm(now, calm_before) ||
           !weather_.disks_calm(now, calm_before) || !weather_.others_well(std::nullopt, now, calm_before) ||
           !weather_.agents_calm(slice, now, calm_before);
  }

  // Whatever is disturbed meanwhile is judged no more.
  void judge_due(instant now) {
    std::erase_if(waiting_, [&](auto& w) { return disturbed(w.first, w.second.where, now); });
    std::erase_if(unseen_, [&](auto& w) {
      if (disturbed(w.first, w.second.where, now)) return true;
      if (w.second.due >= now) return false;
      report(now, "I8",
             fmt::format("{} died on n{} at {}, and nobody has looked at it for {}", w.first, w.second.where.value + 1,
                         show_time(w.second.at), show(looked_at_within)),
             {symptom::late_monitor, w.first, name_of(w.second.where), w.second.at});
      return true;
    });
    for (auto& w : waiting_) { // agents may take long, and orders are orders
      auto in_the_way = [&](auto& b) {
        return b.second + longest_act > now && (b.first.first == w.first || related(w.first, b.first.first));
      };
      if (std::ranges::any_of(busy_, in_the_way)) w.second.due = std::max(w.second.due, now + a_moment);
    }
    std::erase_if(waiting_, [&](auto& w) {
      if (w.second.due >= now) return false;
      if (waits_for_failed_stop(w.first, w.second.where)) return true;
      report(now, "I8",
             fmt::format("{} {} on n{} at {} and nothing was done about it", w.first, w.second.how,
                         w.second.where.value + 1, show_time(w.second.at)),
             {symptom::late_monitor, w.first, name_of(w.second.where), w.second.at});
      return true;
    });
  }

  // What has to stop before it could not, and its node is spared: that is for an operator.
  [[nodiscard]] bool waits_for_failed_stop(const std::string& slice, machine_index where) const {
    auto* group = group_of(*configuration(), slice);
    return std::ranges::any_of(unstopped_, [&](auto& other) {
      bool of_another_instance = other.second != where && group && group == group_of(*configuration(), other.first);
      return other.first != slice && !of_another_instance && comes_after(slice, other.first);
    });
  }

  [[nodiscard]] bool related(const std::string& a, const std::string& b) const {
    return comes_after(a, b) || comes_after(b, a);
  }

  // Reachable by orders and groups, whatever their kind: it has to stop first.
  [[nodiscard]] bool comes_after(const std::string& slice, const std::string& other) const {
    auto& c = *configuration();
    std::vector<std::string> reached{slice};
    auto add = [&](const std::string& x) {
      if (std::find(reached.begin(), reached.end(), x) == reached.end()) reached.push_back(x);
    };
    for (std::size_t i = 0; i < reached.size(); ++i) {
      auto from = reached[i];
      if (auto* g = group_of(c, from))
        for (auto& m : g->members) add(m.text);
      for (auto& o : c.orders) {
        auto firsts = members_of(c, o.first);
        firsts.insert(firsts.end(), o.or_first.begin(), o.or_first.end());
        if (std::find(firsts.begin(), firsts.end(), from) == firsts.end()) continue;
        for (auto& x : members_of(c, o.then)) add(x);
      }
    }
    return std::find(reached.begin(), reached.end(), other) != reached.end();
  }

  weather weather_;
  std::set<std::string> directed_;      // whom a directive or a fencing is for
  using instance = std::pair<std::string, machine_index>;
  std::set<instance> given_up_;      // no monitor looks: it could not be stopped, or may be demoted for its stop
  std::set<instance> unstopped_;     // its stop has failed
  std::set<instance> acted_on_;      // and not reported yet
  std::map<instance, instant> busy_; // an act of it is under way
  std::map<std::string, death> waiting_, unseen_;
  std::map<std::string, instant> ended_; // last
};

} // namespace

std::unique_ptr<observer> independence() {
  return std::make_unique<independence_observer>();
}

} // namespace troupe::sim
