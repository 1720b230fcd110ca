#include "tools/troupe/settling.hpp"

#include "messages/types/printable.hpp"
#include "tools/troupe/incidents.hpp"
#include "tools/troupe/terminal.hpp"

#include <algorithm>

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
    o.settle_timeout -=
        std::min<duration>(o.settle_timeout, std::chrono::floor<std::chrono::seconds>(settle::clock_now() - changed));
  }
  return settle::wait_for_answer(o, wanted, progress_printer(o));
}

// A fence request also ends when it is cancelled. The node is then online with its earlier boot.
verdict fenced_as_requested(const talk_options& o, const std::vector<command::directive>& requests,
                            const std::vector<console::member_line>& earlier_members) {
  for (const auto& d : requests) {
    const auto was = std::ranges::find(earlier_members, node_name{d.subject}, &console::member_line::node);
    if (d.kind != command::directive_kind::fence || d.lifted || was == earlier_members.end()) continue;
    const auto s = settle::quorate_status(o);
    if (!s) return s.error();
    const auto is_untouched = [&](const console::member_line& m) {
      return m.node == was->node && m.boot == was->boot && m.here == console::presence::joined && !m.shut_out;
    };
    if (std::ranges::any_of(s->cluster->members, is_untouched))
      return {result_kind::blocked, d.subject + " was not fenced: the request was cancelled. Check `troupe history`."};
  }
  return {};
}

constexpr unsigned max_quorum_check = 3; // seconds

// Without quorum, the command may be the first of several that restore it. So only --settle waits then.
bool waits_now(const talk_options& o) {
  if (!waits_for_result(o)) return false;
  if (o.settle) return true;
  auto link = o;
  link.wait = std::min(o.wait, max_quorum_check);
  return settle::quorate_status(link).has_value();
}

int without_wait(const talk_options& o, const work& change) {
  const int status = change();
  if (status == good && o.may_follow && o.wait_is_given && !o.dry_run)
    fail("note: --wait only limits the wait for the daemon's response. To wait for the result, add --settle, and "
         "limit that with --timeout.");
  return status;
}

int report_result(const talk_options& o, nlohmann::ordered_json out, const verdict& v, std::chrono::milliseconds waited,
                  const std::vector<incident>& incidents) {
  out["settled"] = v.reached();
  out["result"] = settle::result_name(v.kind);
  out["waited_ms"] = waited.count();
  out["incidents"] = incidents_json(incidents);
  if (!v.reached())
    out = error_json(
        v.reason, because(v.kind == result_kind::unreachable ? refusal_kind::unreachable : refusal_kind::not_settled),
        std::move(out));
  for (const auto& each : incidents) fail("warning: " + printable(each.text));
  if (o.json)
    print(out);
  else if (v.reached())
    std::printf("Settled after %.1f s%s.\n", static_cast<double>(waited.count()) / 1000,
                incidents.empty() ? "" : ", but with the warnings above. Run `troupe status`");
  if (v.reached()) return good;
  fail("not settled: " + v.reason);
  if (!o.settle) return good; // the exit status must not depend on the terminal
  return v.kind == result_kind::unreachable ? unreachable : bad;
}

// The fencing of a node that `requests` name is no incident.
int change_and_wait(const talk_options& o, const work& change, const std::function<verdict()>& wait,
                    const std::vector<command::directive>& requests) {
  const auto earlier_entry = end_of_history(o);
  nlohmann::ordered_json out;
  const int status = with_json_held(out, change);
  if (status != good || out.is_array()) { // a list: nothing was changed
    if (!out.is_null()) print(out);
    return status;
  }
  std::fflush(stdout);
  if (!o.settle) std::fputs("Waiting for the result. Ctrl-C ends only the wait.\n", stderr);
  const auto began = settle::clock_now();
  const auto v = wait();
  const auto waited = std::chrono::duration_cast<std::chrono::milliseconds>(settle::clock_now() - began);
  auto incidents = earlier_entry ? incidents_after(o, *earlier_entry) : std::vector<incident>{};
  for (const auto& d : requests)
    if (d.kind == command::directive_kind::fence && !d.lifted)
      std::erase_if(incidents,
                    [&](const incident& each) { return each.resource.empty() && each.node.text == d.subject; });
  return report_result(o, std::move(out), v, waited, incidents);
}

} // namespace settling_detail

void add_settle_options(CLI::App& sub, talk_options& o) {
  auto* flag = sub.add_flag("--settle", o.settle, "Return only when the result is reached");
  add_duration_option(sub, "--timeout", o.settle_timeout, "Limit for --settle (default: 10m)")->needs(flag);
  o.may_follow = true;
  sub.add_flag_callback(
         "--no-settle", [&o] { o.may_follow = false; }, "Do not wait for the result on a terminal")
      ->excludes(flag);
}

CLI::Option* add_default_settle_flag(CLI::App& sub) {
  return sub.add_flag("--settle")->description("Return only when the result is reached (default)");
}

bool waits_for_result(const talk_options& o) {
  return !o.dry_run && (o.settle || (o.may_follow && !o.json && on_terminal() && lines_of_output() > 0));
}

settle::progress_callback progress_printer(const talk_options& o) {
  if (o.json) return {};
  return [](const std::string& reason) { std::fprintf(stderr, "  waiting: %s\n", reason.c_str()); };
}

int with_wait(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait) {
  using namespace settling_detail;
  return waits_now(o) ? change_and_wait(o, change, wait, {}) : without_wait(o, change);
}

int with_settle(const talk_options& o, settle::goal wanted, const work& change) {
  using namespace settling_detail;
  if (!waits_now(o)) return without_wait(o, change);
  wanted.before.reset();
  auto question = settle::question_for(wanted);
  question.with_baseline = true;
  std::vector<console::holder_line> holders;
  std::vector<console::member_line> members;
  if (auto s = settle::judged_status(o, question); s && s->cluster) {
    question.after_change = true;
    question.before = std::move(s->settling->baseline.resources);
    holders = std::move(s->cluster->holders);
    members = std::move(s->cluster->members);
  }
  const auto wait = [&] {
    const auto v = wait_after_change(o, question, holders);
    return v.reached() && !wanted.confirms_off ? fenced_as_requested(o, wanted.requests, members) : v;
  };
  return change_and_wait(o, change, wait, wanted.requests);
}

settle::verdict wait_for_daemon_exit(const talk_options& o) {
  using namespace settling_detail;
  verdict at_exit;
  const auto check = [&]() -> verdict {
    const auto s = settle::query<console::node_status>(o, console::ask_status{});
    if (!s) return s.error().kind == result_kind::unreachable ? at_exit : s.error();
    std::string reason = "trouped is still running on " + s->node.text;
    if (!s->cluster) return {result_kind::pending, reason};
    at_exit = {};
    for (const auto& h : s->cluster->holders) {
      if (h.node != s->node) continue;
      reason = h.resource.text + " is still active on " + h.node.text;
      if (h.now == console::phase::stop_failed)
        at_exit = {result_kind::blocked,
                   h.resource.text + " failed to stop on " + h.node.text + ". Run `troupe status` on another node."};
    }
    return {result_kind::pending, reason};
  };
  return settle::poll_until(o.settle_timeout, check, progress_printer(o));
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
