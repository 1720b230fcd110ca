# See messages/operations/switchover.hpp. Append only.
@0xf0d8121ce12733ee;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "operation_common.capnp".Cause;
using import "operation_common.capnp".FinalResult;

struct Switchover {
  subject @0 :Text $max(63);
  from @1 :Text $max(63);
  to @2 :Text $max(63);
}

enum SwitchoverPhase { checking @0; moving @1; confirming @2; returning @3; }
enum ScoreExchange { none @0; due @1; done @2; }

struct SwitchedResource {
  resource @0 :Text $max(63);
  promoted @1 :Bool;
  count @2 :UInt32;
  nodes @3 :List(Text) $max(63) $maxItems(200);
}

struct SwitchedPrimary {
  resource @0 :Text $max(63);
  from @1 :Text $max(63);
  to @2 :Text $max(63);
  fromScore @3 :Int32;
  toScore @4 :Int32;
}

struct SwitchoverRoute {
  subject @0 :Text $max(63);
  resource @1 :Text $max(63);
  promoted @2 :Bool;
  several @3 :Bool;
  from @4 :Text $max(63);
  to @5 :Text $max(63);
}

struct SwitchoverProgress {
  phase @0 :SwitchoverPhase;
  since @1 :Int64;
  route @2 :SwitchoverRoute;
  resources @3 :List(SwitchedResource) $maxItems(200);
  primaries @4 :List(SwitchedPrimary) $maxItems(200);
  warnings @5 :List(Cause) $maxItems(8);
  downSince :union { unset @6 :Void; value @7 :Int64; }
  promotionBegun @8 :Bool;
  scores @9 :ScoreExchange;
  downtime :union { unset @10 :Void; value @11 :Int64; }
  setback @12 :FinalResult;
  returned @13 :Bool;
}
