# The commands of the log (messages/command/command.hpp says what they mean). Append only: never change a type or a number.
# A $dense struct mirrors a C++ struct: same order, same types (see messages/binding/binding.hpp).
@0x9c38f72495670fdc;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::command");

using Config = import "config.capnp";
using Outage = import "outage.capnp";

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".minItems;
using import "limits.capnp".dense;
using import "limits.capnp".sparse;
using import "limits.capnp".presence;
using import "limits.capnp".saturated;

# command_codec.cpp checks these against the C++ constants.
const maxCauses :Int64 = 8;
const maxIfs :Int64 = 256;
const maxNote :Int64 = 1024;
const maxAgentOutput :Int64 = 1024;
const maxAttributeName :Int64 = 255;
const maxAttributeValue :Int64 = 4096; # also of the texts of a record that can be set as an attribute
const maxSecretItems :Int64 = 1024;
const maxPlaces :Int64 = 131072;
const maxRestoredItems :Int64 = 65536;
const maxRestartInstances :Int64 = 16384;
const maxLateMonitors :Int64 = 16;
const maxSentExceptions :Int64 = 64;
const maxFindings :Int64 = 256;
const maxSubjects :Int64 = 64;
const lastReason :Int64 = 17;
const lastRole :Int64 = 2;
const lastAction :Int64 = 3;
const lastProofKind :Int64 = 5;
const lastPatchedList :Int64 = 7;
const lastDirective :Int64 = 8;
const lastFenceMode :Int64 = 2;
const lastOriginKind :Int64 = 7;
const lastRestartState :Int64 = 3;
const lastRollingStep :Int64 = 4;
const lastCondition :Int64 = 3;
const lastDebugMode :Int64 = 2;
const lastCallEnd :Int64 = 4;
const lastNoticeStage :Int64 = 2;
const lastLifetime :Int64 = 1;
const lastPlugEvent :Int64 = 8;
const lastStorageStep :Int64 = 2;
const lastTicketState :Int64 = 2;
const lastNodeRole :Int64 = 2;
const lastEvacuationState :Int64 = 4;
const lastFindingLevel :Int64 = 2;
const lastFindingSource :Int64 = 4;

struct Principal $dense {
  node @0 :Text $max(Config.maxName);
  isUser @1 :Bool $presence(true);
  user @2 :Text $max(.maxNote);
}

struct Provenance $dense {
  level @0 :UInt32;
  at @1 :Int64;             # milliseconds since 1970, as all dates
  causes @2 :List(UInt64) $maxItems(.maxCauses);
  why @3 :UInt8 $max(.lastReason);
  by @4 :Principal;
  client @5 :UInt64;
  sequence @6 :UInt64;
  patience @7 :UInt32;      # milliseconds; this and readTo only on the way to the leader
  readTo @8 :UInt64;
}

struct Placement $dense {
  node @0 :Text $max(Config.maxName);
  ordinal @1 :UInt32;
  role @2 :UInt8 $max(.lastRole);
}

struct Cell $dense {
  resource @0 :Text $max(Config.maxName);
  ordinal @1 :UInt32;
  node @2 :Text $max(Config.maxName);
}

struct Command {
  from @0 :Provenance;
  union {
    nodeJoined :group {
      node @1 :Text $max(Config.maxName);
      machine @2 :Data;
      boot @3 :Data;
      replaces @4 :UInt64;
      maxLevel @5 :UInt32;
      lastContact @48 :Int64;
      endedBy @51 :Int64;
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

struct QuorumRegained $dense {
  missing @0 :Int64;        # milliseconds
  uncounted @1 :Int64;
  isEstimated @2 :Bool;
  wasAway @3 :Bool;
}

struct CalendarOff $dense {
  node @0 :Text $max(Config.maxName);
  by @1 :Int64;             # milliseconds
}

struct Calendars $dense {
  ahead @0 :Int64;          # milliseconds
  off @1 :List(CalendarOff) $maxItems(Config.maxNodes);
}

struct Voter $dense {
  node @0 :Text $max(Config.maxName);
  journal @1 :UInt64;
}

struct NodeLeft $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
}

struct Detach $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  until @2 :Int64;
}

struct Suspected $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  lifted @2 :Bool;
  evidence @3 :Text $max(.maxNote);
}

struct NodeLost $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  evidence @2 :Text $max(.maxNote);
  silence @3 :UInt32 $saturated; # milliseconds
  offPlugs @4 :UInt64;
  isStalled @5 :Bool;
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
  struct KeptRun $dense {
    list @0 :UInt8 $max(.lastPatchedList);
    at @1 :UInt32;
    from @2 :UInt32;
    count @3 :UInt32;
  }
  rest @0 :Config.Cluster;
  kept @1 :List(KeptRun);
}

