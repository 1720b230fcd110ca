#include "actors/cluster/outages/outages.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/absences.hpp"
#include "actors/cluster/outages/bookkeeper.hpp"
#include "actors/cluster/outages/evidence.hpp"
#include "actors/cluster/outages/grouping.hpp"
#include "actors/cluster/outages/level12/outages.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/reported_gaps.hpp"
#include "actors/cluster/outages/scope.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "actors/cluster/outages/steps.hpp"
#include "actors/cluster/outages/terms.hpp"
#include "actors/cluster/readiness.hpp"

namespace troupe::cluster::outage_rules {

namespace outages_detail {

using outages::availability;
using outages::service_state;
using outages::term;
using holder_set = std::set<holder_key>;

class tracker {
public:
  tracker(transaction& t, const command::command& c)
    : t_(t)
    , s_(t.now())
    , c_(c)
    , book_(t)
    , keeper_(t, book_)
    , evidence_(s_, c)
    , gaps_(s_, c, keeper_) {
    if (const auto* report = std::get_if<command::report>(&c.what)) author_ = report->node;
    if (const auto* report = std::get_if<command::address_report>(&c.what)) {
      results_ = std::get_if<address::tracking_results>(&report->what);
      if (results_ != nullptr) author_ = report->node;
    }
  }

  void run() {
    auto concerned = scope_of(t_, c_);
    wishes_changed_ = concerned.wishes_changed;
    follow_fencing(s_, c_, book_);
    if (const auto* gap = std::get_if<command::quorum_regained>(&c_.what)) follow_quorum_gap(*gap);
    if (const auto* lost = std::get_if<command::node_lost>(&c_.what)) explain_expiry(lost->node, concerned);
    if (const auto* joined = std::get_if<command::node_joined>(&c_.what)) explain_expiry(joined->node, concerned);
    if (results_ != nullptr) add_addresses(concerned);
    gaps_.add_service(t_);
    // The outages in progress first, because the command may end them or give them a new cause.
    std::vector<const decltype(scope::resources)::value_type*> in_order;
    for (const auto& each : concerned.resources) in_order.push_back(&each);
    std::ranges::stable_partition(in_order, [&](const auto* each) {
      const auto* known = s_.find(availability_key{each->first});
      return known != nullptr && known->value.is == service_state::down;
    });
    for (const auto* each : in_order) follow(each->first, each->second);
    keeper_.commit();
    commit_with_notices(t_, c_, book_, decide_notice);
  }

private:
  void add_addresses(scope& to) const {
    for (const auto* r : tracked_resources(s_.config().value)) {
      if (!config::is_address(*r)) continue;
      auto& holders = to.resources[r->name];
      if (holder_on(s_, r->name, author_) != nullptr)
        holders.insert({r->name, 0, author_, member_of(s_, author_)->boot});
    }
  }

  // A start may have ended or a track recovered without quorum, and the nodes of a pair decide by themselves.
  void follow_quorum_gap(const command::quorum_regained& gap) {
    note_quorum_gap(t_, gap);
    std::vector<availability_key> down;
    for (const auto& [key, known] : s_.all<availability_key>())
      if (known.value.is == service_state::down) down.push_back(key);
    for (const auto& key : down)
      t_.update(key, [&](availability& a) {
        const auto from = std::max(a.since, keeper_.now() - gap.missing);
        const auto may_recover = [&](const holder_key&, const holder& h) {
          return h.open || check_wait_of(h) != nullptr || !a.passed.empty();
        };
        if (fails_over_in_pair(s_, a.resource) || any_holder_of(s_, a.resource, may_recover))
          a.terms.push_back({{}, from, from, keeper_.now()});
        keeper_.settle(a);
        trim_terms(a.terms);
      });
  }

  // The outage of an expired address lease gets the loss or reboot of its node as its cause.
  void explain_expiry(const node_name& node, scope& concerned) {
    const auto fault = evidence_.of_node(node);
    const auto* o = fault ? expiry_before_loss(s_, book_, node) : nullptr;
    if (o == nullptr) return;
    for (const auto& each : o->resources)
      if (each.from == node) concerned.resources[each.resource].insert({each.resource, 0, node, {}});
    book_.edit(o->id).why = fault->why;
  }

