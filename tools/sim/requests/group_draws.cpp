// Starts, stops and moves of a group and its members, while the group is renamed and gains or loses a member.
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

namespace group_draws {

using namespace std::chrono_literals;
using command::directive_kind;

const resource_name first{"grouped-a"}, second{"grouped-b"};

bool is_ours(const config::group& g) {
  return g.members.front() == first;
}

void regroup(stage& s, const std::string& name, bool with_second) {
  s.reconfigure([name, with_second](config::cluster& c) {
    std::erase_if(c.groups, is_ours);
    ensure_resource(c, first.text);
    ensure_resource(c, second.text);
    c.groups.push_back({config::group_name{name}, with_second ? std::vector{first, second} : std::vector{first}, {}});
  });
}

void request_role(stage& s, const std::string& subject, config::role role) {
  s.request(command::directive{.kind = directive_kind::target_role, .subject = subject, .role = role});
}

void take_step(stage& s) {
  auto& random = s.random();
  const auto& c = s.log().config();
  const auto group = std::ranges::find_if(c.groups, is_ours);
  if (group == c.groups.end() || one_in(random, 3)) {
    const bool with_second = !one_in(random, 3);
    return regroup(s, one_in(random, 2) ? "grouped" : "regrouped", with_second);
  }
  const std::array subjects{group->name.text, group->name.text, first.text, second.text};
  const auto& subject = pick(random, subjects);
  if (!one_in(random, 6))
    return request_role(s, subject, one_in(random, 2) ? config::role::stopped : config::role::started);
  s.request(command::directive{.kind = directive_kind::move, .subject = subject, .to = pick(random, c.nodes).name});
}

} // namespace group_draws

void request_for_group(stage& s) {
  using namespace group_draws;
  regroup(s, "grouped", true);
  s.after(4s, [&s] { request_role(s, "grouped", config::role::stopped); });
  s.after(6s, [&s] { regroup(s, "regrouped", true); });
  s.after(8s, [&s] { s.repeat(1s, 4s, [&s] { take_step(s); }); });
}

} // namespace troupe::sim
