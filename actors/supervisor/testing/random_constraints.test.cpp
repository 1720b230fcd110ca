// The scheduler and the planner together, on random mandatory constraints. The checks read only the configuration and
// the running instances.
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/types/random.hpp"

#include <fmt/format.h>

namespace troupe::supervisor::random_constraints_test {

using namespace ready_test;

struct stage {
  std::string resource;
  bool promoted = false;
  [[nodiscard]] std::string text() const { return (promoted ? "promoted:" : "") + resource; }
  [[nodiscard]] action as_action() const { return promoted ? action::promote : action::start; }
  [[nodiscard]] std::optional<role> as_role() const { return promoted ? std::optional(role::promoted) : std::nullopt; }
};

class example {
public:
  explicit example(unsigned seed)
    : random_(seed) {
    add_resources();
    for (int i = 0; i < 4; ++i) add_constraint();
  }

  config::cluster configuration = of({plain("a"), plain("b"), plain("c"), plain("d"), plain("e")});
  std::string description;

private:
  std::size_t below(std::size_t limit) { return random_.below(limit); }

  void add_resources() {
    auto& groups = configuration.groups;
    if (below(2) == 0) {
      groups.push_back(scheduler::native_fixture::group("g", {"b", "c"}));
      if (below(2) == 0) groups[0].clone.emplace();
      description += groups[0].clone ? "cloned group b c; " : "group b c; ";
    }
    std::vector<stage> promotions;
    for (auto& r : configuration.resources) {
      const bool is_member = !groups.empty() && std::ranges::count(groups[0].members, r.name) > 0;
      stages_.push_back({r.name.text});
      if ((!is_member || groups[0].clone) && below(3) == 0) {
        r.promotable.emplace().score = 5;
        r.target = role::promoted;
        promotions.push_back({r.name.text, true});
        description += fmt::format("promotable {}; ", r.name.text);
      } else if (!is_member && below(3) == 0) {
        r.clone.emplace();
        description += fmt::format("clone {}; ", r.name.text);
      }
      if (below(2) == 0) std::ranges::copy(std::exchange(promotions, {}), std::back_inserter(stages_));
    }
    std::ranges::copy(promotions, std::back_inserter(stages_));
  }

  void add_constraint() {
    const auto later = 1 + below(stages_.size() - 1);
    const auto &first = stages_[below(later)], &then = stages_[later];
    if (first.resource == then.resource) return;
    const bool in_one_group = !configuration.groups.empty() && first.resource == "b" && then.resource == "c";
    if (first.resource > then.resource || in_one_group || below(2) == 0) {
      configuration.orders.push_back({first.resource, first.as_action(), then.resource, then.as_action()});
      description += fmt::format("order {} {}; ", first.text(), then.text());
    } else {
      configuration.colocations.push_back({then.resource, then.as_role(), first.resource, first.as_role()});
      description += fmt::format("colocation {} {}; ", then.text(), first.text());
    }
  }

  random_source random_;
  std::vector<stage> stages_; // constraints follow this sequence, so they form no cycle
};

void come_to_rest(planned& c) {
  for (int round = 0; round < 10; ++round) {
    const auto news = scheduler::changed(scheduler::place_cluster(c.s).items, c.s);
    if (!news.empty()) {
      c.say(command::assigned{news});
      c.note();
    }
    if (c.settle().empty() && news.empty()) return;
  }
  FAIL_CHECK("the placement keeps changing");
}

std::set<node_name> nodes_of(const planned& c, const std::string& resource, bool promoted) {
  std::set<node_name> out;
  for (const auto& [key, held] : c.s.all<cluster::holder_key>())
    if (key.resource.text == resource && (!promoted || held.value.role == role::promoted)) out.insert(key.node);
  return out;
}

std::string first_violation(const planned& c) {
  for (const auto& [name, waits] : c.ready.waiting())
    if (std::ranges::count(waits, hold::ordered_stop, &wait::why) > 0) return "deadlock at " + name.text;
  for (const auto& o : c.s.config().value.orders)
    if (!nodes_of(c, o.then, o.then_action == action::promote).empty() &&
        nodes_of(c, o.first, o.first_action == action::promote).empty())
      return fmt::format("{} runs before {}", o.then, o.first);
  for (const auto& k : c.s.config().value.colocations)
    if (!std::ranges::includes(nodes_of(c, k.with, k.with_role.has_value()),
                               nodes_of(c, k.what, k.what_role.has_value())))
      return fmt::format("{} runs without {}", k.what, k.with);
  return {};
}

std::string violation_in(const config::cluster& configuration) {
  using enum command::directive_kind;
  std::vector<command::directive> requests{{.kind = standby, .subject = "n1"}};
  for (const auto& r : configuration.resources) {
    requests.push_back({.kind = target_role, .subject = r.name.text, .role = role::stopped});
    requests.push_back({.kind = ban, .subject = r.name.text, .node = node_name{"n2"}});
  }
  planned c(configuration);
  come_to_rest(c);
  if (auto found = first_violation(c); !found.empty()) return found;
  for (auto request : requests)
    for (const bool lifted : {false, true}) {
      request.lifted = lifted;
      REQUIRE(c.operator_says(request) == refusal::none);
      c.note();
      come_to_rest(c);
      if (const auto found = first_violation(c); !found.empty())
        return fmt::format("{} after {}{} {}", found, lifted ? "the end of " : "",
                           request.kind == ban ? "the ban of" : "the stop of", request.subject);
    }
  return {};
}

TEST_CASE("random mandatory constraints hold after stops, bans and standby") {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    const example drawn(seed);
    INFO("seed ", seed, ": ", drawn.description);
    CHECK(violation_in(drawn.configuration) == "");
  }
}

} // namespace troupe::supervisor::random_constraints_test
