#include "tools/troupe/settling.hpp"

#include "messages/types/printable.hpp"
#include "tools/client/screens/errand_runner.hpp"
#include "tools/client/settle/ending.hpp"
#include "tools/troupe/history_pages.hpp"
#include "tools/troupe/managed_caller.hpp"
#include "tools/troupe/terminal.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <unistd.h>

namespace troupe::cli {

namespace settling_detail {

using settle::result_kind, settle::verdict;

// The end of maintenance resets a failed instance to healthy until it is monitored again.
verdict monitored_since(const talk_options& o, const console::holder_line& was, settle::clock_time changed) {
  constexpr duration reporting = std::chrono::milliseconds{500};
  const auto s = settle::quorate_status(o);
  if (!s) return s.error();
  const bool presumed_healthy = std::ranges::any_of(s->cluster->holders, [&](const auto& h) {
    return h.resource == was.resource && h.node == was.node && h.now == console::phase::running;
  });
  if (!presumed_healthy) return {};
  const duration elapsed = settle::clock_now() - changed;
  const auto facts =
      settle::query<console::node_facts>(o, console::ask_node{was.node, console::about::outputs, was.resource.text});
  if (facts && elapsed > reporting &&
      std::ranges::any_of(facts->outputs, [&](const auto& call) { return call.age < elapsed && call.exit_code == 0; }))
    return {};
  constexpr duration longest = std::chrono::seconds{10}; // not every call is listed
  if (elapsed > longest) return {};
  return {result_kind::pending, "monitor " + was.resource.text + " on " + was.node.text};
}

talk_options with_time_left(talk_options o, settle::clock_time began) {
  o.settle_timeout -=
      std::min<duration>(o.settle_timeout, std::chrono::floor<std::chrono::seconds>(settle::clock_now() - began));
  return o;
}

verdict wait_after_change(talk_options o, const console::settle_question& wanted,
                          const std::vector<console::holder_line>& earlier_holders) {
  const auto changed = settle::clock_now();
  const bool ends_maintenance = std::ranges::any_of(
      wanted.requests, [](const auto& d) { return d.kind == command::directive_kind::maintenance && d.lifted; });
  if (ends_maintenance) {
    const auto monitored = [&] {
      for (const auto& h : earlier_holders)
        if (auto v = h.now == console::phase::failed ? monitored_since(o, h, changed) : verdict{}; !v.reached())
          return v;
      return verdict{};
    };
    if (auto v = settle::poll_until(o.settle_timeout, monitored, progress_printer(o)); !v.reached()) return v;
    o = with_time_left(o, changed);
  }
  return settle::wait_for_answer(o, wanted, progress_printer(o));
}

// A fence request also ends when it is cancelled, and a test when it has failed. The node is then online with its
// earlier boot.
verdict fenced_as_requested(const talk_options& o, const std::vector<command::directive>& requests,
                            const std::vector<console::member_line>& earlier_members) {
  for (const auto& d : requests) {
    const auto was = std::ranges::find(earlier_members, node_name{d.subject}, &console::member_line::node);
    if (d.kind != command::directive_kind::fence || d.lifted || was == earlier_members.end()) continue;
    const auto s = settle::judged_status(o, settle::question_for({.requests = {d}}));
    if (!s) return s.error();
    const auto is_untouched = [&](const console::member_line& m) {
      return m.node == was->node && m.boot == was->boot && m.here == console::presence::joined && !m.shut_out;
    };
    if (s->cluster && std::ranges::none_of(s->cluster->members, is_untouched)) continue;
    for (const auto& a : s->cluster ? s->cluster->attempts : std::vector<console::attempt_line>{})
      if (a.target == was->node && a.failed && !a.last_error.empty())
        return {result_kind::blocked,
                d.subject + " was not fenced, and the request has ended. Last error: " + a.last_error};
    if (s->settling->verdict.kind == result_kind::blocked) return s->settling->verdict;
    return {result_kind::blocked, d.subject + " was not fenced: the request was cancelled. Check `troupe history`."};
  }
  return {};
}

constexpr unsigned max_quorum_check = 3; // seconds

bool has_quorum(talk_options o) {
  o.wait = std::min(o.wait, max_quorum_check);
  return settle::quorate_status(o).has_value();
}

// Without quorum, the command may be the first of several that restore it. So only --settle waits then.
bool waits_now(const talk_options& o) {
  return waits_for_result(o) && (o.settle || has_quorum(o));
}

int without_wait(const talk_options& o, const work& change) {
  const int status = change();
  if (status == good && o.may_follow && o.wait_is_given && !o.dry_run)
    fail("note: --wait only limits the wait for the daemon's response. To wait for the result, add --settle, and "
         "limit that with --timeout.");
  return status;
}

// Either step may be unset.
struct wait_steps {
  std::function<verdict()> until_ended{};
  settle_wait until_settled{};                // for --settle and for a terminal
  std::vector<command::directive> requests{}; // the fencing of a node that they name is no incident
  bool may_restore_quorum = false;            // the change is a fencing without quorum
  const log_index* first_entry = nullptr;     // of the change, if its answers name it
};

struct wait_outcome {
  verdict result{};
  bool sets_status = false; // the exit status must not depend on the terminal
  std::chrono::milliseconds waited{};
  std::vector<incident> incidents{};
};

int report_result(const talk_options& o, nlohmann::ordered_json out, const wait_outcome& outcome) {
  const auto& v = outcome.result;
  if (o.settle || !v.reached()) {
    out["settled"] = v.reached();
    out["result"] = settle::result_name(v.kind);
    out["waited_ms"] = outcome.waited.count();
    out["incidents"] = incidents_json(outcome.incidents);
  }
  if (!v.reached())
    out = error_json(
        v.reason, because(v.kind == result_kind::unreachable ? refusal_kind::unreachable : refusal_kind::not_settled),
        std::move(out));
  for (const auto& each : outcome.incidents) fail("warning: " + printable(each.text));
  if (o.json)
    print(out);
  else if (v.reached())
    std::printf("%s after %.1f s%s.\n", waits_for_result(o) ? "Settled" : "Done",
                static_cast<double>(outcome.waited.count()) / 1000,
                outcome.incidents.empty() ? "" : ", but with the warnings above. Run `troupe status`");
  if (v.reached()) return good;
  fail("not settled: " + v.reason);
  if (!outcome.sets_status) return good;
  return v.kind == result_kind::unreachable ? unreachable : bad;
}

wait_outcome wait_in_steps(const talk_options& o, const wait_steps& steps) {
  const auto began = settle::clock_now();
  wait_outcome out{steps.until_ended ? steps.until_ended() : verdict{}};
  out.sets_status = o.settle || (!out.result.reached() && waits_until_ended(o));
  if (out.result.reached() && steps.until_settled)
    out.result = steps.until_settled(o.timeout_is_given ? with_time_left(o, began) : o);
  out.waited = std::chrono::duration_cast<std::chrono::milliseconds>(settle::clock_now() - began);
  return out;
}

int change_and_wait(const talk_options& o, const work& change, const wait_steps& steps) {
  if (o.timeout_is_given && !o.settle && !steps.until_ended && !o.dry_run)
    return fail(o, "--timeout requires --settle", usage);
  if (!steps.until_ended && !steps.until_settled) return without_wait(o, change);
  auto earlier_entry = steps.first_entry != nullptr ? std::nullopt : end_of_history(o);
  nlohmann::ordered_json out;
  const int status = with_json_held(out, change);
  if (status != good || out.is_array() || (steps.may_restore_quorum && !has_quorum(o))) { // a list: nothing was changed
    if (!out.is_null()) print(out);
    return status;
  }
  std::fflush(stdout);
  if (!o.settle && waits_for_result(o)) std::fputs("Waiting for the result. Ctrl-C ends only the wait.\n", stderr);
  auto outcome = wait_in_steps(o, steps);
  if (steps.first_entry != nullptr) earlier_entry = *steps.first_entry;
  if (earlier_entry) outcome.incidents = incidents_after(o, *earlier_entry);
  for (const auto& d : steps.requests)
    if (d.kind == command::directive_kind::fence && !d.lifted)
      std::erase_if(outcome.incidents,
                    [&](const incident& each) { return each.resource.empty() && each.node.text == d.subject; });
  return report_result(o, std::move(out), outcome);
}

void add_wait_until_ended(const talk_options& o, const settle::goal& wanted, wait_steps& steps) {
  auto ends = wanted.stops;
  std::ranges::copy_if(wanted.requests, std::back_inserter(ends), settle::ends_something);
  if (ends.empty() || wanted.confirms_off) return;
  std::vector<console::member_line> members;
  if (std::ranges::count(ends, command::directive_kind::fence, &command::directive::kind) > 0) {
    steps.may_restore_quorum = !o.settle && !o.timeout_is_given && !has_quorum(o);
    const console::ask_status nodes{.scope = console::status_scope::nodes};
    if (auto s = settle::query<console::node_status>(o, nodes); s && s->cluster)
      members = std::move(s->cluster->members);
  }
  steps.until_ended = [&o, ends, members] {
    const auto v = settle::wait_for_ending(o, ends, progress_printer(o));
    return v.reached() ? fenced_as_requested(o, ends, members) : v;
  };
}

} // namespace settling_detail

settle_wait wait_from_now(const talk_options& o, const settle::goal& wanted) {
  auto question = settle::question_for(wanted);
  question.with_baseline = true;
  std::vector<console::holder_line> holders;
  if (auto s = settle::judged_status(o, question); s && s->cluster) {
    question.after_change = true;
    question.before = std::move(s->settling->baseline.resources);
    holders = std::move(s->cluster->holders);
  }
  return [question, holders](const talk_options& rest) {
    return settling_detail::wait_after_change(rest, question, holders);
  };
}

void add_settle_options(CLI::App& sub, talk_options& o) {
  auto* flag = sub.add_flag("--settle", o.settle, "Return only when the whole result is reached");
  auto* timeout = add_duration_option(sub, "--timeout", o.settle_timeout, "Limit for the wait (default: 10m)");
  timeout->each([&o](const std::string&) { o.timeout_is_given = true; });
  o.may_follow = true;
  sub.add_flag_callback(
         "--no-settle", [&o] { o.may_follow = false; }, "Return when the request is accepted")
      ->excludes(flag, timeout);
}

CLI::Option* add_default_settle_flag(CLI::App& sub) {
  return sub.add_flag("--settle")->description("Return only when the result is reached (default)");
}

bool waits_for_result(const talk_options& o) {
  return !o.dry_run && (o.settle || (o.may_follow && !o.json && on_terminal() && lines_of_output() > 0));
}

bool waits_until_ended(const talk_options& o) {
  if (o.dry_run) return false;
  if (o.settle || o.timeout_is_given) return true;
  return o.may_follow && std::getenv(screens::errand_variable) == nullptr && !is_managed_caller();
}

// A script that waits by default gets no progress, because cron would mail it.
settle::progress_callback progress_printer(const talk_options& o) {
  if (o.json || (o.may_follow && !o.settle && !on_terminal())) return {};
  return [](const std::string& reason) { std::fprintf(stderr, "  waiting: %s\n", reason.c_str()); };
}

int with_wait(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait) {
  using namespace settling_detail;
  wait_steps steps;
  if (waits_now(o)) steps.until_settled = [&](const talk_options&) { return wait(); };
  return change_and_wait(o, change, steps);
}

int with_wait_until_ended(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait) {
  using namespace settling_detail;
  return waits_until_ended(o) ? change_and_wait(o, change, {.until_ended = wait}) : with_wait(o, change, wait);
}

int with_settle(const talk_options& o, const settle::goal& wanted, const work& change) {
  using namespace settling_detail;
  wait_steps steps{.requests = wanted.requests};
  const bool settles = waits_now(o);
  if (settles || waits_until_ended(o)) add_wait_until_ended(o, wanted, steps);
  if (settles) steps.until_settled = wait_from_now(o, wanted);
  return change_and_wait(o, change, steps);
}

// Only the first baseline is from before the command. Each later one adds the resources on its own nodes.
void accepted_requests::add(const command::directive& request, const console::ordered& answer) {
  const auto& baseline = answer.awaited ? answer.awaited->before : decltype(before){};
  if (requests.empty()) std::tie(first_entry, before) = std::pair{answer.what.index, baseline};
  requests.push_back(request);
  for (auto&& [first, later] : std::views::zip(before, baseline))
    if (first.resource == later.resource && later.on_named_node) first.on_named_node = true;
}

int with_wait_for(const talk_options& o, const accepted_requests& made, bool ends_something, const work& change) {
  using namespace settling_detail;
  wait_steps steps{.first_entry = &made.first_entry};
  if (ends_something && (waits_for_result(o) || waits_until_ended(o)))
    steps.until_ended = [&] { return settle::wait_for_ending(o, made.requests, progress_printer(o), true); };
  if (waits_for_result(o))
    steps.until_settled = [&](const talk_options& rest) {
      auto question = settle::question_for({.requests = made.requests});
      question.after_change = true;
      question.before = made.before;
      return settle::wait_for_answer(rest, std::move(question), progress_printer(rest), true);
    };
  return change_and_wait(o, change, steps);
}

std::function<bool()> while_ending(const talk_options& o, const command::directive& request) {
  if (o.timeout_is_given) return {};
  return [o, request] {
    const auto s = settle::query<console::node_status>(o, console::ask_status{});
    return s && s->cluster && settle::is_ending(*s->cluster, {request});
  };
}

settle::verdict wait_for_daemon_exit(const talk_options& o, const command::directive& request,
                                     const console::cluster_status& before) {
  using namespace settling_detail;
  auto at_exit = settle::assess_leftovers(before, request);
  const auto check = [&]() -> verdict {
    const auto s = settle::query<console::node_status>(o, console::ask_status{});
    if (!s) return s.error().kind == result_kind::unreachable ? verdict{at_exit.kind, at_exit.reason} : s.error();
    if (!s->cluster) return {result_kind::pending, "trouped is still running on " + s->node.text};
    at_exit = settle::assess_leftovers(*s->cluster, request);
    const auto active = settle::assess_ending(*s->cluster, {request}, {result_kind::pending});
    return {result_kind::pending,
            active.reason.empty() ? "trouped is still running on " + s->node.text : active.reason};
  };
  return settle::poll_until(o.settle_timeout, check, progress_printer(o), while_ending(o, request));
}

settle::verdict confirm_graceful_exit(const talk_options& o) {
  if (settle::holds_within(settle::usual_patience, [&] { return ::access(o.socket.c_str(), F_OK) != 0; })) return {};
  return {settle::result_kind::blocked,
          "trouped ended unexpectedly, and resources may still run here. Run `troupe status` on another node."};
}

settle::goal goal_of_configuration(const talk_options& o, const config::cluster& next) {
  settle::goal wanted;
  if (!waits_for_result(o)) return wanted;
  const auto now = settle::query<console::config_answer>(o, console::ask_config{});
  wanted.repairs_all = !now || now->configuration == next; // a repeated command must not succeed where the first failed
  if (wanted.repairs_all) return wanted;
  const auto add_missing = [&](const config::cluster& from, const config::cluster& in) {
    for (const auto& r : from.resources)
      if (std::ranges::find(in.resources, r) == in.resources.end()) wanted.names.push_back(r.name.text);
    for (const auto& l : from.locations)
      if (std::ranges::find(in.locations, l) == in.locations.end()) wanted.names.push_back(l.what);
  };
  add_missing(next, now->configuration);
  add_missing(now->configuration, next);
  return wanted;
}

} // namespace troupe::cli
