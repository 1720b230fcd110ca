// Builds a status from the state and from what this node's actors know. Pure.
#pragma once

#include "actors/consensus/replica.hpp"
#include "actors/console/findings/finders.hpp"
#include "messages/console/console.hpp"

#include <memory>
#include <mutex>
#include <vector>

namespace troupe::console {

// Does not depend on the time, unless a service is due.
struct state_analysis {
  resource_report resources;
  supervisor::raise_plan level_raise{};
};

// The costly parts that follow from the state alone. Each is kept with the digest of the state, so it is never used for
// another one. The inquiries of one daemon share it, on any thread.
class status_cache {
public:
  std::shared_ptr<const state_analysis> analysis(diagnosis::cluster_diagnosis& d, stamp now);
  std::shared_ptr<const std::vector<finding>> next_losses(const cluster::state& s); // see add_next_losses()

private:
  template <class Value>
  struct slot {
    digest state{};
    std::shared_ptr<const Value> value;
  };
  template <class Value>
  std::shared_ptr<const Value> find(const slot<Value>& in, const digest& state);
  template <class Value>
  void store(slot<Value>& in, const digest& state, std::shared_ptr<const Value> value);

  std::mutex mutex_; // never held while computing
  slot<state_analysis> analysis_;
  slot<std::vector<finding>> next_losses_;
};

// Every row and finding, without a forecast. `now` is cluster time.
[[nodiscard]] cluster_status whole_status(const cluster::state& s, stamp now, const own_knowledge& known = {});
[[nodiscard]] cluster_status whole_status(diagnosis::cluster_diagnosis& d, stamp now, status_cache& cache);

// Described, the worst problem first, each cause before its consequences, and without a limit on their number. The
// caller is taken to have quorum. `now` is cluster time.
[[nodiscard]] std::vector<finding> cluster_findings(const cluster::state& s, stamp now);

struct local_status {
  node_status status; // without a cluster
  std::optional<consensus::replica_status> replica;
  std::vector<finding> observed; // by this node, which also publishes them
};

// Not yet judged or cut.
[[nodiscard]] node_status joined_status(local_status local, std::optional<cluster_status> whole);

replica_line line_of(const consensus::replica_status& s);

// A voter by name whose journal is another one than at genesis does not vote. Each node knows that of itself; the
// leader knows it of all; who is neither knows that the leader votes.
void set_standings(std::vector<voter_line>& voters, const node_name& self, const consensus::replica_status& s);

} // namespace troupe::console
