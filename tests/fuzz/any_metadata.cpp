// The input is an agent's metadata, and then the output of `systemctl show` for a unit.
#include "agents/action_time.hpp"
#include "agents/parameter_check.hpp"
#include "agents/systemd/unit.hpp"
#include "agents/text.hpp"
#include "agents/traits.hpp"
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"

namespace troupe::fuzz {

namespace metadata_detail {

void check_time(std::optional<duration> time) {
  TROUPE_ASSERT(!time || (*time >= duration{} && *time <= agents::max_action_time), "a time is out of range");
}

// Each parameter gets the default of the one before it, and the first name is also misspelled.
void check_parameters(const agents::metadata& described) {
  config::parameters given;
  std::string value = "1";
  for (const auto& p : described.parameters) {
    TROUPE_ASSERT(agents::readable(p.name + p.summary) == p.name + p.summary, "a text can control a terminal");
    if (given.empty()) given[p.name + "x"] = value;
    given[p.replaces.empty() ? p.name : p.replaces.front()] = std::exchange(value, p.usual.value_or("1"));
  }
  for (const auto& f : agents::check_parameters({described, "ocf:test:any", given, {"params"}, {}}))
    TROUPE_ASSERT(!f.what.empty(), "a finding has no message");
}

} // namespace metadata_detail

bool any_metadata(std::string_view input) {
  for (const auto& unit : agents::systemd::read_states(input)) {
    metadata_detail::check_time(unit.stop_within);
    agents::systemd::text_of(unit);
  }
  const auto described = agents::parse_metadata(input);
  if (!described) {
    TROUPE_ASSERT(!described.error().text.empty(), "the refusal has no message");
    return false;
  }
  for (const auto& action : described->actions) {
    metadata_detail::check_time(action.timeout);
    metadata_detail::check_time(action.interval);
  }
  metadata_detail::check_parameters(*described);
  conf::agent_traits traits;
  agents::add_traits(traits, config::agent_ref{"ocf", "test", "any"}, *described);
  agents::add_traits(traits, "fence_any", *described);
  return true;
}

} // namespace troupe::fuzz
