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
  std::optional<action> open{};
  bool assigned = false;
  bool assigned_promoted = false;

  [[nodiscard]] bool has(bool promotion) const { return promotion ? promoted : active; }
  [[nodiscard]] bool is_ending(bool promotion) const {
    return open == action::stop || (promotion && open == action::demote);
  }
  // Its stop or demotion is due for a reason of its own.
  [[nodiscard]] bool is_due(bool promotion) const {
    const bool is_broken = !healthy && !(open == action::start && online);
    return has(promotion) && (is_ending(promotion) || is_broken || !(promotion ? assigned_promoted : assigned));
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
  judge(const graph& before, const graph& now, instances all, const std::set<command::cell>& undisturbed)
    : before_(before)
    , now_(now)
    , all_(std::move(all))
    , undisturbed_(undisturbed) {}

  // Each returns what is wrong, or nothing.
  [[nodiscard]] std::string objection(action what, std::size_t r, std::size_t n) const {
    if (what == action::start || what == action::promote) return against_start(r, n, what == action::promote);
    if (serves(r, n, what == action::demote)) return "it should keep running";
    const bool has_former = now_.kinds[r] == kind::removed ||
                            undisturbed_.contains({resource_name{now_.name(r)}, 0, node_name{hosts.at(n)}});
    std::string out;
    if (all_[r].at(n).promoted) out = against_end({r, n, true}, {.has_former = has_former});
    if (out.empty() && what == action::stop) out = against_end({r, n, false}, {.has_former = has_former});
    return out;
  }

  [[nodiscard]] std::string objection_at_rest() const {
    for (std::size_t r = 0; r < all_.size(); ++r)
      for (std::size_t n = 0; n < hosts.size(); ++n)
        for (const bool promotion : {false, true}) {
          const auto& one = all_[r].at(n);
          const bool wanted = promotion ? one.assigned_promoted && one.active : one.assigned;
          if (one.has(promotion) && !serves(r, n, promotion))
            return fmt::format("{} is never {}", now_.name(r), promotion ? "demoted" : "stopped");
          if (wanted && !one.has(promotion) && unmet_order({r, n, promotion}, true) == nullptr)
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
  };

  static bool is_binding(const rule& o) { return o.is == tie::mandatory || o.is == tie::group; }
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
    if (!one.has(promotion) || !one.healthy || one.is_due(promotion) ||
        unmet_order({r, n, promotion}, false) != nullptr)
      return false;
    return !promotion || (!one.open && serves(r, n, false));
  }
  // An order without its reverse matters only for the start.
  [[nodiscard]] const rule* unmet_order(const stage& at, bool for_start) const {
    for (const auto& o : now_.rules)
      if (o.then == at.resource && o.then_promoted == at.promotion &&
          (is_binding(o) || (for_start && o.is == tie::one_way)) && !is_served(first_of(now_, o, at.host)))
        return &o;
    return nullptr;
  }

  [[nodiscard]] std::string against_start(std::size_t r, std::size_t n, bool promotion) const {
    if (const auto* o = unmet_order({r, n, promotion}, true)) return now_.name(o->first) + " is not running";
    const auto is_starting = [](const instance& one, std::size_t) {
      return one.open == action::start && one.online && one.assigned && !one.start_failed;
    };
    for (const auto& o : now_.rules)
      if (o.is == tie::optional && o.then == r && !promotion && any(first_of(now_, o, n), is_starting))
        return now_.name(o.first) + " is still starting";
    return still_stopping({r, n, promotion});
  }

  // When a resource is lost, its dependents stop before it restarts.
  [[nodiscard]] std::string still_stopping(const stage& at) const {
    const auto is_stopping = [](const instance& one, std::size_t) { return one.open == action::stop && one.online; };
    for (const auto& o : now_.rules) {
      if (!is_binding(o) || o.first != at.resource || o.first_promoted != at.promotion || o.then_promoted) continue;
      const auto then = then_of(now_, o, at.host);
      if (is_active(first_of(now_, o, at.host))) continue;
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
      if (auto found = against_end(at, before_, o, {true, way.is_direct, false}); !found.empty()) return found;
    }
    return {};
  }

  [[nodiscard]] std::string against_end(const stage& at, const graph& g, const rule& o, const path& way) const {
    if (o.first != at.resource || o.first_promoted != at.promotion || o.is == tie::one_way) return {};
    if (!is_binding(o) && !way.is_direct) return {};
    if (o.is == tie::stops_only && leads(g.rules, o.then, o.first)) return {}; // the other orders take precedence
    const auto remains = [&](const instance& one, std::size_t n) {
      return at.host != any_host && n != at.host && one.has(at.promotion) &&
             !(way.is_direct && one.is_ending(at.promotion));
    };
    if (any(first_of(g, o, at.host), remains)) return {};
    const auto then = then_of(g, o, at.host);
    const auto is_in_the_way = [&](const instance& one, std::size_t) {
      return is_binding(o) && way.is_current ? one.has(then.promotion) : one.is_due(then.promotion);
    };
    if (any(then, is_in_the_way)) return now_.name(o.then) + " must go first";
    if (!is_binding(o) || is_active(then)) return {};
    const path further{way.has_former, false, way.is_current};
    auto found = against_end(then, further);
    return found.empty() && !then.promotion ? against_end({then.resource, then.host, true}, further) : found;
  }

  const graph &before_, &now_;
  instances all_;
  const std::set<command::cell>& undisturbed_;
};

} // namespace troupe::supervisor::order_check
