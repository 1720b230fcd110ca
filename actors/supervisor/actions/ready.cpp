#include "actors/supervisor/actions/ready.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/supervisor/actions/notices.hpp"
#include "actors/supervisor/actions/outlook.hpp"
#include "actors/supervisor/actions/situation.hpp"
#include "actors/supervisor/placement/adoption.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::supervisor {

using cluster::holder_key;
using command::cell;
using command::relies_on;
using config::action;
using config::role;

namespace {

// One resource's advice, instance by instance.
class adviser {
public:
  adviser(situation& sees, const resource_name& r)
    : sees_(sees)
    , s_(sees.state())
    , r_(r) {
    out_.resource = r;
  }

  advice run() {
    look_at_instances();
    auto others = [&](const resource_name& r) { return adviser(sees_, r).look_out(); };
    if (migrant_ && sees_.migrations().gives_up(r_, others)) {
      out_.waits.erase(std::ranges::find(out_.waits, *passage_));
      act(*migrant_, action::stop, reason::placement);
    }
    arrange_notices(sees_, out_);
    return std::move(out_);
  }

private:
  void look_at_instances() {
    cluster::for_each_holder_of(s_, r_, [&](const holder_key& key, const cluster::holder& h) { held(key, h); });
    for (auto& p : sees_.places(r_))
      if (!sees_.holder(r_, p.node) && cluster::standing_of(s_, r_)) missing(p);
  }

  [[nodiscard]] outlook look_out() {
    look_at_instances();
    return outlook_of(sees_, out_, passage_, migrant_);
  }

  void hold_on(const cell& at, hold why, node_name other = {}) {
    out_.waits.push_back({at, why, {}, std::move(other)});
  }

  // Of a stop further away than the next one it would not hear (situation::bereft_waits).
  void rises_after(const wait& w) {
    auto& next = sees_.known().successors(r_);
    out_.waits_for_what_comes |= w.why == hold::ordered_stop && std::ranges::count(next, w.resource, &edge::other) == 0;
    out_.waits_for_what_comes |= w.for_blocked;
    out_.waits.push_back(w);
  }

  void held(const holder_key& key, const cluster::holder& h) {
    cell at{r_, key.ordinal, key.node};
    auto* m = cluster::member_of(s_, key.node);
    if (!m || m->boot != key.boot || cluster::is_lost_or_dead(*m)) return hold_on(at, hold::unclean, key.node);
    if (cluster::arrives(h) && !h.open) return arriving(at, h);
    bool stray = h.found && cluster::is_stray(s_, key);
    bool good = !h.open && !stray && sees_.stays(r_, key.node);
    if (good && fits(at, h)) return cluster::check_wait_of(h) ? hold_on(at, hold::health_check) : void();
    if (!sees_.managed(r_, key.node)) return hold_on(at, hold::unmanaged);
    if (h.open) return open(at, h);
    bool retry = sees_.retries_stop(key);
    if (auto w = sees_.node_waits(at, stray || retry)) return out_.waits.push_back(*w);
    if (auto* stuck = std::get_if<cluster::stop_failed>(&h.now); stuck && !retry && sees_.failures(r_, key.node) > 0)
      return hold_on(at, stuck->instead == config::consequence::usual ? hold::failed_stop : hold::not_touched);
    if (auto target = good || stray ? std::nullopt : broken_off_on())
      return hold_on(at, hold::active_elsewhere, *target);
    good ? change_role(at, h) : bring_down(at, h, stray);
  }

  // A migration that was broken off is ended on its target first. Then it can be tried again, whichever stop is
  // quicker.
  [[nodiscard]] std::optional<node_name> broken_off_on() {
    auto to = cluster::arrival_of(s_, r_);
    if (!to || !cluster::acting_session(s_, to->node) || !sees_.managed(r_, to->node)) return std::nullopt;
    return sees_.node_waits({r_, 0, to->node}) ? std::nullopt : std::optional(to->node);
  }

  [[nodiscard]] bool fits(const cell& at, const cluster::holder& h) const {
    if (sees_.forfeits_role(at)) return false;
    auto* p = sees_.place(r_, at.node);
    return !p || (p->role == role::promoted) == (h.role == role::promoted);
  }

