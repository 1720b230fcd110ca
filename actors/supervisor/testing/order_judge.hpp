// For all_orders.test.cpp: the promises of the sections [[order]] and [group.NAME] in docs/reference/cluster-toml.md.
// The judge reads the graph, the holders and the assignments, and uses nothing of ready().
#pragma once

#include "actors/supervisor/testing/order_graphs.hpp"

namespace troupe::supervisor::order_check {

using config::action;

inline constexpr std::array<const char*, 2> hosts{"n1", "n2"};
inline constexpr std::size_t any_host = hosts.size();

// A resource on one node.
struct instance {
  bool active = false;
  bool promoted = false;
  bool healthy = false; // it runs, with the configured parameters, on a node that is online
  bool online = false;
  bool outdated = false; // its parameters are not the configured ones
  bool start_failed = false;
  bool unmanaged = false;
  std::optional<action> open{};
  bool assigned = false;
  bool assigned_promoted = false;

  [[nodiscard]] bool has(bool promotion) const { return promotion ? promoted : active; }
  [[nodiscard]] bool is_ending(bool promotion) const {
    return open == action::stop || (promotion && open == action::demote);
  }
  [[nodiscard]] bool works() const { return healthy || (open == action::start && online); }
  // Its stop or demotion is due for a reason of its own.
  [[nodiscard]] bool is_due(bool promotion) const {
    return has(promotion) && !unmanaged &&
           (is_ending(promotion) || !works() || !(promotion ? assigned_promoted : assigned));
  }
};
using instances = std::vector<std::array<instance, hosts.size()>>;

inline instances instances_in(const cluster::state& s, const graph& g) {
  instances out(g.kinds.size());
  for (std::size_t r = 0; r < g.kinds.size(); ++r)
    for (std::size_t n = 0; n < hosts.size(); ++n) {
      const resource_name name{g.name(r)};
      const node_name node{hosts.at(n)};
      auto& one = out[r].at(n);
      one.online = cluster::acting_session(s, node).has_value();
      one.unmanaged = s.find(cluster::directive_key{command::directive_kind::maintenance, name.text}) != nullptr;
      if (const auto* assigned = s.find(cluster::assignment_key{name}))
        for (const auto& p : assigned->value.places)
          if (p.node == node) one.assigned = true, one.assigned_promoted = p.role == config::role::promoted;
      if (const auto* past = s.find(cluster::failure_key{name, node})) one.start_failed = past->value.failed_starts > 0;
      const auto* found = s.find(cluster::holder_key{name, 0, node, cluster::member_of(s, node)->boot});
      if (found == nullptr) continue;
      const auto& h = found->value;
      const auto* runs = std::get_if<cluster::running>(&h.now);
      const auto* configured = cluster::standing_of(s, name);
      one.active = true;
      one.promoted = h.role == config::role::promoted;
      one.outdated = configured == nullptr || configured->defined_at != h.definition;
      one.healthy = runs != nullptr && runs->healthy && one.online && !one.outdated;
      if (h.open) one.open = h.open->action;
    }
  return out;
}

class judge {
public:
  // `undisturbed`: the instances that have had no action since the configuration changed from `before` to `now`.
  judge(const graph& before, const graph& now, instances all, const std::set<command::cell>& undisturbed,
        bool has_quorum = true)
    : before_(before)
    , now_(now)
    , all_(std::move(all))
    , undisturbed_(undisturbed)
    , has_quorum_(has_quorum) {}

  // Each returns what is wrong, or nothing.
  [[nodiscard]] std::string objection(action what, std::size_t r, std::size_t n) const {
    if (all_[r].at(n).unmanaged) return "it is unmanaged";
    if (what == action::start || what == action::promote) return against_start(r, n, what == action::promote);
    if (serves(r, n, what == action::demote)) return "it should keep running";
    const bool has_former = now_.kinds[r] == kind::removed ||
                            undisturbed_.contains({resource_name{now_.name(r)}, 0, node_name{hosts.at(n)}});
    const path way{.has_former = has_former, .is_intact = is_intact(r, n)};
    std::string out;
    if (all_[r].at(n).promoted) out = against_end({r, n, true}, way);
    if (out.empty() && what == action::stop) out = against_end({r, n, false}, way);
    return out;
  }

