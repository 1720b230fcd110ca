# See messages/operations/rolling_update.hpp. Append only.
@0xf5358653a930146e;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".min;
using Common = import "operation_common.capnp";

struct RollingUpdate {
  struct Resumption {
    sequence @0 :UInt64;
    skip @1 :Bool;
    takeOver @2 :Bool;
  }
  nodes @0 :List(Text) $max(63) $maxItems(1024);
  allowOutage @1 :Bool;
  excluded @2 :List(Text) $max(63) $maxItems(1024);
  expectReboot @3 :Bool;
  pause @4 :Int64 $min(0);
  stepTimeout @5 :Int64 $min(0);
  clientPid @6 :UInt32;
  resumes @7 :Resumption;
}

struct RollingHistory {
  struct PatchedNode {
    node @0 :Text $max(63);
    since @1 :Int64;
  }
  struct ExpectedScore {
    resource @0 :Text $max(63);
    node @1 :Text $max(63);
    score @2 :Int32;
  }
  withoutFallback @0 :List(Common.AwaitedResource) $maxItems(20000);
  patched @1 :List(PatchedNode) $maxItems(1024);
  scores @2 :List(ExpectedScore) $maxItems(4096);
}

struct RollingUpdateProgress {
  enum Step { check @0; drain @1; command @2; rejoin @3; restore @4; }
  enum CommandState {
    none @0; loggedIn @1; running @2; succeeded @3; failed @4; disconnected @5; interrupted @6; unknown @7;
  }
  step @0 :Step;
  remaining @1 :List(Text) $max(63) $maxItems(1024);
  drain @2 :Common.DrainProgress;
  done @3 :List(Text) $max(63) $maxItems(1024);
  clientBoot @4 :UInt64;
  client @5 :CommandState;
  touched @6 :Bool;
  boot @7 :UInt64;
  bootMark @8 :Data;
  shutDown @9 :Bool;
  fenced @10 :Bool;
  onlineSince :union { unset @11 :Void; value @12 :Int64; }
  staysUp @13 :Bool;
  restored @14 :Bool;
  failuresSince @15 :Int64;
  failedProbes @16 :List(Text) $max(63) $maxItems(20000);
  lostPrimaries @17 :List(Text) $max(63) $maxItems(20000);
  failure @18 :Text $max(1024);
  history @19 :RollingHistory;
}

struct RollingReport {
  enum Event {
    loggedIn @0; loginFailed @1; starting @2; succeeded @3; failed @4; disconnected @5; staysUp @6; released @7;
  }
  node @0 :Text $max(63);
  event @1 :Event;
  detail @2 :Text $max(1024);
}
