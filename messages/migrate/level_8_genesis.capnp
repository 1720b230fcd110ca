# The genesis up to level 8. Frozen: see level_8.hpp.
@0xd5619ec4f83a07b2;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::level_8_genesis");

using Config = import "level_8_config.capnp";

struct Voter {
  node @0 :Text;
  journal @1 :UInt64;
}

struct Genesis {
  lineage @0 :Data;
  at @1 :Int64;
  configuration @2 :Config.Cluster;
  voters @3 :List(Voter);
  level @4 :UInt32 = 1;
  recovered @5 :Recovery; # absent: it was formed
}

struct Recovery {
  after @0 :List(Data);
  state @1 :Data;
}
