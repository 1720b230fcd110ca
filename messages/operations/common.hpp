// The values that all kinds of operations share. The schema is operation_common.capnp.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::operations {

inline constexpr std::size_t max_cause_subjects = 64; // nodes, and resources, of one cause
inline constexpr std::size_t max_cause_name = 255;    // bytes
inline constexpr std::size_t max_cause_detail = 1024; // bytes

// Why an operation was refused, has failed, or waits. Members that do not apply to the kind are empty.
// The kind is a stable word, which JSON shows too: see messages/causes.
struct cause {
  std::string kind{};
  node_name node{};
  resource_name resource{};
  std::string name{}; // of a group, ticket or check
  std::vector<node_name> nodes{};
  std::vector<resource_name> resources{};
  std::uint32_t count = 0, total = 0; // votes or instances
  log_index operation{};              // another one
  std::string detail{};               // from an agent, a program or an operator; only for display
  bool operator==(const cause&) const = default;
};

enum class ending : std::uint8_t {
  succeeded,
  refused, // nothing was changed
  failed,
  timed_out,
  cancelled,
};

struct final_result {
  ending how{};
  cause why{};                  // empty after a success
  bool needs_attention = false; // `status` reports it until an operator dismisses it or repeats the operation
  bool operator==(const final_result&) const = default;
};

// No other operation can reserve the same node or resource.
struct reservation {
  std::vector<node_name> nodes{}; // they may go offline at any time, so no other operation counts on their votes
  std::vector<resource_name> resources{};
  bool operator==(const reservation&) const = default;
};

struct awaited_resource {
  resource_name resource{};
  bool promoted = false; // it needs a primary too
  bool operator==(const awaited_resource&) const = default;
};

// See actors/operations/drain.hpp.
struct drain_progress {
  std::vector<awaited_resource> awaited{}; // they worked before the drain, and must work after it
  bool operator==(const drain_progress&) const = default;
};

// What a renderer says about an operation.
struct description {
  std::string title{};     // "removal of n3"
  std::string_view step{}; // a stable word, such as "drain"
  std::string step_text{}; // "moving resources off n3"
  node_name node{};        // the subjects of the request, if it has any
  resource_name resource{};
  std::string name{};
};

} // namespace troupe::operations
