# See messages/address. Append only.
@0xa8e2f06b91c4d537;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::address");

using import "limits.capnp".min;
using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using Tracking = import "address_tracking.capnp";

enum Protection { guarded @0; unguarded @1; pinned @2; surplus @3; }

struct VirtualIp {
  ip @0 :Text $max(45);
  prefix @1 :UInt32 $max(128);
  interface @2 :Text $max(15);
  label @3 :Text $max(15);
}

struct HeldAddress {
  resource @0 :Text $min(1) $max(63);
  ip @1 :VirtualIp;
  how @2 :Protection;
}

struct LeaseTerms {
  voters @0 :List(Text) $max(63) $maxItems(1024);
  length @1 :Int64 $min(0);
}

struct LeaseRecord {
  id @0 :UInt64;
  terms @1 :List(LeaseTerms) $maxItems(8);
  addresses @2 :List(HeldAddress) $maxItems(20000); # removed resources stay until they have stopped
  lapsedAt @3 :List(Text) $max(63) $maxItems(1024);
  revoked @4 :Bool;
  expired @5 :Bool;
  lapsedSince @6 :Int64;
  observed @7 :List(Text) $max(63) $maxItems(256);
}

struct LeaseLapsed {
  holder @0 :Text $max(63);
  lease @1 :UInt64;
  withdrawn @2 :Bool;
}

struct LeaseConfirmed {
  version @0 :UInt64;
}

struct Interruption {
  since @0 :Int64 $min(0);
  downtime @1 :Int64 $min(0);
  endedAgo @2 :Int64 $min(0);
  isEstimated @3 :Bool;
}

enum GapCause {
  peer @0;
  unknown @1;
  noQuorum @2;
  restart @3;
  unfit @4;
  shutdown @5;
}

struct ServiceGap {
  since @0 :Int64 $min(0);
  endedAgo @1 :Int64 $min(0);
  why @2 :GapCause;
}

struct ServedAddress {
  resource @0 :Text $min(1) $max(63);
  gap @1 :Interruption;
  isServed @2 :Bool = true;
  gaps @3 :List(ServiceGap) $maxItems(8);
}

struct AddressesServed {
  holder @0 :Text $max(63);
  addresses @1 :List(ServedAddress) $maxItems(256);
}

struct ReportBody {
  union {
    lapsed @0 :LeaseLapsed;
    confirmed @1 :LeaseConfirmed;
    tracking @2 :Tracking.TrackingResults;
    served @3 :AddressesServed;
  }
}

struct Report {
  node @0 :Text $max(63);
  session @1 :UInt64;
  what @2 :ReportBody;
}

struct LeaseRequest {
  lease @0 :UInt64;
  round @1 :UInt64;
  length @2 :Int64 $min(0) $max(3600000);
}

struct LeaseAnswer {
  round @0 :UInt64;
  granted @1 :Bool;
}

struct ClaimNumber {
  daemon @0 :UInt64;
  sent @1 :Int64;
}

struct PairClaims {
  number @0 :ClaimNumber;
  heard @1 :ClaimNumber;
  hasLog @2 :Bool;
  standIns @3 :UInt32;
  served @4 :List(UInt32) $maxItems(256);
  stoodInAt @5 :Int64;
  keepsContested @6 :Bool;
}

struct LeaseMessage {
  union {
    request @0 :LeaseRequest;
    answer @1 :LeaseAnswer;
    claims @2 :PairClaims;
  }
}
