#include "tools/sim/effects.hpp"

namespace troupe::sim {

namespace {

struct row {
  std::string_view name;
  reach needs = reach::always;
};
constexpr std::array<row, effect_count> rows{{
    {"power lost"},
    {"booted"},
    {"daemon restarted"},
    {"daemon left in order", reach::agents},
    {"machine paused"},
    {"machine paused with its clock"},
    {"clock drifted"},
    {"calendar jumped"},
    {"partitioned"},
    {"partitioned one way"},
    {"packet lost"},
    {"packet duplicated"},
    {"packet delayed"},
    {"packet reordered"},
    {"packet too big", reach::optional_draw},
    {"one network failed", reach::optional_draw},
    {"renumbered", reach::optional_draw},
    {"unsynced write lost", reach::journal},
    {"unsynced write torn", reach::journal},
    {"change of a name lost", reach::journal},
    {"sync failed"},
    {"disk full"},
    {"disk slow"},
    {"bit flipped"},
    {"disk replaced"},
    {"agent slow", reach::agents},
    {"agent failed", reach::agents},
    {"agent hung", reach::agents},
    {"agent stuck", reach::agents},
    {"agent missing", reach::agents},
    {"stop left processes", reach::agents},
    {"started by the system", reach::agents},
    {"service died", reach::agents},
    {"service lost its role", reach::agents},
    {"fence failed", reach::fencing},
    {"fence lied", reach::fencing},
    {"fence hung", reach::fencing},
    {"fence landed late", reach::fencing},
    {"disk hung", reach::optional_draw},
    {"TCP dropped", reach::optional_draw},
}};

} // namespace

std::string_view name_of(effect e) {
  return rows[static_cast<std::size_t>(e)].name;
}

reach reach_of(effect e) {
  return rows[static_cast<std::size_t>(e)].needs;
}

} // namespace troupe::sim
