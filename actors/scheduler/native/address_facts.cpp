#include "actors/scheduler/native/address_facts.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/failback_delay.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <cstdlib>

namespace troupe::scheduler {

namespace address_detail {

using address::verdict;

std::string condition_text(const cluster::address_condition& c) {
  const auto& t = c.track;
  if (c.link) return "the link check";
  if (!t.command.empty()) return "track " + t.command.front();
  return "track " + t.http.substr(0, t.http.find('?')) + t.tcp + t.interface; // a query may contain a token
}

class assessment {
public:
  assessment(const cluster::state& s, const situation& now, outlook how, std::size_t resource)
    : s_(s)
    , now_(now)
    , how_(how)
    , resource_(resource)
    , conditions_(cluster::conditions_of(now.config().resources[resource])) {
    for (const auto& place : now.present(resource))
      if (is_held_on(place.node)) holder_ = place.node;
    // It has had no place while its node was lost, and that node is back. It must get one before it is stopped.
    if (const auto* places = now.assigned(resource); places != nullptr && places->empty())
      for (std::size_t n = 0; n < now.config().nodes.size(); ++n)
        if (const auto* h = held_on(n); h != nullptr && !h->open && now.use_of(n) == node_use::candidate) holder_ = n;
  }

  void add_to(address_facts& out) const {
    const auto at_holder = holder_ ? worst_on(*holder_) : std::nullopt;
    if (at_holder)
      out.bonuses.push_back({{resource_, *holder_, "stays unless another node is fitter"}, unfit_holder_score});
    const bool needs_certainty =
        at_holder && at_holder->second == drawback::track_failed && now_.use_of(*holder_) < node_use::standby;
    for (std::size_t n = 0; n < now_.config().nodes.size(); ++n) {
      if (now_.use_of(n) > node_use::maintenance) continue; // offline
      if (cluster::has_expired_lease(s_, name_of_node(n)) && !is_held_on(n))
        out.banned.push_back({resource_, n, "the address lease of " + name_of_node(n).text + " has expired"});
      if (!is_held_on(n) && is_useless_on(n))
        out.banned.push_back({resource_, n, reason_on(n, conditions_.front(), verdict::failed)});
      auto worst = worst_on(n);
      if (worst && needs_certainty) worst->second = std::max(worst->second, drawback::track_failed);
      if (!worst && holder_ != n) worst = doubt_on(n);
      if (!worst && !at_holder && awaits_failback(n))
        worst.emplace(address_facts::subject{resource_, n, "`failback-delay` has not ended"},
                      drawback::track_undecided);
      if (worst) out.drawbacks.push_back(std::move(*worst));
      for (const auto& c : conditions_) add_track(out, n, c);
    }
  }

private:
  [[nodiscard]] const node_name& name_of_node(std::size_t n) const { return now_.config().nodes[n].name; }

  void add_track(address_facts& out, std::size_t n, const cluster::address_condition& c) const {
    const auto is = verdict_on(n, c);
    if (c.track.required && is != verdict::holds && is != verdict::falling)
      out.banned.push_back({resource_, n, reason_on(n, c, is)});
    // A node that does not test the condition gets no penalty and no reward.
    if (c.track.weight != 0 && is == verdict::holds && (c.track.weight < 0 || c.applies_to(name_of_node(n))))
      out.bonuses.push_back({{resource_, n, condition_text(c) + " holds"}, std::abs(c.track.weight)});
  }

  // A start without the interface fails. One without carrier serves nobody, but would run the `active` hooks.
  [[nodiscard]] bool is_useless_on(std::size_t n) const {
    const auto* link = conditions_.empty() ? nullptr : cluster::result_of(s_, name_of_node(n), conditions_.front().id);
    return link != nullptr && link->is == verdict::failed && (link->lacks_interface || !is_needed_by_a_service());
  }

  // That service may have clients on another network.
  [[nodiscard]] bool is_needed_by_a_service() const {
    config::dependency_walk dependents(config::dependency_walk::to_dependents,
                                       {.order = &config::resolved_order::is_mandatory,
                                        .colocation = [](const config::colocation& k) { return k.weight.must(); },
                                        .whole_groups = true});
    return std::ranges::any_of(dependents.add(now_.model().resources()[resource_]),
                               [](const config::subject* each) { return !config::is_address(*each->as_resource); });
  }

