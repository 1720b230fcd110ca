# See messages/address/tracking.hpp. Append only.
@0xd41c7a90e5b3f268;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::address");

using import "limits.capnp".min;
using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct Fitness {
  resource @0 :Text $min(1) $max(63);
}

struct TrackingResults {
  addresses @0 :List(Fitness) $maxItems(256);
}
