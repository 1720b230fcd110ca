// I9: the revocation of a ticket fences only nodes that hold a resource with `on-loss = "fence"`, and only those that
// the operator has confirmed. operation_results.cpp checks that it fences them.
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace ticket_judge {

class ticket_observer final : public user_judge {
public:
  using user_judge::user_judge;

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto* asked = std::get_if<command::operation_requested>(&what.what);
    const auto* revoked = asked != nullptr ? std::get_if<operations::revoke_ticket>(&asked->what) : nullptr;
    if (revoked == nullptr) return;
    count_case();
    for (const auto& [key, d] : after.all<cluster::directive_key>()) {
      if (key.kind != command::directive_kind::fence || d.version != after.index()) continue;
      const node_name node{key.subject};
      const bool confirmed = revoked->may_fence_any || std::ranges::count(revoked->may_fence, node) != 0;
      if (!confirmed || !may_hold(node, revoked->ticket))
        report(at, "I9",
               fmt::format("the revocation of {} fences {}, which {}", revoked->ticket, node.text,
                           confirmed ? "runs nothing that needs it" : "the operator has not confirmed"));
    }
  }

  [[nodiscard]] bool may_hold(const node_name& node, const std::string& ticket) const {
    return std::ranges::any_of(world_.config().tickets, [&](const config::ticket& t) {
      return t.name == ticket && t.on_loss == config::ticket_loss::fence &&
             std::ranges::any_of(members_of(world_.config(), t.what), [&](const auto& r) { return may_run(r, node); });
    });
  }

  // The cluster cannot know that an instance has ended until its node reports that.
  [[nodiscard]] bool may_run(const std::string& resource, const node_name& node) const {
    return world_.find(resource, node) != nullptr ||
           std::ranges::any_of(world_.log().all<cluster::holder_key>(), [&](const auto& h) {
             return h.first.resource.text == resource && h.first.node == node;
           });
  }
};

} // namespace ticket_judge

std::unique_ptr<observer> tickets_fence_only_holders(const situation& w) {
  return std::make_unique<ticket_judge::ticket_observer>(w);
}

} // namespace troupe::sim
