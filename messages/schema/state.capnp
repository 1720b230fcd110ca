# The records of the cluster's state (messages/command/records.hpp says what they mean), as they travel in snapshots and
# enter the state's digest. Append only: never change a type or a number.
# A $dense struct mirrors the key and then the record: same order, same types (see messages/binding/binding.hpp).
@0x8af0e689b7c84560;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::state");

using Config = import "config.capnp";
using Command = import "command.capnp";
using Outage = import "outage.capnp";

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".dense;
using import "limits.capnp".sparse;

# record_decode.cpp checks these against the C++ constants.
const maxVoters :Int64 = 7;
const maxLosses :Int64 = 16384;
const lastCheckAfter :Int64 = 4;
const lastAttemptEnd :Int64 = 3;
const lastRefusal :Int64 = 43;
const lastAccess :Int64 = 8;

struct Entry {
  version @0 :UInt64;
  why @1 :UInt8;
  cause @2 :UInt64;
  union {
    configuration @3 :Configuration;
    definition @4 :Definition;
    member @5 :Member;
    inventory @6 :Inventory;
    holder @7 :Holder;
    assignment @8 :Assignment;
    attempt @9 :Attempt;
    failures @10 :Failures;
    directive @11 :StoredDirective;
    answer @12 :Answer;
    charter @13 :Charter;
    attribute @14 :Attribute;
    notices @15 :Notices;
    calendars @16 :Command.Calendars;
    lease @17 :Lease;
    untold @18 :Untold;
    keptVersion @19 :KeptVersion;
    news @20 :News;
    succession @21 :Succession;
    storage @22 :StorageAccess;
    ticket @23 :Command.Ticket;
    fork @24 :Fork;
    alertProgress @25 :Command.AlertProgress;
    cleanup @26 :LastCleanup;
    recovery @27 :Recovery;
    clockHistory @28 :List(ClockPeriod);
    evacuation @29 :Command.Evacuation;
    token @30 :Token;
    findings @31 :Command.FindingsChanged;
    delayed @32 :Command.AttributeDelayed;
    plug @33 :Plug;
    operation @34 :Data;    # see messages/operations/codec.hpp
    addressLease @35 :OfNode;
    tracking @36 :OfNode;
    outage @37 :Data;       # these three: see messages/embedded/codec.hpp
    availability @38 :Data;
    absence @39 :Data;
    formerFindings @40 :FormerFindings;
    quorumGap @41 :Data;    # see messages/embedded/codec.hpp
    syncSet @42 :Data;
    replicaScores @43 :Data;
    doubleRun @44 :DoubleRun;
    steadyClock @45 :Data;
    availabilityLog @46 :Data;
    incident @47 :Incident;
  }
}

struct Assignment $dense {
  resource @0 :Text $max(Config.maxName);
  places @1 :List(Command.Placement) $maxItems(Command.maxPlaces);
  unplacedAt @2 :Int64;
  why @3 :Outage.Cause $sparse;
}

struct DoubleRun $dense {
  resource @0 :Text $max(Config.maxName);
  foundOn @1 :Text $max(Config.maxName);
  alsoOn @2 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes);
}

struct Incident $dense {
  nodes @0 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes);
  folded @1 :List(Command.FindingsChanged) $maxItems(Command.maxFindings);
  due @2 :Int64;
  isOver @3 :Bool;
}

struct FormerFindings {
  findings @0 :Command.FindingsChanged;
  due @1 :Int64;
}

struct OfNode {
  node @0 :Text;
  value @1 :Data; # see messages/embedded/codec.hpp
}

struct Snapshot {
  index @0 :UInt64;
  now @1 :Int64;
  entries @2 :List(Entry);
  digest @3 :Data;          # of the whole state; checked after reading
}

struct Standing $dense {
  resource @0 :Text $max(Config.maxName);
  definedAt @1 :UInt64;
  max @2 :UInt32;
  nodeMax @3 :UInt32;
  promotedMax @4 :UInt32;
  promotedNodeMax @5 :UInt32;
  reloadableFrom :union { unset @6 :Void; value @7 :UInt64; }
}

struct Configuration {
  value @0 :Config.Cluster;
  resources @1 :List(Standing);
}

struct Definition {
  resource @0 :Text;
  definedAt @1 :UInt64;
  value @2 :Config.Resource;
}

