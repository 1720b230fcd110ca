#include "actors/supervisor/node_loss/site_votes.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/sites.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace site_votes_detail {

enum class fitness : std::uint8_t { none, offline_voter, candidate, online_voter }; // for a vote; the best last

fitness fitness_of(const cluster::state& s, std::span<const voter> candidates, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  if (m == nullptr) return fitness::none;
  if (std::ranges::count(s.constitution().voters, node, &voter::node) > 0)
    return cluster::is_written_off(*m) ? fitness::offline_voter : fitness::online_voter;
  bool ready = cluster::is_trusted(*m) && std::ranges::count(candidates, node, &voter::node) > 0;
  return ready ? fitness::candidate : fitness::none;
}

bool a_site_has_majority(const config::cluster& c, const std::vector<node_name>& voters) {
  return std::ranges::any_of(config::votes_by_domain(c, voters),
                             [&](const auto& votes) { return 2 * votes.second > voters.size(); });
}

} // namespace site_votes_detail

std::vector<node_name> with_substitutes(const cluster::state& s, std::vector<node_name> wanted,
                                        std::span<const voter> candidates) {
  using namespace site_votes_detail;
  const auto& c = s.config().value;
  if (std::ranges::any_of(c.nodes, [](const config::node& n) { return n.voter == true; })) return wanted;
  const auto linked_to_all = config::hubs(c);
  for (auto& seat : wanted) {
    auto best = fitness_of(s, candidates, seat);
    auto site = config::site_of(c, seat);
    if (best >= fitness::candidate || site.empty()) continue;
    for (const auto& n : c.nodes) {
      bool eligible = n.site == site && n.voter != false && !n.restricted && linked_to_all.contains(n.name);
      if (!eligible || std::ranges::count(wanted, n.name) > 0) continue;
      if (auto fit = fitness_of(s, candidates, n.name); fit > best) {
        best = fit;
        seat = n.name;
      }
    }
  }
  std::ranges::sort(wanted);
  return wanted;
}

void postpone_one_newcomer(const config::cluster& c, const std::vector<voter>& voting, std::vector<voter>& newcomers) {
  using site_votes_detail::a_site_has_majority;
  TROUPE_ASSERT(!newcomers.empty() && (voting.size() + newcomers.size()) % 2 == 0, "one voter too many");
  std::vector<node_name> even;
  for (const auto& v : voting) even.push_back(v.node);
  for (const auto& v : newcomers) even.push_back(v.node);
  const auto votes = config::votes_by_domain(c, even);
  auto last = std::ranges::max_element(newcomers, {}, [&](const voter& v) {
    return std::tuple{!config::is_witness(c, v.node), votes.at(config::domain_of(c, v.node)), v.node};
  });
  auto odd = even;
  std::erase(odd, last->node);
  bool keeps_balance = even.size() >= 4 && a_site_has_majority(c, odd) && !a_site_has_majority(c, even);
  if (!keeps_balance || c.fencing == config::fencing_policy::off) newcomers.erase(last);
}

} // namespace troupe::supervisor
