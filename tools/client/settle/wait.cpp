#include "tools/client/settle/wait.hpp"

#include <algorithm>

namespace troupe::cli::settle {

constexpr duration detection_margin = std::chrono::seconds{10};

tl::expected<console::node_status, verdict> quorate_status(const talk_options& o, bool up_to_date) {
  if (up_to_date) // without quorum, that request would expire and leave an entry in the history
    if (auto first = quorate_status(o); !first) return first;
  auto s = query<console::node_status>(o, console::ask_status{.up_to_date = up_to_date});
  if (auto v = s ? assess_quorum(*s) : verdict{}; !v.reached()) return tl::unexpected(v);
  return s;
}

std::vector<node_name> silent_nodes(const talk_options& o) {
  auto facts = query<console::node_facts>(o, console::ask_node{.what = console::about::links});
  return facts ? std::move(facts->silent) : std::vector<node_name>{};
}

console::settle_question question_for(const goal& wanted) {
  console::settle_question out{.scope = wanted.repairs_all ? console::settle_scope::all : console::settle_scope::named,
                               .names = wanted.names,
                               .may_stop = wanted.may_stop,
                               .after_change = wanted.before.has_value()};
  for (const auto& d : wanted.requests) out.requests.push_back({d.kind, d.subject, d.lifted, d.role, d.to, d.node});
  if (wanted.before) out.before = console::baseline_of(out, *wanted.before).resources;
  return out;
}

tl::expected<console::node_status, verdict> judged_status(const talk_options& o,
                                                          const console::settle_question& question,
                                                          const std::optional<console::failure_tally>& tally) {
  std::optional<verdict> error;
  const auto or_empty = [&]<class Answer>(tl::expected<Answer, verdict> heard) {
    if (!heard && !error) error = heard.error();
    return heard ? std::move(*heard) : Answer{};
  };
  auto status = judged_status(
      question,
      [&](const auto& asked) {
        return error ? console::node_status{} : or_empty(query<console::node_status>(o, asked));
      },
      [&] { return or_empty(query<console::plan_answer>(o, console::ask_plan{})); }, tally);
  if (error) return tl::unexpected(*error);
  return status;
}

verdict wait_for_answer(const talk_options& o, console::settle_question question, const progress_callback& progress) {
  const auto deadline = clock_now() + o.settle_timeout;
  bool current = false; // this node has what was committed through other nodes
  std::optional<clock_time> first_silence;
  question.with_baseline = true;
  console::failure_tally tally;
  const auto check = [&]() -> verdict {
    auto link = o;
    const auto left = std::chrono::ceil<std::chrono::seconds>(deadline - clock_now()).count();
    link.wait = static_cast<unsigned>(std::min<std::int64_t>(std::max<std::int64_t>(left, 2), o.wait));
    if (!std::exchange(current, false))
      if (auto s = quorate_status(link, true); !s) return s.error();
    auto s = judged_status(link, question, tally);
    if (!s) return s.error();
    if (auto v = assess_quorum(*s); !v.reached()) return v;
    current = true;
    if (s->tally) tally = std::move(*s->tally);
    if (std::exchange(question.with_baseline, false)) question.known_failures = s->settling->baseline.failures;
    if (!s->settling->verdict.reached()) return s->settling->verdict;
    // By now the cluster would have noticed a failure. A daemon of the first release never answers.
    if (first_silence && clock_now() - *first_silence > 2 * s->cluster->limits.tolerate + detection_margin) return {};
    auto doubting = question;
    doubting.silent = silent_nodes(o);
    if (!first_silence) first_silence = clock_now();
    if (!doubting.silent.empty()) s = judged_status(link, doubting);
    return s ? s->settling->verdict : s.error();
  };
  return poll_until(o.settle_timeout, check, progress);
}

verdict wait_for(const talk_options& o, const goal& wanted, const progress_callback& progress) {
  return wait_for_answer(o, question_for(wanted), progress);
}

} // namespace troupe::cli::settle
