#include "tools/sim/scenarios/seed_deck.hpp"

#include <map>

namespace troupe::sim {

static const std::vector<seed_card>& seed_deck() {
  static const std::vector<seed_card> deck{
      {5, {"watchdog-close"}, {"undeclared-sites", "aimed-faults"}},
      {3, {"primary-loss", "renames"}, {"checks", "always-even"}},
      {2, {"even-split"}, {"host-fault", "long-stall"}},
      {3, {"leader-changes", "operations"}, {"constraints", "one-supply"}},
      {3, {"brief-cuts", "failing-calls"}, {"storage", "storage-first"}},
      {3, {"adoption", "slow-disks", "failing-restarts"}, {"storage-outage", "leader-changes", "hard-placement"}},
      {2, {"fence-outage"}, {"ups-shutdown", "failing-calls"}},
      {3, {"watchdog-migration"}, {"aimed-faults"}},
      {4, {"even-split"}, {"always-even"}},
      {2, {}, {"restored-snapshot"}},
      {3, {"disk-freezes", "parallel-changes"}, {"firewall", "wrong-plug", "brief-cuts"}},
      {3,
       {"false-alarms", "slow-disks", "failing-restarts", "parallel-changes"},
       {"witness", "failing-on", "addresses"}},
      {2, {"late-node"}, {"checks", "aimed-faults", "addresses"}},
      {3, {"watchdog-nowayout", "two-networks", "addresses"}, {"switch-outage"}},
      {5, {"site-promises"}, {"sites", "witness"}},
      {3, {"failing-calls"}, {"capacity", "bad-disk"}},
      {2, {"slow-devices", "slow-disks"}, {"shutdown-lock"}},
      {3, {"failing-stops"}, {"convoys", "failing-calls"}},
      {3, {"moved-by-hand", "removals"}, {"reboot"}},
      {2, {}, {"forked-snapshot"}},
      {4, {"primary-loss", "mtu-black-hole"}, {"light", "failing-on"}},
      {3, {"watchdog-stop"}, {"isolation"}},
      {2, {"watchdog-survivor"}, {"even-split"}},
      {3, {"silent-devices"}, {"raise-level", "false-alarms"}},
      {3, {"power-only"}, {"migration-lands", "aimed-faults"}},
      {3, {"promises", "dead-devices"}},
      {3, {"stalled-node", "operations"}, {"fence-outage"}},
      {3, {"watchdog-shutdown"}, {"brief-cuts"}},
      {5, {"daemon-crashes", "claims", "parallel-changes"}, {"guests"}},
      {2, {}, {"recover"}},
      {3, {"slow-dependent", "renumbering", "failing-restarts", "parallel-changes"}, {"sbd"}},
      {3, {"watchdog-no-magic-close"}, {"one-way-links"}},
      {2, {"failing-calls", "addresses"}, {"storage-outage", "power-cut", "even-split", "flapping"}},
      {3, {"bad-disk", "claims"}, {"fencing-off", "addresses"}},
      {5, {"site-promises"}, {"sites", "remote-devices", "ups-shutdown"}},
      {3, {"leader-links", "operations"}, {"only-watchdogs", "odd-watchdogs"}},
      {2, {"primary-loss"}, {"checks", "enabled-units"}},
      {5, {"mass-loss"}, {"compute-nodes", "storage", "aimed-faults"}},
      {3, {"late-confirmation", "addresses"}, {"only-watchdogs"}},
      {3, {}, {"only-addresses"}},
  };
  return deck;
}

const seed_card& card_of_seed(std::uint64_t seed) {
  // In every second pass through the deck, these replace some of its cards.
  static const std::map<std::string_view, seed_card> alternates{{"restored-snapshot", {3, {}, {"early-snapshot"}}},
                                                                {"forked-snapshot", {2, {}, {"kept-fork"}}},
                                                                {"recover", {3, {}, {"second-founding"}}},
                                                                {"one-way-links", {3, {"late-units"}}},
                                                                {"brief-cuts", {3, {"witness-down"}, {"witness"}}},
                                                                {"only-addresses", {3, {}, {"sbd-missing"}}},
                                                                {"shutdown-lock", {2, {}, {"only-addresses"}}},
                                                                {"host-fault", {2, {}, {"plain-pair"}}},
                                                                {"isolation", {3, {"interrupted-fencing"}}},
                                                                {"switch-outage", {3, {"shutdowns-in-turn"}}},
                                                                {"storage-outage", {2, {"unfit-survivor"}}},
                                                                {"reboot", {3, {"tested-plugs"}}},
                                                                {"aimed-faults", {3, {"last-resort"}}},
                                                                {"fence-outage", {3, {"failed-fence-test"}}}};
  const auto& card = seed_deck()[seed % seed_deck().size()];
  const bool alternate = seed / seed_deck().size() % 2 == 1 && !card.others.empty();
  return alternate && alternates.contains(card.others.front()) ? alternates.at(card.others.front()) : card;
}

seed_card card_of_seed(std::uint64_t seed, std::size_t machines) {
  if (card_of_seed(seed).machines == machines) return card_of_seed(seed);
  auto fitting = seed_deck();
  std::erase_if(fitting, [&](const seed_card& card) { return card.machines != machines; });
  fitting.push_back({machines, {}}); // without an opening, any draws can combine
  return fitting[seed % fitting.size()];
}

} // namespace troupe::sim
