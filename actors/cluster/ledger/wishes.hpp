// Orders of operators on the leader: a wish first, proposed only when somebody surely still waits for it and the leader
// surely still has a majority.
//
// A proposal cannot be taken back. What a leader without a majority writes into its journal, the next one must propose
// again, an hour later perhaps: a node is shot that has long been mended. So the leader that is brought an order
// proposes a proof first, a tick, and forgets the order. When the tick is chosen the leader was alive after the order
// had come; the order's desk reads it in the log and, if its caller still waits, brings the order once more. That one
// is proposed.
//
// The second bringing says how far its desk has read the log, so no copy that lay in a slow stream passes for one; and
// how long its caller still waits. The desk said so after it had read the proof, the proof was read after it was
// proposed: so the leader counts from there, by its own monotonic clock. That is early perhaps, never late.
//
// Rejected: a date in the order (calendars differ), a wish as a command of the log (what makes an act of it would be a
// proposal like any other), and to keep the order here (whether its caller still waits only its desk knows).
//
// A desk of a version that says neither is believed when it brings the order again by itself.
//
// Pure: one leadership's facts, forgotten with it.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace troupe::cluster {

class wishes {
public:
  static constexpr std::size_t max_wishes = 1024; // beyond it the one that came first is forgotten: it may come again

  struct order {
    client_id client;
    std::uint64_t sequence = 0;
    duration patience{}; // so long its caller still waits, as its desk says; 0: without a limit
    log_index read_to;   // see provenance
  };
  // True: propose it now. False: it will be brought again, if anybody still waits.
  bool brought(const order& o, instant now);
  void applied(client_id client, std::uint64_t sequence);

  // The number of the proof to propose now; one at a time is under way.
  std::optional<std::uint64_t> next_proof(instant now);
  void proof_chosen(std::uint64_t number, log_index at);
  void proof_lost(); // it was not taken: the next one may be proposed

  void forget(); // the leadership is over
  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

private:
  struct proof {
    std::uint64_t number = 0;
    instant proposed{};
    log_index at{}; // 0: not chosen yet
  };
  struct wish {
    std::uint64_t came = 0;  // in what order they came
    std::uint64_t needs = 0; // the first proof that will do
    proof has{};
  };
  [[nodiscard]] bool proof_wanted() const;

  std::map<std::pair<client_id, std::uint64_t>, wish> waiting_;
  std::uint64_t came_ = 0;
  proof under_way_{}; // number 0: none
  std::uint64_t last_ = 0;
};

} // namespace troupe::cluster
