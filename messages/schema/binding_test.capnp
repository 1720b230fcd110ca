# Two versions of one schema, for messages/binding/binding.test.cpp.
@0xa6d20f7c3b91e854;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::binding_test");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct OldItem {
  name @0 :Text $max(8);
  count @1 :UInt32 $max(100);
}

struct NewItem {
  name @0 :Text $max(8);
  count @1 :UInt32 $max(100);
  enabled @2 :Bool = true;
  timeout :union { unset @3 :Void; value @4 :Int64; }
  note @5 :Text $max(8);
  parent @6 :OldItem;
}

struct OldList {
  items @0 :List(OldItem) $maxItems(2);
}

struct NewList {
  items @0 :List(NewItem) $maxItems(2);
  tags @1 :List(Text) $max(8) $maxItems(2);
}
