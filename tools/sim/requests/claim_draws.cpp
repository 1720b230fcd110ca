// Requests whose claims overlap, for a group whose members are removed and added again meanwhile.
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

namespace claim_draws {

using namespace std::chrono_literals;
using command::directive_kind;

const config::group_name group{"claimed"};
const resource_name first{"claimed-a"}, second{"claimed-b"};

void set_members(config::cluster& c, const std::vector<resource_name>& members) {
  std::erase_if(c.groups, [](const config::group& g) { return g.name == group; });
  if (members.size() == 1) std::erase_if(c.resources, [](const config::resource& r) { return r.name == second; });
  for (const auto& r : members) ensure_resource(c, r.text);
  c.groups.push_back({group, members, {}});
}

void set_or_lift(stage& s, directive_kind kind, const std::string& subject) {
  s.request(command::directive{.kind = kind, .subject = subject, .lifted = one_in(s.random(), 3)});
}

void take_step(stage& s) {
  const auto& node = pick(s.random(), s.log().config().nodes);
  switch (s.random().below(6)) {
  case 0: return set_or_lift(s, directive_kind::maintenance, group.text);
  case 1: return set_or_lift(s, directive_kind::maintenance, second.text);
  case 2: return set_or_lift(s, directive_kind::target_role, second.text);
  case 3: return set_or_lift(s, directive_kind::standby, node.name.text);
  case 4: return node.site.empty() ? void() : set_or_lift(s, directive_kind::standby, node.site);
  default: break;
  }
  const bool removes = s.log().resource(second.text) != nullptr;
  s.reconfigure([removes](config::cluster& c) {
    set_members(c, removes ? std::vector{first} : std::vector{first, second});
  });
}

} // namespace claim_draws

void overlap_claims(stage& s) {
  using namespace claim_draws;
  s.reconfigure([](config::cluster& c) { set_members(c, {first, second}); });
  s.repeat(1s, 4s, [&s] { take_step(s); });
}

} // namespace troupe::sim
