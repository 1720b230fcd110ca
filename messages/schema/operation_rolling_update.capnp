# See messages/operations/rolling_update.hpp. Append only.
@0xf5358653a930146e;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using Common = import "operation_common.capnp";

struct RollingUpdate {
  nodes @0 :List(Text) $max(63) $maxItems(1024);
  allowOutage @1 :Bool;
}

struct RollingUpdateProgress {
  enum Step { check @0; drain @1; command @2; rejoin @3; restore @4; }
  step @0 :Step;
  remaining @1 :List(Text) $max(63) $maxItems(1024);
  drain @2 :Common.DrainProgress;
}

struct RollingReport {
  node @0 :Text $max(63);
}
