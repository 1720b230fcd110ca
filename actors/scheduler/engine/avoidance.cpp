// Where starts failed: a node is left for one where fewer did, whatever the scores say.
//
// What cannot start on one node is to be tried on another before it is tried there again for ever, even if no number of
// failures is set that forbids the node. So between nodes where a unit may run, the one that is
// avoided less comes first; scores decide between equals; nothing is forbidden, so that a service which starts nowhere
// is still tried. A node's level is the number of binary digits of its count: it is left after 1, 2, 4, 8 ... failed
// starts. Between two failures the level does not change, so the choice does not; and a service that fails everywhere
// moves ever more rarely.
//
// What speaks against a node otherwise (drawback) comes before all failed starts: there it cannot run now.
//
// What must be together moves together: the failed starts of a whole group, and of all that are colocated with
// infinity, are one sum. Rejected: a score. Below zero it forbids, above zero it may not come near; and a preference of
// the configuration would outweigh it, or be outweighed together with what the configuration forbids.
//
// The repair that follows moves other resources for one that has an untried node. The levels then only rotate the
// retries of one that has failed everywhere, and do so slowly if that disturbs others. An optional resource moves
// nothing.
#include "actors/scheduler/engine/scores.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <numeric>
#include <set>

namespace troupe::scheduler {

namespace {

constexpr std::uint32_t slow_rotation = 16; // failed starts that count as one
constexpr std::uint32_t last_rotation = 7;  // of those; then the resource stays on its node

class avoidance_finder {
public:
  explicit avoidance_finder(const facts& f)
    : f_(f)
    , joined_(f.units.size()) {
    std::iota(joined_.begin(), joined_.end(), std::size_t{0});
  }

  std::vector<avoidance_row> find() {
    for (auto& c : f_.colocations)
      if (c.weight.must() && c.dependent_role == role::unknown && c.primary_role == role::unknown) join(c);
    std::vector<std::vector<std::uint64_t>> sums(f_.units.size());
    const auto entangled = entangled_resources();
    for (auto& f : f_.failed_starts) {
      if (is_optional_member(f.what)) continue;
      auto& sum = sums[set_of_resource(f.what)];
      if (sum.empty()) sum.assign(f_.nodes.size(), 0);
      sum[f.where.at()] += entangled.contains(f.what) ? 1 + std::min(f.count / slow_rotation, last_rotation) : f.count;
    }
    std::vector<avoidance_row> levels(f_.units.size()); // by set
    for (std::size_t set = 0; set < sums.size(); ++set)
      for (auto count : sums[set])
        levels[set].push_back(
            static_cast<std::uint16_t>(std::min(static_cast<int>(std::bit_width(count)), int{most_starts})));
    auto at_rest = resting();
    for (auto& d : f_.drawbacks) {
      if (d.why == drawback::node_rests && !at_rest.contains({set_of_resource(d.what), d.where.at()})) continue;
      if (d.why != drawback::node_rests && is_optional_member(d.what)) continue;
      auto& level = levels[set_of_resource(d.what)];
      if (level.empty()) level.assign(f_.nodes.size(), 0);
      auto& there = level[d.where.at()];
      there = static_cast<std::uint16_t>(there | static_cast<std::uint16_t>(d.why));
    }
    std::vector<avoidance_row> rows(f_.units.size());
    for (auto u : ids_of(f_.units)) rows[u.at()] = levels[set_of(whole_of(u))];
    return rows;
  }

private:
  // The instances of a numbered clone move independently.
  [[nodiscard]] unit_id whole_of(unit_id u) const {
    return f_.units[u].unique ? u : outermost(f_, u, true);
  }
  std::size_t set_of_resource(resource_id r) { return set_of(whole_of(f_.unit_of[r])); }

  // It is not critical, or comes after such a member. The first member has no member to move.
  [[nodiscard]] bool is_optional_member(resource_id r) const {
    const auto u = f_.unit_of[r];
    const auto group = f_.units[u].parent;
    if (!group.valid() || f_.units[group].kind != resource_kind::group) return false;
    const auto& members = f_.units[group].children;
    return std::any_of(members.begin() + 1, std::ranges::find(members, u) + 1,
                       [&](unit_id m) { return !f_.resources[f_.units[m].what].critical; });
  }

  // The primitives that cannot change their node without moving a resource that may be healthy.
  [[nodiscard]] std::set<resource_id> entangled_resources() const {
    std::set<resource_id> out;
    const auto add = [&](resource_id whole) {
      for_each_of(f_, f_.unit_of[whole], [&](unit_id u, bool) { out.insert(f_.units[u].what); });
    };
    for (const auto& c : f_.colocations) {
      const auto dependent = f_.unit_of[c.dependent];
      const auto group = f_.units[dependent].parent;
      const bool takes_members_along = group.valid() && f_.units[group].kind == resource_kind::group &&
                                       f_.units[group].children.front() != dependent;
      if (c.weight.must_not() || (c.weight.must() && takes_members_along && !f_.units[f_.unit_of[c.primary]].clone.valid()))
        add(c.primary);
      if (c.weight.must_not() || (c.weight.must() && !f_.units[f_.unit_of[c.primary]].clone.valid())) add(c.dependent);
    }
    for (auto r : ids_of(f_.resources)) {
      const auto& it = f_.resources[r];
      if (!it.uses.empty()) out.insert(r);
      if (it.unique) out.insert(it.children.begin(), it.children.end());
      if (it.kind == resource_kind::group) out.insert(it.children.begin() + 1, it.children.end());
    }
    return out;
  }

  // Sets and nodes. That a node rests counts for all that must be together, or for none: else what runs there would be
  // moved for the sake of what is added to it.
  std::set<std::pair<std::size_t, std::size_t>> resting() {
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> said;
    for (auto& d : f_.drawbacks)
      if (d.why == drawback::node_rests) ++said[{set_of_resource(d.what), d.where.at()}];
    std::set<std::pair<std::size_t, std::size_t>> out;
    if (said.empty()) return out;
    std::map<std::size_t, std::size_t> sizes;
    for (auto r : ids_of(f_.resources))
      if (f_.resources[r].kind == resource_kind::primitive && f_.unit_of[r].valid()) ++sizes[set_of_resource(r)];
    for (auto& [where, count] : said)
      if (count == sizes[where.first]) out.insert(where);
    return out;
  }

  // Of a clone, "with" means with one of its instances: each stands for itself.
  void join(const colocation& c) {
    const auto& dependent = f_.resources[c.dependent];
    const auto& first = dependent.kind == resource_kind::group ? f_.resources[dependent.children.front()] : dependent;
    if (!c.influence.value_or(first.critical)) return;
    if (is_optional_member(c.dependent) || is_optional_member(c.primary)) return;
    auto a = outermost(f_, f_.unit_of[c.dependent], true), b = outermost(f_, f_.unit_of[c.primary], true);
    if (!is_clone_like(f_.units[a].kind) && !is_clone_like(f_.units[b].kind)) joined_[set_of(a)] = set_of(b);
  }

  std::size_t set_of(unit_id top) {
    auto i = top.at();
    while (joined_[i] != i) i = joined_[i] = joined_[joined_[i]];
    return i;
  }

  const facts& f_;
  std::vector<std::size_t> joined_; // by unit; of the outermost ones
};

} // namespace

std::vector<avoidance_row> find_avoided(const facts& f) {
  if (f.failed_starts.empty() && f.drawbacks.empty()) return std::vector<avoidance_row>(f.units.size());
  return avoidance_finder{f}.find();
}

} // namespace troupe::scheduler
