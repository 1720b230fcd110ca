#include "actors/cluster/ledger/new_lineage.hpp"

#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace {

// By the rules of the kernel, like any operator's word.
refusal say(state& s, const heir& h, const std::string& user, command::body what) {
  command::command c;
  c.from.level = s.constitution().level;
  c.from.at = s.now();
  c.from.why = reason::operator_request;
  c.from.by = {h.node, user};
  c.what = std::move(what);
  return apply(s, s.index().next(), c).answer.refused;
}

refusal give_up(state& s, const heir& h, const std::string& user, const gone_node& g) {
  auto m = *member_of(s, g.node);
  if (std::holds_alternative<never_seen>(m.here) && !holds_anything(s, g.node)) return refusal::none;
  if (!is_written_off(m))
    if (auto bad = say(s, h, user, command::node_lost{g.node, m.session, "permanently lost: " + g.why});
        bad != refusal::none)
      return bad;
  bool dead = m.dead_up_to && m.boot <= *m.dead_up_to;
  auto left_over = dead_but_held(s, g.node);
  if (std::holds_alternative<left>(m.here) || (dead && !left_over)) return refusal::none;
  auto boot = left_over.value_or(m.boot);
  return say(s, h, user, command::fence_proof{g.node, boot, config::proof_kind::operator_word, {}, g.why});
}

} // namespace

const entry<recovery_record>* recovery_of(const state& s) {
  return s.find(recovery_key{});
}

// A session has the number of its join.
bool is_given_up(const state& s, const node_name& node) {
  const auto* told = recovery_of(s);
  const auto* m = member_of(s, node);
  if (told == nullptr || m == nullptr || std::holds_alternative<never_seen>(m->here)) return false;
  const auto& voters = s.constitution().voters;
  bool goes_on = std::ranges::find(voters, node, &voter::node) != voters.end();
  return !goes_on && m->session.value < told->version.value;
}

std::string begin_lineage(state& s, const lineage_id& fresh, const heir& h, const std::vector<gone_node>& gone,
                          const std::string& user, stamp date) {
  for (const auto& g : gone)
    if (auto bad = give_up(s, h, user, g); bad != refusal::none)
      return g.node.text + " cannot be given up: " + std::string(name_of(bad));

  transaction t(s, s.index().next(), s.now(), {reason::operator_request, log_index{}});
  t.update(charter_key{}, [&](charter& c) {
    c.lineage = fresh;
    c.voters = {{h.node, h.journal}};
    c.recent_losses.clear();
  });
  auto next = s.config().value;
  auto us = std::ranges::find(next.nodes, h.node, &config::node::name);
  if (us->key != h.key || us->addresses != h.addresses) {
    us->key = h.key;
    us->addresses = h.addresses;
    rules::install_configuration(t, next);
  }
  // Another machine has the folder of one that is gone. That one's boots are dead, and say nothing of this machine's.
  if (member_of(s, h.node)->machine != h.machine)
    t.update(member_key{h.node}, [&](member& m) {
      m.machine = h.machine;
      m.boot_mark = {};
      m.dead_marks.clear();
    });
  t.erase(directive_key{command::directive_kind::shutdown, ""});
  for (const auto& [key, token] : std::map(s.all<token_key>())) t.erase(key); // a revocation may have been lost
  rules::invalidate_sync_sets(t);                                             // and so may a promotion
  set_record(t, recovery_key{}, recovery_record{date, user, h.node, gone});
  t.commit();
  return {};
}

} // namespace troupe::cluster
