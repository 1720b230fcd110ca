// What commands mean. A cluster begins with what its founder knows, and rises by a command once every member can
// (command::level_set); a program that knows less does not take part. A change of what an existing command does to the
// state, or of how the state is written, needs a new level: replicas that run different programs must agree to the
// byte.
//
// 1: the first.
// 2: failures say when the node was proved dead with what could not be stopped, or was to be; they do not age as long
//    as it cannot, nor soon after such a death. An operator's word that is given again is a new one.
// 3: failures say how often it could not be promoted, and do not age while another one is; the loss brake counts nodes.
// 4: what is configured while a node is under suspicion has to be looked for there, too.
// 5: voters change (command::voters_elected), and one that is gone may leave the configuration; with a new key for it
//    another machine may join under its name.
// 6: time is the cluster's own; an order to fence lasts; what could not begin holds nothing (SAFETY.md has each rule).
// 7: half of the voters may go on alone when the others are proved dead; so both nodes of two may vote.
// 8: witnesses; a node that was lost too often rests; proofs that free only what accepts them; notices of who died.
//    A good start takes back what the agent had against the node. Conditions of locations, what follows a failure, and
//    what moves while it runs. Light nodes and guests; capacity and health; numbered clones; what is not looked for.
//    Alerts, kept versions, orders that were denied or have lapsed; a look after maintenance; a stray primary is demoted.
//    Services that wait for a node that has left; what is released when it is removed.
// 9: stricter kernel rules for partial failures. Each has a constant below.
#pragma once

#include <cstdint>

namespace troupe {

inline constexpr std::uint32_t known_level = 9; // what this program can apply
inline constexpr std::uint32_t level_of_elections = 5;
inline constexpr std::uint32_t level_of_watched_maintenance = 6;
inline constexpr std::uint32_t level_of_orders = 6; // command::directive_kind::fence and shutdown
inline constexpr std::uint32_t level_of_halves = 7;
inline constexpr std::uint32_t level_of_kinds = 8; // of voters, proofs and notices
inline constexpr std::uint32_t level_of_serial_fencing = 9;      // a node that is being fenced does not fence
inline constexpr std::uint32_t level_of_unprobed_nodes = 9;      // a lost node that is not fenced counts as not probed
inline constexpr std::uint32_t level_of_strict_leases = 9;       // what a watchdog's proof may free
inline constexpr std::uint32_t level_of_reserved_attributes = 9; // one list of attribute names that users cannot set
inline constexpr std::uint32_t level_of_fork_checks = 9;         // peers compare their logs

} // namespace troupe