  void follow(const resource_name& resource, const holder_set& holders) {
    const auto* stored = s_.find(availability_key{resource});
    auto a = stored != nullptr ? stored->value : availability{resource};
    const auto before = std::pair{a.subject, a.is == service_state::unwanted};
    if (standing_of(s_, resource) == nullptr) {
      if (a.is == service_state::down) keeper_.leave(a, service_state::unwanted);
      keeper_.logs().check(a.subject);
      return t_.erase(availability_key{resource});
    }
    const bool has_new_role = follow_configuration(a);
    const auto nodes = serving_nodes(a);
    for (const auto& node : nodes)
      if (!has_open_term(a.terms, node) && (has_new_role || may_begin(a, node))) begin_term(a, node);
    if (a.is == service_state::down) follow_steps(a, holders, true);
    end_outage(a);
    const auto outage_before = a.is == service_state::down ? a.outage : 0;
    shorten_terms(a, nodes, holders);
    if (a.is == service_state::serving && !has_open_term(a.terms)) a.is = service_state::unwanted;
    follow_setbacks(a, holders);
    if (a.is == service_state::down && a.outage != outage_before) follow_steps(a, holders, false);
    if (a.is == service_state::unwanted) a.terms.clear();
    if (a.is == service_state::serving) follow_open_term(a);
    trim_terms(a.terms);
    if (before != std::pair{a.subject, a.is == service_state::unwanted}) {
      keeper_.logs().check(before.first);
      keeper_.logs().check(a.subject);
    }
    if (stored != nullptr || a.is != service_state::unwanted) t_.put(availability_key{resource}, std::move(a));
  }

  // Returns whether another role counts from now on.
  bool follow_configuration(availability& a) {
    if (auto subject = subject_of(s_, a.resource); subject != a.subject) {
      keeper_.settle(a);
      a.subject = std::move(subject);
    }
    std::vector<address::condition_id> passed;
    const auto vital = vital_conditions(s_, a.resource);
    // A track that is edited during its outage gets a new id.
    const bool is_edited = is_unfit(a) && std::ranges::any_of(a.passed, [&](address::condition_id id) {
                             return !std::ranges::contains(vital, id, &address_condition::id);
                           });
    for (const auto& c : vital) {
      const auto has_passed = [&](const auto& row) {
        const auto* found = result_of(s_, row.first.node, c.id);
        return found != nullptr && (found->is == address::verdict::holds ||
                                    (!found->spells.empty() && found->spells.back().passed_at != stamp{}));
      };
      if (std::ranges::contains(a.passed, c.id) || (is_edited && !c.link) ||
          std::ranges::any_of(s_.all<tracking_key>(), has_passed))
        passed.push_back(c.id);
    }
    std::ranges::sort(passed);
    a.passed = std::move(passed);
    if (std::exchange(a.as_primary, needs_primary(s_, a.resource)) == needs_primary(s_, a.resource)) return false;
    keeper_.settle(a);
    a.terms.clear();
    if (a.is == service_state::serving) a.is = service_state::unwanted;
    return true;
  }

  [[nodiscard]] bool is_unfit(const availability& a) const {
    return a.is == service_state::down && book_.find(a.outage)->why.kind == outages::cause_kind::address_unfit;
  }

  [[nodiscard]] bool awaits_first_test(const availability& a, const node_name& node) const {
    return is_unfit(a) && served_in(c_.what) == nullptr && acting_session(s_, node) &&
           std::ranges::any_of(vital_conditions(s_, a.resource), [&](const address_condition& c) {
             const auto* found = result_of(s_, node, c.id);
             return c.applies_to(node) && std::ranges::contains(a.passed, c.id) &&
                    (found == nullptr || found->is == address::verdict::unknown);
           });
  }

  [[nodiscard]] std::set<node_name> serving_nodes(const availability& a) const {
    std::set<node_name> out;
    for_each_holder_of(s_, a.resource, [&](const holder_key& key, const holder& h) {
      if (serves(s_, key, h, a) && failed_condition(s_, a, key.node) == nullptr) out.insert(key.node);
    });
    return out;
  }

  // Only its node can tell that an instance serves again. The end of maintenance resets a failed one, before its next
  // monitor.
  [[nodiscard]] bool may_begin(const availability& a, const node_name& node) const {
    if (gaps_.has(a.resource)) return true;
    if (not_inventoried(s_, a.resource, node) || awaits_first_test(a, node)) return false;
    if (node == author_ || std::holds_alternative<command::suspected>(c_.what)) return true;
    if (const auto* lost = std::get_if<command::fence_proof>(&c_.what); a.is != service_state::down || lost != nullptr)
      return true;
    return s_.version_of(configuration_key{}) == s_.index() &&
           book_.find(a.outage)->why.kind != outages::cause_kind::maintenance;
  }

