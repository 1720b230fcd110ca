// troupe operation list | wait | cancel
#include "tools/client/views/operation_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/operations/remains.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/whole_number.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace operation_command {

using json = nlohmann::ordered_json;
using operations::ending;

struct options : talk_options {
  std::string action = "list";
  std::uint64_t id = 0;
};

int list(const options& o, const std::vector<operations::summary>& lines) {
  auto all = json::array();
  for (const auto& line : lines) all.push_back(operation_json(line));
  if (o.json)
    print({{"operations", all}});
  else
    fmt::print("{}", operations_text(lines));
  return good;
}

int succeed(const options& o, const operations::summary& line, std::string_view what) {
  const json result{{"operation", line.id.value}, {"result", state_name(line)}};
  if (o.json)
    print(o.action == "cancel" ? with_changed(o, result, true) : result);
  else
    fmt::print("Operation {} ({}) {}\n", line.id.value, line.title, what);
  return good;
}

int wait(const options& o) {
  const auto ended = await_operation(o, log_index{o.id}, o.settle_timeout);
  if (!ended) return fail_request(o, ended.error());
  return has_succeeded(ended->line) ? succeed(o, ended->line, "has succeeded") : fail_operation(o, ended->line);
}

int not_cancelled(const options& o, const operations::summary& line, const request_error& why) {
  if (!o.if_needed || why.why.what.kind != cause_kind::already_ended) return fail_request(o, why);
  return unchanged(o, fmt::format("operation {} has already ended", line.id.value), {{"operation", line.id.value}});
}

int try_cancel(const options& o, const operations::summary& line) {
  const console::order request{command::operation_cancelled{line.id, line.kind}};
  const auto trial = try_changes(o, {request}, false);
  if (trial && trial->tried.front().what.refused == refusal::no_directive)
    return not_cancelled(o, line, error_of({.kind = name_of(cause_kind::already_ended)}));
  return give_request(o, request, {});
}

// Cancelling the record would only remove its warning.
int abandon(const options& o, const operations::summary& line, const command::directive& lift) {
  if (o.dry_run) return give_order(o, lift, {});
  return ask_for<console::ordered>(o, console::order{lift}, [&](const console::ordered& answer) {
    if (answer.what.refused == refusal::none) return succeed(o, line, "was abandoned");
    return say_outcome(o, console::order{lift}, answer, {});
  });
}

int cancel_record(const options& o, const operations::summary& line) {
  if (o.dry_run) return try_cancel(o, line);
  if (const auto sent = cancel_operation(o, line.id, line.kind); !sent) return not_cancelled(o, line, sent.error());
  if (line.ended) return succeed(o, line, "is no longer reported by `troupe status`");
  const auto ended = await_operation(o, line.id, o.settle_timeout);
  if (!ended) return fail_request(o, ended.error());
  if (ended->line.ended == ending::cancelled) return succeed(o, ended->line, "was cancelled");
  if (!has_succeeded(ended->line)) return fail_operation(o, ended->line);
  return fail_request(o, error_of({.kind = name_of(cause_kind::too_late), .operation = line.id}),
                      {{"operation", line.id.value}, {"result", state_name(ended->line)}});
}

int cancel(const options& o, const operations::summary& line, const std::vector<operations::summary>& all) {
  std::optional<command::directive> lift;
  if (line.ended) {
    const auto now = answer_to<console::node_status>(o, console::ask_status{});
    if (!now) return fail(o, now.error());
    if (now->cluster) lift = lift_for(line, all, *now->cluster);
  }
  const int status = lift ? abandon(o, line, *lift) : cancel_record(o, line);
  if (status == good && line.kind == operations::rolling_update::kind) report_held_node(o, line.node);
  return status;
}

int run(const options& o, const console::node_status& status) {
  if (!status.cluster)
    return o.action == "list" ? list(o, {}) : fail(o, because(refusal_kind::no_cluster), why_no_cluster(status));
  // The id may come from a command on another node.
  const auto lines = list_operations(o, o.action != "list" && !status.unled);
  if (!lines) return fail_request(o, lines.error());
  if (o.action == "list") return list(o, *lines);
  const auto line = std::ranges::find(*lines, log_index{o.id}, &operations::summary::id);
  if (line == lines->end())
    return fail_request(o, error_of({.kind = name_of(cause_kind::unknown_operation), .operation = log_index{o.id}}));
  return o.action == "wait" ? wait(o) : cancel(o, *line, *lines);
}

} // namespace operation_command

void add_operation(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "operation", "List, wait for or cancel operations that take several steps",
                      "  troupe operation list\n"
                      "  troupe operation wait 412\n"
                      "  troupe operation cancel 412\n\n"
                      "The cluster carries out commands such as `leave`, `node remove` and `restart` by\n"
                      "itself, and stores their results. `wait` exits with 0 if the operation succeeds.\n"
                      "`cancel` ends a running operation, or abandons a failed one and removes it from\n"
                      "`troupe status`.");
  auto o = std::make_shared<operation_command::options>();
  sub.add_option("ACTION", o->action, "list, wait or cancel")->check(CLI::IsMember({"list", "wait", "cancel"}));
  auto* id = sub.add_option("ID", o->id, "The operation, as `list` shows it")->check(whole_number(1));
  add_duration_option(sub, "--timeout", o->settle_timeout, "How long to wait for the result (default: 10m)");
  add_change_flags(sub, *o);
  add_default_settle_flag(sub);
  add_talk_options(sub, *o);
  sub.callback([o, id, &chosen] {
    chosen = [o, has_id = id->count() > 0] {
      if (has_id == (o->action == "list"))
        return fail(*o, has_id ? "`list` takes no ID" : "the ID is missing. Run `troupe operation list`.", usage);
      return ask_for<console::node_status>(*o, console::ask_status{},
                                           [&](const auto& status) { return operation_command::run(*o, status); });
    };
  });
}

} // namespace troupe::cli
