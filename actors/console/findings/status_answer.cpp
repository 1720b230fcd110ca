#include "actors/console/findings/assessment.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/assert.hpp"

#include <map>
#include <numeric>
#include <set>

namespace troupe::console {

namespace shortening {

// An upper estimate, for the wire.
std::size_t bytes_of(const finding& f) {
  constexpr std::size_t fixed = 512, of_a_name = 16;
  auto bytes = fixed + f.name.size() + f.result.size() + f.cause.size() + f.what.size() + f.impact.size() +
               f.way_out.size() + f.next_command.size();
  for (const auto& each : f.nodes) bytes += of_a_name + each.text.size();
  for (const auto& each : f.resources) bytes += of_a_name + each.text.size();
  return bytes;
}

// Why a row is worth showing, the best reason first.
enum class interest : std::uint8_t { critical, warning, changing, mentioned, running, stopped };

class ranking {
public:
  ranking(const cluster_status& c, const std::vector<problem>& problems) {
    std::set<std::string> requested;
    for (const auto& d : c.directives) requested.insert(d.subject);
    for (const auto& s : c.services) {
      note(s.resource, s.now == service_state::stopped ? interest::stopped : interest::running);
      if (requested.contains(s.resource.text) || (!s.group.empty() && requested.contains(s.group)))
        note(s.resource, interest::mentioned);
      if (!is_at_rest(s)) note(s.resource, interest::changing);
      if (s.now == service_state::nowhere || s.now == service_state::left_alone) note(s.resource, interest::warning);
    }
    for (const auto& f : c.failures) note(f.resource, interest::mentioned);
    for (const auto& p : problems) {
      note(p.cause, p.label);
      for (const auto& f : p.consequences) note(f, p.label);
    }
  }

  [[nodiscard]] interest of(const resource_name& r) const {
    const auto found = best_.find(r);
    return found == best_.end() ? interest::critical : found->second; // a row about a node
  }

private:
  void note(const resource_name& r, interest why) {
    if (r.empty()) return;
    auto& best = best_.try_emplace(r, why).first->second;
    best = std::min(best, why);
  }

  void note(const finding& f, urgency label) {
    const auto why = label <= urgency::critical   ? interest::critical
                     : label == urgency::warning  ? interest::warning
                     : label == urgency::progress ? interest::changing
                                                  : interest::mentioned;
    note(f.resource, why);
    for (const auto& r : f.resources) note(r, why);
  }

  std::map<resource_name, interest> best_;
};

// The positions of the lines, the lowest rank first.
template <class Line, class Rank>
std::vector<std::size_t> by_rank(const std::vector<Line>& lines, Rank rank) {
  std::vector<decltype(rank(lines.front()))> ranks;
  for (const auto& line : lines) ranks.push_back(rank(line));
  std::vector<std::size_t> order(lines.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return ranks[i]; });
  return order;
}

// Keeps the order of the lines.
template <class Line, class Rank>
void keep_best(std::vector<Line>& lines, std::size_t rows, std::uint64_t& left_out, Rank rank) {
  if (lines.size() <= rows) return;
  auto order = by_rank(lines, rank);
  order.resize(rows);
  std::ranges::sort(order);
  std::vector<Line> kept;
  for (const auto i : order) kept.push_back(std::move(lines[i]));
  left_out += lines.size() - rows;
  lines = std::move(kept);
}

void cut_lists(cluster_status& c, const std::vector<problem>& problems, std::size_t rows) {
  const ranking ranks(c, problems);
  const auto by_resource = [&](const auto& line) { return ranks.of(line.resource); };
  std::set<std::string> nodes;
  for (const auto& m : c.members) nodes.insert({m.node.text, m.site});
  keep_best(c.directives, max_rows, c.left_out, [&](const directive_line& d) {
    return std::pair{!d.subject.empty() && !nodes.contains(d.subject), ranks.of(resource_name{d.subject})};
  });
  keep_best(c.services, rows, c.left_out, by_resource);
  keep_best(c.holders, rows, c.left_out, by_resource);
  keep_best(c.failures, rows, c.left_out, by_resource);
  keep_best(c.waits, rows, c.left_out, by_resource);
  keep_best(c.overdue, rows, c.left_out, by_resource);
  std::size_t places = 0;
  for (const auto i : by_rank(c.services, by_resource))
    if (places += c.services[i].places.size(); places > max_places_shown) c.services[i].places.clear();
}

} // namespace shortening

std::vector<problem> limited_problems(std::vector<problem> all) {
  std::vector<problem> out;
  std::map<finding_kind, std::size_t> seen;
  std::size_t bytes = 0;
  const problem* worst_omitted = nullptr;
  for (auto& p : all) {
    if (++seen[p.cause.kind] > max_problems_of_a_kind || bytes > max_problem_bytes) {
      if (worst_omitted == nullptr) worst_omitted = &p;
      continue;
    }
    p.consequences = limited(std::move(p.consequences));
    bytes += shortening::bytes_of(p.cause);
    for (const auto& f : p.consequences) bytes += shortening::bytes_of(f);
    out.push_back(std::move(p));
  }
  if (worst_omitted == nullptr) return out;
  const auto omitted = static_cast<std::uint32_t>(all.size() - out.size());
  problem rest{describe({.kind = finding_kind::truncated, .count = omitted}), {}, worst_omitted->label};
  rest.cause.how = worst_omitted->cause.how;
  out.insert(std::ranges::upper_bound(out, rest.label, {}, &problem::label), rest);
  return out;
}

node_status status_answer(node_status whole, std::size_t rows) {
  TROUPE_ASSERT(!whole.cluster || whole.cluster->left_out == 0, "health is judged from complete lists");
  auto health = assess_health(whole);
  whole.findings = limited(std::move(whole.findings));
  if (whole.cluster) {
    shortening::cut_lists(*whole.cluster, health.problems, rows);
    whole.cluster->findings = limited(std::move(whole.cluster->findings));
  }
  health.problems = limited_problems(std::move(health.problems));
  whole.health = std::move(health);
  return whole;
}

} // namespace troupe::console
