// An operator's newest start or stop decides for every resource that it names, and no configuration
// change ends a stop (docs/reference/requests.md#operator-requests).
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/config/numbered.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace target_role_judge {

using cluster::directive_key;
using command::directive_kind;
using config::role;

// The operator's request for the resource, or else for its group.
const cluster::directive* request_for(const cluster::state& s, const config::resource& r) {
  if (const auto* own = cluster::find_claim(s, {directive_kind::target_role, r.name.text}, {})) return own;
  const auto* group = group_of(s.config().value, r.name.text);
  return group != nullptr ? cluster::find_claim(s, {directive_kind::target_role, group->name.text}, {}) : nullptr;
}

role possible_role(const config::resource& r, role wanted) {
  return wanted == role::promoted && !r.promotable ? role::started : wanted;
}

bool has_own_section(const config::cluster& c, const config::resource& r) {
  return std::ranges::any_of(c.resources, [&](const auto& each) { return written_name(each) == written_name(r); });
}

class target_role_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto* d = std::get_if<command::directive>(&what.what);
    const auto* change = std::get_if<command::config_set>(&what.what);
    if (d != nullptr && d->kind == directive_kind::target_role && !d->lifted) judge_request(at, *d, after);
    if (change != nullptr && change->restored.directives.empty()) judge_change(at, after);
    if (change == nullptr && after.all<directive_key>().size() == directives_ && d == nullptr) return;
    directives_ = after.all<directive_key>().size();
    names_.clear();
    stopped_.clear();
    for (const auto& r : after.config().value.resources) {
      names_.insert(written_name(r));
      const auto* request = request_for(after, r);
      if (request != nullptr && request->role == role::stopped && !request->expires) stopped_.push_back(r);
    }
  }

  void judge_request(instant at, const command::directive& d, const cluster::state& s) {
    const auto& c = s.config().value;
    const auto named = members_of(c, d.subject);
    const auto* group = group_of(c, d.subject);
    bool is_needed = group != nullptr && s.find(directive_key{d.kind, group->name.text}) != nullptr;
    for (const auto& r : c.resources) {
      if (std::ranges::count(named, r.name.text) == 0) continue;
      count_case();
      const auto* request = request_for(s, r);
      const auto asked = possible_role(r, d.role);
      if (possible_role(r, request != nullptr ? request->role : r.target) != asked)
        report(at, "I14", fmt::format("an older request for {} overrides the newest for {}", r.name.text, d.subject));
      is_needed = is_needed || asked == role::stopped || asked != possible_role(r, r.target);
    }
    if (!is_needed && cluster::find_claim(s, {d.kind, d.subject}, {}) != nullptr)
      report(at, "I14", fmt::format("the start of {} has left a request behind", d.subject));
  }

  void judge_change(instant at, const cluster::state& s) {
    const auto& c = s.config().value;
    for (const auto& was : stopped_)
      for (const auto& r : c.resources) {
        const bool is_renamed = !names_.contains(written_name(r)) && !r.numbered && !was.numbered &&
                                !was.params.empty() && config::is_same_service(was, r) && !has_own_section(c, was);
        if (r.name != was.name && !is_renamed && (was.numbered || written_name(r) != was.name.text)) continue;
        count_case();
        if (const auto* request = request_for(s, r); request == nullptr || request->role != role::stopped)
          report(at, "I14", fmt::format("a configuration change has ended the stop of {}", r.name.text));
      }
  }

  std::size_t directives_ = 0;
  std::set<std::string> names_;           // of the sections before the command
  std::vector<config::resource> stopped_; // by an operator, without an expiry
};

} // namespace target_role_judge

std::unique_ptr<observer> starts_and_stops_hold() {
  return std::make_unique<target_role_judge::target_role_observer>();
}

} // namespace troupe::sim