  [[nodiscard]] std::string objection_at_rest() const {
    for (std::size_t r = 0; r < all_.size(); ++r)
      for (std::size_t n = 0; n < hosts.size(); ++n)
        for (const bool promotion : {false, true}) {
          const auto& one = all_[r].at(n);
          if (one.unmanaged) continue;
          const bool wanted = promotion ? one.assigned_promoted && one.active : one.assigned;
          if (one.has(promotion) && !serves(r, n, promotion) && !is_blocked(r, n))
            return fmt::format("{} is never {}", now_.name(r), promotion ? "demoted" : "stopped");
          const bool has_room = now_.kinds[r] != kind::plain || !is_blocked(r, 1 - n);
          if (wanted && has_room && !one.has(promotion) && unmet_order({r, n, promotion}, true) == nullptr)
            return fmt::format("{} is never {}", now_.name(r), promotion ? "promoted" : "started");
        }
    return {};
  }

private:
  struct stage { // a resource is started or promoted, on a host or on any
    std::size_t resource = 0, host = any_host;
    bool promotion = false;
  };
  struct path { // from the instance that stops
    bool has_former = false;
    bool is_direct = true;
    bool is_current = true; // all its orders are in the active configuration
    bool is_local = false;  // another instance or an alternative remains, so only dependents on the same host count
    bool is_intact = false; // no failure is the reason for the stop
    bool at_rest = false;   // finds what may delay the stop, and not only what must
  };

  static bool is_binding(const rule& o) {
    return o.is == tie::mandatory || o.is == tie::group || o.is == tie::alternative;
  }
  static stage first_of(const graph& g, const rule& o, std::size_t host) {
    return {o.first, g.is_local(o) ? host : any_host, o.first_promoted};
  }
  static stage then_of(const graph& g, const rule& o, std::size_t host) {
    return {o.then, g.is_local(o) ? host : any_host, o.then_promoted};
  }

  template <class Test>
  [[nodiscard]] bool any(const stage& at, Test test) const {
    for (std::size_t n = 0; n < hosts.size(); ++n)
      if ((at.host == any_host || at.host == n) && test(all_[at.resource].at(n), n)) return true;
    return false;
  }
  [[nodiscard]] bool is_active(const stage& at) const {
    return any(at, [&](const instance& one, std::size_t) { return one.has(at.promotion); });
  }
  [[nodiscard]] bool is_served(const stage& at) const {
    return any(at, [&](const instance&, std::size_t n) { return serves(at.resource, n, at.promotion); });
  }
  [[nodiscard]] bool serves(std::size_t r, std::size_t n, bool promotion) const {
    const auto& one = all_[r].at(n);
    if (one.unmanaged) return one.has(promotion) && one.healthy;
    if (!one.has(promotion) || !one.healthy || one.is_due(promotion) ||
        unmet_order({r, n, promotion}, false) != nullptr)
      return false;
    return !promotion || (!one.open && serves(r, n, false));
  }
  // `test` holds for the rule, or for one of its alternatives.
  template <class Test>
  static bool any_choice(const graph& g, const rule& o, Test test) {
    return std::ranges::any_of(g.rules, [&](const rule& x) {
      return (o.is == tie::alternative ? x.is == o.is && x.then == o.then : x == o) && test(x);
    });
  }
  // A node without quorum does not know the state of dependencies on other nodes.
  [[nodiscard]] bool is_intact(std::size_t r, std::size_t n) const {
    const auto is_met = [&](const rule& o) {
      return any(first_of(now_, o, n), [&](const instance&, std::size_t on) { return is_intact(o.first, on); });
    };
    return all_[r].at(n).works() && std::ranges::all_of(now_.rules, [&](const rule& o) {
             return !has_quorum_ || o.then != r || !is_binding(o) || any_choice(now_, o, is_met);
           });
  }
  [[nodiscard]] bool leads_to_unmanaged(std::size_t r, std::size_t n) const {
    return std::ranges::any_of(now_.rules, [&](const rule& o) {
      const auto& then = all_[o.then].at(n);
      return o.first == r && is_binding(o) && ((then.unmanaged && then.works()) || leads_to_unmanaged(o.then, n));
    });
  }
  // Its stop waits for a dependent. In the end, only an unmanaged one passes objection_at_rest().
  [[nodiscard]] bool is_blocked(std::size_t r, std::size_t n) const {
    return all_[r].at(n).active && !against_end({r, n, false}, {.is_intact = is_intact(r, n), .at_rest = true}).empty();
  }
  // An order without its reverse matters only for the start.
  [[nodiscard]] const rule* unmet_order(const stage& at, bool for_start) const {
    const auto is_met = [&](const rule& o) { return is_served(first_of(now_, o, at.host)); };
    for (const auto& o : now_.rules)
      if (o.then == at.resource && o.then_promoted == at.promotion &&
          (is_binding(o) || (for_start && o.is == tie::one_way)) && !any_choice(now_, o, is_met))
        return &o;
    return nullptr;
  }

