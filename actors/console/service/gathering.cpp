#include "actors/console/service/gathering.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/console/service/host_warnings.hpp"
#include "actors/console/service/troubles.hpp"
#include "actors/console/waits/settled.hpp"
#include "actors/env/clock.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/history/messages.hpp"
#include "actors/links/messages.hpp"
#include "actors/node/node_main.hpp"
#include "actors/resource/messages.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/findings/kinds.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

namespace troupe::console {

std::string text_of(caf::local_actor* self, const caf::error& e) {
  if (e.context().match_elements<std::string>()) return e.context().get_as<std::string>(0);
  if (e == caf::sec::request_timeout)
    return "a component of the daemon is not responding. Run `troupe actors` to find it.";
  if (e == caf::sec::request_receiver_down) return "the daemon is shutting down";
  return self->system().render(e);
}

// The last change of a request may have concerned another claim, which is then newer than this one.
static void set_ages(directive_line& request, const history::entry_age& change) {
  if (request.restart || request.rolling) return; // each step changes them
  const bool is_cancellation = change.kind == event_kind::standby_off || change.kind == event_kind::maintenance_off;
  request.age = change.age;
  request.may_be_older = change.index != request.version || !request.other_claims.empty() || is_cancellation ||
                         change.user != request.owner;
  for (auto& claim : request.other_claims) {
    claim.age = change.age;
    claim.may_be_older = true;
  }
}

// The state has only the log index of the last change of a request, so the history supplies the time. Passes `status`
// on without ages if the history does not answer.
static void add_request_ages(caf::event_based_actor* self, const caf::actor& history, answer status,
                             std::function<void(answer)> then) {
  history::ask_entry_ages asked;
  if (const auto* s = std::get_if<node_status>(&status); s != nullptr && s->cluster)
    for (const auto& request : s->cluster->directives)
      if (request.version != log_index{}) asked.entries.push_back(request.version);
  if (asked.entries.empty() || !history) return then(std::move(status));
  const auto kept = std::make_shared<answer>(std::move(status));
  self->request(history, part_patience, std::move(asked))
      .then(
          [kept, then](const history::entry_ages& ages) {
            for (auto& request : std::get<node_status>(*kept).cluster->directives)
              if (const auto change = ages.found.find(request.version); change != ages.found.end())
                set_ages(request, change->second);
            then(std::move(*kept));
          },
          [kept, then](const caf::error&) { then(std::move(*kept)); });
}

namespace status_parts {

struct gathering {
  status_place where;
  std::function<void(answer)> then;
  local_status local;
  own_knowledge known;
  std::optional<instant> leader_heard;
  caf::actor ledger; // null: this node is in no cluster
  caf::actor history;
  int missing = 0;
};

struct knowing {
  std::function<void(own_knowledge)> then;
  own_knowledge so_far;
  int missing = 0;
  std::optional<instant> leader_heard{};
};

void gathered(caf::event_based_actor* self, const std::shared_ptr<knowing>& k) {
  if (--k->missing > 0) return;
  if (k->so_far.unled) k->so_far.unheard.clear(); // only a leader can tell
  if (k->so_far.unled && k->leader_heard) k->so_far.unled_for = env::now_of(self) - *k->leader_heard;
  k->then(std::move(k->so_far));
}

using gathering_ptr = std::shared_ptr<gathering>;

// Without the state there is little to judge, so it needs no thread.
void answer_without_state(gathering& g) {
  auto status = status_answer(joined_status(std::move(g.local), std::nullopt));
  if (g.where.settling) status.settling = assess_goal(*g.where.settling, {}, status);
  g.then(std::move(status));
}

// The rest takes thinking: on a copy of the state, in an actor of its own.
void ask_state_part(caf::event_based_actor* self, const gathering_ptr& g) {
  auto place = g->where.queries.take();
  if (!place) return g->then(failed{too_many_queries, because(refusal_kind::failed)});
  auto silent = [g](const caf::error&) { answer_without_state(*g); };
  self->request(g->ledger, part_patience, cluster::ask_state{})
      .then(
          [self, g, silent, place](const cluster::state_is& s) {
            inquire_status question{
                s.whole,       s.halted,          s.now,          g->known, g->local,      g->where.survives,
                g->where.rows, g->where.settling, g->where.cache, place,    g->where.tally};
            auto thinks = self->spawn(inquiry, g->where.directory, g->where.path + "/inquiry");
            self->request(thinks, inquiry_patience, std::move(question))
                .then(
                    [self, g](worked_out& told) { add_request_ages(self, g->history, std::move(told.what), g->then); },
                    silent);
          },
          silent);
}

// A part of the status needs neither a copy nor a thread.
void read_records(caf::event_based_actor* self, const gathering_ptr& g) {
  auto read = [known = g->known, scope = g->where.scope, id = g->where.resource,
               caller = g->where.caller](const cluster::state& s, stamp now) {
    return answer{node_status{.cluster = partial_status(s, known, now, scope, id, caller)}};
  };
  self->request(g->ledger, part_patience, cluster::read_state{std::move(read)})
      .then(
          [g](cluster::state_read& found) {
            auto& part = std::get<node_status>(found.what).cluster;
            part->halted = cut(found.halted, max_shown);
            g->then(joined_status(std::move(g->local), std::move(part)));
          },
          [g](const caf::error&) { answer_without_state(*g); });
}

void gathered(caf::event_based_actor* self, const gathering_ptr& g) {
  if (--g->missing > 0) return;
  if (const auto& replica = g->local.replica; replica && replica->leader.empty() && g->leader_heard)
    g->local.status.unled = env::now_of(self) - *g->leader_heard;
  if (g->ledger) return g->where.scope == status_scope::whole ? ask_state_part(self, g) : read_records(self, g);
  answer_without_state(*g);
}

template <class Answer, class Gathering, class Asked, class Take>
void ask_one(caf::event_based_actor* self, const std::shared_ptr<Gathering>& g, const caf::actor& whom, Asked what,
             Take take) {
  ++g->missing;
  self->request(whom, part_patience, what)
      .then(
          [self, g, take](Answer& a) {
            take(*g, a);
            gathered(self, g);
          },
          [self, g](const caf::error&) { gathered(self, g); });
}

rejection_kind kind_of_rejection(transport::refusal why) {
  switch (why) {
  case transport::refusal::unexpected:
  case transport::refusal::truncated: return rejection_kind::stray;
  case transport::refusal::unknown_node: return rejection_kind::unknown_node;
  case transport::refusal::wrong_key: return rejection_kind::wrong_key;
  case transport::refusal::wrong_lineage: return rejection_kind::other_cluster;
  default: return rejection_kind::other;
  }
}

void take_links(gathering& g, links::links_status& s) {
  for (auto& [name, warning] : path_warnings(g.local.status.node, s.problems))
    g.local.observed.push_back(std::move(warning));
  for (auto& l : s.links) g.local.status.links.push_back({l.peer, l.datagrams, l.stream});
  for (auto& r : s.refused_so_far)
    g.local.status.refused.push_back({std::string(transport::to_text(r.why)), r.count, transport::to_text(r.last_from),
                                      r.last_who.text, r.last, r.age, kind_of_rejection(r.why)});
}

void take_troubles(gathering& g, fencing::device_troubles& found) {
  g.local.status.unproved = std::move(found.unproved);
  for (auto& wait : found.waits)
    add(g.local.status.findings, {.kind = finding_kind::fencing_delayed, .cause = std::move(wait)});
  for (const auto& f : device_findings(g.local.status.node, found)) {
    add(g.local.observed, f);
    if (f.kind == finding_kind::fence_device_failing && g.local.status.fence_troubles.size() < max_rows)
      g.local.status.fence_troubles.push_back(g.local.observed.back().what);
  }
}

void take_stopped(knowing& k, resource::executor_activity& a) {
  for (auto& [resource, ordinal] : a.stopped_alone) k.so_far.stopped.instances.emplace_back(resource, ordinal);
  for (auto& [resource, ordinal] : a.failing) k.so_far.failing.emplace_back(resource, ordinal);
  k.so_far.stopped.why = cut(a.alone_because, max_noted);
}

void take_unheard(knowing& k, consensus::contact_list& c) {
  k.leader_heard = c.leader_heard;
  for (auto& m : c.members)
    if (!m.heard) k.so_far.unheard.push_back(m.node);
  for (auto& stalled : c.stalled) k.so_far.stalled.push_back(stalled.node);
}

void take_leader(knowing& k, consensus::replica_status& s) {
  k.so_far.unled = s.leader.empty();
  k.so_far.learners = s.learners;
}

void take_failing_devices(knowing& k, fencing::device_troubles& found) {
  for (auto& [device, why] : found.why) k.so_far.failing_devices.push_back(device);
  for (auto& [device, plugs] : found.plugs)
    for (auto& [target, why] : plugs) k.so_far.failing_targets.emplace_back(device, target);
}

void take_unreachable(knowing& k, links::links_status& s) {
  for (auto& l : s.links)
    if (l.datagrams) k.so_far.answering.insert(l.peer);
  for (auto& p : s.problems)
    if (p.fault == transport::path_fault::unreachable || p.fault == transport::path_fault::tcp_blocked)
      k.so_far.unreachable.emplace_back(p.peer, p.address);
}

void gather_troubles(caf::event_based_actor* self, const gathering_ptr& g, const node::node_parts& parts) {
  for (auto& f : hook_findings(g->where.self, parts.hook_failures)) g->local.observed.push_back(std::move(f));
  if (parts.fencing) ask_one<fencing::device_troubles>(self, g, parts.fencing, fencing::ask_troubles{}, take_troubles);
  if (parts.executor)
    ask_one<resource::boot_units>(self, g, parts.executor, resource::ask_boot_units{},
                                  [](gathering& to, resource::boot_units& u) {
                                    for (auto& f : u.findings) to.local.observed.push_back(std::move(f));
                                  });
  ask_one<history::history_trouble>(self, g, parts.history, history::ask_history_trouble{},
                                    [](gathering& to, history::history_trouble& t) {
                                      to.local.status.history_trouble = shortened(std::move(t.why), max_noted);
                                    });
}

void gather(caf::event_based_actor* self, const gathering_ptr& g, node::node_parts parts) {
  g->local.status.node = g->where.self;
  g->local.status.session = parts.session;
  g->local.status.kept_out = cut(parts.kept_out, max_shown);
  g->local.status.agents = parts.agents;
  if (!g->where.settling) g->history = parts.history;
  ++g->missing; // until all are asked
  ask_one<links::links_status>(self, g, parts.links, links::ask_links{}, take_links);
  if (parts.replica)
    ask_one<consensus::replica_status>(self, g, parts.replica, consensus::ask_status{},
                                       [](gathering& to, consensus::replica_status& s) { to.local.replica = s; });
  if (parts.replica)
    ask_one<consensus::contact_list>(self, g, parts.replica, consensus::ask_contacts{},
                                     [](gathering& to, consensus::contact_list& c) {
                                       to.leader_heard = c.leader_heard;
                                       for (auto& stalled : c.stalled)
                                         add(to.local.status.findings, stall_finding(stalled));
                                     });
  if (g->where.scope == status_scope::whole) gather_troubles(self, g, parts);
  if (g->where.scope != status_scope::whole) parts.fencing = nullptr;  // its knowledge serves only the forecast
  if (g->where.scope == status_scope::nodes) parts.executor = nullptr; // its knowledge corrects only holders
  if (parts.ledger) {
    ++g->missing;
    g->ledger = parts.ledger;
    gather_knowledge(self, g->where.self, parts, [self, g](own_knowledge known) {
      g->known = std::move(known);
      gathered(self, g);
    });
  }
  gathered(self, g);
}

} // namespace status_parts

void gather_status(caf::event_based_actor* self, const status_place& where, std::function<void(answer)> then) {
  auto g = std::make_shared<status_parts::gathering>();
  g->where = where;
  g->then = std::move(then);
  self->request(where.root, part_patience, node::ask_parts{})
      .then([self, g](const node::node_parts& parts) { status_parts::gather(self, g, parts); },
            [self, g](const caf::error& e) { g->then(failed{cut(text_of(self, e), max_shown)}); });
}

void gather_knowledge(caf::event_based_actor* self, const node_name& here, const node::node_parts& parts,
                      std::function<void(own_knowledge)> then) {
  using namespace status_parts;
  auto k = std::make_shared<knowing>(knowing{std::move(then), {here, true, {}, {}}, 1});
  k->so_far.addresses = parts.addresses;
  if (parts.replica) {
    ask_one<consensus::replica_status>(self, k, parts.replica, consensus::ask_status{}, take_leader);
    ask_one<consensus::contact_list>(self, k, parts.replica, consensus::ask_contacts{}, take_unheard);
  }
  if (parts.executor)
    ask_one<resource::executor_activity>(self, k, parts.executor, resource::ask_executor{}, take_stopped);
  if (parts.fencing)
    ask_one<fencing::device_troubles>(self, k, parts.fencing, fencing::ask_troubles{}, take_failing_devices);
  ask_one<links::links_status>(self, k, parts.links, links::ask_links{}, take_unreachable);
  gathered(self, k);
}

} // namespace troupe::console
