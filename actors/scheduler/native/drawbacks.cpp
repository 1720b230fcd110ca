#include "actors/scheduler/native/drawbacks.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "messages/config/companions.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace troupe::scheduler {

namespace {

enum class condition : std::uint8_t { unwell, coming, up }; // of an instance on a node, worst first

class finder {
public:
  finder(const cluster::state& s, const situation& now, outlook how)
    : state_(s)
    , now_(now)
    , c_(now.config())
    , how_(how) {}

  std::vector<down_there> find() {
    auto& all = now_.model().followers();
    for (auto& f : all) looked_at_.emplace(f.who, worst_of(f));
    for (auto& f : all) judge(f);
    return std::move(out_);
  }

private:
  struct outcome { // by node
    std::vector<condition> is;
    std::vector<config::companion> because; // which of its needs
  };

  outcome worst_of(const config::follower& f) {
    outcome all{std::vector(c_.nodes.size(), condition::up), std::vector<config::companion>(c_.nodes.size())};
    for (auto& need : f.needs) {
      auto& one = instances_of(need);
      for (std::size_t n = 0; n < one.size(); ++n)
        if (one[n] < all.is[n]) {
          all.is[n] = one[n];
          all.because[n] = need;
        }
    }
    return all;
  }

  const std::vector<condition>& instances_of(const config::companion& need) {
    auto [at, fresh] = instances_.try_emplace({need.resource, need.promoted});
    if (!fresh) return at->second;
    auto& all = at->second;
    all.assign(c_.nodes.size(), condition::coming);
    auto& name = c_.resources[need.resource].name;
    auto* group = now_.group_of(need.resource);
    cluster::for_each_holder_of(state_, name, [&](const cluster::holder_key& key, const cluster::holder& h) {
      auto n = now_.node(key.node);
      auto* m = cluster::member_of(state_, key.node);
      if (!n || !m || m->boot != key.boot || !cluster::is_present(*m)) return;
      bool alone = cluster::left_alone(state_, name, key.node, group ? group->name.text : std::string{});
      auto is = condition_of(h, need.promoted);
      all[*n] = alone && is != condition::unwell ? condition::up : is; // nobody stops what needs it, unless it has died
    });
    return all;
  }

  static condition condition_of(const cluster::holder& h, bool promoted) {
    if (std::holds_alternative<cluster::starting>(h.now)) return condition::coming;
    auto* up = std::get_if<cluster::running>(&h.now);
    if (!up || !up->healthy) return condition::unwell;
    auto unconfirmed = cluster::unconfirmed_action(h);
    if (unconfirmed == config::action::start || (unconfirmed && promoted)) return condition::coming;
    bool goes_on = !h.open || (h.open->action != config::action::stop && !promoted);
    return goes_on && (!promoted || h.role == config::role::promoted) ? condition::up : condition::coming;
  }

  void judge(const config::follower& f) {
    auto& there = looked_at_.at(f.who);
    if (std::find(there.is.begin(), there.is.end(), condition::up) == there.is.end()) return;
    auto here = place_of(f.who);
    auto least = condition::up;
    if (how_ == outlook::all_goes_well && (!here || there.is[*here] == condition::coming)) least = condition::coming;
    if (here && there.is[*here] < least && !may_leave(f, *here)) return;
    for (std::size_t n = 0; n < there.is.size(); ++n)
      if (there.is[n] < least) out_.push_back({f.who, n, there.because[n].resource, there.because[n].promoted});
  }

  [[nodiscard]] std::optional<std::size_t> place_of(std::size_t r) const {
    auto* places = now_.assigned(r);
    return places && !places->empty() ? now_.node(places->front().node) : std::nullopt;
  }

  // True if no resource that would move with the follower can run on this node, or if a clone that the follower needs
  // has failed to start there.
  [[nodiscard]] bool may_leave(const config::follower& f, std::size_t here) const {
    auto stands = [&](std::size_t other) {
      auto found = looked_at_.find(other);
      return found == looked_at_.end() || found->second.is[here] == condition::up;
    };
    if (std::none_of(f.dragged.begin(), f.dragged.end(), stands)) return true;
    return std::any_of(f.needs.begin(), f.needs.end(), [&](auto& need) {
      auto* past = state_.find(cluster::failure_key{c_.resources[need.resource].name, c_.nodes[here].name});
      return past && past->value.failed_starts > 0;
    });
  }

  const cluster::state& state_;
  const situation& now_;
  const config::cluster& c_;
  outlook how_;
  std::map<std::pair<std::size_t, bool>, std::vector<condition>> instances_;
  std::map<std::size_t, outcome> looked_at_; // by follower
  std::vector<down_there> out_;
};

} // namespace

std::vector<down_there> find_down(const cluster::state& s, const situation& now, outlook how) {
  return finder{s, now, how}.find();
}

} // namespace troupe::scheduler
