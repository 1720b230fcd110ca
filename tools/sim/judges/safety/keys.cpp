// I4 and I6 as well, of shared disks. Who is said to be shut out has no key, and gets none before it has booted, if
// that has freed anything. Nothing is looked for on a machine before it has tried to get its key, and nothing that
// rests on the disks is started before it has had one.
//
// A node that has booted and finds no leader cannot ask for its key. It must still find and stop what its system has
// started, so it may run monitors without a session. Their results never reach the log.
#include "messages/config/storage_fencing.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace keys_judge {

class key_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    auto& it = machines_[event.machine];
    if (event.kind == truth_kind::power_on) it = {.has_key = it.has_key};
    if (event.kind == truth_kind::shut_out) it.has_key = false;
    if (event.kind != truth_kind::let_in) return;
    it.has_key = true;
    if (it.robbed)
      report(event.at, "I4",
             fmt::format("{} gets its key back, and has not booted since what it held was freed",
                         name_of(event.machine).text));
  }

  void operation(const operation_event& op) override {
    auto& it = machines_[op.machine];
    if (op.slice.starts_with(agents::device_slices)) {
      it.has_tried = it.has_tried || !op.began();
    } else if (op.began() && op.action == "monitor" && !it.has_tried && !seeks_strays_alone(op) &&
               has_disks(name_of(op.machine))) {
      report(op.at, "I6",
             fmt::format("{} is looked for on {} before that is let in", op.slice, name_of(op.machine).text));
    }
  }

private:
  struct machine {
    bool has_key = false;
    // On this boot:
    bool has_tried = false;
    bool has_joined = false;
    bool robbed = false; // of what it held
  };

  static bool seeks_strays_alone(const operation_event& op) { return op.scope.starts_with("glance-0."); } // session 0

  [[nodiscard]] bool has_disks(const node_name& n) const {
    return configuration() != nullptr && !config::storage_devices_of(*configuration(), n).empty();
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (const auto* j = std::get_if<command::node_joined>(&what.what)) machines_[machine_of(j->node)].has_joined = true;
    if (const auto* a = std::get_if<command::act>(&what.what)) judge_start(at, *a);
    auto before = std::exchange(holders_, after.all<cluster::holder_key>().size());
    const auto* p = std::get_if<command::fence_proof>(&what.what);
    if (p == nullptr || p->kind != config::proof_kind::storage) return;
    auto& it = machines_[machine_of(p->target)];
    count_case();
    if (it.has_key) report(at, "I4", fmt::format("{} is said to be shut out, and has its key", p->target.text));
    it.robbed = it.robbed || (it.has_joined && holders_ < before);
  }

  void judge_start(instant at, const command::act& a) {
    const auto& all = configuration()->resources;
    auto r = std::ranges::find(all, a.at.resource, &config::resource::name);
    bool rests = r != all.end() && r->accepts.contains(config::proof_kind::storage) && has_disks(a.at.node);
    if (rests && a.action == config::action::start && !machines_[machine_of(a.at.node)].has_key)
      report(at, "I6", fmt::format("{} is to start on {}, which has no key", a.at.resource.text, a.at.node.text));
  }

  std::map<machine_index, machine> machines_;
  std::size_t holders_ = 0;
};

} // namespace keys_judge

std::unique_ptr<observer> keys_kept() {
  return std::make_unique<keys_judge::key_observer>();
}

} // namespace troupe::sim
