#include "tools/sim/scenarios/address_draws.hpp"

#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/address_table.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace address_draws {

using namespace std::chrono_literals;

// The address number N has the hosts N0 to N9 of one of these networks, so a change never causes a conflict.
constexpr std::string_view v4_network = "198.51.100.", v6_network = "2001:db8:1::";

config::track draw_track(random_source& random, bool may_have_weight) {
  config::track t;
  switch (random.below(4)) {
  case 0: t.http = fmt::format("http://127.0.0.1:{}", tracked_port); break;
  case 1: t.tcp = fmt::format("127.0.0.1:{}", tracked_port); break;
  case 2: t.command = {std::string(check_program), std::string(tracked_port)}; break;
  default: t.interface = tracked_interface; return t;
  }
  t.interval = time_between(random, 400ms, 1500ms);
  t.timeout = time_between(random, 200ms, 1s);
  t.fall = static_cast<std::uint32_t>(1 + random.below(3));
  t.rise = static_cast<std::uint32_t>(1 + random.below(3));
  if (may_have_weight && one_in(random, 2)) t.weight = one_in(random, 2) ? 50 : -50;
  return t;
}

config::resource draw_address(std::uint64_t number, bool needs_track, random_source& random) {
  auto r = draw_resource(fmt::format("vip{}", number), random);
  r.agent = config::address_agent();
  r.params = {{"ip", one_in(random, 3) ? fmt::format("{}{}0/64", v6_network, number)
                                       : fmt::format("{}{}0/24", v4_network, number)}};
  if (one_in(random, 2)) r.params["interface"] = default_interface;
  if (needs_track || one_in(random, 2)) r.tracks.push_back(draw_track(random, !needs_track));
  if (!r.tracks.empty() && one_in(random, 2))
    if (auto second = draw_track(random, true); second != r.tracks.front()) r.tracks.push_back(std::move(second));
  return r;
}

void group_with_application(config::cluster& c, const resource_name& address, random_source& random) {
  c.resources.push_back(draw_resource(address.text + "-app", random));
  config::group g{config::group_name{address.text + "-group"}, {address, c.resources.back().name}, {}};
  if (one_in(random, 2)) std::swap(g.members.front(), g.members.back());
  c.groups.push_back(std::move(g));
}

// The address has no other constraint, so it has a place wherever that resource runs.
void follow_a_resource(config::cluster& c, const resource_name& address, random_source& random) {
  const auto& r = pick(random, c.resources);
  if (config::is_address(r) || r.numbered || group_of(c, r.name.text) != nullptr ||
      config::guest_in(c, r.name) != nullptr)
    return;
  const auto role = r.promotable ? std::optional(config::role::promoted) : std::nullopt;
  c.colocations.push_back({address.text, {}, r.name.text, role, score::infinity()});
  c.orders.push_back({.first = r.name.text,
                      .first_action = r.promotable ? config::action::promote : config::action::start,
                      .then = address.text});
}

void add_beside_other_resources(config::cluster& c, random_source& random) {
  for (auto number = 1 + random.below(3); number > 0; --number) {
    c.resources.push_back(draw_address(number, false, random));
    const auto name = c.resources.back().name;
    const auto shape = random.below(4);
    if (shape == 0) group_with_application(c, name, random);
    if (shape == 1) follow_a_resource(c, name, random);
  }
}

void replace_resources_and_devices(config::cluster& c, random_source& random) {
  c.resources.clear();
  c.groups.clear();
  c.locations.clear();
  c.colocations.clear();
  c.orders.clear();
  c.devices.clear();
  c.fencing = config::fencing_policy::none;
  const auto count = 1 + random.below(3);
  for (std::uint64_t number = 1; number <= count; ++number)
    c.resources.push_back(draw_address(number, number == 1, random));
  if (count == 3 && one_in(random, 2))
    c.groups.push_back({config::group_name{"vips"}, {c.resources[1].name, c.resources[2].name}, {}});
}

void add_hooks(config::resource& r, const node_name& node, random_source& random) {
  using enum config::hook_state;
  const std::vector<std::string> program{std::string(hook_program)};
  r.hooks.push_back({.on = {active}, .command = program, .timeout = time_between(random, 1s, 8s), .retries = 2});
  r.hooks.push_back({.on = {backup, fault, stopped}, .command = program, .timeout = 2s, .nodes = {node}});
}

// Any node may be the voter, because the rules depend on the order of the names.
void make_plain_pair(config::cluster& c, random_source& random) {
  replace_resources_and_devices(c, random);
  for (auto& n : c.nodes) n.voter.reset();
  if (c.nodes.size() == 2 && one_in(random, 2)) pick(random, c.nodes).voter = true;
  const bool group_ignores_arp = one_in(random, 3);
  for (auto& r : c.resources) {
    r.pair_failover = true;
    r.ignore_arp = group_of(c, r.name.text) != nullptr ? group_ignores_arp : one_in(random, 3);
    if (one_in(random, 2)) add_hooks(r, pick(random, c.nodes).name, random);
  }
  if (one_in(random, 2)) c.locations.push_back({"vip1", pick(random, c.nodes).name, score{100}});
  if (one_in(random, 3)) c.resources.push_back(draw_address(4, false, random));
  if (one_in(random, 3)) c.resources.push_back(draw_resource("service01", random));
}

// Last, so that the other draws do not depend on it.
void restrict_tracks(config::cluster& c, random_source& random) {
  for (auto& r : c.resources)
    for (auto& t : r.tracks) {
      t.required = t.weight == 0 && one_in(random, 3);
      if (!one_in(random, 4)) continue;
      for (const auto& n : c.nodes) t.nodes.push_back(n.name);
      t.nodes.erase(t.nodes.begin() + static_cast<std::ptrdiff_t>(random.below(t.nodes.size())));
      std::ranges::sort(t.nodes);
    }
}

} // namespace address_draws

bool has_addresses(const draws& drawn) {
  constexpr std::array names{addresses_draw, only_addresses_draw, plain_pair_draw, unfit_survivor_draw};
  return std::ranges::any_of(names, [&](auto name) { return drawn.has(name); }) && !drawn.has("raise-level");
}

void draw_addresses(config::cluster& c, const draws& drawn, random_source random) {
  if (!has_addresses(drawn)) return;
  if (drawn.has(plain_pair_draw))
    address_draws::make_plain_pair(c, random);
  else if (drawn.has(only_addresses_draw))
    address_draws::replace_resources_and_devices(c, random);
  else
    address_draws::add_beside_other_resources(c, random);
  address_draws::restrict_tracks(c, random);
  std::ranges::sort(c.resources, {}, &config::resource::name);
  std::ranges::sort(c.groups, {}, &config::group::name);
}

// A lease allows for rates that differ by 5%. The other timers, and their judges, allow for 1% from the true rate.
std::int64_t natural_drift(const draws& drawn, random_source random) {
  if (!has_addresses(drawn)) return 0;
  const std::int64_t most = drawn.has(only_addresses_draw) ? 24'000 : 10'000;
  const auto drift =
      one_in(random, 2) ? most : static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(most)));
  return one_in(random, 2) ? drift : -drift;
}

void change_parameter(config::resource& r, std::uint64_t number) {
  if (!config::is_address(r)) {
    r.params["size"] = std::to_string(number);
    return;
  }
  auto& ip = r.params.at("ip");
  const auto slash = ip.find('/');
  const bool is_drawn = ip.starts_with(address_draws::v4_network) || ip.starts_with(address_draws::v6_network);
  if (is_drawn && slash != std::string::npos) ip[slash - 1] = static_cast<char>('0' + number % 10);
}

} // namespace troupe::sim