struct RestartProgress $dense {
  struct Instance $dense {
    resource @0 :Text $max(Config.maxName);
    node @1 :Text $max(Config.maxName);
    due @2 :Bool;
  }
  struct Baseline $dense {
    resource @0 :Text $max(Config.maxName);
    running @1 :UInt32;
    promoted @2 :UInt32;
  }
  state @0 :UInt8 $max(.lastRestartState);
  remaining @1 :List(Instance) $maxItems(.maxRestartInstances);
  awaited @2 :List(Baseline) $maxItems(.maxRestartInstances);
  node @3 :Text $max(Config.maxName);
  resource @4 :Text $max(Config.maxName);
}

struct RollingProgress $dense {
  sequence @0 :UInt64;
  remaining @1 :List(Text) $max(Config.maxName) $minItems(1) $maxItems(Config.maxNodes);
  step @2 :UInt8 $max(.lastRollingStep);
  boot @3 :UInt64;
  keepStandby @4 :Bool;
  runner @5 :Text $max(Config.maxName);
  runnerBoot @6 :UInt64;
  runnerPid @7 :UInt32;
}

struct Directive $dense {
  kind @0 :UInt8 $max(.lastDirective);
  subject @1 :Text $max(Config.maxName);
  lifted @2 :Bool;
  role @3 :UInt8 $max(.lastRole);
  to @4 :Text $max(Config.maxName);
  note @5 :Text $max(.maxNote);
  hasExpiry @6 :Bool $presence(true);
  expires @7 :Int64;
  hasBoot @8 :Bool $presence(true);
  boot @9 :UInt64;
  ticket @10 :Text $max(.maxNote);
  node @11 :Text $max(Config.maxName) $sparse;
  rolling @12 :RollingProgress;
  fenceMode @13 :UInt8 $max(.lastFenceMode);
}

struct DirectiveOrigin $dense {
  kind @0 :UInt8 $max(.lastOriginKind);
  name @1 :Text $max(.maxNote);
  operation @2 :UInt64;
}

struct Cleanup $dense {
  resource @0 :Text $max(Config.maxName);
  node @1 :Text $max(Config.maxName);
}

struct Assignment $dense {
  resource @0 :Text $max(Config.maxName);
  places @1 :List(Placement) $maxItems(.maxPlaces);
  why @2 :Outage.Cause $sparse;
  replaces @3 :ReliesOn $sparse;
}

struct ReliesOn $dense {
  kind @0 :UInt8 $max(.lastCondition);
  resource @1 :Text $max(Config.maxName);
  ordinal @2 :UInt32;
  node @3 :Text $max(Config.maxName);
  version @4 :UInt64;
}

struct Act $dense {
  at @0 :Cell;
  action @1 :UInt8 $max(.lastAction);
  session @2 :UInt64;
  ifs @3 :List(ReliesOn) $maxItems(.maxIfs);
  migrateTo @4 :Text $max(Config.maxName); # absent: not a live migration
  debug @5 :UInt8 $max(.lastDebugMode);
  why @6 :Outage.Cause $sparse;
}

struct Withdraw $dense {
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
  confirms @5 :UInt64;
  lastContact @6 :Int64;
}

struct HostStatus $dense {
  launchError @0 :Text $max(.maxNote);
  lateMonitors @1 :List(Text) $max(Config.maxName) $maxItems(.maxLateMonitors);
  moreLateMonitors @2 :UInt32;
}

struct FenceAttempt $dense {
  target @0 :Text $max(Config.maxName);
  boot @1 :UInt64;
  executor @2 :Text $max(Config.maxName);
  session @3 :UInt64;
  level @4 :UInt32;
}

struct FenceFailed $dense {
  target @0 :Text $max(Config.maxName);
  attempt @1 :UInt64;
  note @2 :Text $max(.maxNote);
  sentNoOff @3 :Bool;
}

struct PlugReport $dense {
  device @0 :Text $max(Config.maxName);
  target @1 :Text $max(Config.maxName);
  event @2 :UInt8 $max(.lastPlugEvent);
  about @3 :UInt64;
  identity @4 :UInt64;
  note @5 :Text $max(.maxNote);
}

struct FenceProof $dense {
  target @0 :Text $max(Config.maxName);
  boot @1 :UInt64;
  kind @2 :UInt8 $max(.lastProofKind);
  attempt @3 :UInt64;
  note @4 :Text $max(.maxNote);
  testedPlugs @5 :UInt64;
}

struct Lease $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  seen @2 :UInt64;
  lasts @3 :UInt32;         # milliseconds
}

struct AttributeItem $dense {
  node @0 :Text $max(Config.maxName);
  lasts @1 :UInt8 $max(.lastLifetime);
  name @2 :Text $max(.maxAttributeName);
  isGone @3 :Bool $presence(false);
  value @4 :Text $max(.maxAttributeValue);
}

