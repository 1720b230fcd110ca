// I2: a voter whose journal could not be synced reports a disk failure, because the data may be lost for good.
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

namespace troupe::sim {

namespace failed_sync_judge {

using namespace std::chrono_literals;

constexpr duration write_time = 500ms;

class sync_observer final : public user_judge {
public:
  using user_judge::user_judge;

  // Any further fault may keep the command from the disk.
  void struck(instant at, const fault& f) override {
    failing_.reset();
    const auto* disk = std::get_if<faults::disk_sync_fails>(&f.what);
    if (disk != nullptr && world_.quorum().contains(disk->node) && at > last_fault_ + 1s) {
      failing_ = {disk->node, at, at + f.lasts};
      count_case();
    }
    last_fault_ = at;
  }

  void see(const truth_event& event) override {
    if (event.kind <= truth_kind::resumed) failing_.reset(), last_fault_ = event.at;
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::disk_failed) failing_.reset();
  }

  void told(instant at, const told_outcome& t) override {
    if (failing_ && t.answer.refused == refusal::none && t.asked_at > failing_->from &&
        at + write_time < failing_->until)
      failing_->has_written = std::ranges::count(world_.log().voters(), failing_->node, &voter::node) > 0;
  }

  void each_second(instant at) override {
    if (!failing_ || !failing_->has_written || at < failing_->until) return;
    report(at, "I2", failing_->node.text + " keeps its vote, although a sync of its journal has failed");
    failing_.reset();
  }

private:
  struct failing_disk {
    node_name node;
    instant from, until;
    bool has_written = false;
  };
  std::optional<failing_disk> failing_;
  instant last_fault_{};
};

} // namespace failed_sync_judge

std::unique_ptr<observer> failed_syncs_are_noticed(const situation& w) {
  return std::make_unique<failed_sync_judge::sync_observer>(w);
}

} // namespace troupe::sim
