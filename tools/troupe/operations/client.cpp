#include "tools/troupe/operations/client.hpp"

#include "actors/env/posix_basics.hpp"
#include "messages/types/assert.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace operation_client {

using operations::cause;
using settle::result_kind, settle::verdict;

constexpr duration longest_checks = std::chrono::minutes{30};

std::unexpected<request_error> failing(const cause& c) {
  return std::unexpected(error_of(c));
}

request_error error_from(const no_answer& none) {
  cause c{.kind = none.cause.kind, .detail = none.why};
  const auto by_status = none.status == unreachable ? refusal_kind::unreachable : refusal_kind::failed;
  if (c.kind.empty()) c.kind = name_of(by_status);
  if (const auto node = none.cause.subjects.find("node"); node != none.cause.subjects.end())
    c.node = node_name{node->second};
  return {{c, none.why}, none.status};
}

template <class Wanted>
or_error<Wanted> request(const talk_options& o, const console::request& r) {
  return answer_to<Wanted>(o, r).transform_error(error_from);
}

or_error<outcome> submit(const talk_options& o, command::body what) {
  return request<console::ordered>(o, console::order{std::move(what)}).transform([](const auto& done) {
    report_warnings(done.warnings);
    return done.what;
  });
}

or_error<log_index> index_if_applied(const outcome& became) {
  if (became.refused == refusal::none) return became.index;
  return std::unexpected(
      error_from({bad, std::string(plain_text(became.refused)), because(console::kind_of(became.refused))}));
}

void add_error(nlohmann::ordered_json& fields, const std::string& text, const cause& c) {
  fields["error"] = text;
  fields["kind"] = c.kind;
  fields["subjects"] = subjects_json(c);
}

} // namespace operation_client

request_error error_of(const operations::cause& c) {
  return {{c, operations::cause_text(c)}};
}

or_error<console::operation_preview> preview_operation(const talk_options& o, const operations::request& what) {
  using namespace operation_client;
  const console::ask_preview question{what, env::posix_entropy{}.number()};
  or_error<console::operation_preview> answer;
  const auto quorum_deadline = settle::clock_now() + std::chrono::seconds{o.wait};
  const auto complete = [&]() -> verdict {
    answer = request<console::operation_preview>(o, question);
    // An election is no reason to refuse, so wait as the real request would.
    const bool lacks_quorum =
        answer && answer->judged.refusal && answer->judged.refusal->what.kind == cause_kind::no_quorum;
    if (lacks_quorum && settle::clock_now() < quorum_deadline) return {result_kind::pending, "no quorum"};
    if (answer && answer->judged.checks_pending) return {result_kind::pending, "checks on the target nodes"};
    return {};
  };
  const auto v = settle::poll_until(longest_checks, complete, progress_printer(o));
  return v.reached() ? answer : failing({.kind = name_of(cause_kind::no_answer), .detail = v.reason});
}

or_error<console::operation_preview> accepted_preview(const talk_options& o, const operations::request& what) {
  auto preview = preview_operation(o, what);
  if (!preview || !preview->judged.refusal) return preview;
  const auto& why = *preview->judged.refusal;
  return std::unexpected(request_error{{why.what, "refused: " + why.text}});
}

int show_preview(const talk_options& o, const console::operation_preview& preview, nlohmann::ordered_json fields) {
  report_warnings(preview.judged.warnings);
  if (!o.json) std::puts(plan_text(preview.plan).c_str());
  fields["plan"] = plan_json(preview.plan);
  return end_dry_run(o, true, std::move(fields));
}

or_error<log_index> begin_operation(const talk_options& o, const command::operation_requested& asked) {
  using namespace operation_client;
  if (asked.note.size() > operations::max_note)
    return failing({.kind = name_of(cause_kind::rejected), .detail = "the reason is too long"});
  if (o.verbose && !o.json)
    if (const auto preview = accepted_preview(o, asked.what)) std::puts(plan_text(preview->plan).c_str());
  return submit(o, asked).and_then(index_if_applied);
}

