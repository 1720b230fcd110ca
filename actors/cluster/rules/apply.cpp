#include "actors/cluster/rules/apply.hpp"

#include "actors/cluster/addresses/failback_delay.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/reports/former_findings.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/kept_news.hpp"
#include "actors/cluster/outages/absences.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/outages.hpp"
#include "actors/cluster/reports/folded_findings.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/rules/growth.hpp"
#include "actors/cluster/rules/lease_coverage.hpp"
#include "actors/cluster/rules/operator_changes.hpp"
#include "actors/cluster/rules/orphans.hpp"
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_directives.hpp"
#include "actors/cluster/state_codec.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <new>
#include <stdexcept>

namespace troupe::cluster {

namespace {

refusal check_provenance(const state& s, const command::provenance& from) {
  if (from.level > s.constitution().level) return refusal::bad_level; // a lower one was proposed before a raise
  if (from.causes.size() > command::max_causes) return refusal::too_large;
  return refusal::none;
}

// Many at once, so that they are looked for seldom: a cluster whose operators script it meets the limit all the time.
void forget_longest_silent(transaction& t) {
  std::vector<std::pair<log_index, client_key>> by_age;
  for (auto& [key, last] : t.now().all<client_key>()) by_age.emplace_back(last.value.answer.index, key);
  auto kept = by_age.begin() + forgotten_clients;
  std::nth_element(by_age.begin(), kept, by_age.end());
  std::for_each(by_age.begin(), kept, [&](auto& each) { t.erase(each.second); });
}

// Keeps a client's last answer.
void remember_answer(transaction& t, const command::provenance& from, const outcome& answer) {
  bool full = t.now().all<client_key>().size() >= max_clients;
  if (full && !t.now().find(client_key{from.client})) forget_longest_silent(t);
  t.put(client_key{from.client}, {from.sequence, answer});
}

} // namespace

refusal check(const state& s, const command::command& c) {
  auto bad = check_provenance(s, c.from);
  if (bad != refusal::none && !std::holds_alternative<command::voters_elected>(c.what)) return bad;
  return std::visit([&](auto& body) { return rules::check(s, c.from, body); }, c.what);
}

// `refused`: the outcome, whatever the rules would say.
// If the effects exceed a size limit, the state stays as it was, and the error is the refusal.
static std::expected<applied, refusal> try_apply(state& s, log_index at, const command::command& c,
                                                std::optional<refusal> refused, log_kind log) {
  const auto size_before = s.bytes();
  auto& from = c.from;
  applied result{.answer = {at, refusal::none}, .repeated = false, .touched = {}};
  transaction t(s, at, from.at, {from.why, from.causes.empty() ? log_index{} : from.causes.front()});

  if (from.client.value != 0) {
    if (auto* last = s.find(client_key{from.client}); last && from.sequence <= last->value.sequence) {
      bool same = from.sequence == last->value.sequence;
      result.answer = same ? last->value.answer : outcome{at, refusal::too_old};
      result.repeated = same;
      result.touched = t.commit();
      return result;
    }
  }
  result.answer.refused = refused ? *refused : check(s, c);
  if (result.answer.refused == refusal::none) {
    lease_coverage leases(s, c);
    keep_news(t, c);
    outage_rules::note_absence(t, c);
    std::visit([&](auto& body) { rules::effect(t, from, body); }, c.what);
    rules::note_operator_change(t, c);
    rules::advance_operations(t);
    rules::follow_operations(t, c);
    rules::follow_announcements(t);
    rules::follow_scores(t, c);
    note_rest(t, c);
    forget_told_news(t, c);
    rules::forget_stopped_orphans(t);
    rules::follow_sync_sets(t);
    rules::follow_addresses(t);
    keep_expiry_news(t, c);
    leases.carry_over(t);
    follow_former_findings(t, c);
    follow_incident(t, c);
    if (log == log_kind::real) outage_rules::follow_outages(t, c);
    if (!refused)
      if (auto full = rules::check_growth(t, c, size_before); full != refusal::none) return std::unexpected(full);
  }
  if (from.client.value != 0) remember_answer(t, from, result.answer);
  result.touched = t.commit();
  return result;
}

static applied apply_one(state& s, log_index at, const command::command& c, log_kind log,
                         std::optional<refusal> refused = {}) {
  auto done = try_apply(s, at, c, refused, log);
  if (!done) done = try_apply(s, at, c, done.error(), log);
  return std::move(done).value();
}

applied apply(state& s, log_index at, const command::command& c, log_kind log) {
  TROUPE_ASSERT(at == s.index().next(), "commands are applied one after the other");
  try {
    return apply_one(s, at, c, log);
  } catch (const std::bad_alloc&) { // a matter of this node alone
    throw;
  } catch (const std::exception& e) { // the state is as before, here as on every node
    auto done = apply_one(s, at, c, log, refusal::broken);
    done.bug = e.what();
    return done;
  }
}

applied apply_decided(state& s, const command::command& c, refusal outcome, log_kind log) {
  return apply_one(s, s.index().next(), c, log, outcome);
}

std::optional<stamp> next_deadline(const state& s) {
  std::optional<stamp> first;
  auto due = [&](stamp when) {
    if (!first || when < *first) first = when;
  };
  if (auto at = rules::next_claim_expiry(s)) due(*at);
  for (auto& [key, found] : s.all<failure_key>())
    if (auto ends = rules::forgotten_at(s, key, found.value)) due(*ends);
  for (auto& [key, found] : s.all<member_key>())
    if (found.value.acts_from > s.now()) due(found.value.acts_from);
  for (auto& l : s.constitution().recent_losses)
    if (auto ends = rests_until(s, l.node)) due(*ends);
  for (auto& [key, found] : s.all<lease_key>())
    if (auto ends = watchdog_proves_at(s, key.node); ends && *ends > s.now()) due(*ends);
  if (auto at = next_power_cycle_retry(s)) due(*at);
  if (auto at = next_vote_release(s)) due(*at);
  if (auto at = outage_rules::next_notice(s)) due(*at);
  if (auto at = next_former_findings(s)) due(*at);
  if (auto* open = s.find(incident_key{})) due(std::max(open->value.due, s.now()));
  if (auto at = next_pause_end(s)) due(*at);
  if (auto at = locations_change_at(s); at && *at > s.now()) due(*at);
  return first;
}

static std::string unsupported_level(std::uint32_t level) {
  return "the cluster is at level " + std::to_string(level) + ", but this trouped supports only levels up to " +
         std::to_string(known_level) + ". Install a newer version";
}

std::string why_not_on(const state& s) {
  auto level = s.constitution().level;
  return level <= known_level ? std::string{} : unsupported_level(level);
}

static std::string why_not_from(const genesis& g) {
  auto read = decode_snapshot(g.recovered->state);
  if (!read) return "cannot read the recovered state: " + read.error().text;
  auto& c = read->constitution();
  if (c.lineage != g.lineage || c.voters != g.voters) return "the recovered state belongs to another cluster";
  return why_not_on(*read);
}

std::string why_not(const genesis& g) {
  if (g.lineage.none()) return "the cluster ID (lineage) is missing";
  if (g.level == 0 || g.level > known_level) return unsupported_level(g.level);
  if (auto wrong = rules::unsound(g.configuration); !wrong.empty()) return wrong;
  if (g.level >= oldest_level) // the first release had no such limits
    if (auto wrong = rules::beyond_limits(g.configuration); !wrong.empty()) return wrong;
  if (!config::can_encode(g.configuration, g.level))
    return "the configuration needs a higher level than " + std::to_string(g.level);
  if (auto wrong = fault_of(g.voters); !wrong.empty()) return std::string(wrong);
  for (auto& v : g.voters) {
    auto& nodes = g.configuration.nodes;
    if (std::none_of(nodes.begin(), nodes.end(), [&](auto& n) { return n.name == v.node; }))
      return "voter " + v.node.text + " is not a node of the configuration";
  }
  return g.recovered && g.level >= oldest_level ? why_not_from(g) : std::string{}; // the importer reads an older one
}

state form(const genesis& g) {
  TROUPE_ASSERT(why_not(g).empty(), "an unsound genesis is refused before");
  if (g.recovered) return *decode_snapshot(g.recovered->state);
  state s;
  transaction t(s, log_index{0}, g.at, {reason::formation, log_index{}});
  t.put(charter_key{}, {g.lineage, g.level, g.voters, {}});
  rules::install_configuration(t, g.configuration);
  // Nobody has looked yet: whatever is configured may run on every node of the formation.
  std::vector<resource_name> everything;
  for (auto& [name, standing] : s.config().resources) everything.push_back(name);
  for (auto& node : g.configuration.nodes)
    if (!node.witness) rules::put_inventory(t, node.name, log_index{0}, everything);
  t.commit();
  return s;
}

} // namespace troupe::cluster