struct Member {
  node @0 :Text;
  configured @1 :Bool;
  machine @2 :Data;
  bootMark @3 :Data;
  boot @4 :UInt64;
  session @5 :UInt64;
  presence @6 :UInt8;
  since @7 :Int64;
  evidence @8 :Text;
  hasDead @9 :Bool;
  deadUpTo @10 :UInt64;
  deadMarks @11 :List(Data);
  reports @12 :UInt64;
  actsFrom @13 :Int64;
  maxLevel @14 :UInt32;
  detachedUntil @15 :Int64;
  braked @16 :Bool;
  host @17 :Command.HostStatus;
}

struct Inventory $dense {
  node @0 :Text $max(Config.maxName);
  boot @1 :UInt64;
  pending @2 :List(Text) $max(Config.maxName) $maxItems(Config.maxResources);
}

struct Holder {
  resource @0 :Text;
  ordinal @1 :UInt32;
  node @2 :Text;
  boot @3 :UInt64;
  phase @4 :UInt8;
  exitCode @5 :Int32;
  healthy @6 :Bool;         # running
  role @7 :UInt8;
  openAct @8 :UInt64;       # 0: none
  openAction @9 :UInt8;
  withdrawn @10 :Bool;
  definition @11 :UInt64;
  openSince @12 :Int64;
  found @13 :Bool;
  onFail @14 :UInt8;        # stop failed
  doubtful @15 :Bool;
  arriving @16 :Bool;       # starting
  toDemote @17 :Bool;       # running
  demoteFailed @18 :Bool;   # failed
  stuck @19 :Bool;          # stop failed
  openDebug @20 :UInt8;
  unready @21 :CheckWait;   # running
  stopRetries @22 :UInt32;  # stop failed
  debug @23 :Bool;
  retired @24 :RetiredSettings;
}

struct RetiredSettings $dense {
  version @0 :UInt64;
  max @1 :UInt32;
  nodeMax @2 :UInt32;
  promotedMax @3 :UInt32;
  promotedNodeMax @4 :UInt32;
  notify @5 :Bool;
}

struct CheckWait $dense {
  id @0 :UInt64;
  after @1 :UInt8 $max(.lastCheckAfter);
  error @2 :Text $max(Command.maxNote);
}

struct Attempt $dense {
  target @0 :Text $max(Config.maxName);
  id @1 :UInt64;
  boot @2 :UInt64;
  executor @3 :Text $max(Config.maxName);
  session @4 :UInt64;
  level @5 :UInt32;
  openedAt @6 :Int64;
  ended @7 :UInt8 $max(.lastAttemptEnd);
  note @8 :Text $max(Command.maxNote);
  byOperator @9 :Bool;
  failures @10 :UInt32;
  lastError @11 :Text $max(Command.maxNote);
  testsPlugs @12 :Bool;
  gateWithoutOff @13 :Int64;
  isTest @14 :Bool;
}

struct Plug {
  target @0 :Text;
  device @1 :Text;
  distrustedSince @2 :UInt64; # 0: trusted
  identity @3 :UInt64;
  survivedOff @4 :Bool;
  powerOnSince @5 :UInt64;    # 0: no power-on is pending
  executor @6 :Text;
  failures @7 :UInt32;
  lastError @8 :Text;
  victimsUntil @9 :Int64;
  wentDownWith @10 :Text;
  lostBoot @11 :UInt64;
  seenOn @12 :UInt64;
  proven @13 :UInt64;
}

struct Failures {
  resource @0 :Text;
  node @1 :Text;
  count @2 :UInt32;
  last @3 :Int64;
  exitCode @4 :Int32;
  note @5 :Text;
  failedStarts @6 :UInt32;
  failedPromotes @7 :UInt32;
  bygone @8 :UInt32;
  wasFenced @9 :Bool;
  fencedAt @10 :Int64;
  operation @11 :UInt8;
  output @12 :Text;
  unrecovered @13 :Bool;
  lostStarts @14 :UInt32;
  sharedLoss @15 :Bool;
}

struct StoredDirective {
  kind @0 :UInt8;
  subject @1 :Text;
  role @2 :UInt8;
  to @3 :Text;
  owner @4 :Text;
  note @5 :Text;
  hasExpiry @6 :Bool;
  expires @7 :Int64;
  ticket @8 :Text;
  node @9 :Text;
  restart @10 :Command.RestartProgress;
  rolling @11 :Command.RollingProgress;
  origin @12 :Command.DirectiveOrigin;    # none: command::implied_origin()
  otherClaims @13 :List(StoredDirective);
  isTest @14 :Bool;
  testFrom @15 :Int64;
}

