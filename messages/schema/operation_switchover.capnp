# See messages/operations/switchover.hpp. Append only.
@0xf0d8121ce12733ee;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct Switchover {
  subject @0 :Text $max(63);
  from @1 :Text $max(63);
  to @2 :Text $max(63);
}

struct SwitchoverProgress {
  from @0 :Text $max(63);
  to @1 :Text $max(63);
}
