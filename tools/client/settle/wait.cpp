#include "tools/client/settle/wait.hpp"

#include "tools/client/settle/ending.hpp"

#include <algorithm>

namespace troupe::cli::settle {

constexpr duration detection_margin = std::chrono::seconds{10};

std::expected<console::node_status, verdict> quorate_status(const talk_options& o, bool up_to_date) {
  if (up_to_date) // without quorum, that request would expire and leave an entry in the history
    if (auto first = quorate_status(o); !first) return first;
  auto s = query<console::node_status>(o, console::ask_status{.up_to_date = up_to_date});
  if (auto v = s ? assess_quorum(*s) : verdict{}; !v.reached()) return std::unexpected(v);
  return s;
}

// The nodes that do not answer a query now. The status shows a crashed node as online until `tolerate` has passed.
static std::vector<node_name> silent_nodes(const talk_options& o) {
  auto facts = query<console::node_facts>(o, console::ask_node{.what = console::about::links});
  return facts ? std::move(facts->silent) : std::vector<node_name>{};
}

console::settle_question question_for(const goal& wanted) {
  console::settle_question out{.scope = wanted.repairs_all ? console::settle_scope::all : console::settle_scope::named,
                               .names = wanted.names,
                               .may_stop = wanted.may_stop};
  for (const auto& d : wanted.requests) out.requests.push_back({d.kind, d.subject, d.lifted, d.role, d.to, d.node});
  return out;
}

std::expected<console::node_status, verdict> judged_status(const talk_options& o,
                                                           const console::settle_question& question,
                                                           const std::optional<console::failure_tally>& tally) {
  auto status = query<console::node_status>(o, console::ask_status{.settling = question, .tally = tally});
  if (status && !status->settling)
    return std::unexpected(verdict{result_kind::blocked, outdated_daemon().why, usual_patience});
  return status;
}

// Asks one question again and again, and passes on what the daemon has returned for that.
class repeated_question {
public:
  repeated_question(console::settle_question question, bool is_current)
    : question_(std::move(question))
    , current_(is_current) {
    question_.with_baseline = true;
  }

  // The status of a node with quorum.
  std::expected<console::node_status, verdict> ask(const talk_options& link) {
    if (!std::exchange(current_, false))
      if (auto s = quorate_status(link, true); !s) return s;
    auto s = judged_status(link, question_, tally_);
    if (!s) return s;
    if (auto v = assess_quorum(*s); !v.reached()) return std::unexpected(v);
    current_ = true;
    if (s->tally) tally_ = std::move(*s->tally);
    if (std::exchange(question_.with_baseline, false)) question_.known_failures = s->settling->baseline.failures;
    return s;
  }

  [[nodiscard]] const console::settle_question& question() const { return question_; }

private:
  console::settle_question question_;
  console::failure_tally tally_;
  bool current_; // this node has what was committed through other nodes
};

static talk_options answering_by(talk_options o, clock_time deadline) {
  const auto left = std::chrono::ceil<std::chrono::seconds>(deadline - clock_now()).count();
  o.wait = static_cast<unsigned>(std::min<std::int64_t>(std::max<std::int64_t>(left, 2), o.wait));
  return o;
}

verdict wait_for_ending(const talk_options& o, const std::vector<command::directive>& requests,
                        const progress_callback& progress, bool is_current) {
  const auto deadline = clock_now() + o.settle_timeout;
  auto question = question_for({.requests = requests});
  question.requests.resize(std::min(requests.size(), console::max_rows));
  repeated_question repeated(std::move(question), is_current);
  bool has_time = false;
  const auto check = [&]() -> verdict {
    const auto s = repeated.ask(o.timeout_is_given ? answering_by(o, deadline) : o);
    has_time = s && !o.timeout_is_given && is_ending(*s->cluster, requests);
    return s ? assess_ending(*s->cluster, requests, s->settling->verdict) : s.error();
  };
  return poll_until(o.settle_timeout, check, progress, [&] { return has_time; });
}

verdict wait_for_answer(const talk_options& o, console::settle_question question, const progress_callback& progress,
                        bool is_current) {
  const auto deadline = clock_now() + o.settle_timeout;
  std::optional<clock_time> first_silence;
  repeated_question repeated(std::move(question), is_current);
  const auto check = [&]() -> verdict {
    const auto link = answering_by(o, deadline);
    auto s = repeated.ask(link);
    if (!s) return s.error();
    if (!s->settling->verdict.reached()) return s->settling->verdict;
    // By now the cluster would have noticed a failure.
    if (first_silence && clock_now() - *first_silence > 2 * s->cluster->limits.tolerate + detection_margin) return {};
    auto doubting = repeated.question();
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
