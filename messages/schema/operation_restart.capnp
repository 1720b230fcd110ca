# See messages/operations/restart.hpp. Append only.
@0x9a5849ec7917f538;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct Restart {
  subject @0 :Text $max(63);
  node @1 :Text $max(63);
  allowOutage @2 :Bool;
}

struct RestartProgress {
  enum State { running @0; resourceFailed @1; nodeLost @2; unmanaged @3; }
  struct Instance {
    resource @0 :Text $max(63);
    node @1 :Text $max(63);
    due @2 :Bool;
  }
  struct Baseline {
    resource @0 :Text $max(63);
    running @1 :UInt32;
    promoted @2 :UInt32;
  }
  state @0 :State;
  remaining @1 :List(Instance) $maxItems(16384);
  awaited @2 :List(Baseline) $maxItems(16384);
  node @3 :Text $max(63);
  resource @4 :Text $max(63);
}