or_error<log_index> cancel_operation(const talk_options& o, log_index id, std::string_view kind) {
  using namespace operation_client;
  return submit(o, command::operation_cancelled{id, std::string(kind)}).and_then([](const outcome& became) {
    if (became.refused != refusal::no_directive) return index_if_applied(became);
    return or_error<log_index>(failing({.kind = name_of(cause_kind::already_ended)}));
  });
}

or_error<outcome> report_to_operation(const talk_options& o, const command::operation_reported& report) {
  return operation_client::submit(o, report);
}

or_error<std::vector<operations::summary>> list_operations(const talk_options& o, bool up_to_date) {
  using namespace operation_client;
  if (up_to_date)
    if (auto s = request<console::node_status>(o, console::ask_status{.up_to_date = true}); !s)
      return std::unexpected(s.error());
  return request<console::operation_list>(o, console::ask_operations{}).transform([](auto all) {
    return std::move(all.lines);
  });
}

or_error<operation_view> read_operation(const talk_options& o, log_index id) {
  using namespace operation_client;
  auto found = request<console::operation_list>(o, console::ask_operations{id});
  if (!found) return std::unexpected(found.error());
  if (found->lines.empty()) return failing({.kind = name_of(cause_kind::unknown_operation), .operation = id});
  return operation_view{found->lines.front(), found->full.value_or(operations::record{})};
}

or_error<operation_view> await_operation(const talk_options& o, log_index id, duration timeout,
                                         const operation_test& enough) {
  using namespace operation_client;
  or_error<operation_view> latest;
  const auto check = [&]() -> verdict {
    latest = read_operation(o, id);
    // A daemon that has restarted does not know the operation until it has read its log again.
    if (!latest && latest.error().why.what.kind == cause_kind::unknown_operation)
      return settle::quorate_status(o) ? verdict{result_kind::blocked, latest.error().why.text, result_margin}
                                       : verdict{result_kind::pending, "no quorum"};
    if (!latest && latest.error().why.what.kind == cause_kind::invalid_token)
      return {result_kind::blocked, latest.error().why.text, settle::usual_patience};
    if (!latest) return {result_kind::pending, latest.error().why.text};
    if (latest->line.ended || (enough && enough(*latest))) return {};
    return {result_kind::pending, progress_line(latest->line)};
  };
  if (settle::poll_until(timeout, check, progress_printer(o)).reached() || !latest) return latest;
  const bool has_quorum = settle::quorate_status(o).has_value();
  return failing({.kind = name_of(cause_kind::still_running),
                  .operation = id,
                  .detail = has_quorum ? progress_line(latest->line) : "no quorum"});
}

or_error<operation_view> await_admission(const talk_options& o, log_index id, duration timeout) {
  return await_operation(o, id, timeout, [](const operation_view& v) { return v.line.admitted; });
}

int fail_request(const talk_options& o, const request_error& e, nlohmann::ordered_json fields) {
  operation_client::add_error(fields, e.why.text, e.why.what);
  if (o.json) print(fields);
  fail(e.why.text);
  return e.status;
}

int fail_operation(const talk_options& o, const operations::summary& ended, nlohmann::ordered_json fields) {
  using operations::ending;
  TROUPE_ASSERT(ended.ended && !has_succeeded(ended), "the operation has ended without success");
  auto why = ended.why.value_or(operations::explained_cause{});
  const auto prefix = *ended.ended == ending::refused     ? std::string("refused")
                      : *ended.ended == ending::timed_out ? ended.title + " timed out"
                      : *ended.ended == ending::cancelled ? ended.title + " was cancelled"
                                                          : ended.title + " failed";
  why.text = prefix + ": " + why.text;
  fields["operation"] = ended.id.value;
  if (!fields.contains("result")) fields["result"] = state_name(ended);
  return fail_request(o, {std::move(why)}, std::move(fields));
}

} // namespace troupe::cli
