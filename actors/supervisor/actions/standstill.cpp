#include "actors/supervisor/actions/standstill.hpp"

namespace troupe::supervisor {

// `from`, and all to which `next` leads from there.
template <class Next>
static std::set<resource_name> reached_from(const resource_name& from, Next next) {
  std::set<resource_name> seen{from};
  for (std::vector open{from}; !open.empty();) {
    auto one = std::move(open.back());
    open.pop_back();
    for (const auto& other : next(one))
      if (seen.insert(other).second) open.push_back(other);
  }
  return seen;
}

const outlook& standstill::outlook_of(const resource_name& r, const look& at) {
  auto known = outlooks_.find(r);
  return known != outlooks_.end() ? known->second : outlooks_.emplace(r, at(r)).first->second;
}

// Where the migrant itself is in the way, it is no help that other dependents stop.
const standstill::hope& standstill::hope_of(const resource_name& migrant, const look& at) {
  auto [known, fresh] = hopes_.try_emplace(migrant);
  auto& found = known->second;
  if (!fresh) return found;
  const auto& obstructs = outlook_of(migrant, at).obstructs;
  reached_from(migrant, [&](const resource_name& r) {
    std::vector<resource_name> next;
    const auto& its = outlook_of(r, at);
    found.moves = found.moves || its.moves;
    if (its.may_give_up && r != migrant)
      found.migrants.push_back(r);
    else if (!found.moves)
      for (const auto& one : its.awaits)
        if (!one.dependent_of || !obstructs.contains(*one.dependent_of)) next.push_back(one.resource);
    return next;
  });
  return found;
}

bool standstill::gives_up(const resource_name& migrant, const look& at) {
  bool waits = false;
  std::map<resource_name, std::vector<resource_name>> awaited_by;
  auto ahead = reached_from(migrant, [&](const resource_name& r) {
    const auto& its = hope_of(r, at);
    waits = waits || its.moves || r < migrant;
    for (const auto& other : its.migrants) awaited_by[other].push_back(r);
    return waits ? std::vector<resource_name>{} : its.migrants;
  });
  return !waits && ahead == reached_from(migrant, [&](const resource_name& r) { return awaited_by[r]; });
}

} // namespace troupe::supervisor
