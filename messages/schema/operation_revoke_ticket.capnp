# See messages/operations/revoke_ticket.hpp. Append only.
@0xacac9a21539eba60;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct RevokeTicket {
  ticket @0 :Text $max(255);
  mayFence @1 :List(Text) $max(63) $maxItems(1024);
}

struct RevocationProgress {
  fenced @0 :List(Text) $max(63) $maxItems(1024);
  frozen @1 :List(Text) $max(63) $maxItems(20000);
}