struct SecretCopies $dense {
  configuration @0 :UInt64;
  source @1 :UInt64;
  items @2 :List(AttributeItem) $maxItems(.maxSecretItems);
}

struct RestoredState $dense {
  directives @0 :List(Directive) $maxItems(.maxRestoredItems);
  attributes @1 :List(AttributeItem) $maxItems(.maxRestoredItems);
  asOf @2 :UInt64;
  fromBackup @3 :Bool;
}

struct Planned $dense {
  starting @0 :List(Placement) $maxItems(.maxPlaces);
  stopping @1 :List(Placement) $maxItems(.maxPlaces);
  promoting @2 :List(Placement) $maxItems(.maxPlaces);
  demoting @3 :List(Placement) $maxItems(.maxPlaces);
}

struct NoticeBegun $dense {
  resource @0 :Text $max(Config.maxName);
  operation @1 :UInt8 $max(.lastAction);
  what @2 :Planned;
}

struct NoticeTurned $dense {
  resource @0 :Text $max(Config.maxName);
  round @1 :UInt64;
  from @2 :UInt8 $max(.lastNoticeStage);
}

struct CallDetails $dense {
  end @0 :UInt8 $max(.lastCallEnd);
  elapsed @1 :UInt32 $saturated; # milliseconds
  interval @2 :UInt32 $saturated; # milliseconds
  expectedExitCode @3 :Int32;
  output @4 :Text $max(.maxAgentOutput) $sparse;
  servedUntil @5 :Int64;
  downBy @6 :Int64;
}

struct StorageReport $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  step @2 :UInt8 $max(.lastStorageStep);
  devices @3 :Text $max(.maxAttributeValue);
  note @4 :Text $max(.maxAttributeValue);
}

struct Ticket $dense {
  name @0 :Text $max(.maxAttributeName);
  state @1 :UInt8 $max(.lastTicketState);
}

struct TokenGrant $dense {
  role @0 :UInt8 $max(.lastNodeRole);
  node @1 :Text $max(Config.maxName);
  maxUses @2 :UInt32;
  api @3 :Text $max(Config.maxName) $sparse;
}

struct TokenCreated $dense {
  key @0 :Data;
  grant @1 :TokenGrant;
  lifetime @2 :Int64;       # milliseconds
}

struct Evacuation $dense {
  node @0 :Text $max(Config.maxName);
  fenced @1 :UInt64;
  state @2 :UInt8 $max(.lastEvacuationState);
  problem @3 :Text $max(.maxNote);
}

struct ForkReport $dense {
  node @0 :Text $max(Config.maxName);
  cleared @1 :Bool $presence(false);
  journal @2 :UInt64;
}

struct RecipientPosition $dense {
  recipient @0 :Text $max(.maxAttributeValue);
  at @1 :UInt64;
}

struct AlertPosition $dense {
  all @0 :UInt64;
  waits @1 :Bool;
  ahead @2 :List(RecipientPosition) $maxItems(.maxAttributeValue);
  sent @3 :List(SentEvents) $maxItems(.maxAttributeValue) $sparse;
}

struct EventPosition $dense {
  at @0 :UInt64;
  part @1 :UInt64;
}

struct SentEvents $dense {
  recipient @0 :Text $max(.maxAttributeValue);
  upTo @1 :EventPosition;
  unsent @2 :List(EventPosition) $maxItems(.maxSentExceptions);
  held @3 :List(EventPosition) $maxItems(.maxSentExceptions);
}

struct AlertProgress $dense {
  alert @0 :Text $max(.maxAttributeName);
  position @1 :AlertPosition; # absent: the alert was removed
}

struct Finding $dense {
  kind @0 :Text $max(Config.maxName);
  node @1 :Text $max(Config.maxName);
  resource @2 :Text $max(Config.maxName);
  device @3 :Text $max(Config.maxName);
  name @4 :Text $max(.maxNote);
  level @5 :UInt8 $max(.lastFindingLevel);
  nodes @6 :List(Text) $max(Config.maxName) $maxItems(.maxSubjects);
  resources @7 :List(Text) $max(Config.maxName) $maxItems(.maxSubjects);
  moreResources @8 :UInt32;
  count @9 :UInt32;
  votesNeeded @10 :UInt32;
  votesTotal @11 :UInt32;
  action @12 :Text $max(Config.maxName);
  result @13 :Text $max(.maxNote);
  cause @14 :Text $max(.maxNote);
}

struct FindingsChanged $dense {    # a record has no session, and lists its findings as `raised`
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  source @2 :UInt8 $max(.lastFindingSource);
  raised @3 :List(Finding) $maxItems(.maxFindings);
  cleared @4 :List(Finding) $maxItems(.maxFindings);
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
