// I14: what agents and operators rely on. Who asked for notices is told before something is done to one of the
// instances; an attribute that lasts until a reboot is gone after it; a failure is remembered for failure-timeout, and
// no longer. The promotion score of a lost primary outlives a reboot only until its demotion is announced.
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/promotion.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

// --- notices ---

constexpr duration well_for = std::chrono::seconds{20}; // before it counts who was not told

class notice_observer final : public weather_observer {
public:
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::service_started) {
      died_.erase({event.slice, event.machine});
      never_ready_.erase({event.slice, event.machine});
    }
    if (event.kind != truth_kind::service_stopped) return;
    up_since_[event.slice].erase(event.machine);
    died_.insert({event.slice, event.machine}); // perhaps before its start has ended
  }

  void operation(const operation_event& op) override {
    if (!op.notice.empty()) return heard(op);
    if (!act_number(op)) return;
    if (op.began())
      judge(op);
    else if (op.action == "start" && op.status == 0 && !died_.contains({op.slice, op.machine}))
      up_since_[op.slice][op.machine] = op.at;
    else if (op.action == "stop" || (op.action != "monitor" && op.status != 0))
      up_since_[op.slice].erase(op.machine); // it is gone, or has failed and is to be stopped: nobody speaks to it
  }

private:
  void heard(const operation_event& op) {
    auto& told = told_[op.slice];
    if (op.notice.starts_with("pre-") && !op.began()) told[op.notice.substr(4)].insert(op.machine);
    if (op.notice.starts_with("post-") && op.began()) told.erase(op.notice.substr(5)); // the round is over
  }

  void judge(const operation_event& op) {
    auto asked = asked_since_.find(op.slice);
    bool judged = asked != asked_since_.end() && asked->second + well_for < op.at &&
                  !unannounced_.contains(*act_number(op)) && outside().network_calm(op.at, well_for) &&
                  outside().disks_calm(op.at, well_for) &&
                  outside().others_well(op.machine, op.at, well_for) && // which may just be back
                  outside().agents_calm(op.slice, op.at, well_for);
    if (!judged) return;
    auto& told = told_[op.slice][op.action];
    auto round = round_began_.find(op.slice); // who came up in the course of it is told by the next one
    auto before = round == round_began_.end() ? op.at : round->second;
    if (!outside().agents_calm(op.slice, before, well_for))
      return; // one that could not speak to them may last until now
    for (auto& [who, since] : up_since_[op.slice]) {
      if (since + well_for >= before || left_alone_at_[{op.slice, who}] >= before) continue;
      if (never_ready_.contains({op.slice, who}) && who != op.machine) continue; // only its own stop concerns it
      count_case();
      if (!told.contains(who))
        report(op.at, "I14",
               fmt::format("n{} begins to {} {}, and the instance on n{} was not told before", op.machine.value + 1,
                           op.action, op.slice, who.value + 1));
    }
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (auto* r = std::get_if<command::report>(&what.what)) // a stop that could not even begin has failed, too
      for (auto& item : r->items) {
        if (auto* done = std::get_if<command::act_done>(&item); done && done->end == command::act_end::failed)
          up_since_[done->resource.text].erase(machine_of(r->node));
        const auto* check = std::get_if<command::checked>(&item);
        if (check == nullptr || check->result != command::check_result::failed) continue;
        never_ready_.emplace(check->resource.text, machine_of(r->node));
        if (!after.has(feature::failed_instance_notices)) up_since_[check->resource.text].erase(machine_of(r->node));
      }
    if (auto* round = std::get_if<command::notice_begun>(&what.what)) round_began_[round->resource.text] = at;
    if (auto* a = std::get_if<command::act>(&what.what); a) {
      cluster::holder_key key{a->at.resource, a->at.ordinal, a->at.node, cluster::member_of(after, a->at.node)->boot};
      if (a->debug != command::debug_mode{} || cluster::is_retryable_stop(after, key)) unannounced_.insert(newest());
    }
    for (auto& [slice, asked] : asked_since_)
      for (auto& [who, since] : up_since_[slice])
        if (is_hands_off(after, slice, name_of(who))) left_alone_at_[{slice, who}] = at;
    if (configured_since() != at) return;
    std::set<std::string> now;
    for (auto& r : configuration()->resources)
      if (r.clone && r.clone->notify) now.insert(r.name.text);
    std::erase_if(asked_since_, [&](auto& a) { return !now.contains(a.first); });
    for (auto& name : now) asked_since_.try_emplace(name, at);
  }

  std::set<log_index> unannounced_; // debug starts, and retries of failed stops
  std::map<std::pair<std::string, machine_index>, instant> left_alone_at_;
  std::map<std::string, instant> asked_since_; // for notices
  std::map<std::string, instant> round_began_;
  std::set<std::pair<std::string, machine_index>> died_;
  std::set<std::pair<std::string, machine_index>> never_ready_; // a health check has failed its start or promotion
  std::map<std::string, std::map<machine_index, instant>> up_since_;
  std::map<std::string, std::map<std::string, std::set<machine_index>>> told_; // by slice and action
};

// --- attributes ---

