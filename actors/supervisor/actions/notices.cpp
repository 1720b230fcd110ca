#include "actors/supervisor/actions/notices.hpp"

#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/retired_settings.hpp"
#include "actors/supervisor/actions/pacing.hpp"

#include <algorithm>
#include <array>

namespace troupe::supervisor {

using command::cell;
using command::notice_stage;
using command::placement;
using config::action;
using config::role;

namespace {

constexpr std::array in_turn{action::demote, action::promote, action::stop, action::start};

std::vector<placement>& list_of(command::planned& what, action a) {
  switch (a) {
  case action::start: return what.starting;
  case action::stop: return what.stopping;
  case action::promote: return what.promoting;
  case action::demote: break;
  }
  return what.demoting;
}

const command::act* act_of(const step& s) {
  return std::get_if<command::act>(&s.what);
}

// One resource's round.
class arrangement {
public:
  arrangement(situation& sees, advice& due)
    : sees_(sees)
    , s_(sees.state())
    , due_(due)
    , r_(due.resource)
    , pending_(cluster::pending_announcement(s_, r_)) {}

  void make() {
    hold_promotions();
    auto* open = s_.find(cluster::notices_key{r_});
    if (open) return go_on(open->value);
    if ((!sees_.known().notifies(r_) || !cluster::standing_of(s_, r_)) && !cluster::keeps_notifications(s_, r_)) return;
    auto* waits = s_.find(cluster::untold_key{r_});
    if (is_announcement_due() && pending_->attempts == 0) return announce_demotion();
    if (has_gone()) return tell_of_the_gone(waits->value, waits->version);
    if (is_announcement_due() && !any_prompt_act()) return announce_demotion();
    begin();
  }

private:
  // --- a demotion is still to be announced ---

  void hold_promotions() {
    if (!pending_) return;
    hold_back([](const command::act& a) { return a.action == action::promote; });
    std::optional<stamp> until;
    if (sees_.is_ahead(pending_->retry_at)) until = pending_->retry_at;
    for (auto& n : pending_->failed)
      due_.waits.insert(due_.waits.begin(), {{r_, 0, n}, hold::demotion_notice, {}, n, until});
  }

  // Not in maintenance: the replicas would leave a primary that the operator may be about to start again.
  [[nodiscard]] bool is_announcement_due() const {
    if (!pending_ || cluster::left_alone(s_, r_, {}, cluster::group_of(s_, r_))) return false;
    auto can_be_asked = [&](const node_name& n) {
      auto* h = sees_.holder(r_, n);
      return h && std::holds_alternative<cluster::running>(h->now) && cluster::acting_session(s_, n);
    };
    return pending_->attempts == 0 ||
           (!sees_.is_ahead(pending_->retry_at) && std::ranges::any_of(pending_->failed, can_be_asked));
  }

  // A notification that hangs each time must not hold up stops and starts.
  [[nodiscard]] bool any_prompt_act() const {
    return std::ranges::any_of(due_.steps, [&](const step& s) { return act_of(s) && !retried(*act_of(s)); });
  }

  void announce_demotion() {
    auto all = everything_planned();
    all.demoting.clear();
    for (auto& n : pending_->primaries) all.demoting.push_back({n});
    for (auto& n : pending_->gone) add(all.stopping, {r_, 0, n});
    hold_back([](const command::act&) { return true; });
    if (any_open() || any_unseen()) return;
    say(command::notice_begun{r_, action::demote, std::move(all)}, {s_.version_of(cluster::untold_key{r_})});
  }

  [[nodiscard]] bool has_gone() const {
    auto* waits = s_.find(cluster::untold_key{r_});
    return waits && !waits->value.gone.empty();
  }

  // --- no round is open ---

  void begin() {
    auto what = first_due();
    if (!what) return;
    auto causes = causes_of(*what);
    auto all = everything_planned();
    for (auto& s : due_.steps)
      if (auto* a = act_of(s)) add(list_of(all, a->action), s.at);
    // Who is named as starting takes part in the promotion, as agents see it: pgsqlms would wait for its vote.
    if (*what == action::promote) all.starting.clear();
    hold_back([](const command::act&) { return true; });
    if (!any_open()) say(command::notice_begun{r_, *what, std::move(all)}, std::move(causes));
  }

  void tell_of_the_gone(const cluster::untold& waits, log_index since) {
    auto all = everything_planned();
    all.stopping.clear();
    for (auto& n : waits.gone) all.stopping.push_back({n});
    hold_back([](const command::act&) { return true; });
    if (!any_open() && !any_unseen()) say(command::notice_begun{r_, action::stop, std::move(all)}, {since});
  }

  [[nodiscard]] std::optional<action> first_due() const {
    for (auto what : in_turn)
      for (auto& s : due_.steps)
        if (auto* a = act_of(s); a && a->action == what) return what;
    return {};
  }

  [[nodiscard]] std::vector<log_index> causes_of(action what) const {
    for (auto& s : due_.steps)
      if (auto* a = act_of(s); a && a->action == what) return s.causes;
    return {};
  }

  // As agents are told it: all that is to become of the instances, this round's part and later ones'.
  [[nodiscard]] command::planned everything_planned() {
    command::planned out;
    for (auto& n : sees_.held_on(r_)) {
      auto* h = sees_.holder(r_, n);
      if (!h || !cluster::acting_session(s_, n) || !sees_.managed(r_, n)) continue;
      auto* p = sees_.place(r_, n);
      bool stays = sees_.stays(r_, n);
      bool wanted_promoted = p && p->role == role::promoted;
      if (!stays) out.stopping.push_back({n});
      bool leads_on = h->role == role::promoted && stays && wanted_promoted && !sees_.forfeits_role({r_, 0, n});
      if (h->role == role::promoted && !leads_on) out.demoting.push_back({n});
      if (wanted_promoted && !leads_on) out.promoting.push_back({n});
      if (p && !stays) out.starting.push_back({n});
    }
    for (auto& p : sees_.places(r_)) {
      if (sees_.holder(r_, p.node) || !cluster::acting_session(s_, p.node)) continue;
      out.starting.push_back({p.node});
      if (p.role == role::promoted) out.promoting.push_back({p.node});
    }
    return out;
  }