  // It comes from another node. As soon as it has left that one, whoever is here sees whether it has come; if it will
  // not come any more, or is wanted elsewhere by now, it is stopped.
  void arriving(const cell& at, const cluster::holder& h) {
    if (!sees_.managed(r_, at.node)) return hold_on(at, hold::unmanaged);
    if (auto w = sees_.node_waits(at)) return out_.waits.push_back(*w);
    for (auto& n : sees_.held_on(r_)) {
      if (n == at.node) continue;
      auto* source = sees_.holder(r_, n);
      bool stayed = source && !source->open && cluster::acting_session(s_, n);
      return stayed ? bring_down(at, h, false) : hold_on(at, hold::active_elsewhere, n);
    }
    if (!sees_.place(r_, at.node)) return bring_down(at, h, false);
    if (cluster::waits_for_storage(s_, r_, at.node)) return hold_on(at, hold::not_let_in, at.node);
    for (auto& [key, found] : s_.all<cluster::inventory_key>()) // it may have been there before
      if (key.node != at.node && cluster::not_inventoried(s_, r_, key.node))
        return hold_on(at, hold::not_probed, key.node);
    if (auto w = sees_.landing_waits(at)) return rises_after(*w);
    act(at, action::start, reason::placement);
  }

  // An act that is on its way. A start that is not wanted any more is taken back if it has not begun.
  void open(const cell& at, const cluster::holder& h) {
    bool cannot_launch = !cluster::member_of(s_, at.node)->host.launch_error.empty();
    bool unwanted = (h.open->action == action::start && !sees_.place(r_, at.node)) ||
                    (cannot_launch && brings_up(h.open->action) && !cluster::arrives(h));
    unwanted = unwanted && !h.open->withdrawn && h.open->debug == command::debug_mode::none;
    if (unwanted) out_.steps.push_back({at, command::withdraw{at, h.open->id}, reason::withdrawn, {h.open->id}});
    hold_on(at, hold::act_open);
  }

  // The steps of this advice take the room that is left.
  [[nodiscard]] bool is_full(action what) const {
    auto due = std::ranges::count_if(out_.steps, [&](const step& one) {
      auto* act = std::get_if<command::act>(&one.what);
      return act && act->action == what;
    });
    if (due == 0) return false;
    auto all = cluster::may_be_active(s_, r_);
    auto& may = cluster::standing_of(s_, r_)->may;
    return what == action::start ? all.active + due >= may.max : all.promoted + due >= may.promoted_max;
  }

  void change_role(const cell& at, const cluster::holder& h) {
    if (h.role == role::promoted) return bring_down(at, h, false);
    if (auto w = sees_.promote_waits(r_, at.node)) return rises_after(*w);
    if (auto w = sees_.turn_waits(at, action::promote)) return out_.waits.push_back(*w);
    if (is_full(action::promote)) return hold_on(at, hold::active_elsewhere, at.node);
    act(at, action::promote, reason::placement);
  }

  void bring_down(const cell& at, const cluster::holder& h, bool stray) {
    auto* failed = std::get_if<cluster::failed>(&h.now);
    bool beyond_demotion = (failed && failed->demote) || std::holds_alternative<cluster::stop_failed>(h.now);
    bool demote = h.role == role::promoted && !beyond_demotion;
    if (auto w = sees_.retirement_waits(at, h)) {
      out_.waits_for_what_comes = true;
      return out_.waits.push_back(*w);
    }
    if (auto w = destination_waits(at, h); w && !stray) return out_.waits.push_back(*w);
    if (auto w = leftover_waits(at, h); w && !stray) return out_.waits.push_back(*w);
    if (auto w = third_node_waits(at, h); w && !stray) return out_.waits.push_back(*w);
    if (auto w = sees_.position_waits(at, action::stop); w && !stray) return out_.waits.push_back(*w);
    if (auto w = round_waits(at, h); w && !stray) return out_.waits.push_back(*w);
    auto to = demote || stray ? std::nullopt : sees_.bound_for(at);
    out_.waits_for_what_comes |= to.has_value();
    if (auto w = sees_.stop_waits(r_, at.node, demote && sees_.stays(r_, at.node), stray)) {
      out_.waits_for_what_comes |= w->why == hold::predecessor;
      if (to) passage_ = sees_.convoy_waits(at, *to);
      if (!to || passage_) return out_.waits.push_back(*w);
    }
    if (auto w = sees_.turn_waits(at, action::stop); w && !demote && !stray) return out_.waits.push_back(*w);
    if (auto w = sees_.guest_waits(at); w && !stray) return out_.waits.push_back(*w);
    if (auto w = sees_.serial_waits(at); w && !demote && !stray) return out_.waits.push_back(*w);
    if (to) passage_ = sees_.arrival_waits(r_, *to);
    if (!passage_) return act(at, demote ? action::demote : action::stop, why_down(at, h), to);
    migrant_ = at;
    out_.waits.push_back(*passage_);
  }