class attribute_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    note_boot(what, after);
    std::erase_if(outlived_, [&](const auto& each) {
      const auto& [key, version] = each;
      const auto* found = after.find(key);
      if (found == nullptr || found->version != version) return true;
      if (is_score_of_lost_primary(after, key)) return false;
      report(
          at, "I14",
          fmt::format("{} has booted, and its attribute {} is still {}", key.node.text, key.name, found->value.value));
      return true;
    });
  }

  static bool is_score_of_lost_primary(const cluster::state& s, const cluster::attribute_key& key) {
    return std::ranges::any_of(s.all<cluster::untold_key>(), [&](const auto& row) {
      return key.name == promotion_attribute(row.first.resource) &&
             std::ranges::count(row.second.value.primaries, key.node) > 0;
    });
  }

  void note_boot(const command::command& what, const cluster::state& after) {
    if (auto* set = std::get_if<command::attributes>(&what.what))
      for (auto& item : set->items)
        if (item.lasts == command::lifetime::reboot && item.value) with_attributes_.insert(item.node);
    auto* joined = std::get_if<command::node_joined>(&what.what);
    auto* m = joined ? after.find(cluster::member_key{joined->node}) : nullptr;
    if (!m || m->value.boot != newest()) return; // not a new boot
    // A node that was only assumed to be off gets a new boot number without having rebooted.
    if (std::exchange(boots_[joined->node], joined->boot) == joined->boot) return;
    if (with_attributes_.erase(joined->node) != 0) count_case();
    for (auto& [key, found] : after.all<cluster::attribute_key>())
      if (key.node == joined->node && key.lasts == command::lifetime::reboot) outlived_[key] = found.version;
  }

  std::map<cluster::attribute_key, log_index> outlived_; // attributes of an earlier boot, with their versions
  std::set<node_name> with_attributes_;                  // in their present boot
  std::map<node_name, boot_id> boots_;
};

// --- failures ---

constexpr duration for_a_tick = std::chrono::seconds{15}; // that forgets them, to be committed
constexpr duration most_between_commands = std::chrono::seconds{1};

class failure_observer final : public log_observer {
  struct known_failure {
    std::uint32_t count = 0;
    stamp last{};
    duration overdue{}; // while commands came, so that a tick could have
  };

  [[nodiscard]] std::optional<duration> timeout_of(const resource_name& name) const {
    for (auto& r : configuration()->resources)
      if (r.name == name) return r.failure_timeout;
    return std::nullopt;
  }

  // What has something to do with a stop that failed, or with a promotion, is kept for longer on purpose.
  [[nodiscard]] static bool kept_on_purpose(const cluster::state& s, const cluster::failure_key& key,
                                            const cluster::failures& f) {
    if (f.died_with_it || f.failed_promotes > 0) return true;
    for (auto& [at, h] : s.all<cluster::holder_key>())
      if (at.resource == key.resource && at.node == key.node && !std::holds_alternative<cluster::running>(h.value.now))
        return true;
    return false;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto& now = after.all<cluster::failure_key>();
    if (std::holds_alternative<command::tick>(what.what))
      for (auto& [key, f] : known_) {
        auto timeout = timeout_of(key.resource);
        if (timeout && !now.contains(key)) count_case();
        if (now.contains(key) || f.count == 0 ||
            (timeout && f.last + std::chrono::floor<std::chrono::milliseconds>(*timeout) <= after.now()))
          continue;
        report(at, "I14",
               fmt::format("the failures of {} on {} are forgotten, and nobody asked for that", key.resource.text,
                           key.node.text));
      }
    if (auto* c = std::get_if<command::cleanup>(&what.what))
      for (auto& [key, f] : known_) {
        bool meant = (c->resource.empty() || c->resource == key.resource) && (c->node.empty() || c->node == key.node);
        if (now.contains(key) == meant)
          report(at, "I14",
                 fmt::format("after a cleanup of {} on {} the failures of {} on {} {}",
                             c->resource.empty() ? "everything" : c->resource.text,
                             c->node.empty() ? "all nodes" : c->node.text, key.resource.text, key.node.text,
                             meant ? "are still there" : "are gone"));
      }
    std::erase_if(known_, [&](auto& k) { return !now.contains(k.first); });
    for (auto& [key, found] : now) {
      auto& f = known_[key];
      if (f.count < found.value.count) f = {found.value.count, after.now(), {}};
      if (f.count > found.value.count) f.count = found.value.count; // a lost start was taken back
      auto timeout = timeout_of(key.resource);
      bool due = f.count > 0 && timeout &&
                 f.last + std::chrono::ceil<std::chrono::milliseconds>(*timeout) <= after.now() &&
                 !kept_on_purpose(after, key, found.value);
      f.overdue = due ? f.overdue + std::min(at - last_fact_, most_between_commands) : duration{};
      if (f.overdue < for_a_tick) continue;
      report(at, "I14",
             fmt::format("the last failure of {} on {} is older than its failure-timeout of {}, and counts",
                         key.resource.text, key.node.text, show(*timeout)));
      f.overdue = {};
    }
    last_fact_ = at;
  }

  instant last_fact_{};
  std::map<cluster::failure_key, known_failure> known_;
};

} // namespace

std::unique_ptr<observer> told_before() {
  return std::make_unique<notice_observer>();
}
std::unique_ptr<observer> gone_after_reboot() {
  return std::make_unique<attribute_observer>();
}
std::unique_ptr<observer> failures_age() {
  return std::make_unique<failure_observer>();
}

} // namespace troupe::sim
