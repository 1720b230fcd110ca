# The values of messages/operations/common.hpp. Append only.
@0xeb79217287410dd0;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct Cause {
  kind @0 :Text $max(63);
  node @1 :Text $max(63);
  resource @2 :Text $max(63);
  name @3 :Text $max(255);
  nodes @4 :List(Text) $max(63) $maxItems(64);
  resources @5 :List(Text) $max(63) $maxItems(64);
  count @6 :UInt32;
  total @7 :UInt32;
  operation @8 :UInt64;
  detail @9 :Text $max(1024);
}

enum Ending { succeeded @0; refused @1; failed @2; timedOut @3; cancelled @4; }

struct FinalResult {
  how @0 :Ending;
  why @1 :Cause;
  needsAttention @2 :Bool;
}

struct Reservation {
  nodes @0 :List(Text) $max(63) $maxItems(1024);
  resources @1 :List(Text) $max(63) $maxItems(20000);
}

struct AwaitedResource {
  resource @0 :Text $max(63);
  promoted @1 :Bool;
}

struct DrainProgress {
  awaited @0 :List(AwaitedResource) $maxItems(20000);
}
