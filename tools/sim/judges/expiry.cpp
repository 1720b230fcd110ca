// I14 as well: what an operator has said until a date ends then, by cluster time, and not before.
#include "actors/cluster/requests/directive_claims.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration ends_within = std::chrono::seconds{5};     // a tick has to be committed
constexpr duration counted_at_most = std::chrono::seconds{1}; // between two commands

using timed_claim = std::pair<cluster::directive_key, command::directive_origin>;

class expiry_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    bool time_passed = std::holds_alternative<command::tick>(what.what);
    std::erase_if(until_, [&](auto& u) {
      auto& [key, end] = u;
      if (cluster::find_claim(after, key.first, key.second)) return false;
      late_.erase(key);
      if (time_passed) count_case();
      if (time_passed && after.now() < end)
        report(at, "I14", fmt::format("{} ends {} too early", named(key), show(end - after.now())));
      return true;
    });
    if (auto* d = std::get_if<command::directive>(&what.what)) {
      using command::origin_kind;
      bool own =
          d->kind == command::directive_kind::standby && !what.from.by.user && what.from.by.node.text == d->subject;
      timed_claim key{{d->kind, d->subject, d->kind == command::directive_kind::ban ? d->node : node_name{}},
                      {own ? origin_kind::node_shutdown : origin_kind::operator_request}};
      until_.erase(key);
      late_.erase(key);
      // A start leaves no request unless it overrides something. target_roles.cpp judges that.
      bool is_start = d->kind == command::directive_kind::target_role && d->role != config::role::stopped;
      bool left_nothing = is_start && !cluster::find_claim(after, key.first, key.second);
      if (!d->lifted && d->expires && !left_nothing) until_[key] = *d->expires;
    }
    for (auto& [key, end] : until_) {
      auto& late = late_[key];
      late = after.now() < end ? duration{} : late + std::min(at - last_fact_, counted_at_most);
      if (late < ends_within) continue;
      late = {};
      report(at, "I14", fmt::format("{} was to end {} ago", named(key), show(after.now() - end)));
    }
    last_fact_ = at;
  }

  static std::string named(const timed_claim& key) { return fmt::format("a directive about '{}'", key.first.subject); }

  std::map<timed_claim, stamp> until_;
  std::map<timed_claim, duration> late_; // while commands came, so that a tick could have
  instant last_fact_{};
};

} // namespace

std::unique_ptr<observer> ends_in_time() {
  return std::make_unique<expiry_observer>();
}

} // namespace troupe::sim
