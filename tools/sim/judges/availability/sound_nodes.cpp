// I10 and I11: what a node shows of itself, whatever happens around it.
#include "tools/sim/judges/judges.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::sim {

namespace {

constexpr std::uint64_t max_mailbox =
    5'000;                                // messages; a node that does not come after its work grows beyond any limit
constexpr std::size_t max_actors = 1'000; // of one node

class bounds_observer final : public observer {
public:
  void actors(instant at, machine_index who, const std::vector<watching::actor_row>& rows) override {
    if (!rows.empty()) count_case();
    if (rows.size() > max_actors) report(at, "I10", fmt::format("n{} has {} actors", who.value + 1, rows.size()));
    for (auto& row : rows)
      if (row.waiting > max_mailbox)
        report(at, "I10", fmt::format("{} messages wait for {} on n{}", row.waiting, row.path, who.value + 1));
  }
};

class poison_observer final : public observer {
public:
  void logged(const log_line& line) override {
    count_case();
    if (line.signal.kind == env::log_kind::internal_error)
      report(line.at, "I11", fmt::format("n{}: {}", line.machine.value + 1, line.text));
  }
};

// A crash, a full disk or lost power is no reason for a node to lose its memory, and its vote with it.
class journal_observer final : public observer {
public:
  void struck(instant, const fault& f) override {
    std::visit(
        [&]<class K>(const K& kind) {
          using namespace faults;
          if constexpr (std::is_same_v<K, disk_bit_flip> || std::is_same_v<K, disk_sync_fails> ||
                        std::is_same_v<K, disk_replaced>)
            lies_.insert(kind.node.text);
        },
        f.what);
  }
  void logged(const log_line& line) override {
    auto name = fmt::format("n{}", line.machine.value + 1);
    if (line.signal.kind == env::log_kind::journal_discarded && !lies_.contains(name))
      report(line.at, "I2", fmt::format("{}, whose disk keeps what it has synced: {}", name, line.text));
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up && event.boot > 1 &&
        !lies_.contains(fmt::format("n{}", event.machine.value + 1)))
      count_case();
  }

private:
  std::set<std::string> lies_; // whose disks
};

} // namespace

std::unique_ptr<observer> trusted_journals() {
  return std::make_unique<journal_observer>();
}
std::unique_ptr<observer> bounds() {
  return std::make_unique<bounds_observer>();
}
std::unique_ptr<observer> no_poison() {
  return std::make_unique<poison_observer>();
}

} // namespace troupe::sim
