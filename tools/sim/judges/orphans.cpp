// A removed resource leaves no request, failure or promotion score behind. While it is still active, it keeps only the
// failures and scores, and the maintenance of its own or of its group.
#include "actors/cluster/holdings.hpp"
#include "messages/promotion.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace orphan_judge {

using cluster::directive_key;
using command::directive_kind;

bool in_maintenance(const cluster::state& s, const std::string& subject) {
  return s.find(directive_key{directive_kind::maintenance, subject}) != nullptr;
}

// Empty: nothing.
std::string_view left_behind(const cluster::state& s, const resource_name& r) {
  const bool active = cluster::is_held(s, r);
  for (const auto& [key, found] : s.all<directive_key>())
    if (key.subject == r.text && (!active || key.kind != directive_kind::maintenance)) return "a directive";
  if (active) return {};
  for (const auto& [key, found] : s.all<cluster::failure_key>())
    if (key.resource == r) return "a failure";
  for (const auto& [key, found] : s.all<cluster::attribute_key>())
    if (promoted_resource(key.name) == r.text) return "a promotion score";
  return {};
}

class orphan_observer final : public log_observer {
  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (version_ != after.version_of(cluster::configuration_key{})) reconfigured(at, after);
    std::erase_if(removed_, [&](const resource_name& r) {
      if (cluster::standing_of(after, r) != nullptr) return true;
      const auto left = left_behind(after, r);
      if (!left.empty()) report(at, "I14", fmt::format("{} was removed, and has left {} behind", r.text, left));
      return !left.empty() || !cluster::is_held(after, r);
    });
    protected_.clear();
    for (const auto& [key, found] : after.all<directive_key>())
      if (key.kind == directive_kind::maintenance) protected_.insert(key.subject);
  }

  void reconfigured(instant at, const cluster::state& after) {
    for (const auto& [r, group] : groups_) {
      if (cluster::standing_of(after, r) != nullptr) continue;
      count_case();
      removed_.insert(r);
      const bool was_protected = protected_.contains(r.text) || (!group.empty() && protected_.contains(group));
      if (was_protected && cluster::is_held(after, r) && !in_maintenance(after, r.text))
        report(at, "I14", fmt::format("the removal of {} has ended its maintenance while it is active", r.text));
    }
    version_ = after.version_of(cluster::configuration_key{});
    groups_.clear();
    for (const auto& r : after.config().value.resources) groups_[r.name];
    for (const auto& g : after.config().value.groups)
      for (const auto& r : g.members) groups_[r] = g.name.text;
  }

  std::optional<log_index> version_;
  std::map<resource_name, std::string> groups_; // of all configured resources
  std::set<resource_name> removed_;             // until their last instance is gone
  std::set<std::string> protected_;             // in maintenance before the command
};

} // namespace orphan_judge

std::unique_ptr<observer> records_end_with_their_object() {
  return std::make_unique<orphan_judge::orphan_observer>();
}

} // namespace troupe::sim
