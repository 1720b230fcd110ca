# See messages/operations/revoke_ticket.hpp. Append only.
@0xacac9a21539eba60;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct RevokeTicket {
  ticket @0 :Text $max(255);
  mayFence @1 :List(Text) $max(63) $maxItems(1024);
  mayFenceAny @2 :Bool;
}

struct RevocationProgress {
  fenced @0 :List(Text) $max(63) $maxItems(1024);
  frozen @1 :List(Text) $max(63) $maxItems(40000);
  boots @2 :List(UInt64) $maxItems(1024);
  unconfirmed @3 :List(Text) $max(63) $maxItems(1024);
  unfenceable @4 :List(Text) $max(63) $maxItems(1024);
  stopped @5 :List(Text) $max(63) $maxItems(1024);
}
