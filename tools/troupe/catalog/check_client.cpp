#include "tools/troupe/catalog/check_client.hpp"

#include "actors/env/posix_basics.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/trust.hpp"
#include "messages/types/backoff.hpp"
#include "tools/troupe/change.hpp"

#include <deque>
#include <poll.h>

namespace troupe::cli::catalog {

namespace {

using console::check_kind;
using console::check_result;
using console::check_task;

constexpr unsigned max_silences = 4;                   // in a row; the daemon waits 1.5 s for each answer
constexpr std::size_t max_overlapping = 16;            // jobs of one node
constexpr int shortest_pause = 1, longest_pause = 200; // milliseconds between rounds of questions

class check_run {
public:
  check_run(const talk_options& o, const cluster_view& view, const std::vector<check_job>& jobs)
    : options_(o)
    , entry_(view.entry) {
    for (const auto& job : jobs) nodes_[job.node].jobs.push_back({job});
    for (const auto& m : view.status.members)
      if (m.here != console::presence::joined && nodes_.contains(m.node))
        give_up(m.node, "the node is offline");
      else if (m.node != view.self && nodes_.contains(m.node) && config::is_restricted(view.configuration, view.self))
        give_up(m.node, view.self.text + " is restricted. Run the command on another node");
  }

  // Returns the exit status. On an error, the reason has been printed.
  int run() {
    auto has_jobs = [](const auto& each) { return !each.second.jobs.empty(); };
    while (std::ranges::any_of(nodes_, has_jobs)) {
      for (auto& [name, queue] : nodes_)
        if (auto status = may_ask(queue) ? ask_node(queue) : good; status != good) return status;
      ::poll(nullptr, 0, std::exchange(pause_, next_backoff(pause_, longest_pause)));
    }
    return good;
  }

  std::vector<check_report> reports;

private:
  struct queued_job {
    check_job job;
    std::optional<instant> deadline{}; // unset: not yet begun
  };
  struct node_queue {
    std::deque<queued_job> jobs;
    unsigned silences = 0;
  };

  [[nodiscard]] bool may_ask(const node_queue& queue) const {
    if (queue.jobs.empty()) return false;
    const auto& [job, deadline] = queue.jobs.front();
    if (deadline || job.task != check_task::device) return true;
    return std::ranges::none_of(nodes_, [&](const auto& each) {
      const auto& others = each.second.jobs;
      return !others.empty() && others.front().deadline && others.front().job.task == check_task::device &&
             others.front().job.subject == job.subject;
    });
  }

  // A finished job leaves the queue, so its successor begins in the same round.
  int ask_node(node_queue& queue) {
    for (std::size_t at = 0, asked = 0; at < queue.jobs.size() && asked < max_overlapping; ++asked) {
      if (at > 0 ? !queue.jobs[at].job.mostly_waits : !may_ask(queue)) break;
      const auto left = queue.jobs.size();
      if (const auto status = ask_once(queue, at); status != good) return status;
      if (queue.silences > 0) break;
      if (queue.jobs.size() == left) ++at;
    }
    return good;
  }

  int ask_once(node_queue& queue, std::size_t at) {
    const auto job = queue.jobs[at].job;
    const auto deadline = queue.jobs[at].deadline.value_or(env::posix_now() + job.time_limit);
    queue.jobs[at].deadline = deadline;
    console::ask_node question{.node = job.node,
                               .what = console::about::check,
                               .subject = job.subject,
                               .check = {job.task, run_, entry_, job.interface}};
    const auto finish = [&](const std::vector<console::check_line>& lines) {
      for (const auto& line : lines) reports.push_back({job.node, job.task, job.subject, line});
      queue.jobs.erase(queue.jobs.begin() + static_cast<std::ptrdiff_t>(at));
      pause_ = shortest_pause;
    };
    return ask_for<console::node_facts>(options_, question, [&](const console::node_facts& facts) {
      queue.silences = facts.silent.empty() ? 0 : queue.silences + 1;
      auto kind = job.task == check_task::device ? check_kind::device : check_kind::agent;
      if (queue.silences == max_silences)
        give_up(job.node, "the node does not answer. Check its network");
      else if (!facts.checks.empty() && facts.checks.front().kind == check_kind::node)
        give_up(job.node, facts.checks.front().detail);
      else if (facts.left_out > 0)
        finish({{kind, check_result::unchecked, {}, "the result is too large"}});
      else if (facts.silent.empty() && !facts.check_pending)
        finish(facts.checks);
      else if (env::posix_now() > deadline)
        finish({{kind, check_result::unchecked, {}, "no result within " + conf::text_of(job.time_limit)}});
      return good;
    });
  }

  void give_up(const node_name& node, const std::string& why) {
    reports.push_back({node, {}, {}, {check_kind::node, check_result::unchecked, {}, why}});
    nodes_.at(node) = {};
  }

  const talk_options& options_;
  log_index entry_;
  std::uint64_t run_ = env::posix_entropy{}.number();
  std::map<node_name, node_queue> nodes_;
  int pause_ = shortest_pause;
};

} // namespace

int with_cluster_view(const talk_options& o, const std::function<int(const cluster_view&)>& use) {
  return with_configuration(o, {}, [&](const console::config_answer& now) {
    return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
      if (!s.cluster) return fail(o, "the daemon is too busy to report the cluster's state. Try again.");
      return use({s.node, *s.cluster, now.configuration, s.cluster->index, !s.unled});
    });
  });
}

int run_checks(const talk_options& o, const cluster_view& view, const std::vector<check_job>& jobs,
               const std::function<int(std::vector<check_report>)>& use) {
  check_run all(o, view, jobs);
  auto status = all.run();
  return status == good ? use(std::move(all.reports)) : status;
}

} // namespace troupe::cli::catalog
