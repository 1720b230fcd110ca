# The commands of the log (messages/command/command.hpp says what they mean). Append only: never change a type or a number.
@0x9c38f72495670fdc;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::command");

using Config = import "config.capnp";

struct Principal {
  node @0 :Text;
  isUser @1 :Bool;
  user @2 :Text;
}

struct Provenance {
  level @0 :UInt32;
  at @1 :Int64;             # milliseconds since 1970, as all dates
  causes @2 :List(UInt64);
  why @3 :UInt8;
  by @4 :Principal;
  client @5 :UInt64;
  sequence @6 :UInt64;
  patience @7 :UInt32;      # milliseconds; this and readTo only on the way to the leader
  readTo @8 :UInt64;
}

struct Placement {
  node @0 :Text;
  ordinal @1 :UInt32;
  role @2 :UInt8;
}

struct Cell {
  resource @0 :Text;
  ordinal @1 :UInt32;
  node @2 :Text;
}

struct Command {
  from @0 :Provenance;
  union {
    nodeJoined :group {
      node @1 :Text;
      machine @2 :Data;
      boot @3 :Data;
      replaces @4 :UInt64;
      maxLevel @5 :UInt32;
      lastContact @48 :Int64;
    }
    nodeLeft @6 :NodeLeft;
    detach @7 :Detach;
    suspected @8 :Suspected;
    nodeLost @9 :NodeLost;
    configSet @10 :ConfigSet;
    directive @11 :Directive;
    cleanup @12 :Cleanup;
    assigned @13 :List(Assignment);
    act @14 :Act;
    withdraw @15 :Withdraw;
    report @16 :Report;
    fenceAttempt @17 :FenceAttempt;
    fenceFailed @18 :FenceFailed;
    fenceProof @19 :FenceProof;
    levelSet @20 :UInt32;
    tick @21 :Void;
    attributes @22 :List(AttributeItem);
    noticeBegun @23 :NoticeBegun;
    noticeTurned @24 :NoticeTurned;
    votersElected @25 :List(Voter);
    calendars @26 :Calendars;
    lease @27 :Lease;
    latePowerOff @28 :Text;   # the target
    denied @29 :Text;
    lapsed @30 :Text;
    storageReport @31 :StorageReport;
    ticketSet @32 :Ticket;
    forkReport @33 :ForkReport;
    alertProgress @34 :AlertProgress;
    evacuation @35 :Evacuation;
    secretCopies @36 :SecretCopies;
    tokenCreated @37 :TokenCreated;
    tokenRevoked @38 :Text;
    nodeRemoval @39 :NodeLeft;
    findingsChanged @40 :FindingsChanged;
    attributeDelayed @41 :AttributeDelayed;
    plugReport @42 :PlugReport;
    operationRequested @43 :Data; # see messages/operations/codec.hpp
    operationCancelled @44 :Data;
    operationReported @45 :Data;
    operationAdvanced @46 :OperationAdvanced;
    addressReport @47 :Data; # see messages/embedded/codec.hpp
    quorumRegained @49 :QuorumRegained;
    lossAccepted @50 :Data; # see messages/embedded/codec.hpp
  }
}

struct OperationAdvanced {
  id @0 :UInt64;
  version @1 :UInt64;
  next @2 :Data;
  configuration @3 :ConfigSet;
}

struct QuorumRegained {
  missing @0 :Int64;        # milliseconds
  uncounted @1 :Int64;
  isEstimated @2 :Bool;
}

struct CalendarOff {
  node @0 :Text;
  by @1 :Int64;             # milliseconds
}

struct Calendars {
  ahead @0 :Int64;          # milliseconds
  off @1 :List(CalendarOff);
}

struct Voter {
  node @0 :Text;
  journal @1 :UInt64;
}

struct NodeLeft {
  node @0 :Text;
  session @1 :UInt64;
}

struct Detach {
  node @0 :Text;
  session @1 :UInt64;
  until @2 :Int64;
}

struct Suspected {
  node @0 :Text;
  session @1 :UInt64;
  lifted @2 :Bool;
  evidence @3 :Text;
}

struct NodeLost {
  node @0 :Text;
  session @1 :UInt64;
  evidence @2 :Text;
  silence @3 :UInt32;       # milliseconds
  offPlugs @4 :UInt64;
}

