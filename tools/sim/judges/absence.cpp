#include "tools/sim/judges/absence.hpp"

#include "tools/sim/judges/excuses.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/restraints.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

void absences::add(const absences& other) {
  wanted += other.wanted;
  away += other.away;
  if (other.longest <= longest) return;
  longest = other.longest;
  longest_of = other.longest_of;
}

std::string show(const absences& a) {
  auto share = a.wanted == duration{}
                   ? 0.0
                   : 100.0 * static_cast<double>(a.away.count()) / static_cast<double>(a.wanted.count());
  auto text = fmt::format("{:.2f} % of their time", share);
  if (a.longest > duration{})
    text += fmt::format("; the longest {}, {}", show(std::chrono::ceil<std::chrono::seconds>(a.longest)), a.longest_of);
  return text;
}

// Up to now, as it has been since the last time.
void absence_meter::count(const std::string& name, service& s, instant now) {
  auto time = now - std::exchange(s.counted_to, now);
  if (!s.ran || s.excused) {
    s.away_since = now;
    return;
  }
  sum_.wanted += time;
  if (!s.on.empty()) return;
  sum_.away += time;
  if (now - s.away_since <= sum_.longest) return;
  sum_.longest = now - s.away_since;
  sum_.longest_of = name;
}

void absence_meter::see(const truth_event& event) {
  if (event.kind != truth_kind::service_started && event.kind != truth_kind::service_stopped) return;
  auto& s = services_[event.slice];
  count(event.slice, s, event.at);
  if (event.kind == truth_kind::service_started) {
    s.on.insert(event.machine);
    s.ran = true;
  } else if (s.on.erase(event.machine) != 0 && s.on.empty()) {
    s.away_since = event.at;
    if (!s.excused) goes_away(event.at, event.slice);
  }
}

void absence_meter::fact(instant at, const command::command& what, const cluster::state& after) {
  bool may_change = std::holds_alternative<command::directive>(what.what) ||
                    std::holds_alternative<command::config_set>(what.what) || command::concerns_operation(what.what) ||
                    configured_since() == at || std::holds_alternative<command::tick>(what.what) ||
                    std::holds_alternative<command::assigned>(what.what) ||
                    std::holds_alternative<command::node_left>(what.what);
  if (!may_change) return;
  auto affected = affected_by_requests(after);
  auto& wanted = after.config().resources;
  for (auto& [name, s] : services_) {
    bool excused = affected.contains(name) || !wanted.contains(resource_name{name});
    if (excused == s.excused) continue;
    count(name, s, at);
    s.excused = excused;
  }
}

absences absence_meter::until(instant end) {
  for (auto& [name, s] : services_) count(name, s, end);
  return sum_;
}

namespace {

// I8 as well: in a world without faults nothing goes away that has found its place.
class calm_observer final : public absence_meter {
public:
  void begins(const scenario& s) override {
    calm_ = std::ranges::all_of(s.plan, [](auto& f) { return std::holds_alternative<faults::heal>(f.what); });
  }

  void each_second(instant at) override {
    if (calm_ && at > instant{finding_places} && until(at).wanted > duration{}) count_case();
  }

  void struck(instant, const fault& f) override { // an aimed fault is not in the plan
    calm_ = calm_ && std::holds_alternative<faults::heal>(f.what);
  }

private:
  static constexpr duration finding_places = std::chrono::seconds{60};
  void goes_away(instant at, const std::string& slice) override {
    if (calm_ && at > configured_since() + finding_places && !tied_to(*configuration(), moving_).contains(slice))
      report(at, "I8", fmt::format("{} goes away, and nothing is wrong in this world", slice));
  }

  // Setting or clearing a request can move resources. A resource that gets a new assignment soon afterwards is excused
  // until it runs on its assigned nodes.
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    absence_meter::fact(at, what, after);
    if (!calm_) return;
    std::map<cluster::directive_key, log_index> requests;
    for (const auto& [key, found] : after.all<cluster::directive_key>()) requests[key] = found.version;
    if (std::exchange(requests_, requests) != requests) placing_until_ = at + finding_places;
    for (const auto& [key, found] : after.all<cluster::assignment_key>())
      if (found.version == after.index() && at < placing_until_) moving_.insert(key.resource.text);
    std::erase_if(moving_, [&](const std::string& resource) {
      return std::ranges::all_of(tied_to(*configuration(), {resource}),
                                 [&](const std::string& each) { return has_arrived(after, each); });
    });
  }

  static bool has_arrived(const cluster::state& s, const std::string& resource) {
    const auto& wanted = places(s, resource);
    std::size_t arrived = 0;
    for (const auto& [key, h] : s.all<cluster::holder_key>()) {
      if (key.resource.text != resource) continue;
      const auto place = std::ranges::find(wanted, key.node, &command::placement::node);
      if (h.value.open || place == wanted.end() ||
          (place->role == config::role::promoted) != (h.value.role == config::role::promoted))
        return false;
      ++arrived;
    }
    return arrived == wanted.size();
  }

  bool calm_ = false;
  std::map<cluster::directive_key, log_index> requests_;
  instant placing_until_{};
  resource_names moving_;
};

} // namespace

std::unique_ptr<observer> calm_stays_calm() {
  return std::make_unique<calm_observer>();
}

} // namespace troupe::sim
