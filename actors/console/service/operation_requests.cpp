#include "actors/console/service/operation_requests.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "actors/console/service/gathering.hpp"
#include "messages/console/sites.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace operation_request_detail {

using operations::cause;

struct await_admission {};
struct admission_is {
  std::optional<operations::cause> refusal;
};

constexpr duration admission_patience = std::chrono::hours{1};

std::function<void(const caf::error&)> fail(const request_channel& to) {
  return [to](const caf::error& e) { to.reply(failed{cut(text_of(to.self, e), max_shown)}); };
}

failed refusal_of(const operations::request& what, const cause& why) {
  return {cut("refused: " + operations::explained(what, why).text, max_shown)};
}

// Follows the log instead of polling, because the daemon exits soon after its departure is admitted.
caf::behavior admission_watch(caf::event_based_actor* self, const caf::actor& ledger, log_index id) {
  const auto promise = std::make_shared<caf::response_promise>();
  const auto judge = [=](const operations::record* r) {
    if (r == nullptr || (!r->admitted && !r->result)) return;
    const bool goes = !r->result || r->result->how == operations::ending::succeeded;
    promise->deliver(admission_is{goes ? std::nullopt : std::optional(r->result->why)});
    self->quit();
  };
  return {
      [=](await_admission) {
        *promise = self->make_response_promise();
        self->send(ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
        return caf::delegated<admission_is>{};
      },
      [=](const cluster::state_is& s) { judge(cluster::find_operation(*s.whole, id)); },
      [=](const cluster::state_changed& c) {
        for (const auto& each : c.what->changes)
          if (const auto* row = std::get_if<cluster::row_change<cluster::operation_key>>(&each))
            if (row->key.id == id && row->now) judge(&row->now->value);
      },
      [](const cluster::leader_is&) {},
  };
}

void leave_by_operation(const request_channel& to) {
  const operations::leave what{to.evaluator.self};
  to.submit(command::operation_requested{what}, [to, what](const outcome& became) {
    if (became.refused != refusal::none) return to.reply(failed{"refused: " + std::string(plain_text(became.refused))});
    to.self
        ->request(to.self->spawn(admission_watch, to.parts.ledger, became.index), admission_patience, await_admission{})
        .then([to,
               what](const admission_is& a) { a.refusal ? to.reply(refusal_of(what, *a.refusal)) : to.reply(noted{}); },
              fail(to));
  });
}

void leave_now(const request_channel& to) {
  to.self->send(to.root, node::leave_for_good{to.user});
  to.reply(noted{});
}

// `rest` is the plan of the state after the course. It has steps only if the course is cut, or was refused.
plan_answer whole_plan(const operations::operation_course& course, plan_answer rest) {
  if (!course.steps.empty()) rest.steps.clear();
  add_steps(rest, course.steps);
  rest.cut = rest.cut || course.cut;
  if (course.obstacle)
    append(rest.others, rest.left_out,
           cut("the operation cannot continue: " + operations::cause_text(*course.obstacle), max_shown));
  return rest;
}

void add_plan(const request_channel& to, operations::dry_run run) {
  const auto supposed = std::make_shared<const cluster::state>(std::move(run.supposed).value());
  const auto worker = to.self->spawn(plan_inquiry, to.evaluator.directory, to.evaluator.path + "/inquiry");
  to.self
      ->request(worker, inquiry_patience,
                inquire_plan{supposed, {}, {to.evaluator.self, false, {}, {}}, supposed->now()})
      .then(
          [to, judged = std::move(run.judged), course = std::move(run.course)](const worked_out& plan) {
            to.reply(operation_preview{judged, whole_plan(course, std::get<plan_answer>(plan.what))});
          },
          fail(to));
}

} // namespace operation_request_detail

void answer_operations(const request_channel& to, const ask_operations& asked) {
  to.self->request(to.parts.ledger, part_patience, cluster::ask_state{})
      .then([to, asked](const cluster::state_is& s) { to.reply(list_operations(*s.whole, asked.id, s.now)); },
            operation_request_detail::fail(to));
}

void answer_preview(const request_channel& to, const ask_preview& asked) {
  operations::preview_operation(to.self, to.evaluator, asked, to.user, [to](result<operations::dry_run> run) {
    if (!run) return to.reply(failed{run.error().text});
    if (!run->supposed) return to.reply(operation_preview{std::move(run->judged)});
    operation_request_detail::add_plan(to, std::move(*run));
  });
}

void leave_unless_needed(const request_channel& to) {
  using namespace operation_request_detail;
  if (!to.parts.session || !to.parts.attributes) return leave_now(to);
  leave_by_operation(to);
}

void remove_unless_needed(const request_channel& to, const command::node_removal& asked) {
  using namespace operation_request_detail;
  operations::check_departure(to.self, to.evaluator, asked.node, [=](const result<std::optional<cause>>& obstacle) {
    if (!obstacle) return to.reply(failed{obstacle.error().text});
    if (*obstacle) return to.reply(refusal_of(operations::remove_node{asked.node}, **obstacle));
    to.submit(asked, [to](const outcome& became) { to.reply(ordered{became}); });
  });
}

void confirm_site(caller_actor* self, const fence& asked) {
  const auto& state = self->state;
  const status_place where{state.set.self, state.set.root, state.directory,
                           fmt::format("node/console/{}", state.id.value)};
  gather_status(self, where, [self, asked](answer gathered) {
    const auto* status = std::get_if<node_status>(&gathered);
    if (status == nullptr) return answer_request(self, std::move(gathered));
    auto step = next_site_step(*status, asked);
    if (!step.confirm) return answer_request(self, answer_without_confirmation(*status, step));
    carry_out_step(self, std::move(*step.confirm), [self](answer a) { answer_request(self, std::move(a)); });
  });
}

} // namespace troupe::console
