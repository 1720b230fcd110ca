// The named parts of a run: features of its cluster, kinds of faults, and behaviour of its operators. Those up to
// `alerts` are in every run. optional_draws.cpp selects the others for a seed, and `--also NAME` adds one.
#pragma once

#include "messages/types/random.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

namespace troupe::sim {

enum class draw : std::uint8_t {
  boot_starts,    // the system starts services by itself when a machine boots
  agent_missing,  // an agent's program is not there on some machines
  odd_codes,      // agents end with any exit code of OCF
  stop_leaves,    // a stop says 0 and leaves processes behind
  fence_lies,     // a fence device says that it has done it, and has not
  power_and_plug, // a machine loses its power together with its fence device
  two_supplies,   // machines with two power supplies, a device for each on one level
  real_times,     // agents take seconds, some of them most of a minute
  rare_cleanups,  // operators seldom clean up, so that failures grow old
  agents_scores,  // agents note how well their instance would do if promoted
  roles,          // constraints that name a role
  high_scores,    // scores in the hundreds
  even_voters,    // two or four of the nodes vote
  with_clones,    // plain resources that must be with an ordinary clone, as an address with its broker
  lasting_orders, // in half of the runs what operators say stands for long, and they work by hand on what is in
                  // maintenance
  wrong_plans,    // somebody plans what the kernel must refuse
  everyday,       // in half of the runs services die, lose their role and fail their monitors now and then
  deadlines,      // some of what operators say ends by itself
  watchdogs,      // machines that have one, and resources that take its word
  witness,        // of three machines or more, of an odd number, the last is the witness of the others
  upgrades,       // daemons are exchanged below the services, in maintenance
  ping_daemons,   // what a node says of itself changes often, and back
  alerts,         // somebody is told what becomes of nodes
  migration,      // what is in no group and no clone moves while it runs
  storage,        // shared disks, a device that shuts nodes out of them, and resources that take its word
  light,          // all nodes but the first three are light ones
  guests,         // so they are, and the last one lives in a machine that the others run
  capacity,       // nodes have little room; a serial order, a numbered clone, a resource that is not looked for
  convoys,        // members of groups move while they run, too
  shutdown_lock,  // services wait for a node that has left in order
  always_even,    // as even_voters, wherever the plan allows it, and not in one run of three
  only_watchdogs, // every machine has one, no fence device answers, and silences outlast every lease
  count_,
};
inline constexpr std::array<std::string_view, static_cast<std::size_t>(draw::count_)> draw_names{
    "boot-starts",  "agent-missing", "odd-codes",      "stop-leaves",   "fence-lies", "power-and-plug",
    "two-supplies", "real-times",    "rare-cleanups",  "agents-scores", "roles",      "high-scores",
    "even-voters",  "with-clones",   "lasting-orders", "wrong-plans",   "everyday",   "deadlines",
    "watchdogs",    "witness",       "upgrades",       "ping-daemons",  "alerts",     "migration",
    "storage",      "light",         "guests",         "capacity",      "convoys",    "shutdown-lock",
    "always-even",  "only-watchdogs"};

// These two are no faults: each makes another cluster of a seed. Some seeds draw them; who asks for one has it in each.
inline constexpr std::array held_back{draw::witness, draw::migration};

inline constexpr std::size_t full_among_light = 3; // nodes, with draw::light

class draws {
public:
  draws() = default;
  explicit draws(std::set<std::string> also)
    : also_(std::move(also)) {}
  [[nodiscard]] bool has(draw d) const {
    if (d == draw::light && (has(draw::guests) || has("compute-nodes"))) return true;
    if (d >= draw::storage) // these are not among "all"
      return also_.contains(std::string(draw_names[static_cast<std::size_t>(d)]));
    return std::find(held_back.begin(), held_back.end(), d) == held_back.end() || also_.contains("all") ||
           also_.contains(std::string(draw_names[static_cast<std::size_t>(d)]));
  }
  // A draw of optional_draws.cpp.
  [[nodiscard]] bool has(std::string_view name) const { return also_.contains(std::string(name)); }
  [[nodiscard]] const std::set<std::string>& also() const { return also_; }
  // The draws of a basic run of this seed.
  [[nodiscard]] draws of(std::uint64_t seed) const {
    auto all = also_;
    random_source random{seed ^ 0x6472'6177'7320'6f66};
    if (random.below(8) == 0 && !has(draw::light)) all.insert("witness");
    if (random.below(4) == 0) all.insert("migration");
    return draws(std::move(all));
  }

private:
  std::set<std::string> also_;
};

} // namespace troupe::sim
