#include "actors/fencing/slowest_off.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/fencing/obedience.hpp"
#include "actors/fencing/turn_schedule.hpp"
#include "agents/fence/parameters.hpp"
#include "agents/fence/protocol.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/level.hpp"

#include <algorithm>

namespace troupe::fencing {

static std::optional<duration> slowest_off_of(const cluster::state& s, const node_name& node) {
  const auto* noted =
      s.find(cluster::attribute_key{node, command::lifetime::forever, std::string(slowest_off_attribute)});
  if (noted == nullptr) return std::nullopt;
  auto read = conf::parse_duration(noted->value.value);
  return read ? std::optional(*read) : std::nullopt;
}

// A measurement covers one device at one moment. Another level, or a device that replaces this one, may be slower.
static std::optional<duration> assumed_off_of(const cluster::state& s, const node_name& node) {
  auto known = slowest_off_of(s, node);
  if (!known) return known;
  const auto* noted =
      s.find(cluster::attribute_key{node, command::lifetime::forever, std::string(slowest_off_attribute)});
  if (noted->origin.why != reason::result) return known;
  return std::max(*known, untried_off) + (s.has(feature::full_turns) ? longest_start_window : duration{});
}

// Also where a witness has to be lost first.
static bool may_be_half(const config::cluster& c, const node_name& node) {
  auto voters = config::electors(c);
  auto is_witness = [&](const node_name& n) { return config::is_witness(c, n); };
  return std::ranges::count(voters, node) > 0 && (voters.size() % 2 == 0 || std::ranges::any_of(voters, is_witness));
}

bool may_be_slow(const config::fence_device& d) {
  return !needs_obedience(d) && !config::shuts_out(d);
}

std::optional<command::attributes> note_of_off(const cluster::state& s, const node_name& target, duration took) {
  if (!may_be_half(s.config().value, target)) return std::nullopt;
  // Who was lost may have been off before, and then every device is quick.
  const auto* m = cluster::member_of(s, target);
  bool lived = m != nullptr && std::holds_alternative<cluster::joined>(m->here);
  if (took <= (lived ? slowest_off_of(s, target).value_or(duration{}) : slowest_off(s))) return std::nullopt;
  return command::attributes{{{target, command::lifetime::forever, std::string(slowest_off_attribute),
                               conf::text_of(std::chrono::ceil<std::chrono::seconds>(took))}}};
}

// The longest that the agent of one device sleeps in the `off` calls for this node. Unset: no slow device switches it.
static std::optional<duration> agent_waits(const config::cluster& c, const node_name& node) {
  std::optional<duration> longest;
  for (const auto& d : c.devices) {
    if (config::is_witness(c, node) || !may_be_slow(d) || !std::ranges::binary_search(d.targets, node)) continue;
    auto calls = std::ssize(agents::fence::plugs_of(d, node, nullptr));
    longest = std::max(longest.value_or(duration{}), calls * agents::fence::configured_waits(d.params));
  }
  return longest;
}

// Any of its devices may need its whole `timeout`.
static duration longest_timeout(const config::cluster& c, const node_name& node) {
  duration longest{};
  for (const auto& d : c.devices)
    if (may_be_slow(d) && std::ranges::binary_search(d.targets, node)) longest = std::max(longest, d.timeout);
  return longest;
}

// The waits are added even to a measurement that included them, because they may have been configured since.
duration slowest_off(const cluster::state& s) {
  const auto& c = s.config().value;
  duration slowest{};
  for (const auto& node : config::electors(c)) {
    auto waits = agent_waits(c, node);
    auto unmeasured = s.has(feature::full_turns) ? longest_timeout(c, node) + longest_start_window : untried_off;
    auto known = assumed_off_of(s, node);
    auto off = known ? std::min(*known, max_slowest_off) : waits ? unmeasured : duration{};
    slowest = std::max(slowest, off + waits.value_or(duration{}));
  }
  return slowest;
}

duration turn_length(const cluster::state& s) {
  return offs_in_a_row(s) * slowest_off(s) + s.config().value.tolerate / 2; // the halves begin to count this far apart
}

std::vector<node_name> unmeasured_voters(const cluster::state& s) {
  const auto& voters = s.constitution().voters;
  std::vector<node_name> out;
  if (voters.size() % 2 != 0) return out;
  for (const auto& v : voters)
    if (agent_waits(s.config().value, v.node) && !slowest_off_of(s, v.node)) out.push_back(v.node);
  return out;
}

int offs_in_a_row(const cluster::state& s) {
  const auto& voters = s.constitution().voters;
  std::ptrdiff_t most = 0;
  for (const auto& d : s.config().value.devices) {
    auto is_target = [&](const voter& v) { return std::ranges::binary_search(d.targets, v.node); };
    if (may_be_slow(d)) most = std::max(most, std::ranges::count_if(voters, is_target));
  }
  return std::max(1, static_cast<int>(std::min(most, std::ssize(voters) / 2)));
}

} // namespace troupe::fencing
