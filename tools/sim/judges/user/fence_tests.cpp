// I17: a healthy node keeps its resources until its requested fencing succeeds, because the attempt may fail or be
// cancelled. A case needs a cluster in which nothing else could have stopped them.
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
    const auto* request = fence_request_in(what);
    auto inputs = placement_inputs(after);
    const bool is_other_request = what.from.by.user && request == nullptr && !is_harmless_request(what.what);
    if (std::exchange(inputs_, inputs) != inputs || is_other_request) return disturbed(at);
    if (request == nullptr || request->lifted || !after.has(feature::fence_tests)) return;
    const node_name node{request->subject};
    if (tested_ || at < disturbed_at_ + node_reports_within || !world_.quorum().contains(node)) return disturbed(at);
    count_case();
    tested_ = node;
  }

  void disturbed(instant at) {
    disturbed_at_ = at;
    tested_.reset();
  }

  instant disturbed_at_{};
  std::optional<node_name> tested_;
  std::vector<log_index> inputs_;
};

} // namespace fence_test_judge

std::unique_ptr<observer> fence_tests_stop_nothing(const situation& w) {
  return std::make_unique<fence_test_judge::test_observer>(w);
}

} // namespace troupe::sim
