// What a command needs to request an operation, follow it, and show its result. The cluster decides everything.
#pragma once

#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"
#include "tools/client/settle/wait.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// The request was refused or not answered.
struct request_error {
  operations::explained_cause why;
  exit_status status = bad;
};
template <class Value>
using or_error = std::expected<Value, request_error>;
request_error error_of(const operations::cause& c); // with the catalog's text

// A dry run. It waits for the checks on other nodes. A refusal is part of the answer.
or_error<console::operation_preview> preview_operation(const talk_options& o, const operations::request& what);

// The same for a command that only needs a yes or no. A refusal is the error.
or_error<console::operation_preview> accepted_preview(const talk_options& o, const operations::request& what);
// Prints the warnings and the plan, and ends a dry run. Returns the exit status.
int show_preview(const talk_options& o, const console::operation_preview& preview, nlohmann::ordered_json fields = {});

// Returns the id. If the cluster refuses the operation, that is its result. --verbose shows the plan first.
or_error<log_index> begin_operation(const talk_options& o, const command::operation_requested& asked);
or_error<log_index> cancel_operation(const talk_options& o, log_index id, std::string_view kind);
or_error<outcome> report_to_operation(const talk_options& o, const command::operation_reported& report);

struct operation_view {
  operations::summary line;
  operations::record full;
};
// `up_to_date` includes what was committed through other nodes. It costs a log entry, and needs quorum.
or_error<std::vector<operations::summary>> list_operations(const talk_options& o, bool up_to_date = false);
or_error<operation_view> read_operation(const talk_options& o, log_index id);

// Shows the progress on standard error until the operation has ended or `enough` is true. It outlasts leader changes
// and restarts of the daemon. After `timeout` the error is `still-running`.
using operation_test = std::function<bool(const operation_view&)>;
or_error<operation_view> await_operation(const talk_options& o, log_index id, duration timeout,
                                         const operation_test& enough = {});
// The same until the cluster has checked and accepted the operation.
or_error<operation_view> await_admission(const talk_options& o, log_index id, duration timeout);
// How much longer than an operation's deadline a client waits for its result.
inline constexpr duration result_margin = std::chrono::seconds{10};

// Both print to standard error, and with --json they print `fields` with "error", "kind" and "subjects". They return
// the exit status.
int fail_request(const talk_options& o, const request_error& e, nlohmann::ordered_json fields = {});
// For an operation that has ended without success. It adds "operation", and "result" unless `fields` has one.
int fail_operation(const talk_options& o, const operations::summary& ended, nlohmann::ordered_json fields = {});

inline bool has_succeeded(const operations::summary& line) {
  return line.ended == operations::ending::succeeded;
}

} // namespace troupe::cli
