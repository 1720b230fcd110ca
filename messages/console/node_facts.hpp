// The answers that only a node itself can give: its actors, links, fence devices and agent output.
#pragma once

#include "messages/config/config.hpp"
#include "messages/console/checks.hpp"

#include <string>
#include <vector>

namespace troupe::console {

struct actor_line {
  std::string path{};
  std::string kind{};
  std::uint64_t waiting = 0;
  std::uint64_t handled = 0;
  std::optional<duration> busy{}; // with its present message, for so long
  bool operator==(const actor_line&) const = default;
};
struct actor_list {
  std::vector<actor_line> actors{};
  std::uint64_t left_out = 0;
  bool operator==(const actor_list&) const = default;
};

struct passed_line { // a message that an actor was sent, or a decision
  std::uint64_t number = 0;
  std::string from{}; // the path of the actor that sent it; empty: nobody can tell
  std::string what{}; // its type; the decision
  duration age{};
  bool operator==(const passed_line&) const = default;
};
struct path_line { // how one node hears another
  node_name from{}, to{};
  bool datagrams = false, stream = false;
  std::optional<duration> round_trip{}; // the middle one of the last; unset: none has come back yet
  std::uint32_t sent = 0, lost = 0;     // of the last
  bool operator==(const path_line&) const = default;
};
struct output_line { // what an agent said when it was last called so
  node_name node{};
  resource_name resource{};
  std::uint32_t ordinal = 0;
  std::string call{}; // "start (act 47)", "monitor"
  duration age{};
  std::int32_t exit_code = 0;
  std::string text{}; // readable, of several lines
  bool operator==(const output_line&) const = default;
};
struct device_line { // a fence device, as a node finds it
  node_name node{};
  device_name device{};
  std::vector<node_name> targets{};
  std::optional<bool> good{};          // by its last rehearsal from there; unset: there was none yet
  std::string trouble{};               // why not
  std::optional<duration> rehearsed{}; // so long ago
  std::string at{};                    // what it is doing now; empty: nothing
  bool operator==(const device_line&) const = default;
};
inline constexpr std::size_t max_build_name = 128; // bytes
struct build_line {
  node_name node{};
  std::string build{}; // as `trouped --version` prints it after the program's name
  bool operator==(const build_line&) const = default;
};
struct node_facts {                // of what was asked; by node
  std::vector<node_name> silent{}; // did not answer in time
  std::vector<actor_line> actors{};
  std::vector<passed_line> passed{}; // oldest first
  std::vector<path_line> paths{};
  std::vector<output_line> outputs{};
  std::vector<device_line> devices{};
  std::uint64_t left_out = 0;
  std::vector<check_line> checks{};
  bool check_pending = false; // ask again
  std::vector<build_line> builds{};
  bool operator==(const node_facts&) const = default;
};

} // namespace troupe::console
