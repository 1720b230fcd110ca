// I17: a healthy node keeps its resources until its requested fencing succeeds, because the attempt may fail or be
// cancelled. A case needs a cluster in which nothing else could have stopped them.
//
// A test that is not forced does the opposite: no `off` is sent while the node is stopping resources. No test uses a
// route twice under one leader.
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/user/assurance_judge.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace fence_test_judge {

const command::directive* fence_request_in(const command::command& what) {
  const auto* d = std::get_if<command::directive>(&what.what);
  return d != nullptr && d->kind == command::directive_kind::fence ? d : nullptr;
}

// The records that can move a resource without a request or a fault, such as a directive that expires.
std::vector<log_index> placement_inputs(const cluster::state& s) {
  std::vector<log_index> versions;
  for (const auto& [key, found] : s.all<cluster::directive_key>())
    if (key.kind != command::directive_kind::fence) versions.push_back(found.version);
  for (const auto& [key, found] : s.all<cluster::attribute_key>()) versions.push_back(found.version);
  for (const auto& [key, found] : s.all<cluster::failure_key>()) versions.push_back(found.version);
  return versions;
}

class test_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void struck(instant at, const fault& f) override {
    if (!std::holds_alternative<faults::fence_fails>(f.what)) disturbed(at);
  }

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::quorum_lost) disturbed(line.at);
  }

  void operation(const operation_event& op) override {
    if (op.began() && op.action == "off" && drained_ && drained_->text == op.target) judge_off(op.at);
    if (!op.began() || (op.action != "stop" && op.action != "demote" && op.action != "migrate_to")) return;
    if (tested_ && *tested_ == name_of(op.machine))
      report(op.at, "I17",
             fmt::format("{} is healthy and not yet fenced, but its fence request causes the {} of {}", tested_->text,
                         op.action, op.slice));
    disturbed(op.at);
  }

  void see(const truth_event& event) override {
    if (event.kind <= truth_kind::demoted) disturbed(event.at); // of a machine or a service
  }

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    follow_tests(at, what, after);
    const auto* request = fence_request_in(what);
    auto inputs = placement_inputs(after);
    const bool is_other_request = what.from.by.user && request == nullptr && !is_harmless_request(what.what);
    if (std::exchange(inputs_, inputs) != inputs || is_other_request) return disturbed(at);
    if (request == nullptr || request->lifted) return;
    const node_name node{request->subject};
    if (tested_ || at < disturbed_at_ + node_reports_within || !world_.quorum().contains(node)) return disturbed(at);
    count_case();
    if (request->mode != command::fence_mode::test) tested_ = node;
  }

  void follow_tests(instant at, const command::command& what, const cluster::state& after) {
    const auto test_of = [&](const node_name& node) {
      const auto* found = after.find(cluster::directive_key{command::directive_kind::fence, node.text});
      return found != nullptr && found->value.test_from && found->value.other_claims.empty() ? found : nullptr;
    };
    if (const auto* request = fence_request_in(what); request != nullptr && !request->lifted)
      drained_ = request->mode == command::fence_mode::test ? std::optional(node_name{request->subject}) : std::nullopt;
    if (drained_ && (test_of(*drained_) == nullptr || !world_.quorum().contains(*drained_))) drained_.reset();
    if (std::holds_alternative<command::config_set>(what.what) ||
        std::holds_alternative<command::node_joined>(what.what) ||
        std::holds_alternative<command::node_lost>(what.what))
      routes_.clear();
    const auto* attempt = std::get_if<command::fence_attempt>(&what.what);
    const auto* test = attempt != nullptr ? test_of(attempt->target) : nullptr;
    if (test == nullptr) return;
    if (!routes_.insert({test->version, what.from.by.node, attempt->executor, attempt->level}).second)
      report(at, "I17", fmt::format("the fence test of {} begins a second round", attempt->target.text));
    const bool is_first = std::exchange(attempted_, test->version) != test->version;
    const auto boot = after.find(cluster::member_key{attempt->target})->value.boot;
    left_running_.clear();
    for (const auto& [key, found] : after.all<cluster::holder_key>()) {
      if (key.node != attempt->target || key.boot != boot) continue;
      if (std::holds_alternative<cluster::stop_failed>(found.value.now)) return left_running_.clear();
      if (is_first && after.now() < test->value.test_from && !is_hands_off(after, key.resource.text, key.node))
        left_running_ = key.resource.text;
    }
  }

  void judge_off(instant at) {
    if (left_running_.empty()) return;
    report(at, "I17", fmt::format("the fence test powers {} off under {}", drained_->text, left_running_));
  }

  void disturbed(instant at) {
    disturbed_at_ = at;
    tested_.reset();
  }

  instant disturbed_at_{};
  std::optional<node_name> tested_;
  std::vector<log_index> inputs_;
  std::optional<node_name> drained_;                                            // by the latest request
  log_index attempted_{};                                                       // the test of the latest attempt
  std::string left_running_;                                                    // when that attempt began
  std::set<std::tuple<log_index, node_name, node_name, std::uint32_t>> routes_; // test, leader, executor, level
};

} // namespace fence_test_judge

std::unique_ptr<observer> fence_tests_stop_nothing(const situation& w) {
  return std::make_unique<fence_test_judge::test_observer>(w);
}

} // namespace troupe::sim
