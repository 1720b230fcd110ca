# See messages/replication/records.hpp. Append only.
@0xc2be1b464227e739;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::replication");

using import "limits.capnp".min;
using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".sorted;

struct Position {
  node @0 :Text $min(1) $max(63);
  value :union { unset @1 :Void; value @2 :UInt64; }
  error @3 :Text $max(1024);
}

struct Lag {
  node @0 :Text $min(1) $max(63);
  behind @1 :UInt64;
  unit @2 :Text $max(32);
}

struct CopyState {
  node @0 :Text $max(63);
  activity @1 :Text $max(32);
  percent :union { unset @2 :Void; value @3 :UInt32; }
  obstacle @4 :Text $max(1024);
  kept @5 :List(Text) $max(256) $maxItems(16);
}

struct SyncSet {
  resource @0 :Text $min(1) $max(63);
  isInvalid @1 :Bool;
  promotion @2 :UInt64;
  lastPrimary @3 :Text $max(63);
  members @4 :List(Text) $max(63) $maxItems(2048) $sorted;
  primary @5 :Text $max(63);
  instances @6 :List(Text) $max(63) $maxItems(2048) $sorted;
  generation @7 :UInt64;
  question @8 :UInt64;
  positions @9 :List(Position) $maxItems(2048);
  lags @10 :List(Lag) $maxItems(2048);
  lastBreak @11 :UInt64;
  copies @12 :List(CopyState) $maxItems(2048);
}

struct PrimaryReport {
  generation @0 :UInt64;
  members @1 :List(Text) $max(63) $maxItems(1024) $sorted;
  lags @2 :List(Lag) $maxItems(1024);
}

struct PositionReport {
  question @0 :UInt64;
  value :union { unset @1 :Void; value @2 :UInt64; }
  error @3 :Text $max(1024);
}

struct Report {
  resource @0 :Text $min(1) $max(63);
  ordinal @1 :UInt32;
  what @2 :Subject;

  struct Subject {
    union {
      primary @0 :PrimaryReport;
      position @1 :PositionReport;
      copy @2 :CopyState;
    }
  }
}

struct ReplicaScore {
  node @0 :Text $min(1) $max(63);
  best @1 :Int32;
  hasFallen @2 :Bool;
  asPrimary @3 :Int32;
}

struct ReplicaScores {
  resource @0 :Text $min(1) $max(63);
  replicas @1 :List(ReplicaScore) $maxItems(2048);
}

struct LossAccepted {
  resource @0 :Text $min(1) $max(63);
  node @1 :Text $min(1) $max(63);
}
