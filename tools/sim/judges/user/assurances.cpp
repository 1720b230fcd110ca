// I16 and I17: the cluster keeps its assurances, whatever faults it already had.
//
//   `status` promises to survive a loss    after that loss, every service runs again
//   a restart is accepted                  every service runs again, and quorum stays
//   `leave` is accepted without --force    quorum stays
//
// The requests are a restart directive and console::leave. operation_costs.cpp judges operations.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/user/assurance_judge.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim {

namespace assurances_judge {

class assurance_observer final : public assurance_judge {
public:
  using assurance_judge::assurance_judge;

  void struck(instant at, const fault& f) override {
    const auto* loss = std::get_if<faults::power_loss>(&f.what);
    if (promised_at_ == at && !promised_sites_.empty()) {
      if (std::holds_alternative<faults::fence_fails>(f.what)) return; // the devices at the site
      const auto* node = loss != nullptr ? config::find_node(world_.config(), loss->node) : nullptr;
      if (node != nullptr && promised_sites_.contains(node->site))
        return begin({"I16", "status promised to survive the loss of site " + node->site, node->name, true});
    }
    const bool promised = loss != nullptr && promised_at_ == at && promised_losses_ > 0;
    if (promised) {
      --promised_losses_;
      begin({"I16", "status promised to survive the loss of " + loss->node.text, loss->node, true});
    } else {
      end(at);
    }
  }

  void answered(instant at, const exchange& done) override {
    const auto& call = done.call;
    if (const auto* status = std::get_if<console::node_status>(&done.answer)) {
      promised_at_ = at;
      promised_sites_.clear();
      if (status->cluster && status->cluster->survives)
        for (const auto& each : status->cluster->survives->sites)
          if (!each.obstacle) promised_sites_.insert(each.site);
      promised_losses_ = status->cluster && status->cluster->survives ? status->cluster->survives->tolerated_losses : 0;
    }
    if (!done.was_applied() && !std::holds_alternative<console::noted>(done.answer)) return;
    const auto* order = std::get_if<console::order>(&call.what);
    const auto* d = order != nullptr ? std::get_if<command::directive>(&order->what) : nullptr;
    if (call.what == console::request{console::leave{true}})
      begin({"I17", "leave was accepted on " + name_of(call.where).text, name_of(call.where), false});
    else if (d != nullptr && d->kind == command::directive_kind::restart && !d->lifted)
      begin({"I17", "the restart of " + d->subject + " was accepted", {}, true});
    else
      end(at);
  }

private:
  instant promised_at_{};
  std::uint32_t promised_losses_ = 0;
  std::set<std::string> promised_sites_;
};

} // namespace assurances_judge

std::unique_ptr<observer> assurances_hold(const situation& w) {
  return std::make_unique<assurances_judge::assurance_observer>(w);
}

} // namespace troupe::sim