  [[nodiscard]] std::string against_start(std::size_t r, std::size_t n, bool promotion) const {
    if (const auto* o = unmet_order({r, n, promotion}, true)) return now_.name(o->first) + " is not running";
    const auto is_starting = [](const instance& one, std::size_t) {
      return one.open == action::start && one.online && one.assigned && !one.start_failed && !one.unmanaged;
    };
    for (const auto& o : now_.rules)
      if (o.is == tie::optional && o.then == r && !promotion && any(first_of(now_, o, n), is_starting))
        return now_.name(o.first) + " is still starting";
    return still_stopping({r, n, promotion});
  }

  // When a resource is lost, its dependents stop before it restarts.
  [[nodiscard]] std::string still_stopping(const stage& at) const {
    const auto is_stopping = [](const instance& one, std::size_t) {
      return one.open == action::stop && one.online && !one.unmanaged;
    };
    for (const auto& o : now_.rules) {
      if (!is_binding(o) || o.first != at.resource || o.first_promoted != at.promotion || o.then_promoted) continue;
      const auto then = then_of(now_, o, at.host);
      if (any_choice(now_, o, [&](const rule& x) { return is_active(first_of(now_, x, at.host)); })) continue;
      if (any(then, is_stopping)) return now_.name(o.then) + " is still stopping";
      if (auto behind = is_active(then) ? "" : still_stopping(then); !behind.empty()) return behind;
    }
    return {};
  }

  [[nodiscard]] std::string against_end(const stage& at, const path& way) const {
    for (const auto& o : now_.rules)
      if (auto found = against_end(at, now_, o, way); !found.empty()) return found;
    if (!way.has_former) return {};
    auto all = now_.rules;
    all.insert(all.end(), before_.rules.begin(), before_.rules.end());
    for (const auto& o : before_.rules) {
      if (std::ranges::count(now_.rules, o) > 0 || leads(all, o.then, o.first)) continue; // the newer order wins
      auto former = way;
      former.is_current = false;
      if (o.is == tie::alternative && !way.is_direct) continue;
      if (auto found = against_end(at, before_, o, former); !found.empty()) return found;
    }
    return {};
  }

  [[nodiscard]] std::string against_end(const stage& at, const graph& g, const rule& o, const path& way) const {
    if (o.first != at.resource || o.first_promoted != at.promotion || o.is == tie::one_way) return {};
    if (!is_binding(o) && !way.is_direct) return {};
    if (o.is == tie::stops_only && leads(g.rules, o.then, o.first)) return {}; // the other orders take precedence
    const auto remains_on = [&](std::size_t host) {
      return any_choice(g, o, [&](const rule& x) {
        auto where = first_of(g, x, at.host);
        if (host != any_host) where.host = host;
        return any(where, [&](const instance& one, std::size_t n) {
          if (x.first == at.resource && (at.host == any_host || n == at.host)) return false;
          if (way.at_rest) return serves(x.first, n, at.promotion);
          return one.has(at.promotion) && !(way.is_direct && one.is_ending(at.promotion));
        });
      });
    };
    auto further = way;
    further.is_direct = false;
    further.is_local = way.is_local || remains_on(any_host);
    further.is_intact = way.is_intact && way.is_current && !remains_on(at.host);
    if (further.is_local && at.host == any_host) return {};
    auto then = then_of(g, o, at.host);
    if (further.is_local) then.host = at.host;
    const auto is_in_the_way = [&](const instance& one, std::size_t n) {
      if (!one.has(then.promotion)) return false;
      if (one.unmanaged) return is_binding(o) && further.is_intact && one.works();
      if (is_binding(o) && way.is_current && way.is_direct && !further.is_local) return true;
      if (way.at_rest) return !serves(o.then, n, then.promotion);
      if (!has_quorum_ && !is_binding(o) && one.works() && leads_to_unmanaged(o.then, n)) return false; // it stays
      const bool loses_support = is_binding(o) && way.is_current && !further.is_local &&
                                 unmet_order({o.then, n, then.promotion}, false) != nullptr;
      return loses_support || one.is_due(then.promotion);
    };
    if (any(then, is_in_the_way)) return now_.name(o.then) + " must go first";
    const auto is_managed = [&](const instance& one, std::size_t) { return one.has(then.promotion) && !one.unmanaged; };
    if (!is_binding(o) || (o.is == tie::alternative && !way.is_current) ||
        any(way.is_current ? then : then_of(g, o, at.host), is_managed))
      return {};
    auto found = against_end(then, further);
    return found.empty() && !then.promotion ? against_end({then.resource, then.host, true}, further) : found;
  }

  const graph &before_, &now_;
  instances all_;
  const std::set<command::cell>& undisturbed_;
  bool has_quorum_;
};

} // namespace troupe::supervisor::order_check