  static void add(std::vector<placement>& to, const cell& at) {
    placement p{at.node, at.ordinal};
    if (std::find(to.begin(), to.end(), p) == to.end()) to.push_back(p);
  }

  // --- one is ---

  void go_on(const cluster::notices& round) {
    if (round.stage != notice_stage::acting) {
      auto slow = not_told(round);
      hold_back([](const command::act&) { return true; }, slow);
      if (slow.empty()) turn(round);
      return;
    }
    auto cells = round.what;
    auto& ours = list_of(cells, round.operation);
    auto is_ours = [&](const command::act& a) {
      placement p{a.at.node, a.at.ordinal};
      return a.action == round.operation && std::find(ours.begin(), ours.end(), p) != ours.end();
    };
    bool at_once = false, others = is_announcement_due();
    for (auto& s : due_.steps)
      if (auto* a = act_of(s)) is_ours(*a) ? void(at_once = at_once || !retried(*a)) : void(others = true);
    bool left =
        std::any_of(due_.steps.begin(), due_.steps.end(), [&](auto& s) { return act_of(s) && is_ours(*act_of(s)); });
    bool waits = !left && !others && !any_done(ours, round.operation) && any_waits(ours);
    bool overtaken = (round.operation == action::start && has_gone()) || // one of them may be the gone
                     (round.operation == action::promote && pending_);
    bool over = !any_open() && (overtaken || (!waits && (!left || (others && !at_once))));
    hold_back([&](const command::act& a) { return over || overtaken || !is_ours(a); });
    if (over) turn(round);
  }

  [[nodiscard]] bool any_done(const std::vector<placement>& cells, action what) {
    return std::any_of(cells.begin(), cells.end(), [&](auto& p) {
      auto* h = sees_.holder(r_, p.node);
      switch (what) {
      case action::start: return h != nullptr;
      case action::stop: return h == nullptr;
      case action::promote: return h && h->role == role::promoted;
      case action::demote: break;
      }
      return !h || h->role != role::promoted;
    });
  }

  [[nodiscard]] bool any_waits(const std::vector<placement>& cells) const {
    return std::any_of(due_.waits.begin(), due_.waits.end(), [&](const wait& w) {
      placement p{w.at.node, w.at.ordinal};
      return std::find(cells.begin(), cells.end(), p) != cells.end();
    });
  }

  // Whoever is lost, or has found that nothing runs there after all, will not say so.
  [[nodiscard]] node_name not_told(const cluster::notices& round) const {
    auto first = std::ranges::find_if(round.asked, [&](auto& asked) {
      return sees_.holder(r_, asked.first) && cluster::acting_session(s_, asked.first) == asked.second;
    });
    return first == round.asked.end() ? node_name{} : first->first;
  }
  // A start that waits, because it has failed again and again.
  [[nodiscard]] bool retried(const command::act& a) const {
    auto* past = s_.find(cluster::failure_key{r_, a.at.node});
    return a.action == action::start && past && cluster::restart_pause(past->value.in_a_row()) > duration{};
  }

  // A daemon has joined anew, and has yet to say whether an instance runs there: that would be passed over.
  [[nodiscard]] bool any_unseen() const {
    return std::ranges::any_of(s_.all<cluster::inventory_key>(), [&](auto& open) {
      auto& n = open.first.node;
      return cluster::acting_session(s_, n) && cluster::not_inventoried(s_, r_, n);
    });
  }

  [[nodiscard]] bool any_open() const {
    bool any = false;
    cluster::for_each_holder_of(s_, r_, [&](const cluster::holder_key& key, const cluster::holder& h) {
      auto* m = cluster::member_of(s_, key.node);
      any = any || (h.open && m && m->boot == key.boot && cluster::acting_session(s_, key.node) &&
                    !cluster::is_retryable_stop(s_, key));
    });
    return any;
  }

  // --- what comes of it ---

  template <class Which>
  void hold_back(Which which, const node_name& for_whom = {}) {
    std::erase_if(due_.steps, [&](const step& s) {
      auto* a = act_of(s);
      if (!a || !which(*a)) return false;
      due_.waits.push_back({s.at, hold::notices, {}, for_whom});
      return true;
    });
  }

  void turn(const cluster::notices& round) {
    say(command::notice_turned{r_, round.id, round.stage}, {s_.version_of(cluster::notices_key{r_})});
  }

  void say(command::body what, std::vector<log_index> causes) {
    due_.steps.push_back({{r_, 0, {}}, std::move(what), reason::placement, std::move(causes)});
  }

  situation& sees_;
  const cluster::state& s_;
  advice& due_;
  resource_name r_;
  const cluster::untold* pending_;
};

} // namespace

// The retry of a failed stop belongs to no round: it may hang again, and would delay a promotion each time.
void arrange_notices(situation& sees, advice& due) {
  std::vector<step> retries;
  std::erase_if(due.steps, [&](const step& s) {
    auto boot = cluster::member_of(sees.state(), s.at.node)->boot;
    if (!sees.retries_stop({s.at.resource, s.at.ordinal, s.at.node, boot})) return false;
    retries.push_back(s);
    return true;
  });
  arrangement(sees, due).make();
  due.steps.insert(due.steps.end(), retries.begin(), retries.end());
}

} // namespace troupe::supervisor
