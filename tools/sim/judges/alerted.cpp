// I14 as well: who is to be told what becomes of nodes is told each time, whoever leads by then, and not once more what
// the log knows him to have been told.
#include "actors/alerts/mailroom.hpp"
#include "actors/alerts/mark.hpp"
#include "actors/alerts/news.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr duration well_and_alerted = std::chrono::seconds{15};
constexpr duration known_everywhere_after = std::chrono::seconds{20}; // by who leads then
constexpr duration alerted_within = std::chrono::seconds{15};

class alert_observer final : public weather_observer {
public:
  void operation(const operation_event& op) override {
    if (op.action != tells || op.began()) return;
    auto& pause = pauses_[op.target];
    pause.lasts = op.status == 0 ? duration{} : std::max(alerts::first_pause, 2 * pause.lasts);
    pause.ends = op.status == 0 ? pause.ends : op.at + pause.lasts;
    if (op.status != 0) return;
    auto index = leading_number(op.notice);
    if (!index) return;
    if (owed_[op.target].erase(*index) != 0) count_case();
    if (known_ && *index <= alerts::position_of(*known_, op.target))
      report(
          op.at, "I14",
          fmt::format("{} is told of command {}, and the log says that he was told before", op.target, index->value));
  }
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::alerts_dropped) forget_before(line.at);
    if (line.signal.kind == env::log_kind::became_leader) leader_ = line.machine, is_leaderless_ = false;
    if (line.signal.kind == env::log_kind::leader_unknown && line.machine == leader_) is_leaderless_ = true;
  }
  void actors(instant at, machine_index, const std::vector<watching::actor_row>&) override {
    if (is_leaderless_ || !all_well(at, well_and_alerted)) return; // only a leader sends, and I7 requires one
    for (auto& [recipient, events] : owed_)
      std::erase_if(events, [&, &to = recipient](auto& e) {
        if (std::max(e.second.at, pauses_[to].ends) + alerted_within > at) return false;
        report(at, "I14", fmt::format("{} was not told that {} (command {})", to, e.second.what, e.first.value));
        return true;
      });
  }

private:
  struct pause_after_failure {
    duration lasts{};
    instant ends{};
  };
  struct news {
    std::string what;
    instant at;
    bool critical = false;
  };

  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down && event.machine == leader_) is_leaderless_ = true;
  }
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto* progress = std::get_if<command::alert_progress>(&what.what);
    if (progress && progress->position && noted_at_ + known_everywhere_after <= at) {
      known_ = std::exchange(noted_, progress->position);
      noted_at_ = at;
    }
    if (configured_since() == at) forget_filtered();
    std::string text;
    if (auto* l = std::get_if<command::node_lost>(&what.what)) text = l->node.text + " is lost";
    if (auto* j = std::get_if<command::node_joined>(&what.what)) text = j->node.text + " has joined";
    if (auto* f = std::get_if<command::findings_changed>(&what.what);
        f && f->source != command::finding_source::devices) {
      for (auto& ended : f->cleared)
        if (!folded_.erase({cluster::findings_key_of(f->node, f->source), ended.identity()}) &&
            ended.level != command::finding_level::notice && f->source != command::finding_source::alerts)
          text = ended.kind + " has ended";
    }
    if (auto released = follow_folded(after); !released.empty()) text = released + " outlasts its incident";
    if (text.empty()) return;
    const bool critical = std::holds_alternative<command::node_lost>(what.what);
    for (auto& a : configuration()->alerts)
      for (auto& recipient : a.recipients)
        if (sends(a, critical)) owed_[recipient].insert_or_assign(newest(), news{text, at, critical});
  }
  // Returns the kind of a finding that still exists, and is no longer held back.
  std::string follow_folded(const cluster::state& after) {
    const auto before = std::exchange(folded_, {});
    if (const auto* open = after.find(cluster::incident_key{}))
      for (const auto& by : open->value.folded)
        for (const auto& f : by.raised) folded_.insert({cluster::findings_key_of(by.node, by.source), f.identity()});
    for (const auto& each : before) {
      const auto& [key, identity] = each;
      const auto* record = after.find(key);
      if (record == nullptr || folded_.contains(each) || key.source == command::finding_source::devices) continue;
      for (const auto& f : record->value.items)
        if (f.identity() == identity && f.level != command::finding_level::notice) return f.kind;
    }
    return {};
  }
  static bool sends(const config::alert& a, bool critical) {
    return a.events.contains(config::alert_event::node) && (critical || a.min_severity == config::alert_severity::info);
  }
  void forget_filtered() {
    for (auto& owed : owed_)
      std::erase_if(owed.second, [&](auto& e) {
        return std::ranges::none_of(configuration()->alerts, [&](auto& a) {
          return sends(a, e.second.critical) && std::ranges::count(a.recipients, owed.first) != 0;
        });
      });
  }
  void forget_before(instant then) {
    for (auto& [recipient, events] : owed_) std::erase_if(events, [&](auto& e) { return e.second.at <= then; });
  }

  std::map<std::string, std::map<log_index, news>> owed_; // by recipient
  std::map<std::string, pause_after_failure> pauses_;
  using finding_identity = std::tuple<std::string, node_name, resource_name, device_name, std::string>;
  std::set<std::pair<cluster::findings_key, finding_identity>> folded_; // into the present incident
  std::optional<alerts::mark> noted_, known_; // in the log: how far they have been told; and so long ago that all know
  instant noted_at_{};
  std::optional<machine_index> leader_; // the latest one
  bool is_leaderless_ = false;
};

} // namespace

std::unique_ptr<observer> alerted() {
  return std::make_unique<alert_observer>();
}

} // namespace troupe::sim
