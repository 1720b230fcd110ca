// I13: the cluster's own time passes no faster than the world's, whatever a calendar says. Late it may be: what nobody
// counted is missing. A time that is early opens the gate behind a fencing too soon [K7], empties the window of the
// loss brake [K8], and lets nothing act on a node that was fenced before, until the world has caught up.
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

// The first command may have been long on its way, and clocks drift by a hundredth.
constexpr duration on_its_way = std::chrono::seconds{10};
constexpr int drift = 50;
constexpr duration late_alike = std::chrono::seconds{1}, late_for = std::chrono::seconds{3};

std::string whole_seconds(duration d) {
  return fmt::format("{}s", std::chrono::floor<std::chrono::seconds>(d).count());
}

class cluster_time_observer final : public weather_observer {
  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (!first_) first_ = mark{at, after.now()};
    auto outside = at - first_->at;
    auto inside = after.now() - first_->shown; // in milliseconds: it may be a century
    auto most = std::chrono::ceil<stamp::duration>(outside + on_its_way + outside / drift);
    // What nobody has counted stays uncounted: it is not made up for by who has counted it, and leads now.
    // One command may have lain on a paused machine: the cluster is late when it has been so for a while. Behind a
    // slow disk all of them lie, and that says nothing of the clock that has stamped them.
    auto late = outside - inside;
    if (!steady_ || std::chrono::abs(late - steady_->late) > late_alike) steady_ = stretch{at, late};
    if (!weather_observer::outside().disks_calm(at, {}))
      steady_.reset();
    else if (at - steady_->since >= late_for)
      latest_ = std::max(latest_, late);
    auto made_up = latest_ - late;
    if (made_up > on_its_way + outside / drift)
      report(at, "I13",
             fmt::format("the cluster was {} late, and has made up for {}", whole_seconds(latest_),
                         whole_seconds(made_up)));
    if (outside > on_its_way) count_case();
    if (inside > most)
      report(at, "I13",
             fmt::format("{} have passed in the cluster since its first command, and {} outside of it",
                         whole_seconds(inside), whole_seconds(outside)));
  }

  struct mark {
    instant at;
    stamp shown;
  };
  struct stretch {
    instant since;
    duration late;
  };
  std::optional<mark> first_;
  std::optional<stretch> steady_;
  duration latest_{};
};

} // namespace

std::unique_ptr<observer> cluster_time() {
  return std::make_unique<cluster_time_observer>();
}

} // namespace troupe::sim
