// Two to four nodes and two fencing levels, with each path from a node to a device fast, slow, refusing or silent. If a
// working route exists, the target is fenced within the bounds of docs/guide/fencing.md. A dead path gets no `off`.
// If level 2 is a last resort, it gets an `off` only when level 1 has failed on every path, after its whole timeout.
#include "actors/cluster/testing/script.hpp"
#include "actors/fencing/split_duties.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "actors/supervisor/node_loss/fencing_world.hpp"

#include <fmt/format.h>

namespace troupe::all_routes_test {

using namespace fencing;
using namespace fencing::test;

inline constexpr duration tolerate = 2s;
inline constexpr duration gives_up_after = 4min;

using paths = std::vector<path>; // of each executor, to level 1 and to level 2

std::vector<paths> all_paths(std::size_t executors) {
  std::vector<paths> all(1);
  for (std::size_t i = 0; i < 2 * executors; ++i)
    for (const auto& shorter : std::exchange(all, {}))
      for (const auto next : {path::fast, path::slow, path::refusing, path::silent}) {
        all.push_back(shorter);
        all.back().push_back(next);
      }
  return all;
}

std::string text_of(const paths& all) {
  constexpr std::array names{"fast", "slow", "refusing", "silent"};
  std::string out;
  for (const auto each : all) out += std::string(names.at(static_cast<std::size_t>(each))) + " ";
  return out;
}

bool has(const paths& all, path quality) {
  return std::ranges::count(all, quality) > 0;
}

node_name node(std::size_t number) {
  return node_name{fmt::format("n{}", number)};
}

std::vector<config::fence_device> devices_of(const node_name& target, bool last_resort) {
  std::vector<config::fence_device> all;
  for (const std::uint32_t level : {1U, 2U})
    all.push_back({.name = device_name{fmt::format("level-{}", level)},
                   .agent = "fence_x",
                   .targets = {target},
                   .plugs = {},
                   .params = {},
                   .reboot = false,
                   .level = level,
                   .timeout = 60s,
                   .budget = 120s,
                   .last_resort = last_resort && level == 2});
  return all;
}

// The time that the failed routes and the calls of the working one may take.
duration time_for_routes(const paths& all, bool checked) {
  const auto unanswered = std::ranges::count(all, path::silent) + std::ranges::count(all, path::slow);
  return unanswered * (checked ? 4s : 10s) + (std::ranges::count(all, path::refusing) + 4) * fast_call +
         (has(all, path::fast) ? 0s : 6 * slow_call);
}

// n1 hangs with its power on, and n2 leads.
class majority {
public:
  majority(const paths& all, bool checked, bool last_resort = false)
    : log_(cluster_of(all.size() / 2 + 1, last_resort)) {
    const auto& c = log_.s.config().value;
    for (const auto& n : c.nodes) {
      log_.join(n.name.text.c_str());
      for (const char* resource : {"db", "redis"}) log_.probe(n.name.text.c_str(), resource);
    }
    log_.run("db", "n1");
    for (std::size_t i = 0; i < all.size(); ++i) devices.add(node(2 + i / 2), c.devices[i % 2], all[i], checked);
    for (std::size_t i = 2; i <= c.nodes.size(); ++i) {
      auto& executor = executors_.emplace(node(i), duties{node(i)}).first->second;
      executor.whole(log_.s, false);
      executor.session_is(log_.session(node(i).text.c_str()));
    }
    devices.on_over = [this](const auto& key, const job_over& how) {
      carry_out(key.first, executors_.at(key.first).over(key.second, how));
    };
    devices.on_silent = [this](const auto& key, const job_silent& silent) {
      carry_out(key.first, executors_.at(key.first).fell_silent(key.second, silent));
    };
  }

  std::optional<duration> time_to_fence(duration limit) {
    const auto start = devices.now;
    const auto is_fenced = [this] { return std::holds_alternative<cluster::down>(log_.node("n1").here); };
    log_.lose("n1");
    for (auto& [name, executor] : executors_) carry_out(name, executor.whole(log_.s, false));
    plan();
    devices.run_until(start + limit, is_fenced);
    return is_fenced() ? std::optional(devices.now - start) : std::nullopt;
  }

  void suspect_for(duration time) {
    carry_out(node(2), executors_.at(node(2)).suspected(node(1)));
    devices.at(devices.now + time, [] {});
    devices.run_until(devices.now + time, [] { return false; });
  }

  world devices;

private:
  static config::cluster cluster_of(std::size_t nodes, bool last_resort) {
    auto c = cluster::test::three_nodes();
    c.tolerate = tolerate;
    c.nodes.resize(nodes, c.nodes.front());
    c.nodes.back().name = node(nodes);
    c.devices = devices_of(node(1), last_resort);
    return c;
  }

  void plan() {
    for (const auto& c : plan_.look(log_.s, node(2), devices.now)) commit(c);
    const auto due = plan_.next_deadline();
    if (due && std::exchange(alarm_, due) != due) devices.at(*due, [this] { plan(); });
  }

