// I2 as well: what a node has written down is there when its daemon starts again. Each time its journal is read here as
// the node itself does it, and must say no less than the last time: an acceptor that has forgotten a promise may break
// it years later, and nobody would know why.
//
// What was read then may have lain in that boot's memory only. So it counts once that life of the daemon has applied
// something: before it speaks, it has made durable what it knows.
#include "actors/consensus/store.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/disk_image.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

class memory_observer final : public observer {
public:
  // Such a disk keeps less than it says.
  void struck(instant, const fault& f) override {
    std::visit(
        [&]<class K>(const K& kind) {
          using namespace faults;
          if constexpr (std::is_same_v<K, disk_bit_flip> || std::is_same_v<K, disk_sync_fails>)
            lies_.insert(machine_of(kind.node));
        },
        f.what);
  }

  void starts_from(instant at, machine_index who, const disk_image& disk) override {
    auto& known = known_[who];
    known.read = read(disk);
    if (!known.read || !known.sure || known.read->journal != known.sure->journal || lies_.contains(who)) return;
    count_case();
    auto forgotten = [&](const char* what) {
      report(at, "I2", fmt::format("n{} starts again, and its journal has forgotten {}", who.value + 1, what));
    };
    if (known.read->promised < known.sure->promised) forgotten("a promise");
    if (known.read->chosen < known.sure->chosen) forgotten("what was chosen");
  }

  void applied(instant, machine_index who, const node::applied_command&) override {
    if (auto& known = known_[who]; known.read) known.sure = std::exchange(known.read, std::nullopt);
  }

private:
  struct contents {
    journal_id journal;
    consensus::ballot promised;
    slot_number chosen;
  };
  struct memory {
    std::optional<contents> read; // by the present life of the daemon
    std::optional<contents> sure; // by one that has spoken since
  };

  // None: there is no journal yet, or the node itself will not trust it.
  static std::optional<contents> read(const disk_image& disk) {
    auto names = disk.names();
    std::map<std::string, byte_buffer> files;
    for (auto& step : consensus::store::read(names))
      if (auto* wanted = std::get_if<env::read_all>(&step)) files[wanted->file] = disk.cached(wanted->file).value();
    auto seen = consensus::store::look(names, files);
    if (!seen) return std::nullopt;
    return contents{seen->start.journal, seen->start.promised, seen->start.log.chosen()};
  }

  std::map<machine_index, memory> known_;
  std::set<machine_index> lies_;
};

} // namespace

std::unique_ptr<observer> lasting_memory() {
  return std::make_unique<memory_observer>();
}

} // namespace troupe::sim
