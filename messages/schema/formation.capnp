# How a cluster is formed and how a node finds it (messages/command/genesis.hpp). Append only.
@0x9d5a41a1f27bd0a3;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::formation");

using Config = import "config.capnp";

struct Voter {
  node @0 :Text;
  journal @1 :UInt64;
}

struct Genesis {
  lineage @0 :Data;
  at @1 :Int64;
  configuration @2 :Config.Cluster;
  voters @3 :List(Voter);
  level @4 :UInt32;
  recovered @5 :Recovery; # absent: it was formed
}

struct Recovery {
  after @0 :List(Data);
  state @1 :Data;
}

struct GenesisPart {
  size @0 :UInt64;
  offset @1 :UInt64;
  data @2 :Data;
}

struct Message {
  round @0 :UInt64;         # reserve, reserved, taken
  lineage @1 :Data;         # taken, formed, refused, genesisPart, askGenesis
  union {
    reserve @2 :Void;
    reserved @3 :UInt64;    # the journal
    taken @4 :Void;
    level8Form @5 :AnyPointer; # only read: see messages/migrate/level_8.hpp
    formed @6 :Void;
    refused @7 :Text;
    seek @8 :Void;
    form @10 :Genesis;
    askCertificate @11 :Void;
    certificate @12 :Data;
    genesisPart @13 :GenesisPart;
    askGenesis @14 :UInt64; # an offset
  }
  member @9 :Bool;          # form, genesisPart
}