  static bool works(const cluster::holder& h) {
    auto* up = std::get_if<cluster::running>(&h.now);
    return up && up->healthy && !cluster::unconfirmed_action(h);
  }

  [[nodiscard]] bool moves_in_health(const cell& at, const cluster::holder& h) const {
    auto* configured = cluster::standing_of(s_, r_);
    return works(h) && configured && configured->may.max == 1 && !sees_.place(r_, at.node) && !sees_.is_shot(r_);
  }

  // What works where it is goes on there until the node that it moves to may start it: one that was fenced may not yet
  // when it has joined again, and has to look first. Of a clone's instances none takes another's place.
  [[nodiscard]] std::optional<wait> destination_waits(const cell& at, const cluster::holder& h) const {
    if (!moves_in_health(at, h)) return std::nullopt;
    for (auto& p : sees_.places(r_)) {
      if (sees_.holder(r_, p.node)) continue;
      if (auto w = sees_.target_node_waits({r_, p.ordinal, p.node})) return wait{at, w->why, {}, p.node, w->until};
      if (sees_.lease_waits({r_, p.ordinal, p.node})) return wait{at, hold::lease_expired, {}, p.node};
      if (cluster::waits_for_storage(s_, r_, p.node)) return wait{at, hold::not_let_in, {}, p.node};
    }
    return std::nullopt;
  }

  // After a failed migration, the guest runs on until the old target is empty. It cannot start elsewhere before that.
  [[nodiscard]] std::optional<wait> leftover_waits(const cell& at, const cluster::holder& h) const {
    if (!s_.has(feature::kept_guests) || !moves_in_health(at, h) || sees_.places(r_).empty()) return std::nullopt;
    if (!cluster::can_migrate(s_, {r_, 0, at.node, cluster::member_of(s_, at.node)->boot})) return std::nullopt;
    for (auto& n : sees_.held_on(r_))
      if (auto* other = sees_.holder(r_, n); n != at.node && !(other && works(*other)))
        return wait{at, hold::active_elsewhere, {}, n};
    return std::nullopt;
  }

  // The start at the destination waits for the probe of every online node, and for the stop of a failed instance that
  // a probe has found. Both end within their timeouts, and a healthy instance serves until then.
  [[nodiscard]] std::optional<wait> third_node_waits(const cell& at, const cluster::holder& h) {
    if (!moves_in_health(at, h) || sees_.places(r_).empty()) return std::nullopt;
    std::optional<wait> found;
    if (const auto node = probing_node(s_, r_)) found = wait{at, hold::not_probed, {}, *node};
    for (const auto& n : sees_.held_on(r_)) {
      const auto* other = sees_.holder(r_, n);
      if (other != nullptr && std::holds_alternative<cluster::failed>(other->now) && cluster::acting_session(s_, n) &&
          sees_.managed(r_, n))
        found = wait{at, hold::active_elsewhere, {}, n};
    }
    return found && sees_.is_intact(at) ? found : std::nullopt;
  }

