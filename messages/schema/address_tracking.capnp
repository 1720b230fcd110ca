# See messages/address/tracking.hpp. Append only.
@0xd41c7a90e5b3f268;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::address");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

enum Verdict {
  unknown @0;
  holds @1;
  falling @2;
  failed @3;
  rising @4;
}

struct FailedSpell {
  passedAt @0 :Int64;
  failedAt @1 :Int64;
  recoveredAt @2 :Int64;
}

struct ConditionResult {
  id @0 :UInt64;
  is @1 :Verdict;
  cause @2 :Text $max(512);
  spells @3 :List(FailedSpell) $maxItems(8);
  lacksInterface @4 :Bool;
  since @5 :Int64;
}

struct Neighbourhood {
  link @0 :UInt64;
  ownIp @1 :Text $max(45);
  ownMac @2 :Text $max(95);
  reached @3 :List(Text) $max(63) $maxItems(3);
  silent @4 :List(Text) $max(63) $maxItems(3);
  hasReached @5 :Bool;
  otherMac @6 :Text $max(95);
}

struct TrackingResults {
  conditions @0 :List(ConditionResult) $maxItems(4608);
  networks @1 :List(Neighbourhood) $maxItems(256);
}
