// The request and the progress of each kind of operation of level 10. See samples.hpp.
#pragma once

#include "messages/frozen/samples.hpp"

namespace troupe::frozen {

struct operation_sample {
  operations::request what;
  operations::progress step;
};

inline operations::cause a_cause(const char* kind) {
  return {.kind = kind,
          .node = n1,
          .resource = db,
          .name = "name",
          .nodes = {n2},
          .resources = {web},
          .count = 1,
          .total = 2,
          .operation = log_index{3},
          .detail = "detail"};
}

inline operations::final_result a_result(sample_round r) {
  using enum operations::ending;
  return {.how = r.of({succeeded, refused, failed, timed_out, cancelled}),
          .why = a_cause("result"),
          .needs_attention = r.is(1)};
}

inline operations::drain_progress a_drain(sample_round r) {
  return {.awaited = {{.resource = db, .promoted = r.is(1)}}};
}

inline operation_sample a_leave(sample_round r) {
  using enum operations::leave_step;
  return {operations::leave{.node = n1}, operations::leave_progress{.step = r.of({check, drain, shut_down}),
                                                                    .session = session_id{7},
                                                                    .drain = a_drain(r)}};
}

inline operation_sample a_removal(sample_round r) {
  using enum operations::removal_step;
  return {operations::remove_node{.node = n1},
          operations::removal_progress{.step = r.of({check, drain, transfer_vote, shut_down, release_vote}),
                                       .drain = a_drain(r)}};
}

inline operation_sample a_rolling_update(sample_round r) {
  using enum operations::command_state;
  const operations::rolling_resumption resumes{.sequence = 4, .skip = r.is(3), .take_over = r.is(4)};
  return {operations::rolling_update{.nodes = {n1},
                                     .allow_outage = r.is(1),
                                     .excluded = {n2},
                                     .expect_reboot = r.is(2),
                                     .pause = 1s,
                                     .step_timeout = 2s,
                                     .client_pid = 3,
                                     .resumes = r.maybe(resumes)},
          operations::rolling_update_progress{
              .step = a_rolling_step(r),
              .remaining = {n3},
              .drain = a_drain(r),
              .done = {n4},
              .client_boot = log_index{5},
              .client = r.of({none, logged_in, running, succeeded, failed, disconnected, interrupted, unknown}),
              .touched = r.is(1),
              .boot = log_index{6},
              .boot_mark = filled<boot_id>(7),
              .shut_down = r.is(2),
              .fenced = r.is(3),
              .online_since = r.maybe(stamp{8s}),
              .stays_up = r.is(4),
              .restored = r.is(5),
              .failures_since = stamp{9s},
              .failed_probes = {web},
              .lost_primaries = {vip},
              .failure = "failure"}};
}

inline operation_sample a_restart(sample_round r) {
  return {operations::restart{.subject = "subject", .node = n1, .allow_outage = r.is(1)}, a_restart_progress(r)};
}

inline operation_sample a_switchover(sample_round r) {
  using enum operations::switchover_phase;
  using enum operations::score_exchange;
  return {
      operations::switchover{.subject = "subject", .from = n1, .to = n2},
      operations::switchover_progress{
          .phase = r.of({checking, moving, confirming, returning}),
          .since = stamp{1s},
          .route = {.subject = "group", .resource = db, .promoted = r.is(1), .several = r.is(2), .from = n3, .to = n4},
          .resources = {{.resource = web, .promoted = r.is(3), .count = 2, .nodes = {n1}}},
          .primaries = {{.resource = vip, .from = n2, .to = n3, .from_score = 3, .to_score = -4}},
          .warnings = {a_cause("warning")},
          .down_since = r.maybe(stamp{5s}),
          .promotion_begun = r.is(4),
          .scores = r.of({none, due, done}),
          .downtime = r.maybe(6s),
          .setback = r.maybe(a_result(r)),
          .returned = r.is(5)}};
}

inline operation_sample a_revocation(sample_round r) {
  return {operations::revoke_ticket{.ticket = "ticket", .may_fence = {n1}, .may_fence_any = r.is(1)},
          operations::revocation_progress{.fenced = {n1},
                                          .frozen = {"frozen"},
                                          .boots = {log_index{1}},
                                          .unconfirmed = {n2},
                                          .unfenceable = {n3},
                                          .stopped = {n4}}};
}

static_assert(std::variant_size_v<operations::request> == 6, "Add a sample of the new kind of operation, and pin it.");

} // namespace troupe::frozen