  // It also goes on beside the instance of a clone with notices that it needs, while another one is being acted on:
  // until that is over no round can begin that would let it start elsewhere.
  [[nodiscard]] std::optional<wait> round_waits(const cell& at, const cluster::holder& h) {
    if (!moves_in_health(at, h)) return std::nullopt;
    for (auto& e : sees_.known().predecessors(r_)) {
      if (!e.mandatory || !sees_.known().notifies(e.other)) continue;
      auto* beside = sees_.holder(e.other, at.node);
      if (!beside || beside->open || !works(*beside)) continue;
      if (e.first_action == action::promote && beside->role != role::promoted) continue;
      bool busy = std::ranges::any_of(sees_.held_on(e.other), [&](const node_name& n) {
        auto* other = sees_.holder(e.other, n);
        return other && other->open && cluster::acting_session(s_, n);
      });
      auto is_needed = [&](const command::placement& p) {
        auto w = sees_.arrival_waits(r_, p.node);
        return w && w->why == hold::predecessor && w->resource == e.other;
      };
      if (busy && std::ranges::any_of(sees_.places(r_), is_needed)) return wait{at, hold::predecessor, e.other, {}};
    }
    return std::nullopt;
  }

  [[nodiscard]] reason why_down(const cell& at, const cluster::holder& h) {
    auto* up = std::get_if<cluster::running>(&h.now);
    if (!up || !up->healthy) return reason::recovery;
    if (!sees_.place(r_, at.node)) return reason::placement;
    if (cluster::restart_due(s_, r_, at.node)) return reason::operator_request;
    if (sees_.outdated(r_, h) || sees_.replacement_waits(at)) return reason::configuration_changed;
    return sees_.lost_support(r_, at.node) ? reason::predecessor : reason::placement;
  }

  void missing(const command::placement& p) {
    cell at{r_, p.ordinal, p.node};
    if (!sees_.managed(r_, p.node)) return hold_on(at, hold::unmanaged);
    if (auto w = sees_.start_waits(r_, p.node)) return rises_after(*w);
    if (auto w = sees_.last_primary_waits(at)) return out_.waits.push_back(*w);
    if (auto w = sees_.turn_waits(at, action::start)) return out_.waits.push_back(*w);
    if (auto w = sees_.serial_waits(at)) return out_.waits.push_back(*w);
    if (is_full(action::start)) return hold_on(at, hold::active_elsewhere, at.node);
    act(at, action::start, sees_.failures(r_, p.node) > 0 ? reason::recovery : reason::placement);
  }

  void rely_on_cells(std::vector<relies_on>& ifs, const resource_name& other, const node_name& n) const {
    if (ifs.size() >= command::max_ifs) return;
    relies_on one{relies_on::what::cell, other, 0, n, {}};
    one.version = cluster::version_of(s_, one);
    ifs.push_back(one);
  }

  // A failure that is committed before the action may block the instance. Its report does not change the assignment.
  [[nodiscard]] bool may_become_blocked(const cell& at) const {
    const auto* held = sees_.holder(r_, at.node);
    const auto* defined = held != nullptr ? cluster::definition_of(s_, r_, held->definition) : nullptr;
    const auto blocks = [](config::consequence c) {
      return c == config::consequence::block || c == config::consequence::fence;
    };
    return defined != nullptr &&
           (blocks(config::on_fail(*defined, action::start)) ||
            std::ranges::any_of(defined->monitors, [&](const auto& monitor) { return blocks(monitor.on_fail); }));
  }

  // What the act rests on [K5]: its assignment, and where it needs others up or gone, their instances.
  [[nodiscard]] std::vector<relies_on> grounds(const cell& at, action what) {
    std::vector<relies_on> ifs{{relies_on::what::assignment, r_, 0, {}, s_.version_of(cluster::assignment_key{r_})}};
    bool up = what == action::start || what == action::promote;
    if (may_become_blocked(at)) rely_on_cells(ifs, r_, at.node);
    for (auto& e : up ? sees_.known().predecessors(r_) : sees_.known().successors(r_)) {
      if (!e.mandatory) continue;
      bool absent = !sees_.place(e.other, at.node) && !sees_.holder(e.other, at.node);
      if (!up && absent) rely_on_cells(ifs, e.other, at.node); // its system may have started it there as well
      for (auto& p : sees_.places(e.other)) {
        bool matters = (!e.same_node || p.node == at.node) && (!up || sees_.stays(e.other, p.node));
        if (matters) rely_on_cells(ifs, e.other, p.node);
      }
    }
    if (up) // an anti-colocated resource can still have an outdated assignment to this node
      for (auto& rule : sees_.known().apart(r_))
        if (sees_.place(rule.other, at.node)) rely_on_cells(ifs, rule.other, at.node);
    rely_on_turns(ifs, at, what);
    for (auto& with : sees_.known().serial(r_)) { // an act for it may be on its way to the log
      for (auto& p : sees_.places(with.other)) rely_on_cells(ifs, with.other, p.node);
      for (auto& n : sees_.held_on(with.other))
        if (!sees_.place(with.other, n)) rely_on_cells(ifs, with.other, n);
    }
    if (!up) rely_on_inactive(ifs, at);
    return ifs;
  }

