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

struct ConditionResult {
  id @0 :UInt64;
  is @1 :Verdict;
  cause @2 :Text $max(512);
}

struct TrackingResults {
  conditions @0 :List(ConditionResult) $maxItems(4608);
}
