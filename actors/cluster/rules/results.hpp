// What the results in a report do to failure records and to readiness.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// --- failure_counts.cpp ---

struct reported_failure {
  failed_operation operation{};
  std::int32_t exit_code = 0;
  std::string note{}, output{};
};
failed_operation operation_of(config::action action);
void count_failure(transaction& t, const failure_key& key, const reported_failure& failure);
// Ends the streak of failed starts or promotions on the instance's node.
void note_success(transaction& t, const holder_key& key, config::action action);
// If the instance is ready, its resource has recovered from earlier failures.
void note_recovery(transaction& t, const holder_key& key);

// --- rules_readiness.cpp ---

// True if a success of the holder's open action still needs the health check. A debug start includes the check.
bool needs_check_after_action(const state& s, const resource_name& resource, const holder& h);
// Does nothing unless the instance is running, healthy, and has a check for its role.
void begin_check_wait(transaction& t, const holder_key& key, command::check_after after);
// The start or promotion that waited for its check has failed.
void fail_unconfirmed_action(transaction& t, const holder_key& key, reported_failure failure);
// Returns the result of a monitor if the item counts as one.
std::optional<command::monitored> apply_check_result(transaction& t, const holder_key& key, const command::checked& c);

} // namespace troupe::cluster::rules