  void commit(const command::command& proposed) {
    devices.at(devices.now, [this, proposed] {
      auto c = proposed;
      c.from.at = log_.clock;
      c.from.level = log_.s.constitution().level;
      const auto applied = cluster::apply(log_.s, log_.s.index().next(), c);
      REQUIRE(applied.answer.refused == refusal::none);
      const cluster::delta changes{log_.s.index(), log_.s.now(), cluster::changes_of(log_.s, applied.touched), {}};
      for (auto& [name, executor] : executors_) carry_out(name, executor.changed(changes, false));
      plan();
    });
  }

  void carry_out(const node_name& by, const duties::outputs& all) {
    for (const auto& each : all) {
      if (const auto* order = std::get_if<orders::order>(&each)) devices.order(by, *order);
      if (const auto* withdrawal = std::get_if<orders::withdraw>(&each)) devices.withdraw(by, *withdrawal);
      if (const auto* said = std::get_if<orders::say>(&each)) commit(said->what);
      if (const auto* listen = std::get_if<orders::listen>(&each))
        carry_out(by, executors_.at(by).listened(listen->attempt, silence::already_silent));
    }
  }

  cluster::test::script log_;
  supervisor::fence_plan plan_;
  std::optional<instant> alarm_;
  std::map<node_name, duties> executors_;
};

void check_majority(std::size_t nodes, bool checked) {
  for (const auto& all : all_paths(nodes - 1)) {
    CAPTURE(text_of(all));
    majority cluster(all, checked);
    const auto took = cluster.time_to_fence(gives_up_after);
    REQUIRE(cluster.devices.offs_on_dead_paths == 0);
    REQUIRE(took.has_value() == (has(all, path::fast) || has(all, path::slow)));
    REQUIRE(took.has_value() == cluster.devices.powered_off.contains(node(1)));
    if (took) REQUIRE(*took <= time_for_routes(all, checked) + 2 * tolerate);
  }
}

TEST_CASE("three nodes fence by any working route") {
  for (const bool checked : {true, false}) check_majority(3, checked);
}

TEST_CASE("four nodes fence by any working route") {
  check_majority(4, true);
}

TEST_CASE("four nodes fence by any working route before the devices were checked" * doctest::test_suite("slow")) {
  check_majority(4, false);
}

TEST_CASE("a dead first level costs one wait") {
  majority cluster({path::silent, path::fast, path::silent, path::fast}, true);
  CHECK(cluster.time_to_fence(gives_up_after) == 4s + 2 * fast_call);
}

TEST_CASE("a reading that began with the suspicion does not delay the failover") {
  majority healthy({path::fast, path::fast, path::fast, path::fast}, true);
  healthy.suspect_for(1s);
  CHECK(healthy.time_to_fence(gives_up_after) == 2 * fast_call);
  majority dead_bmc({path::silent, path::fast, path::silent, path::fast}, true);
  dead_bmc.suspect_for(1s);
  CHECK(dead_bmc.time_to_fence(gives_up_after) == 3s + 2 * fast_call);
}

bool works(path quality) {
  return quality == path::fast || quality == path::slow;
}

// `lower` are the paths to level 1 of those who may have called level 2.
void check_last_resort(const world& devices, const node_name& by, const paths& lower, instant start) {
  const auto off = devices.first_off.find({by, device_name{"level-2"}});
  if (off == devices.first_off.end()) return;
  REQUIRE(std::ranges::none_of(lower, works));
  REQUIRE(off->second - start >= std::ranges::count(lower, path::silent) * 60s);
}

TEST_CASE("three nodes use a last resort only when the lower level has failed from every node") {
  for (const bool suspected : {false, true})
    for (const auto& all : all_paths(2)) {
      CAPTURE(text_of(all));
      majority cluster(all, true, true);
      const auto start = cluster.devices.now;
      if (suspected) cluster.suspect_for(5s);
      const auto took = cluster.time_to_fence(gives_up_after);
      REQUIRE(took.has_value() == std::ranges::any_of(all, works));
      REQUIRE(cluster.devices.offs_on_dead_paths == 0);
      for (const std::size_t by : {2U, 3U}) check_last_resort(cluster.devices, node(by), {all[0], all[2]}, start);
    }
}

TEST_CASE("a last resort does not go first because the lower level is known to fail") {
  const std::vector<route_option> options{{.way = {1, node(2)}, .known_to_fail = true},
                                          {.way = {2, node(2)}, .last_resort = true},
                                          {.way = {1, node(3)}, .doubtful_executor = true}};
  CHECK(next_route(options, {}) == options[0].way);
  CHECK(next_route(options, {options[0].way}) == options[1].way);
}

TEST_CASE("a last resort waits for the lower level from at most three nodes") {
  std::vector<route_option> options{{.way = {2, node(2)}, .last_resort = true}};
  for (std::size_t by = 2; by < 9; ++by) options.push_back({.way = {1, node(by)}});
  std::set<route> tried;
  while (next_route(options, tried).value().level == 1) tried.insert(*next_route(options, tried));
  CHECK(tried.size() == 3);
}

// Two voters have lost each other at the start. Each of `sides` runs, and n1 has the first turn.
class voter_pair {
public:
  voter_pair(const std::map<std::size_t, paths>& sides, duration turn, bool last_resort = false,
             duration slow = slow_call)
    : turn_(turn)
    , last_resort_(last_resort) {
    devices.call_time[path::slow] = slow;
    for (const auto& [number, all] : sides)
      for (std::size_t i = 0; i < all.size(); ++i)
        devices.add(node(number), devices_of(node(3 - number), last_resort)[i], all[i], true);
    devices.on_over = [this](const auto& key, const job_over& how) {
      carry_out(key.first, halves_.at(key.first).over(devices.now, key.second, how));
    };
    devices.on_silent = [this](const auto& key, const job_silent& silent) {
      carry_out(key.first, halves_.at(key.first).fell_silent(devices.now, key.second, silent));
    };
    start_ = devices.now;
    for (const auto& side : sides) begin(side.first);
    devices.run_until(start_ + gives_up_after, [] { return false; });
  }