  void begin_term(availability& a, const node_name& node) {
    end_doubt(a, node);
    if (!has_open_term(a.terms)) a.node = node;
    a.terms.push_back({node, keeper_.now(), term::open, term::open});
  }

  // An instance that may have gone on serving has ended by now, or is known to serve.
  void end_doubt(availability& a, const node_name& node) const {
    for (auto& each : a.terms)
      if (each.node == node && each.until != term::open) each.latest_until = std::min(each.latest_until, keeper_.now());
  }

  void end_outage(availability& a) {
    const bool serves = has_open_term(a.terms);
    if (a.is == service_state::down && (serves || (wishes_changed_ && !is_wanted(s_, a.resource))))
      keeper_.leave(a, serves ? service_state::serving : service_state::unwanted);
    if (serves) a.is = service_state::serving;
  }

  void shorten_terms(availability& a, const std::set<node_name>& serving, const holder_set& holders) {
    const auto* served = gaps_.has(a.resource) ? served_in(c_.what) : nullptr;
    const auto* logged = served != nullptr ? s_.find(tracking_key{served->holder}) : nullptr;
    // A stand-in reports its results before its service.
    if (const auto* results = logged != nullptr ? &logged->value : results_) {
      const auto& node = served != nullptr ? served->holder : author_;
      for (const auto& each : evidence_.of_conditions(a, node, *results))
        if (served == nullptr || gaps_.is_within_report(a.resource, each)) keeper_.cut(a, node, each);
    }
    gaps_.cut_gaps(a, serving);
    std::set<node_name> nodes;
    for (const auto& each : a.terms)
      if (each.node == author_ || (each.latest_until == term::open && !serving.contains(each.node)) ||
          std::ranges::contains(holders, each.node, &holder_key::node))
        nodes.insert(each.node);
    nodes.erase(node_name{});
    for (const auto& node : nodes) {
      const auto first = serving.contains(node)         ? evidence_.of_interruption(a.resource, node)
                         : has_open_term(a.terms, node) ? evidence_.of_end(a, node)
                                                        : evidence_.about(a.resource, node);
      if (first) keeper_.cut(a, node, *first);
      const auto* held = holder_on(s_, a.resource, node);
      if (held == nullptr || node == author_) end_doubt(a, node);
    }
  }

  // A failure is never planned, also of a resource that has not served since it became wanted.
  void follow_setbacks(availability& a, const holder_set& holders) {
    if (a.is == service_state::serving || (a.is == service_state::down && !book_.find(a.outage)->is_planned())) return;
    for (const auto& key : holders) {
      const auto setback = evidence_.of_setback(a, key);
      if (!setback) continue;
      if (a.is == service_state::down) {
        if (!outages::is_planned(setback->why.kind)) keeper_.turn_unplanned(a, *setback);
      } else if (is_wanted(s_, a.resource)) {
        a.node = {};
        a.terms.clear();
        keeper_.enter(a, *setback);
        book_.edit(a.outage).has_failures = true;
      }
      return;
    }
  }

  void follow_steps(const availability& a, const holder_set& holders, bool was_down) {
    for (const auto& key : holders) {
      follow_action(s_, c_, book_, a.outage, key);
      if (!was_down || book_.find(a.outage)->is_planned()) continue;
      if (std::holds_alternative<command::address_report>(c_.what) && results_ == nullptr)
        follow_lease(s_, book_, a.outage, key.node);
      // The recovery now waits for this node too.
      const auto loss =
          std::holds_alternative<command::node_lost>(c_.what) ? evidence_.of_node(key.node) : std::nullopt;
      if (!loss || s_.find(key) == nullptr) continue;
      auto& o = book_.edit(a.outage);
      add_onset_steps(s_, o, *loss, book_.now(o));
    }
  }

  transaction& t_;
  const state& s_;
  const command::command& c_;
  outage_book book_;
  bookkeeper keeper_;
  evidence evidence_;
  reported_gaps gaps_;
  node_name author_;                                   // of a report about instances or conditions
  const address::tracking_results* results_ = nullptr; // of that report
  bool wishes_changed_ = false;
};

} // namespace outages_detail

void follow_outages(transaction& t, const command::command& c) {
  if (!t.now().has(feature::outage_ranges)) return level12::follow_outages(t, c);
  if (t.now().find(steady_clock_key{}) == nullptr) level12::hand_over(t);
  follow_clock(t, c);
  outages_detail::tracker(t, c).run();
  end_absences(t, c);
}

} // namespace troupe::cluster::outage_rules
