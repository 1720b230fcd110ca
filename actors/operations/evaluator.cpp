#include "actors/operations/evaluator.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/operations/request_warnings.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"
#include "conf/timers.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/operations/text.hpp"

namespace troupe::operations {

namespace evaluator_detail {

struct think {
  std::function<void()> work;
};
struct thought {};

using actor = caf::event_based_actor;

constexpr duration part_patience = std::chrono::seconds{5};
constexpr duration thinking_patience = std::chrono::minutes{2};
constexpr std::size_t checks_at_once = 16;
constexpr int lasting_silence = 4; // times `silence_noted`; a shorter silence is often only load
constexpr duration write_patience = std::chrono::seconds{10}; // for the first vote after an idle pause

struct inquiry {
  evaluator_parts parts;
  std::uint64_t run = 0;
  std::function<void(error)> fail;
  cluster::state_ptr state{};
  observations seen{};
  bool has_leader = false;
  std::set<node_name> briefly_silent{}; // not in seen.faults
};
using inquiry_ptr = std::shared_ptr<inquiry>;

struct thinker_state {};
using thinker_actor = caf::stateful_actor<thinker_state, watching::observed<threads::thinker>>;

caf::behavior thinker(thinker_actor* self, const watching::directory_ptr& directory, const std::string& path) {
  self->publish(directory, path, "inquiry");
  return {[=](const think& task) {
    self->quit();
    if (!threads::has_ended(self->current_sender())) task.work();
    return thought{};
  }};
}

template <class Answer, class Question, class Then>
void ask_part(actor* self, const inquiry_ptr& q, const caf::actor& whom, Question question, Then then,
              duration patience = part_patience) {
  self->request(whom, patience, std::move(question))
      .then([then](const Answer& a) { then(a); },
            [q](const caf::error&) {
              q->fail({"a component of the daemon is not responding. Run `troupe actors` to find it."});
            });
}

void note_contacts(inquiry& q, const consensus::contact_list& contacts, instant now) {
  const auto quiet = conf::timers_of(q.state->config().value).silence_noted;
  auto& faults = q.seen.faults;
  for (const auto& stalled : contacts.stalled) faults.stalled.insert(stalled.node);
  for (const auto& m : contacts.members) {
    if (!m.heard || now >= *m.heard + lasting_silence * quiet)
      faults.silent.insert(m.node);
    else if (now >= *m.heard + quiet && cluster::acting_session(*q.state, m.node))
      q.briefly_silent.insert(m.node);
  }
  for (const auto& node : contacts.unproven) {
    if (faults.stalled.contains(node) || faults.silent.contains(node)) continue;
    // A relayed voter never votes. Admission takes its cut link into account.
    if (!cluster::acting_session(*q.state, node) || faults.is_cut(q.parts.self, node)) continue;
    (now < contacts.unproven_since + write_patience ? q.briefly_silent : faults.stalled).insert(node);
  }
}

// A non-voter reports its relay at once, and its other broken links only later. So only the relay is known to work.
void note_relay(inquiry& q, const console::finding& link) {
  const auto& voters = q.state->constitution().voters;
  if (link.nodes.empty() || std::ranges::contains(voters, link.node, &voter::node)) return;
  for (const auto& v : voters)
    if (!std::ranges::contains(link.nodes, v.node)) q.seen.faults.cut_links.emplace(link.node, v.node);
}

void note_replica(inquiry& q, const consensus::replica_status& replica) {
  auto& faults = q.seen.faults;
  q.has_leader = !replica.leader.empty();
  faults.catching_up.insert(replica.learners.begin(), replica.learners.end());
  if (!replica.relay.empty()) faults.cut_links.emplace(q.parts.self, replica.leader);
  for (const auto& node : q.state->config().value.nodes)
    for (const auto& f : cluster::findings_of(*q.state, node.name)) {
      using kind = console::finding_kind;
      if (f.kind == kind::link_down || f.kind == kind::peer_unreachable)
        faults.cut_links.emplace(node.name, node_name{f.name});
      if (f.kind == kind::link_down) note_relay(q, f);
      // An election that needs this voter may not complete.
      if (f.kind == kind::disk_slow && std::ranges::contains(q.state->constitution().voters, node.name, &voter::node))
        faults.stalled.insert(node.name);
    }
}

void observe(actor* self, const inquiry_ptr& q, const std::function<void()>& then) {
  using consensus::contact_list, consensus::replica_status;
  ask_part<cluster::state_is>(self, q, q->parts.ledger, cluster::ask_state{}, [=](const cluster::state_is& s) {
    q->state = s.whole;
    q->seen = {q->parts.self, std::max(s.now, s.whole->now())};
    ask_part<replica_status>(self, q, q->parts.replica, consensus::ask_status{}, [=](const replica_status& replica) {
      note_replica(*q, replica);
      ask_part<contact_list>(self, q, q->parts.replica, consensus::ask_contacts{}, [=](const contact_list& contacts) {
        note_contacts(*q, contacts, env::now_of(self));
        then();
      });
    });
  });
}

// Calls then(true) if all are complete. It stops after a batch with a pending check, so the nodes' queues stay short.
void run_checks(actor* self, const inquiry_ptr& q, std::vector<check_request> wanted,
                const std::function<void(bool)>& then) {
  if (!q->parts.peers)
    for (const auto& each : std::exchange(wanted, {})) q->seen.checks[each] = {.answered = false};
  if (wanted.empty()) return then(true);
  const auto count = std::min(wanted.size(), checks_at_once);
  const std::vector rest(wanted.begin() + static_cast<std::ptrdiff_t>(count), wanted.end());
  const auto expected = q->seen.checks.size() + count;
  const auto open = std::make_shared<std::size_t>(count);
  const auto answered = [=] {
    if (--*open == 0) q->seen.checks.size() < expected ? then(false) : run_checks(self, q, rest, then);
  };
  for (const auto& each : std::span(wanted).first(count)) {
    console::ask_node question{.node = each.node,
                               .what = console::about::check,
                               .subject = each.resource.text,
                               .check = {each.task, q->run, q->state->index()}};
    self->request(q->parts.peers, part_patience, std::move(question))
        .then(
            [=](const console::node_facts& facts) {
              if (!facts.check_pending) q->seen.checks[each] = {facts.silent.empty(), facts.checks};
              answered();
            },
            [=](const caf::error&) {
              q->seen.checks[each] = {.answered = false};
              answered();
            });
  }
}

// Runs `core` on a worker thread, and again whenever the checks that it has asked for are complete.
template <class Outcome>
void deliberate(actor* self, const inquiry_ptr& q, const std::function<Outcome(const observations&)>& core,
                const reply_to<Outcome>& then) {
  const auto outcome = std::make_shared<Outcome>();
  const think task{[outcome, core, seen = q->seen] { *outcome = core(seen); }};
  const auto done = [=](const thought&) {
    const std::set missing(outcome->missing_checks.begin(), outcome->missing_checks.end());
    if (missing.empty()) return then(std::move(*outcome));
    run_checks(self, q, {missing.begin(), missing.end()},
               [=](bool complete) { complete ? deliberate(self, q, core, then) : then(std::move(*outcome)); });
  };
  const auto worker = self->spawn(thinker, q->parts.directory, q->parts.path + "/inquiry");
  ask_part<thought>(self, q, worker, task, done, thinking_patience);
}

using warning_list = std::vector<explained_cause>;

void find_warnings(actor* self, const inquiry_ptr& q, const std::function<warning_list()>& core, duration patience,
                   const std::function<void(warning_list)>& then) {
  const auto found = std::make_shared<warning_list>();
  const auto done = [=](bool is_done) { is_done ? then(std::move(*found)) : q->fail({}); };
  run_on_worker(self, q->parts, [found, core] { *found = core(); }, patience, done);
}

template <class Value>
inquiry_ptr new_inquiry(const evaluator_parts& parts, std::uint64_t run, const reply_to<Value>& then) {
  return std::make_shared<inquiry>(inquiry{parts, run, [then](error e) { then(std::unexpected(std::move(e))); }});
}

} // namespace evaluator_detail

void run_on_worker(caf::event_based_actor* self, const evaluator_parts& parts, std::function<void()> work,
                   duration patience, const std::function<void(bool)>& then) {
  using namespace evaluator_detail;
  if (patience <= duration{}) return then(false);
  self->request(self->spawn(thinker, parts.directory, parts.path + "/inquiry"), patience, think{std::move(work)})
      .then([then](const thought&) { then(true); }, [then](const caf::error&) { then(false); });
}

// A node that is only briefly silent is not counted on, but no operation ends because of it.
void evaluate_operation(caf::event_based_actor* self, const evaluator_parts& parts, log_index id, std::uint64_t run,
                        reply_to<evaluation> then) {
  using namespace evaluator_detail;
  const auto q = new_inquiry(parts, run, then);
  const reply_to<evaluation> decided = [q, then](result<evaluation> e) {
    const auto* ends = e && e->advance && e->advance->next.result ? &*e->advance->next.result : nullptr;
    if (ends != nullptr && ends->how != ending::succeeded && !q->briefly_silent.empty()) e->advance.reset();
    if (e) e->is_provisional = !q->briefly_silent.empty();
    then(std::move(e));
  };
  observe(self, q, [=] {
    const auto* r = cluster::find_operation(*q->state, id);
    if (r == nullptr || r->result) return then(evaluation{});
    q->seen.faults.silent.insert(q->briefly_silent.begin(), q->briefly_silent.end());
    deliberate<evaluation>(
        self, q, [s = q->state, id](const observations& seen) { return evaluate(*s, id, seen); }, decided);
  });
}

void preview_operation(caf::event_based_actor* self, const evaluator_parts& parts, const console::ask_preview& asked,
                       const std::string& user, reply_to<dry_run> then, bool only_target) {
  using namespace evaluator_detail;
  const auto q = new_inquiry(parts, asked.run, then);
  observe(self, q, [q, self, then, only_target, what = asked.what, by = command::principal{parts.self, user}] {
    q->seen.only_target = only_target;
    if (!q->has_leader) return then(dry_run{.judged = {.refusal = explained(what, {name_of(cause_kind::no_quorum)})}});
    deliberate<dry_run>(
        self, q, [s = q->state, what, by](const observations& seen) { return rehearse(*s, what, by, seen); }, then);
  });
}

// Without a leader the state may be old, and the request waits for one anyway.
void weigh_request(caf::event_based_actor* self, const evaluator_parts& parts, weighed_request asked,
                   const std::function<void(weighing)>& then) {
  using namespace evaluator_detail;
  const auto q = std::make_shared<inquiry>(inquiry{parts, 0, [then](const error&) { then({{unknown_cost()}}); }});
  observe(self, q, [self, q, then, asked = std::move(asked)] {
    if (!q->has_leader) return then({});
    const auto s = asked.supposed ? asked.supposed : q->state;
    const auto logged = std::make_shared<const command::command>(asked.make(*s, q->seen.now));
    const auto core = [s, logged, seen = q->seen] { return warnings_for(*s, *logged, seen); };
    find_warnings(self, q, core, asked.patience, [s, then](warning_list found) { then({std::move(found), s}); });
  });
}

void weigh_again(caf::event_based_actor* self, const evaluator_parts& parts, const weighing& first, log_index index,
                 duration patience, const std::function<void(std::vector<explained_cause>)>& then) {
  using namespace evaluator_detail;
  if (!first.state || first.state->index().next() == index || patience <= duration{}) return then(first.warnings);
  const auto q = std::make_shared<inquiry>(inquiry{parts, 0, [=](const error&) { then(first.warnings); }});
  observe(self, q, [=] {
    if (!was_overtaken(*first.state, *q->state, index)) return then(first.warnings);
    const auto core = [was = first.state, is = q->state, seen = q->seen] { return warnings_since(*was, *is, seen); };
    find_warnings(self, q, core, patience, [=](warning_list joint) {
      for (const auto& each : first.warnings)
        if (std::ranges::none_of(joint, [&](const auto& other) { return other.what.kind == each.what.kind; }))
          joint.push_back(each);
      then(std::move(joint));
    });
  });
}

void check_departure(caf::event_based_actor* self, const evaluator_parts& parts, const node_name& going,
                     reply_to<std::optional<cause>> then) {
  using namespace evaluator_detail;
  const auto q = new_inquiry(parts, 0, then);
  observe(self, q, [=] { then(cluster::can_spare(*q->state, going, q->seen.faults).obstacle); });
}

} // namespace troupe::operations
