# See messages/operations/operation.hpp and summary.hpp. Append only.
@0xd593552fbd31cf13;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::operation");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".min;
using Config = import "config.capnp";
using Common = import "operation_common.capnp";
using LeaveKind = import "operation_leave.capnp";
using RemovalKind = import "operation_remove_node.capnp";
using RollingKind = import "operation_rolling_update.capnp";
using RestartKind = import "operation_restart.capnp";
using SwitchoverKind = import "operation_switchover.capnp";
using RevocationKind = import "operation_revoke_ticket.capnp";

struct Request {
  union {
    leave @0 :LeaveKind.Leave;
    removeNode @1 :RemovalKind.RemoveNode;
    rollingUpdate @2 :RollingKind.RollingUpdate;
    restart @3 :RestartKind.Restart;
    switchover @4 :SwitchoverKind.Switchover;
    revokeTicket @5 :RevocationKind.RevokeTicket;
  }
}

struct Progress {
  union {
    leave @0 :LeaveKind.LeaveProgress;
    removeNode @1 :RemovalKind.RemovalProgress;
    rollingUpdate @2 :RollingKind.RollingUpdateProgress;
    restart @3 :RestartKind.RestartProgress;
    switchover @4 :SwitchoverKind.SwitchoverProgress;
    revokeTicket @5 :RevocationKind.RevocationProgress;
  }
}

enum ClaimKind { standby @0; maintenance @1; targetRole @2; move @3; ban @4; }

struct Claim {
  kind @0 :ClaimKind;
  subject @1 :Text $max(63);
  node @2 :Text $max(63);
  role @3 :Config.Role;
  to @4 :Text $max(63);
}

struct Release {
  kind @0 :ClaimKind;
  subject @1 :Text $max(63);
  node @2 :Text $max(63);
}

struct ShutDown {
  node @0 :Text $max(63);
  session @1 :UInt64;
}

struct Effect {
  union {
    claim @0 :Claim;
    release @1 :Release;
    shutDown @2 :ShutDown;
  }
}

struct Record {
  id @0 :UInt64;
  what @1 :Request;
  step @2 :Progress;
  owner @3 :Text $max(255);
  origin @4 :Text $max(63);
  note @5 :Text $max(1024);
  began @6 :Int64;
  stepBegan @7 :Int64;
  deadline :union { unset @8 :Void; value @9 :Int64; }
  admitted @10 :Bool;
  waitsFor @11 :Common.Cause;
  waitsSince @12 :Int64;
  reserved @13 :Common.Reservation;
  shutdown @14 :ShutDown;
  cancelledBy @15 :Text $max(255);
  result @16 :Common.FinalResult;
  ended @17 :Int64;
}

struct Change {
  step @0 :Progress;
  effects @1 :List(Effect) $maxItems(20000);
  reserved @2 :Common.Reservation;
  reliesOn @3 :List(Text) $max(63) $maxItems(1024);
  timeout :union { unset @4 :Void; value @5 :Int64 $min(0); }
  waitsFor @6 :Common.Cause;
  result @7 :Common.FinalResult;
}

struct Requested {
  what @0 :Request;
  note @1 :Text $max(1024);
  timeout @2 :Int64 $min(0);
}

struct Cancelled {
  id @0 :UInt64;
  kind @1 :Text $max(63);
}

struct Reported {
  id @0 :UInt64;
  report @1 :RollingKind.RollingReport;
}

struct ExplainedCause {
  what @0 :Common.Cause;
  text @1 :Text $max(2048);
}

struct Summary {
  id @0 :UInt64;
  kind @1 :Text $max(63);
  title @2 :Text $max(1024);
  node @3 :Text $max(63);
  resource @4 :Text $max(63);
  name @5 :Text $max(255);
  owner @6 :Text $max(255);
  note @7 :Text $max(1024);
  began @8 :Int64;
  elapsed @9 :Int64;
  timeLeft :union { unset @10 :Void; value @11 :Int64; }
  step @12 :Text $max(63);
  stepText @13 :Text $max(1024);
  admitted @14 :Bool;
  cancelling @15 :Bool;
  ended :union { unset @16 :Void; value @17 :Common.Ending; }
  needsAttention @18 :Bool;
  why @19 :ExplainedCause;
}

struct Verdict {
  refusal @0 :ExplainedCause;
  warnings @1 :List(ExplainedCause) $maxItems(256);
  checksPending @2 :Bool;
  supposed @3 :Record;
}
