// Samples that pin the stored bytes of records and commands. Do not change a sample or a digest of a released level.
//
// A sample sets every member by name, and members of one type to different values. That takes several rounds for bools,
// enumerators and optionals. The digest covers the bytes of all rounds, and each round must decode to its sample.
// For a new member, add another sample.
#pragma once

#include "messages/command/command.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

#include <map>
#include <set>

namespace troupe::frozen {

using namespace std::literals;

inline const node_name n1{"n1"}, n2{"n2"}, n3{"n3"}, n4{"n4"};
inline const resource_name db{"db"}, web{"web"}, vip{"vip"};
inline const device_name pdu{"pdu"};

template <class Id>
Id filled(std::uint8_t first) {
  Id id;
  for (auto& each : id.bytes) each = std::byte{first++};
  return id;
}

struct sample_round {
  static constexpr std::size_t count = 10;
  std::size_t number = 0;

  [[nodiscard]] bool is(std::size_t n) const { return number == n; }
  // Each of the values in turn.
  template <class T>
  [[nodiscard]] T of(std::initializer_list<T> values) const {
    REQUIRE(values.size() < count);
    return values.begin()[number % values.size()];
  }
  // Unset in the last round.
  template <class T>
  [[nodiscard]] std::optional<T> maybe(T value) const {
    return is(count - 1) ? std::nullopt : std::optional<T>{std::move(value)};
  }
};

class pins {
public:
  // `kind` is the index of the sample's alternative in its variant.
  void add(const std::string& pinned, std::size_t kind, byte_view bytes) {
    actual_[pinned] = digest_of({actual_[pinned], bytes});
    kinds_.insert(kind);
  }
  void check_digests() const {
    for (const auto& [pinned, actual] : actual_) CHECK(to_hex(byte_view(actual).first(4)) == pinned);
  }
  void check(std::size_t kinds) const {
    check_digests();
    for (std::size_t kind = 0; kind < kinds; ++kind)
      CHECK_MESSAGE(kinds_.contains(kind), "Alternative ", kind, " is not pinned. Add a sample.");
  }

private:
  std::map<std::string, digest> actual_;
  std::set<std::size_t> kinds_;
};

inline config::action an_action(sample_round r) {
  using enum config::action;
  return r.of({start, stop, promote, demote});
}

inline config::role a_role(sample_round r) {
  using enum config::role;
  return r.of({stopped, started, promoted});
}

inline config::consequence a_consequence(sample_round r) {
  using enum config::consequence;
  return r.of({usual, ignore, block, stop, standby, fence, demote});
}

inline config::proof_kind a_proof(sample_round r) {
  using enum config::proof_kind;
  return r.of({power, reboot, storage, watchdog, operator_word, assumed});
}

inline config::alert_event an_alert_event(sample_round r) {
  using enum config::alert_event;
  return r.of({node, fencing, resource, attribute});
}

inline command::directive_kind a_directive_kind(sample_round r) {
  using enum command::directive_kind;
  return r.of({standby, maintenance, target_role, move, fence, shutdown, ban, restart, rolling});
}

inline command::check_after a_check_cause(sample_round r) {
  using enum command::check_after;
  return r.of({start, promote, reload, unit_restart, discovery});
}

inline command::debug_mode a_debug_mode(sample_round r) {
  using enum command::debug_mode;
  return r.of({none, output, trace});
}

inline command::notice_stage a_stage(sample_round r) {
  using enum command::notice_stage;
  return r.of({before, acting, after});
}

inline command::lifetime a_lifetime(sample_round r) {
  return r.of({command::lifetime::reboot, command::lifetime::forever});
}

inline command::ticket_state a_ticket_state(sample_round r) {
  using enum command::ticket_state;
  return r.of({revoked, standby, granted});
}

inline command::finding_source a_source(sample_round r) {
  using enum command::finding_source;
  return r.of({host, devices, links, alerts, cluster});
}

inline command::rolling_step a_rolling_step(sample_round r) {
  using step = command::rolling_step;
  return r.of({step::check, step::drain, step::command, step::rejoin, step::restore});
}

inline command::rolling_progress a_rolling_progress(sample_round r) {
  return {.sequence = 1,
          .remaining = {n1, n2},
          .step = a_rolling_step(r),
          .boot = log_index{2},
          .keep_standby = r.is(1),
          .runner = n3,
          .runner_boot = log_index{3},
          .runner_pid = 4};
}

inline command::restart_progress a_restart_progress(sample_round r) {
  using enum command::restart_state;
  return {.state = r.of({running, resource_failed, node_lost, unmanaged}),
          .remaining = {{.resource = db, .node = n1, .due = r.is(1)}},
          .awaited = {{.resource = web, .running = 2, .promoted = 1}},
          .node = n2,
          .resource = vip};
}

inline command::directive a_directive(sample_round r) {
  return {.kind = a_directive_kind(r),
          .subject = "subject",
          .lifted = r.is(1),
          .role = a_role(r),
          .to = n1,
          .note = "note",
          .expires = r.maybe(stamp{1s}),
          .boot = r.maybe(log_index{2}),
          .ticket = "ticket",
          .node = n2,
          .rolling = r.maybe(a_rolling_progress(r))};
}

inline std::vector<command::placement> places_on(const node_name& node) {
  return {{.node = node, .ordinal = 3, .role = config::role::promoted}};
}

inline command::planned a_plan() {
  return {.starting = places_on(n1), .stopping = places_on(n2), .promoting = places_on(n3), .demoting = places_on(n4)};
}

inline command::host_status a_host_status() {
  return {.launch_error = "error", .late_monitors = {db, web}, .more_late_monitors = 1};
}

inline command::calendars a_clock_skew() {
  return {.ahead = -1s, .off = {{.node = n1, .by = 2s}}};
}

inline command::alert_position an_alert_position(sample_round r) {
  return {.all = log_index{1}, .waits = r.is(1), .ahead = {{"abcd", log_index{2}}}};
}

inline command::evacuation an_evacuation(sample_round r) {
  using enum command::evacuation_state;
  return {.node = n1,
          .fenced = log_index{1},
          .state = r.of({pending, running, done, abandoned, cleared}),
          .problem = "problem"};
}

inline command::token_grant a_grant(sample_round r) {
  using enum command::node_role;
  return {.role = r.of({full, witness, light}), .node = n1, .max_uses = 5};
}

inline command::published_finding a_finding(sample_round r, const char* kind) {
  using enum command::finding_level;
  return {.kind = kind,
          .node = n1,
          .resource = db,
          .device = pdu,
          .name = "name",
          .level = r.of({notice, warning, critical}),
          .nodes = {n2},
          .resources = {web},
          .more_resources = 1,
          .count = 2,
          .votes_needed = 3,
          .votes_total = 4,
          .action = "action",
          .result = "result",
          .cause = "cause"};
}

inline address::tracking_results a_tracking_result(sample_round r) {
  using enum address::verdict;
  return {
      .conditions = {
          {.id = address::condition_id{7}, .is = r.of({unknown, holds, falling, failed, rising}), .cause = "cause"}}};
}

} // namespace troupe::frozen
