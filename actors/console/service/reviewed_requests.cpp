// A directive with review_terms: it is reviewed, a move is checked like a switchover, and then it is committed.
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/request_review.hpp"
#include "actors/operations/request_warnings.hpp"
#include "messages/types/backoff.hpp"

namespace troupe::console::serving {

namespace review_steps {

using review_ptr = std::shared_ptr<request_review>;

constexpr duration max_check_wait = std::chrono::seconds{5}; // a move may be urgent
constexpr duration first_check_poll = std::chrono::milliseconds{10}, longest_check_poll = 10 * first_check_poll;

struct await_checks {};
struct poll_checks {};
struct checks_overdue {};

// Answers with the latest verdict when the checks are complete, or after `limit`.
caf::behavior move_checker(caf::event_based_actor* self, const operations::evaluator_parts& parts,
                           const ask_preview& asked, const std::string& user, duration limit) {
  const auto promise = std::make_shared<caf::response_promise>();
  const auto latest = std::make_shared<operations::verdict>(operations::verdict{.checks_pending = true});
  const auto pause = std::make_shared<duration>(first_check_poll);
  const auto finish = [=] {
    promise->deliver(*latest);
    self->quit();
  };
  return {[=](await_checks) {
            *promise = self->make_response_promise();
            self->send(self, poll_checks{});
            self->delayed_send(self, limit, checks_overdue{});
            return caf::delegated<operations::verdict>{};
          },
          [=](poll_checks) {
            const auto judged = [=](result<operations::dry_run> run) {
              if (run) *latest = std::move(run->judged);
              if (!run || !latest->checks_pending) return finish();
              self->delayed_send(self, std::exchange(*pause, next_backoff(*pause, longest_check_poll)), poll_checks{});
            };
            operations::preview_operation(self, parts, asked, user, judged, true);
          },
          [=](checks_overdue) { finish(); }};
}

void commit(caller_actor* self, const review_ptr& review) {
  weigh_and_submit(self, review->completed, {}, [self, review](ordered done) {
    if (done.what.refused == refusal::none) done.warnings.insert_range(done.warnings.begin(), review->warnings);
    done.awaited = question_after(*review);
    reply(self, std::move(done));
  });
}

// A move does what it is told. It only warns of what a switchover would refuse as dangerous.
void check_move(caller_actor* self, const review_ptr& review, const operations::evaluator_parts& parts) {
  const auto& d = review->completed;
  const auto limit = std::clamp<duration>(patience_of(self, 2) / 2, {}, max_check_wait);
  const ask_preview asked{operations::switchover{.subject = d.subject, .to = d.to}, self->state.env->entropy.number()};
  const auto checked = [self, review](operations::verdict& judged) {
    if (judged.refusal) judged.warnings.insert(judged.warnings.begin(), *judged.refusal);
    std::ranges::copy_if(judged.warnings, std::back_inserter(review->warnings), [](const auto& each) {
      const auto& kind = each.what.kind;
      return kind == cause_kind::check_failed || kind == cause_kind::replica_behind || kind == cause_kind::no_score;
    });
    if (const auto& to = review->completed.to; judged.checks_pending)
      review->warnings.push_back(
          {{name_of(cause_kind::checks_running), to}, "the checks on " + to.text + " have not finished"});
    commit(self, review);
  };
  self->request(self->spawn(move_checker, parts, asked, self->state.user, limit), caf::infinite, await_checks{})
      .then(checked, [self, review](const caf::error&) { commit(self, review); });
}

// The review has failed or takes too long. A complete request does not depend on it.
void skip_review(caller_actor* self, const command::directive& d, review_terms terms) {
  if (terms.is_incomplete)
    return reply(self, failed{"the daemon could not complete the request in time. Give the node or --role."});
  if (auto& trial = self->state.trial)
    trial->copy = std::make_shared<cluster::state>(*trial->copy); // the worker may still read the old one
  commit(self, std::make_shared<request_review>(d, std::vector{operations::unknown_cost()}));
}

void review(caller_actor* self, const command::directive& d, review_terms terms,
            const operations::evaluator_parts& parts, const own_knowledge& known) {
  const auto patience = [=] { return patience_of(self, terms.is_incomplete ? 0 : 2); };
  const auto found = std::make_shared<std::expected<request_review, failed>>();
  const auto reviewed = [=](bool is_done) {
    if (!is_done) return skip_review(self, d, terms);
    if (!*found) return reply(self, std::move(found->error()));
    const auto done = std::make_shared<request_review>(std::move(**found));
    done->completed.expires = d.expires; // the review has it in cluster time
    d.kind == command::directive_kind::move && !d.lifted ? check_move(self, done, parts) : commit(self, done);
  };
  const auto with_present = [=](const cluster::state_is& present) {
    const auto s = self->state.trial ? cluster::state_ptr(self->state.trial->copy) : present.whole;
    const auto work = [=, typed = as_logged(self, {{}, self->state.user, d}, *s, present.now)] {
      *found = review_request(*as_known_here(s, with_lapsed_addresses(*s, known)), typed, terms);
    };
    operations::run_on_worker(self, parts, work, patience(), reviewed);
  };
  self->request(parts.ledger, std::max(patience(), part_patience), cluster::ask_state{})
      .then(with_present, [reviewed](const caf::error&) { reviewed(false); });
}

} // namespace review_steps

void review_and_submit(caller_actor* self, const command::directive& d, review_terms terms) {
  terms.with_baseline = terms.with_baseline && !self->state.trial;
  with_cluster_parts(self, [=](const node::node_parts& parts) {
    const auto begin = [=](const auto&...) {
      gather_knowledge(self, self->state.set.self, parts, [=](const own_knowledge& known) {
        review_steps::review(self, d, terms, evaluator_of(self, parts), known);
      });
    };
    // A node is chosen by where the resource runs, so this node must be up to date. A dry run has caught up already.
    const bool chooses_node = terms.is_incomplete && d.kind != command::directive_kind::target_role;
    chooses_node && !self->state.trial ? submit_then(self, command::tick{}, {}, begin) : begin();
  });
}

} // namespace troupe::console::serving
