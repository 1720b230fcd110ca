# See messages/operations/leave.hpp. Append only.
@0xba02d9615eef35f6;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using Common = import "operation_common.capnp";

struct Leave {
  node @0 :Text $max(63);
}

struct LeaveProgress {
  enum Step { check @0; drain @1; shutDown @2; }
  step @0 :Step;
  session @1 :UInt64;
  drain @2 :Common.DrainProgress;
}
