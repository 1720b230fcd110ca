// Configuration values inside other messages. The readers throw `malformed`.
#pragma once

#include "messages/config/config.hpp"

#include <capnp/any.h>
#include <config.capnp.h>

namespace troupe::config {

void fill(wire::config::Cluster::Builder b, const cluster& c);
void fill(wire::config::Resource::Builder b, const resource& r);
cluster cluster_from(wire::config::Cluster::Reader r);
resource resource_from(wire::config::Resource::Reader r);

// For a program of unknown version: the struct of level 8 if it holds all of `c`, otherwise the bytes of encode().
void embed_compatible(capnp::AnyPointer::Builder to, const cluster& c);
cluster embedded_cluster(capnp::AnyPointer::Reader from);

} // namespace troupe::config
