#include "actors/fencing/slowest_off.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/fencing/obedience.hpp"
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
  if (!s.has(feature::even_split) || !may_be_half(s.config().value, target)) return std::nullopt;
  // Who was lost may have been off before, and then every device is quick.
  const auto* m = cluster::member_of(s, target);
  bool lived = m != nullptr && std::holds_alternative<cluster::joined>(m->here);
  if (took <= (lived ? slowest_off_of(s, target).value_or(duration{}) : slowest_off(s))) return std::nullopt;
  return command::attributes{{{target, command::lifetime::forever, std::string(slowest_off_attribute),
                               conf::text_of(std::chrono::ceil<std::chrono::seconds>(took))}}};
}

duration slowest_off(const cluster::state& s) {
  const auto& c = s.config().value;
  duration slowest{};
  for (const auto& node : config::electors(c)) {
    auto is_its_switch = [&](const auto& d) { return may_be_slow(d) && std::ranges::binary_search(d.targets, node); };
    bool switched = !config::is_witness(c, node) && std::ranges::any_of(c.devices, is_its_switch);
    slowest = std::max(slowest, slowest_off_of(s, node).value_or(switched ? untried_off : duration{}));
  }
  return std::min(slowest, max_slowest_off);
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
