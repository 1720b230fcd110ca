// What the fields of requests, of the status and of the other answers share (wire_fields.hpp).
#pragma once

#include "messages/command/command_codec.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/console/bound_fields.hpp"
#include "messages/console/console_fields.hpp"
#include "messages/embedded/codec.hpp"
#include "messages/events/event_fields.hpp"
#include "messages/findings/catalog.hpp"
#include "messages/operations/codec.hpp"
#include "messages/packed.hpp"

#include <utility>
#include <variant>

// Beside wire_fields, which finds them so.
namespace troupe {

#define TROUPE_LAST(...)                                                                                               \
  template <>                                                                                                          \
  inline constexpr auto last_sent<std::remove_const_t<decltype(__VA_ARGS__)>> = __VA_ARGS__
TROUPE_LAST(reason::formation);
TROUPE_LAST(last_refusal);
TROUPE_LAST(config::role::promoted);
TROUPE_LAST(config::action::demote);
TROUPE_LAST(config::fencing_policy::off);
TROUPE_LAST(config::no_quorum_policy::freeze);
TROUPE_LAST(command::last_directive);
TROUPE_LAST(command::last_origin_kind);
TROUPE_LAST(command::evacuation_state::cleared);
TROUPE_LAST(command::node_role::light);
TROUPE_LAST(command::token_state::used);
TROUPE_LAST(console::about::build);
TROUPE_LAST(console::check_task::stability);
TROUPE_LAST(console::check_kind::monitor);
TROUPE_LAST(console::check_result::failed);
TROUPE_LAST(console::status_scope::records);
TROUPE_LAST(console::part::leader);
TROUPE_LAST(console::start_effect::overrides_configuration);
TROUPE_LAST(console::rejection_kind::other_cluster);
TROUPE_LAST(console::standing::learner);
TROUPE_LAST(console::presence::left);
TROUPE_LAST(console::phase::unknown);
TROUPE_LAST(console::severity::remark);
TROUPE_LAST(console::urgency::notice);
TROUPE_LAST(console::service_state::not_promoted);
TROUPE_LAST(console::change_kind::changed);
TROUPE_LAST(command::fence_mode::forced_test);
#undef TROUPE_LAST

inline void fields(wire_fields& w, command::evacuation& x) {
  w("node", x.node);
  w("fenced", x.fenced);
  w("state", x.state);
  w("problem", x.problem);
}
inline void fields(wire_fields& w, command::token_grant& x) {
  w("role", x.role);
  w("node", x.node);
  w("maxUses", x.max_uses);
  if (w.reads() || x.is_for_api()) w("api", x.api);
}
inline void fields(wire_fields& w, command::directive_origin& x) {
  w("kind", x.kind);
  w("name", x.name, command::max_note);
  w("operation", x.operation);
}
inline void fields(wire_fields& w, outcome& x) {
  w("index", x.index);
  w("refused", x.refused);
}

} // namespace troupe

namespace troupe::console {

template <class Value>
void embedded(wire_fields& w, const char* name, Value& x) {
  auto bytes = w.reads() ? byte_buffer{} : operations::to_bytes(x);
  w(name, bytes);
  if (w.reads()) x = operations::from_bytes<Value>(bytes);
}
// An item that only a newer version can read is left out, so that the rest of the answer stays usable.
template <class Value>
void embedded_list(wire_fields& w, const char* name, std::vector<Value>& items) {
  std::vector<byte_buffer> all;
  for (const auto& item : items) all.push_back(operations::to_bytes(item));
  if (w.reads() || !all.empty()) w(name, all);
  if (!w.reads()) return;
  for (const auto& bytes : all) {
    try {
      items.push_back(operations::from_bytes<Value>(bytes));
    } catch (const malformed&) {
      continue;
    }
  }
}

// The same for the values of messages/outages.
template <class Value>
void outage_list_field(wire_fields& w, const char* name, std::vector<Value>& items) {
  std::vector<byte_buffer> all;
  for (const auto& item : items) all.push_back(embedded::encode(item));
  if (w.reads() || !all.empty()) w(name, all, config::max_resources);
  if (!w.reads()) return;
  for (const auto& bytes : all)
    if (auto item = embedded::decode<Value>(bytes)) items.push_back(std::move(*item));
}

template <class Enum>
Enum enum_named(const std::string& word) {
  std::uint8_t i = 0;
  while (Enum{i} != Enum::unknown && name_of(Enum{i}) != word) ++i;
  return Enum{i};
}
template <class Enum>
void as_word(wire_fields& w, const char* field, Enum& x) {
  std::string word(name_of(x));
  w(field, word, config::max_name);
  if (w.reads()) x = enum_named<Enum>(word);
}

// The name of a request or an answer that is one member of its union, and nothing else. Others have their own is().
template <class Value>
inline constexpr const char* member_name = nullptr;
template <class Value>
bool is(wire_fields& w, Value& x) {
  static_assert(member_name<Value> != nullptr);
  if constexpr (std::is_empty_v<Value>)
    return w.member(member_name<Value>);
  else
    return w.member(member_name<Value>, x);
}
#define TROUPE_MEMBER(type, name)                                                                                      \
  template <>                                                                                                          \
  inline constexpr const char* member_name<type> = name

// False: the message has a member that none of them is.
template <class... Each>
bool one_of(wire_fields& w, std::variant<Each...>& what) {
  if (!w.reads()) return std::visit([&](auto& one) { return is(w, one); }, what);
  return (is(w, what.template emplace<Each>()) || ...);
}

// status_fields.cpp
void fields(wire_fields& w, node_status& x);
void fields(wire_fields& w, wait_line& x);
void fields(wire_fields& w, finding& x);
void fields(wire_fields& w, failover_obstacle& x);

} // namespace troupe::console
