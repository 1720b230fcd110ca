// Every changing request, in every state of every cluster (docs/internals/simulator.md#every-request-in-every-state).
#include "tests/simulated/requests/advice.hpp"
#include "tests/simulated/requests/judges.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <cstdlib>
#include <fnmatch.h>
#include <sstream>

namespace troupe::sim::request_matrix {

// A service counts as stopped permanently if it is still down after this further time.
constexpr duration recovery_limit = 1min;

constexpr duration control_margin = 15s; // the control is shared, so it can afford to wait for late recoveries

// By their positions in the lists. The request is unset for the question whether a state is needed at all.
using selection = std::function<bool(std::size_t shape, std::size_t state, std::optional<std::size_t> request)>;

// TROUPE_MATRIX has up to three patterns: CLUSTER/STATE/REQUEST.
bool is_chosen(std::size_t part, const std::string& name) {
  const auto* chosen = std::getenv("TROUPE_MATRIX");
  std::istringstream patterns(chosen != nullptr ? chosen : "");
  std::string pattern;
  for (std::size_t i = 0; i <= part; ++i)
    if (!std::getline(patterns, pattern, '/')) return true;
  return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

trace::line_sink trace_if_requested() {
  if (std::getenv("TROUPE_MATRIX_TRACE") == nullptr) return {};
  return [](std::string_view line) { fmt::print("{}\n", line); };
}

facts in_named_copy(const std::string& name, const std::function<facts()>& work) {
  if (trace_if_requested()) fmt::print("=== {}\n", name);
  facts found;
  for (auto f : in_copy(work)) {
    if (f.about == topic::violation) f.text = name + (f.text.starts_with('/') ? "" : ": ") + f.text;
    found.insert(std::move(f));
  }
  return found;
}

facts control_of(test_cluster& c) {
  return in_named_copy("/control", [&] {
    c.settle();
    c.pass(control_margin);
    return c.observed();
  });
}

facts try_request(test_cluster& c, const cluster_state& state, const test_request& request, facts control) {
  const auto where = console_for(c, request);
  // The test's own two faults would leave a pair without a node for app.
  if (where.empty() || (request.breaks_starts && state.has_failing_start)) return {};
  if (request.needs_drain) {
    c.ask(where, console::order{command::directive{command::directive_kind::standby, request.target.text}});
    c.settle();
    if (!c.is_empty(request.target) || !c.has_daemon(where)) return {};
    c.begin_observation();
    control = control_of(c);
  }
  if (request.prepare) request.prepare(c);
  if (request.prepare && c.open_operation() != nullptr) control = control_of(c); // the fault may affect that one too
  const auto got = send(c, where, request.what);
  c.settle();
  auto judge = [&] {
    return got.real.is_accepted() ? unannounced_costs(request, got.real, control, c.observed())
                                  : changes_despite_refusal(control, c.observed());
  };
  for (const auto end = c.now() + recovery_limit; c.now() < end && !judge().empty();) c.pass(2s);
  auto found = judge();
  for (auto& each : lost_fallback(state, request, c.observed())) found.push_back(std::move(each));
  for (auto& each : dry_run_differences(state, request, got)) found.push_back(std::move(each));

  auto result = follow_advice(c);
  for (auto& text : found) result.insert({topic::violation, std::move(text)});
  result.insert({got.real.is_accepted() ? topic::accepted : topic::refused, request.name});
  if (got.real.is_accepted() && !got.real.warnings.empty()) result.insert({topic::warned, request.name});
  return result;
}

facts try_state(test_cluster& c, const cluster_state& state, const std::function<bool(std::size_t)>& is_selected) {
  state.enter(c);
  c.begin_observation();
  const auto control = control_of(c);
  facts found;
  for (const auto& text : texts_of(control, topic::violation)) found.insert({topic::violation, text});
  const auto all = test_requests(c);
  for (std::size_t i = 0; i < all.size(); ++i)
    if (is_selected(i) && is_chosen(2, all[i].name))
      found.merge(in_named_copy("/" + all[i].name, [&] { return try_request(c, state, all[i], control); }));
  return found;
}

facts run_matrix(const selection& is_selected) {
  const auto states = cluster_states();
  facts found;
  for (std::size_t s = 0; s < cluster_shapes().size(); ++s) {
    const auto& shape = cluster_shapes()[s];
    bool is_needed = false;
    for (std::size_t t = 0; t < states.size(); ++t) is_needed = is_needed || is_selected(s, t, std::nullopt);
    if (!is_needed || !is_chosen(0, shape.name)) continue;
    test_cluster c(shape, trace_if_requested());
    for (std::size_t t = 0; t < states.size(); ++t) {
      if (!is_selected(s, t, std::nullopt) || !is_chosen(1, states[t].name)) continue;
      auto more = in_named_copy(shape.name + "/" + states[t].name, [&] {
        return try_state(c, states[t], [&](std::size_t request) { return is_selected(s, t, request); });
      });
      for (const auto& text : texts_of(more, topic::violation)) FAIL_CHECK(text);
      found.merge(more);
    }
  }
  return found;
}

std::vector<test_request> requests_of(std::size_t shape) {
  test_cluster c(cluster_shapes().at(shape), {});
  return test_requests(c);
}

std::vector<test_request> requests_of_three_nodes() {
  return requests_of(2);
}

void check_variety(const facts& found) {
  for (const auto about : {topic::accepted, topic::refused, topic::warned, topic::advice})
    CHECK_FALSE(texts_of(found, about).empty());
}

TEST_CASE("request matrix: every kind of changing request is in the list") {
  CHECK(fmt::format("{}", fmt::join(untested_kinds(requests_of_three_nodes()), ", ")) == "");
}

// Each state is tried in one cluster, with a part of the requests that differs from state to state.
TEST_CASE("request matrix: a sample has no unannounced cost, no wrong refusal and no wrong advice") {
  constexpr std::size_t stride = 8;
  const auto found = run_matrix([](std::size_t shape, std::size_t state, std::optional<std::size_t> request) {
    return shape == state % cluster_shapes().size() && (!request || (*request + state) % stride == 0);
  });
  if (std::getenv("TROUPE_MATRIX") != nullptr) return;
  check_variety(found);
  for (const auto& r : requests_of(0)) // every cluster has those of a pair
    CHECK_MESSAGE((found.contains({topic::accepted, r.name}) || found.contains({topic::refused, r.name})), r.name);
}

static facts run_all_combinations(std::size_t of_shape) {
  auto found = run_matrix([&](std::size_t shape, auto...) { return shape == of_shape; });
  if (std::getenv("TROUPE_MATRIX") == nullptr) check_variety(found);
  return found;
}

TEST_CASE("request matrix: all combinations of a pair" * doctest::test_suite("slow")) {
  run_all_combinations(0);
}

TEST_CASE("request matrix: all combinations of a pair with a witness" * doctest::test_suite("slow")) {
  run_all_combinations(1);
}

TEST_CASE("request matrix: all combinations of five nodes" * doctest::test_suite("slow")) {
  run_all_combinations(3);
}

TEST_CASE("request matrix: all combinations of three nodes, which accept each request" * doctest::test_suite("slow")) {
  const auto found = run_all_combinations(2);
  if (std::getenv("TROUPE_MATRIX") != nullptr) return;
  std::set<std::string> never_accepted;
  for (const auto& r : requests_of_three_nodes())
    if (!found.contains({topic::accepted, r.name})) never_accepted.insert(r.name);
  // The cluster exists and is at the highest level, and a location names the node with tape.
  CHECK(fmt::format("{}", fmt::join(never_accepted, ", ")) ==
        "init, node remove of the node with tape, promote --lose-data beside a primary, raise-level");
}

} // namespace troupe::sim::request_matrix