struct ConfigSet {
  replaces @0 :UInt64;
  configuration @1 :Config.Cluster;
  note @2 :Text;
  reloadable @3 :List(Text);
  restored @4 :RestoredState;
  token @5 :Text;
  patch @6 :ConfigPatch; # instead of `configuration`
}

struct ConfigPatch {
  struct KeptRun {
    list @0 :UInt8;
    at @1 :UInt32;
    from @2 :UInt32;
    count @3 :UInt32;
  }
  rest @0 :Config.Cluster;
  kept @1 :List(KeptRun);
}

struct RestartProgress {
  struct Instance {
    resource @0 :Text;
    node @1 :Text;
    due @2 :Bool;
  }
  struct Baseline {
    resource @0 :Text;
    running @1 :UInt32;
    promoted @2 :UInt32;
  }
  state @0 :UInt8;
  remaining @1 :List(Instance);
  awaited @2 :List(Baseline);
  node @3 :Text;
  resource @4 :Text;
}

struct RollingProgress {
  sequence @0 :UInt64;
  remaining @1 :List(Text);
  step @2 :UInt8;
  boot @3 :UInt64;
  keepStandby @4 :Bool;
  runner @5 :Text;
  runnerBoot @6 :UInt64;
  runnerPid @7 :UInt32;
}

struct Directive {
  kind @0 :UInt8;
  subject @1 :Text;
  lifted @2 :Bool;
  role @3 :UInt8;
  to @4 :Text;
  note @5 :Text;
  hasExpiry @6 :Bool;
  expires @7 :Int64;
  hasBoot @8 :Bool;
  boot @9 :UInt64;
  ticket @10 :Text;
  node @11 :Text;
  rolling @12 :RollingProgress;
  fenceMode @13 :UInt8;
}

struct DirectiveOrigin {
  kind @0 :UInt8;
  name @1 :Text;
  operation @2 :UInt64;
}

struct Cleanup {
  resource @0 :Text;
  node @1 :Text;
}

struct Assignment {
  resource @0 :Text;
  places @1 :List(Placement);
  unplacedAt @2 :Int64; # only in the state
}

struct ReliesOn {
  kind @0 :UInt8;
  resource @1 :Text;
  ordinal @2 :UInt32;
  node @3 :Text;
  version @4 :UInt64;
}

struct Act {
  at @0 :Cell;
  action @1 :UInt8;
  session @2 :UInt64;
  ifs @3 :List(ReliesOn);
  migrateTo @4 :Text;       # absent: not a live migration
  debug @5 :UInt8;
}

struct Withdraw {
  at @0 :Cell;
  act @1 :UInt64;
}

struct ReportItem {
  resource @0 :Text;
  ordinal @1 :UInt32;
  exitCode @2 :Int32;
  note @3 :Text;
  union {
    actDone :group {
      act @4 :UInt64;
      end @5 :UInt8;
    }
    probed @6 :UInt8;       # the finding
    monitored @7 :Bool;     # healthy
    notified :group {
      round @8 :UInt64;
      stage @9 :UInt8;
      failed @17 :Bool;
    }
    reloaded :group {
      definition @12 :UInt64;
      ok @13 :Bool;
    }
    checked :group {
      wait @14 :UInt64;
      after @15 :UInt8;
      result @16 :UInt8;
    }
    replication @18 :Data;  # see messages/embedded/codec.hpp
  }
  onFail @10 :UInt8;          # monitored: what its definition wants to follow
  call @11 :CallDetails;
}

struct Report {
  node @0 :Text;
  session @1 :UInt64;
  number @2 :UInt64;
  items @3 :List(ReportItem);
  host @4 :HostStatus;
}

struct HostStatus {
  launchError @0 :Text;
  lateMonitors @1 :List(Text);
  moreLateMonitors @2 :UInt32;
}

struct FenceAttempt {
  target @0 :Text;
  boot @1 :UInt64;
  executor @2 :Text;
  session @3 :UInt64;
  level @4 :UInt32;
}

struct FenceFailed {
  target @0 :Text;
  attempt @1 :UInt64;
  note @2 :Text;
  sentNoOff @3 :Bool;
}

