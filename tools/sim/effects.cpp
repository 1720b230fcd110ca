#include "tools/sim/effects.hpp"

namespace troupe::sim {

static constexpr auto effect_names = std::to_array<std::string_view>({
    "power lost",
    "booted",
    "daemon restarted",
    "daemon left in order",
    "machine paused",
    "machine paused with its clock",
    "clock drifted",
    "calendar jumped",
    "partitioned",
    "partitioned one way",
    "packet lost",
    "packet duplicated",
    "packet delayed",
    "packet reordered",
    "packet too big",
    "one network failed",
    "renumbered",
    "unsynced write lost",
    "unsynced write torn",
    "change of a name lost",
    "sync failed",
    "disk full",
    "disk slow",
    "bit flipped",
    "disk replaced",
    "agent slow",
    "agent failed",
    "agent hung",
    "agent stuck",
    "agent missing",
    "stop left processes",
    "started by the system",
    "service died",
    "service lost its role",
    "fence failed",
    "fence lied",
    "fence hung",
    "fence landed late",
    "disk hung",
    "TCP dropped",
    "machine shut down",
    "port closed",
    "agent not launched",
    "health check broken",
    "health check waited for another",
    "storage returned",
    "wrong plug used",
    "power-on failed",
    "disk restored",
    "cluster recovered",
    "service reloaded",
    "gate of an address closed",
    "carrier lost",
    "tracked service failed",
});
static_assert(effect_names.size() == effect_count);

std::string_view name_of(effect e) {
  return effect_names[static_cast<std::size_t>(e)];
}

} // namespace troupe::sim
