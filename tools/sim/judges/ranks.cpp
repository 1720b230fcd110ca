// I14 as well: of several instances the one is promoted whose agent, or an operator, speaks best of it. Judged by
// clones that are tied to no place, of which one instance may be promoted, while all of them run and are well.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "tools/sim/judges/excuses.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration well_and_ranked = std::chrono::seconds{6};
constexpr duration ranked_every = std::chrono::seconds{1};
constexpr duration followed_within = std::chrono::seconds{5};

class rank_observer final : public weather_observer {
  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (at < next_look_) return;
    next_look_ = at + ranked_every;
    bool calm = configured_since() + well_and_ranked <= at && all_well(at, well_and_ranked);
    for (auto& r : configuration()->resources) {
      auto wrong =
          calm && r.promotable && !is_directed(r.name.text, after) ? better_than_promoted(r, after) : std::string{};
      auto& known = wrong_[r.name.text];
      if (known.second != wrong) known = {at, wrong};
      if (!wrong.empty() && known.first + followed_within <= at)
        report(at, "I14", fmt::format("since {} {}", show_time(known.first), wrong));
    }
  }

  [[nodiscard]] bool is_named(const std::string& r) const {
    auto& c = *configuration();
    return group_of(c, r) != nullptr || // its members are promoted together
           std::ranges::any_of(c.colocations, [&](auto& k) { return k.what == r || k.with == r; }) ||
           std::ranges::any_of(c.tickets, [&](auto& t) { return t.what == r; }) ||
           std::ranges::any_of(c.locations, [&](auto& l) { return l.what == r; });
  }

  // A directive names it, or a resource that would have to stop for the change must not be touched.
  [[nodiscard]] bool is_directed(const std::string& r, const cluster::state& s) const {
    return is_steered(s, r) ||
           std::ranges::any_of(tied_to(*configuration(), {r}), [&](auto& x) { return is_pinned(s, x); });
  }

  // It may be on its way down, behind a stop that takes long of what comes after it.
  [[nodiscard]] bool waits_in_order(const std::string& r, const cluster::state& s) const {
    return std::ranges::any_of(s.all<cluster::holder_key>(), [&](auto& h) {
      if (!h.second.value.open || h.second.value.open->action != config::action::stop) return false;
      return std::ranges::any_of(configuration()->orders, [&](auto& o) {
        return o.first == r && (o.then == h.first.resource.text || o.then == cluster::group_of(s, h.first.resource));
      });
    });
  }

  // "" if there is none.
  [[nodiscard]] std::string better_than_promoted(const config::resource& r, const cluster::state& s) const {
    if (!r.promotable || r.promotable->max != 1 || r.promotable->by_position || is_named(r.name.text)) return {};
    if (s.find(cluster::notices_key{r.name})) return {}; // a change is under way, and agents may be slow to hear of it
    if (waits_in_order(r.name.text, s)) return {};
    std::map<node_name, score> said;
    std::optional<node_name> promoted;
    for (auto& [key, h] : s.all<cluster::holder_key>()) {
      if (key.resource != r.name) continue;
      auto* up = std::get_if<cluster::running>(&h.value.now);
      if (!up || !up->healthy || h.value.open || s.find(cluster::failure_key{r.name, key.node})) return {};
      if (s.now() < s.find(cluster::member_key{key.node})->value.acts_from) return {}; // nothing is done there [K7]
      if (auto* shot = s.find(cluster::attempt_key{key.node}); shot && shot->value.ended == cluster::attempt::end::open)
        return {};                                                  // nor while it is fenced
      if (cluster::not_inventoried(s, r.name, key.node)) return {}; // its node has joined, and has not looked yet
      if (!may_host(s, r.name.text, key.node)) return {};
      if (cluster::is_lagging(s, r.name, key.node)) continue;
      auto own = cluster::promotion_score(s, r.name, key.node);
      if (!own && r.promotable->score) own = score{*r.promotable->score};
      if (!own) return {};
      said.emplace(key.node, *own + health_score(s, r.name.text, key.node));
      if (h.value.role == config::role::promoted) promoted = key.node;
    }
    if (!promoted) return {};
    if (said.size() > 1) count_case();
    for (auto& [node, how] : said)
      if (how > said.at(*promoted))
        return fmt::format("{} is promoted on {}, of which is said {}, and on {} it would do {}", r.name.text,
                           promoted->text, said.at(*promoted).value(), node.text, how.value());
    return {};
  }

  instant next_look_{};
  std::map<std::string, std::pair<instant, std::string>> wrong_; // since when
};

} // namespace

std::unique_ptr<observer> best_promoted() {
  return std::make_unique<rank_observer>();
}

} // namespace troupe::sim