struct PlugReport {
  device @0 :Text;
  target @1 :Text;
  event @2 :UInt8;
  about @3 :UInt64;
  identity @4 :UInt64;
  note @5 :Text;
}

struct FenceProof {
  target @0 :Text;
  boot @1 :UInt64;
  kind @2 :UInt8;
  attempt @3 :UInt64;
  note @4 :Text;
  testedPlugs @5 :UInt64;
}

struct Lease {
  node @0 :Text;
  session @1 :UInt64;
  seen @2 :UInt64;
  lasts @3 :UInt32;         # milliseconds
}

struct AttributeItem {
  node @0 :Text;
  lasts @1 :UInt8;
  name @2 :Text;
  isGone @3 :Bool;
  value @4 :Text;
}

struct SecretCopies {
  configuration @0 :UInt64;
  source @1 :UInt64;
  items @2 :List(AttributeItem);
}

struct RestoredState {
  directives @0 :List(Directive);
  attributes @1 :List(AttributeItem);
  asOf @2 :UInt64;
  fromBackup @3 :Bool;
}

struct Planned {
  starting @0 :List(Placement);
  stopping @1 :List(Placement);
  promoting @2 :List(Placement);
  demoting @3 :List(Placement);
}

struct NoticeBegun {
  resource @0 :Text;
  operation @1 :UInt8;
  what @2 :Planned;
}

struct NoticeTurned {
  resource @0 :Text;
  round @1 :UInt64;
  from @2 :UInt8;
}

struct CallDetails {
  end @0 :UInt8;
  elapsed @1 :UInt32;       # milliseconds
  interval @2 :UInt32;      # milliseconds
  expectedExitCode @3 :Int32;
  output @4 :Text;
  servedUntil @5 :Int64;
}

struct StorageReport {
  node @0 :Text;
  session @1 :UInt64;
  step @2 :UInt8;
  devices @3 :Text;
  note @4 :Text;
}

struct Ticket {
  name @0 :Text;
  state @1 :UInt8;
}

struct TokenGrant {
  role @0 :UInt8;
  node @1 :Text;
  maxUses @2 :UInt32;
  api @3 :Text;
}

struct TokenCreated {
  key @0 :Data;
  grant @1 :TokenGrant;
  lifetime @2 :Int64;       # milliseconds
}

struct Evacuation {
  node @0 :Text;
  fenced @1 :UInt64;
  state @2 :UInt8;
  problem @3 :Text;
}

struct ForkReport {
  node @0 :Text;
  cleared @1 :Bool;
  journal @2 :UInt64;
}

struct RecipientPosition {
  recipient @0 :Text;
  at @1 :UInt64;
}

struct AlertPosition {
  all @0 :UInt64;
  waits @1 :Bool;
  ahead @2 :List(RecipientPosition);
  sent @3 :List(SentEvents);
}

struct EventPosition {
  at @0 :UInt64;
  part @1 :UInt64;
}

struct SentEvents {
  recipient @0 :Text;
  upTo @1 :EventPosition;
  unsent @2 :List(EventPosition);
  held @3 :List(EventPosition);
}

struct AlertProgress {
  alert @0 :Text;
  position @1 :AlertPosition; # absent: the alert was removed
}

struct Finding {
  kind @0 :Text;
  node @1 :Text;
  resource @2 :Text;
  device @3 :Text;
  name @4 :Text;
  level @5 :UInt8;
  nodes @6 :List(Text);
  resources @7 :List(Text);
  moreResources @8 :UInt32;
  count @9 :UInt32;
  votesNeeded @10 :UInt32;
  votesTotal @11 :UInt32;
  action @12 :Text;
  result @13 :Text;
  cause @14 :Text;
}

struct FindingsChanged {    # a record has no session, and lists its findings as `raised`
  node @0 :Text;
  session @1 :UInt64;
  source @2 :UInt8;
  raised @3 :List(Finding);
  cleared @4 :List(Finding);
}

struct AttributeDelayed {
  node @0 :Text;
  name @1 :Text;
  change @2 :Change;        # null: the record is removed

  struct Change {
    delay @0 :UInt32;       # milliseconds
    deletes @1 :Bool;
    value @2 :Text;
  }
}
