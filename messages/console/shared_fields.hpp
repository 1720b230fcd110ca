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

inline reason last_of(wire_fields&, reason) {
  return reason::formation;
}
inline refusal last_of(wire_fields&, refusal) {
  return last_refusal;
}
inline config::role last_of(wire_fields&, config::role) {
  return config::role::promoted;
}
inline config::action last_of(wire_fields&, config::action) {
  return config::action::demote;
}
inline config::fencing_policy last_of(wire_fields&, config::fencing_policy) {
  return config::fencing_policy::off;
}
inline config::no_quorum_policy last_of(wire_fields&, config::no_quorum_policy) {
  return config::no_quorum_policy::freeze;
}
inline command::directive_kind last_of(wire_fields&, command::directive_kind) {
  return command::last_directive;
}
inline command::origin_kind last_of(wire_fields&, command::origin_kind) {
  return command::last_origin_kind;
}
inline command::evacuation_state last_of(wire_fields&, command::evacuation_state) {
  return command::evacuation_state::cleared;
}
inline void fields(wire_fields& w, command::evacuation& x) {
  w("node", x.node);
  w("fenced", x.fenced);
  w("state", x.state);
  w("problem", x.problem);
}
inline command::node_role last_of(wire_fields&, command::node_role) {
  return command::node_role::light;
}
inline command::token_state last_of(wire_fields&, command::token_state) {
  return command::token_state::used;
}
inline void fields(wire_fields& w, command::token_grant& x) {
  w("role", x.role);
  w("node", x.node);
  w("maxUses", x.max_uses);
  if (w.reads() || x.is_for_api()) w("api", x.api);
}
inline console::about last_of(wire_fields&, console::about) {
  return console::about::build;
}
inline console::check_task last_of(wire_fields&, console::check_task) {
  return console::check_task::stability;
}
inline console::check_kind last_of(wire_fields&, console::check_kind) {
  return console::check_kind::monitor;
}
inline console::check_result last_of(wire_fields&, console::check_result) {
  return console::check_result::failed;
}
inline console::status_scope last_of(wire_fields&, console::status_scope) {
  return console::status_scope::records;
}
inline console::part last_of(wire_fields&, console::part) {
  return console::part::leader;
}
inline console::start_effect last_of(wire_fields&, console::start_effect) {
  return console::start_effect::overrides_configuration;
}
inline console::rejection_kind last_of(wire_fields&, console::rejection_kind) {
  return console::rejection_kind::other_cluster;
}
inline console::standing last_of(wire_fields&, console::standing) {
  return console::standing::learner;
}
inline console::presence last_of(wire_fields&, console::presence) {
  return console::presence::left;
}
inline console::phase last_of(wire_fields&, console::phase) {
  return console::phase::unknown;
}
inline console::severity last_of(wire_fields&, console::severity) {
  return console::severity::remark;
}
inline console::urgency last_of(wire_fields&, console::urgency) {
  return console::urgency::notice;
}
inline console::service_state last_of(wire_fields&, console::service_state) {
  return console::service_state::not_promoted;
}
inline console::change_kind last_of(wire_fields&, console::change_kind) {
  return console::change_kind::changed;
}

// --- what has a codec of its own ---

inline void fields(wire_fields& w, command::directive_origin& x) {
  w("kind", x.kind);
  w("name", x.name, command::max_note);
  w("operation", x.operation);
}
inline void fields(wire_fields& w, command::placement& x) {
  w("node", x.node);
  w("ordinal", x.ordinal);
  w("role", x.role);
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
void fields(wire_fields& w, survival& x);
void fields(wire_fields& w, site_survival& x);
void fields(wire_fields& w, dead_address& x);

} // namespace troupe::console