struct Answer $dense {
  client @0 :UInt64;
  sequence @1 :UInt64;
  index @2 :UInt64;
  refused @3 :UInt8 $max(.lastRefusal);
}

struct Voter $dense {
  node @0 :Text $max(Config.maxName);
  journal @1 :UInt64;
}

struct Loss $dense {
  node @0 :Text $max(Config.maxName);
  at @1 :Int64;
}

struct Charter $dense {
  lineage @0 :Data;
  level @1 :UInt32;
  voters @2 :List(Voter) $maxItems(.maxVoters);
  recentLosses @3 :List(Loss) $maxItems(.maxLosses);
  lastChangeAt @4 :UInt64;
  lastChangeFingerprint @5 :UInt64;
}

struct KeptVersion {
  version @0 :UInt64;
  hasAt @1 :Bool;
  at @2 :Int64;
  node @3 :Text;
  user @4 :Text;
  note @5 :Text;
  what @6 :Config.Cluster;  # none: it is in force
  removedRequests @7 :Command.RestoredState;
}

struct News {
  at @0 :UInt64;
  kind @1 :UInt8;
  what @2 :Data;
  actions @3 :List(UInt8);
  afterGap @4 :Bool;
  rests @5 :Bool;
  effects @6 :Data; # see messages/embedded/codec.hpp
}

struct Attribute $dense {
  node @0 :Text $max(Config.maxName);
  lasts @1 :UInt8 $max(Command.lastLifetime);
  name @2 :Text $max(Command.maxAttributeName);
  value @3 :Text $max(Command.maxAttributeValue);
}

struct Lease $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
  seen @2 :UInt64;
  renewed @3 :Int64;
  lasts @4 :UInt32;         # milliseconds
}

struct Asked $dense {
  node @0 :Text $max(Config.maxName);
  session @1 :UInt64;
}

struct Notices $dense {
  resource @0 :Text $max(Config.maxName);
  id @1 :UInt64;
  operation @2 :UInt8 $max(Command.lastAction);
  what @3 :Command.Planned;
  active @4 :List(Command.Placement) $maxItems(Command.maxPlaces);
  stage @5 :UInt8 $max(Command.lastNoticeStage);
  asked @6 :List(Asked) $maxItems(Config.maxNodes);
  ofLostPrimary @7 :Bool;
}

struct Succession $dense {
  resource @0 :Text $max(Config.maxName);
  what @1 :Command.Planned;
}

struct Untold $dense {
  resource @0 :Text $max(Config.maxName);
  gone @1 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes);
  primaries @2 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes) $sparse;
  failed @3 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes) $sparse;
  attempts @4 :UInt32;
  retryAt @5 :Int64;
}

struct StorageAccess $dense {
  node @0 :Text $max(Config.maxName);
  boot @1 :Data;
  access @2 :UInt8 $max(.lastAccess);
  devices @3 :Text $max(Command.maxAttributeValue);
  attempt @4 :UInt64;
  note @5 :Text $max(Command.maxAttributeValue);
}

struct Fork $dense {
  node @0 :Text $max(Config.maxName);
  journal @1 :UInt64;
}

struct LastCleanup $dense {
  at @0 :UInt64;
  resource @1 :Text $max(Config.maxName);
}

struct GoneNode $dense {
  node @0 :Text $max(Config.maxName);
  reason @1 :Text $max(Command.maxAttributeValue);
}

struct Token $dense {
  key @0 :Data;
  grant @1 :Command.TokenGrant;
  expires @2 :Int64;
  createdBy @3 :Text $max(Command.maxAttributeValue);
  uses @4 :UInt32;
  revoked @5 :Bool;
}

struct Recovery $dense {
  at @0 :Int64;
  user @1 :Text $max(Command.maxAttributeValue);
  node @2 :Text $max(Config.maxName);
  gone @3 :List(GoneNode) $maxItems(Config.maxNodes);
  summary @4 :Text $max(Command.maxAttributeValue);
}

struct ClockPeriod $dense {
  until @0 :Int64;
  ahead @1 :Int64;          # milliseconds
}
