# See messages/operations/remove_node.hpp. Append only.
@0xeb428aa278c59118;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using Common = import "operation_common.capnp";

struct RemoveNode {
  node @0 :Text $max(63);
}

struct RemovalProgress {
  enum Step { check @0; drain @1; transferVote @2; shutDown @3; releaseVote @4; }
  step @0 :Step;
  drain @1 :Common.DrainProgress;
}