  // A probe may find a dependent behind an inactive one before the stop is committed. Only the nearest ones are named,
  // to keep the stops of a long group small.
  void rely_on_inactive(std::vector<relies_on>& ifs, const cell& at) const {
    constexpr std::size_t max_named = 16;
    std::vector<resource_name> inactive{r_};
    for (std::size_t i = 0; i < inactive.size(); ++i)
      for (auto& e : sees_.known().successors(inactive[i])) {
        if (inactive.size() > max_named) return;
        if (!supports(e) || sees_.holder(e.other, at.node) || std::ranges::count(inactive, e.other) > 0) continue;
        if (!e.same_node && cluster::is_held(s_, e.other)) continue;
        inactive.push_back(e.other);
        if (i == 0) continue; // grounds() has named the direct dependents
        rely_on_cells(ifs, e.other, at.node);
        for (auto& p : sees_.places(e.other))
          if (!e.same_node && p.node != at.node) rely_on_cells(ifs, e.other, p.node);
      }
  }

  // Of an ordered clone's instances another one may have been started or stopped on what was known just before.
  void rely_on_turns(std::vector<relies_on>& ifs, const cell& at, action what) {
    auto* instance = sees_.known().in_turn(r_);
    if (!instance) return;
    for (auto& part : *instance) {
      if (what == action::stop)
        for (auto& n : sees_.held_on(part))
          if (n != at.node) rely_on_cells(ifs, part, n);
      if (what == action::start || what == action::promote)
        for (auto& p : sees_.places(part)) {
          auto* h = sees_.holder(part, p.node);
          bool comes = what == action::start ? !h : h && p.role == role::promoted && h->role != role::promoted;
          if (p.node != at.node && comes) rely_on_cells(ifs, part, p.node);
        }
    }
  }

  // `to`: it is handed over to that node.
  void act(const cell& at, action what, reason why, const std::optional<node_name>& to = {}) {
    auto session = cluster::acting_session(s_, at.node);
    if (!session) return hold_on(at, hold::not_joined, at.node);
    auto ifs = grounds(at, what);
    if (to) ifs.resize(std::min(ifs.size(), command::max_ifs - 1)), rely_on_cells(ifs, r_, *to);
    step one{at, command::act{at, what, *session, std::move(ifs), to}, why, {}};
    auto cause = [&](log_index index) {
      if (index.value != 0) one.causes.push_back(index);
    };
    cause(s_.version_of(cluster::assignment_key{r_}));
    if (auto* h = s_.find(holder_key{r_, at.ordinal, at.node, cluster::member_of(s_, at.node)->boot}))
      cause(h->version);
    if (auto due = cluster::restart_due(s_, r_, at.node)) cause(*due);
    if (why == reason::configuration_changed) cause(cluster::standing_of(s_, r_)->defined_at);
    out_.steps.push_back(std::move(one));
  }

  situation& sees_;
  const cluster::state& s_;
  resource_name r_;
  advice out_;
  std::optional<wait> passage_; // why it cannot move yet while it runs
  std::optional<cell> migrant_; // the instance, if it waits for nothing else
};

} // namespace

advice advise(const cluster::state& s, const resource_name& resource) {
  situation sees(s);
  return advise(sees, resource);
}

advice advise(situation& sees, const resource_name& resource) {
  return adviser(sees, resource).run();
}

} // namespace troupe::supervisor