  world devices;
  std::optional<duration> fenced_after;
  bool gave_up = false;
  [[nodiscard]] instant start() const { return start_; }

private:
  void begin(std::size_t number) {
    const auto peer = node(3 - number);
    carry_out(node(number),
              halves_[node(number)].begin(start_, {.number = 1,
                                                   .targets = {{peer, log_index{1}, devices_of(peer, last_resort_)}},
                                                   .shoot_from = start_,
                                                   .turn = static_cast<int>(number) - 1,
                                                   .turn_lasts = turn_,
                                                   .turns_from = start_,
                                                   .first_by_name = number == 1,
                                                   .fallback = least_answer_wait,
                                                   .serves_for = serves_without_proof}));
  }

  void carry_out(const node_name& by, const split_duties::outputs& all) {
    if (devices.powered_off.contains(by)) return;
    for (const auto& each : all) {
      if (const auto* order = std::get_if<orders::order>(&each)) devices.order(by, *order);
      if (const auto* withdrawal = std::get_if<orders::withdraw>(&each)) devices.withdraw(by, *withdrawal);
      if (std::holds_alternative<split_duties::proved>(each)) fenced_after = devices.now - start_;
      gave_up = gave_up || std::holds_alternative<split_duties::gave_up>(each);
    }
    const auto due = halves_.at(by).next_deadline();
    if (due && std::exchange(alarms_[by], *due) != *due)
      devices.at(*due, [this, by] { carry_out(by, halves_.at(by).tick(devices.now)); });
  }

  duration turn_;
  bool last_resort_;
  instant start_{};
  std::map<node_name, split_duties> halves_;
  std::map<node_name, instant> alarms_;
};

duration turn_for(const paths& all) {
  return has(all, path::slow) ? 2 * slow_call + tolerate / 2 : off_at_least;
}

TEST_CASE("one of two nodes fences its hanging peer by any working route, and keeps serving") {
  for (const auto& all : all_paths(1))
    for (const std::size_t survivor : {1U, 2U}) {
      CAPTURE(text_of(all));
      CAPTURE(survivor);
      const auto turn = turn_for(all);
      const voter_pair pair({{survivor, all}}, turn);
      CHECK(pair.devices.offs_on_dead_paths == 0);
      CHECK_FALSE(pair.gave_up);
      REQUIRE(pair.fenced_after.has_value() == (has(all, path::fast) || has(all, path::slow)));
      // With a fast route, a silent level does not cost the node its first turn.
      const auto waits = !has(all, path::fast) ? 2 * turn : survivor == 2 ? least_answer_wait + turn : 0s;
      if (pair.fenced_after) CHECK(*pair.fenced_after <= time_for_routes(all, true) + waits);
    }
}

TEST_CASE("after a cut link, exactly one of two nodes is fenced if either has a working route") {
  for (const auto& all : all_paths(2)) {
    CAPTURE(text_of(all));
    const voter_pair pair({{1, {all[0], all[1]}}, {2, {all[2], all[3]}}}, turn_for(all));
    const bool possible = has(all, path::fast) || has(all, path::slow);
    CHECK(pair.devices.powered_off.size() == (possible ? 1 : 0));
    CHECK(pair.fenced_after.has_value() == possible);
  }
}

TEST_CASE("two nodes use a last resort only after the lower level, and exactly one of them is fenced") {
  for (const duration slow : {5s, 6s, 9s, 12s, 25s})
    for (const auto& all : all_paths(2)) {
      CAPTURE(text_of(all));
      CAPTURE(slow / 1s);
      const auto turn = has(all, path::slow) ? 2 * slow + tolerate / 2 : off_at_least;
      const voter_pair pair({{1, {all[0], all[1]}}, {2, {all[2], all[3]}}}, turn, true, slow);
      REQUIRE(pair.devices.powered_off.size() <= 1);
      if (slow <= slow_call) REQUIRE(pair.fenced_after.has_value() == std::ranges::any_of(all, works));
      check_last_resort(pair.devices, node(1), {all[0]}, pair.start());
      check_last_resort(pair.devices, node(2), {all[2]}, pair.start());
    }
}

} // namespace troupe::all_routes_test