  // An operator's move or ban does not wait, and neither does the choice of a node when the holder must be emptied.
  [[nodiscard]] bool awaits_failback(std::size_t n) const {
    const auto& r = now_.config().resources[resource_];
    if (!holder_ || holder_ == n || now_.use_of(*holder_) >= node_use::standby ||
        !cluster::awaits_failback(s_, r, name_of_node(*holder_), name_of_node(n)))
      return false;
    const auto is_moved = [&](const std::string& subject) {
      return s_.find(cluster::directive_key{command::directive_kind::move, subject}) != nullptr ||
             s_.find(cluster::directive_key{command::directive_kind::ban, subject, name_of_node(*holder_)}) != nullptr;
    };
    const auto* group = now_.group_of(resource_);
    return !is_moved(r.name.text) && (group == nullptr || !is_moved(group->name.text));
  }

  [[nodiscard]] cluster::reach reach_on(std::size_t n) const {
    const bool has_link = !conditions_.empty() && conditions_.front().link;
    return has_link ? cluster::reach_of(s_, conditions_.front().id, name_of_node(n)).is : cluster::reach::untested;
  }

  // The mildest drawback: it prevents a failback, but no escape from an unfit holder.
  [[nodiscard]] std::optional<std::pair<address_facts::subject, drawback>> doubt_on(std::size_t n) const {
    const auto is = reach_on(n);
    // A node's result can become pending when a peer leaves. That must not redirect a move from that peer.
    const bool is_assigned = std::ranges::any_of(now_.present(resource_), [&](const auto& p) { return p.node == n; });
    const bool awaits_answer = is == cluster::reach::pending && how_ != outlook::all_goes_well && !is_assigned;
    if (is != cluster::reach::silent && !awaits_answer) return {};
    return std::pair{address_facts::subject{resource_, n, "it reaches no other node on the network of the address"},
                     drawback::track_undecided};
  }

  [[nodiscard]] const cluster::holder* held_on(std::size_t n) const {
    const auto* m = cluster::member_of(s_, name_of_node(n));
    const auto& name = now_.config().resources[resource_].name;
    const auto* found = m != nullptr ? s_.find(cluster::holder_key{name, 0, name_of_node(n), m->boot}) : nullptr;
    return found != nullptr ? &found->value : nullptr;
  }

  [[nodiscard]] bool is_held_on(std::size_t n) const { return held_on(n) != nullptr; }

  [[nodiscard]] verdict verdict_on(std::size_t n, const cluster::address_condition& c) const {
    if (!c.applies_to(name_of_node(n))) return verdict::holds;
    const auto* found = cluster::result_of(s_, name_of_node(n), c.id);
    const auto is = found != nullptr ? found->is : verdict::unknown;
    if (holder_ == n && is != verdict::failed) return verdict::holds;
    return is == verdict::unknown && how_ == outlook::all_goes_well ? verdict::holds : is;
  }

  [[nodiscard]] std::string reason_on(std::size_t n, const cluster::address_condition& c, verdict is) const {
    if (is == verdict::unknown) return condition_text(c) + " has no result yet";
    if (is == verdict::falling) return condition_text(c) + " has begun to fail";
    const auto& cause = cluster::result_of(s_, name_of_node(n), c.id)->cause;
    return cause.empty() ? condition_text(c) + " has failed" : cause;
  }

  // Only the worst one counts, so that an address does not move between two nodes that are both unfit.
  [[nodiscard]] std::optional<std::pair<address_facts::subject, drawback>> worst_on(std::size_t n) const {
    std::optional<std::pair<address_facts::subject, drawback>> worst;
    if (reach_on(n) == cluster::reach::cut_off)
      worst.emplace(address_facts::subject{resource_, n, "other nodes cannot reach it on the network of the address"},
                    drawback::no_carrier);
    for (const auto& c : conditions_) {
      const auto is = verdict_on(n, c);
      if (c.track.weight != 0 || is == verdict::holds) continue;
      const auto if_failed = c.link ? drawback::no_carrier : drawback::track_failed;
      const auto why = address::has_failed(is) ? if_failed : drawback::track_undecided;
      if (!worst || why > worst->second) worst.emplace(address_facts::subject{resource_, n, reason_on(n, c, is)}, why);
    }
    return worst;
  }

  const cluster::state& s_;
  const situation& now_;
  outlook how_;
  std::size_t resource_;
  std::vector<cluster::address_condition> conditions_;
  std::optional<std::size_t> holder_; // it is assigned there, and has been started there
};

} // namespace address_detail

address_facts find_address_facts(const cluster::state& s, const situation& now, outlook how) {
  address_facts out;
  const auto& resources = now.config().resources;
  for (std::size_t r = 0; r < resources.size(); ++r)
    if (config::is_address(resources[r]) && !now.unmanaged(r) && now.target(r) != config::role::stopped)
      address_detail::assessment(s, now, how, r).add_to(out);
  return out;
}

} // namespace troupe::scheduler
