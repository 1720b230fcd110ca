// Configuration values inside other messages. The readers throw `malformed`.
#pragma once

#include "messages/config/config.hpp"

#include <capnp/any.h>
#include <config.capnp.h>

namespace troupe::config {

void fill(wire::config::Cluster::Builder b, const cluster& c);
void fill(wire::config::Resource::Builder b, const resource& r);
cluster cluster_from(capnp::AnyStruct::Reader r);
resource resource_from(wire::config::Resource::Reader r);
// cluster_from(), or its counterpart for the encoding of levels up to 8.
using cluster_reader = cluster (*)(capnp::AnyStruct::Reader);

// Writes the bytes of encode().
void embed(capnp::AnyPointer::Builder to, const cluster& c);
// Also reads the struct of levels up to 8.
cluster embedded_cluster(capnp::AnyPointer::Reader from);

} // namespace troupe::config
