// What the codecs of records and of their old encoding share.
#pragma once

#include "messages/command/command_wire.hpp"
#include "messages/command/snapshot.hpp"
#include "messages/config/config_wire.hpp"

#include <state.capnp.h>

namespace troupe::binding {

template <>
inline constexpr bool is_inline<outcome> = true;
template <>
inline constexpr bool is_inline<cluster::allowance> = true;
template <>
inline constexpr bool is_inline<cluster::standing> = true;
template <>
inline constexpr bool is_inline<cluster::operator_change> = true;
template <>
inline constexpr bool is_inline<cluster::storage_access> = true;

} // namespace troupe::binding

namespace troupe::cluster::canonical {

using record_sink = std::function<void(const record_view&)>;

// Throws `malformed`.
void read_record(wire::state::Entry::Reader e, config::cluster_reader read_cluster, const record_sink& sink);

} // namespace troupe::cluster::canonical
