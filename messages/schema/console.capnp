# What an operator's command and the daemon say to each other (messages/console/console.hpp). Append only.
# A struct without a fields() function mirrors its C++ struct: see messages/wire_fields.hpp.
@0xb1e6c07d3f52a948;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::console");

using Command = import "command.capnp";
using Config = import "config.capnp";
using Parts = import "console_parts.capnp";
using import "limits.capnp".max;
using import "limits.capnp".maxItems;

struct Request @0xc3a58e2f70d1964b {
  protocol @0 :UInt32;
  union {
    status @1 :Void;
    actors @2 :Void;
    history @3 :UInt32;
    init @4 :AnyPointer;    # a configuration: see config::embed()
    order @5 :Data;         # a command of command.capnp; of its provenance nothing counts
    fence @6 :Fence;
    why @7 :Text;
    plan @8 :PlanQuestion;
    askAttribute @9 :Command.AttributeItem; # without a value
    noteAttribute @10 :Command.AttributeItem;
    attributes @11 :Void;
    config @12 :Void;
    leave @14 :Void;
    configOf @15 :UInt64;   # a version
    versions @16 :Void;
    node @17 :NodeQuestion;
    watchCluster @18 :Void;
    watchNode @19 :NodeQuestion;
    evacuations @23 :Void;
    backup @24 :Void;
    reseal @25 :Reseal;
    tokens @27 :Void;
    debugStart @28 :DebugStart;
    operations @34 :UInt64; # an id, or 0
    previewOperation @35 :PreviewQuestion;
    overrideStandIn @52 :StandInOverride;
  }
  wait @13 :UInt32;         # milliseconds; 0: it does not say
  unlessNeeded @20 :Bool;   # of leave
  settled @21 :Bool;        # of plan
  withSurvival @22 :Bool;
  readOnly @26 :Bool;
  upToDate @29 :Bool;       # of status
  subjects @30 :List(Text); # of history
  hasSince @31 :Bool;
  since @32 :Int64;
  dampen @33 :Int64;        # of noteAttribute; nanoseconds
  hasTerms @36 :Bool;       # of order and plan
  terms @37 :ChangeTerms;
  hasSettling @38 :Bool;    # of status
  settling @39 :Parts.SettleQuestion;
  scope @40 :UInt8;         # of status
  resource @41 :Text;       # of status and config
  onlyFencing @42 :Bool;    # of history
  withoutSurvival @43 :Bool; # of watchCluster
  complete @44 :Bool;       # of attributes
  hasUntil @45 :Bool;       # of history
  until @46 :Int64;
  before @47 :UInt64;       # of history
  withoutRoutine @48 :Bool; # of history
  hasTally @49 :Bool;       # of status
  tally @50 :Parts.FailureTally;
  ofOutages @51 :Bool;      # of history
  apiToken @53 :Text;       # null: none
  caller @54 :Text;         # of status and config
  hasReview @55 :Bool;      # of order
  review @56 :Parts.ReviewTerms;
  ofAvailability @57 :Bool; # of history
}

struct ChangeTerms {
  hasBasis @0 :Bool;
  basis @1 :AnyPointer; # see config::embed()
}

# Data holds a value of messages/operations/codec.hpp.
struct PreviewQuestion {
  what @0 :Data;
  run @1 :UInt64;
}

# Data holds a value of messages/embedded/codec.hpp.
struct OutageList {
  outages @0 :List(Data);
  resources @1 :List(Data);
  hasQuorum @2 :Bool;
  report @3 :List(Data);
  asOf @4 :Int64;
}

struct OperationList {
  lines @0 :List(Data);
  full @1 :List(Data);
}

struct OperationPreview {
  verdict @0 :Data;
  plan @1 :Plan;
}

struct NodeQuestion @0xb8a4e153e69ef4c0 {
  node @0 :Text;
  about @1 :UInt8;
  subject @2 :Text;
  since @3 :UInt64;
  checkTask @4 :UInt8;
  checkRun @5 :UInt64;
  checkEntry @6 :UInt64;
  checkInterface @7 :Text;
}

struct PlanQuestion @0xa70c4e3d95e186ab {
  hasConfiguration @0 :Bool;
  configuration @1 :AnyPointer; # see config::embed()
  failing @2 :List(Text);
  standby @3 :List(Text);
  reloadable @4 :List(Text);
  failingSites @5 :List(Text);
  afterMaintenance @6 :Bool;
  restored @7 :Command.RestoredState;
  tried @8 :List(Request); # each is an order or a fence
  onlyOutcomes @9 :Bool;
  withEffects @10 :Bool;
  cutOff @11 :Bool;
}

struct Reseal {
  name @0 :Text $max(Command.maxAttributeName);
  sealed @1 :Text $max(Command.maxAttributeValue);
  recipient @2 :Data;
}

struct BackupData {
  version @0 :UInt64;
  configuration @1 :AnyPointer; # see config::embed()
  ofOperators @2 :Command.RestoredState;
  ofAgents @3 :List(Command.AttributeItem);
  secrets @4 :List(Command.AttributeItem);
  grantedTickets @5 :List(Text);
}

struct Fence @0x96fb3d2c84d0759a {
  target @0 :Text;
  isVouched @1 :Bool;
  vouched @2 :UInt64;
  note @3 :Text $max(Command.maxNote);
  hasSite @4 :Bool;
  site @5 :Parts.SiteConfirmation;
  mode @6 :UInt8;
}

struct TokenLine {
  id @0 :Text;
  state @1 :UInt8;
  grant @2 :Command.TokenGrant;
  uses @3 :UInt32;
  left @4 :Int64;           # milliseconds
  createdBy @5 :Text;
}

struct ActorLine @0xd4b69f3081e2a75c {
  path @0 :Text;
  kind @1 :Text;
  waiting @2 :UInt64;
  handled @3 :UInt64;
  isBusy @4 :Bool;
  busy @5 :Int64;           # nanoseconds
}

struct Event @0xe5c7a04192f3b86d {
  index @0 :UInt64;
  at @1 :Int64;             # milliseconds since 1970, as all stamps
  node @2 :Text;
  user @3 :Text;
  why @4 :UInt8;
  what @5 :Text;
  refused @6 :UInt8;
  causes @7 :List(UInt64);
  data @8 :EventData;
  parts @9 :List(EventData);
  partsLeftOut @10 :UInt32;
}

struct EventData @0xd41f6b7a93c2e805 {
  kind @0 :UInt8;
  action @1 :UInt8;
  result @2 :UInt8;
  instance @3 :UInt32;
  node @4 :Text;
  resource @5 :Text;
  devices @6 :List(Text);
  nodes @7 :List(Text);
  promoted @8 :List(Text);
  request @9 :UInt64;
  exitCode @10 :Int32;
  level @11 :UInt32;
  time @12 :Int64;          # milliseconds
  name @13 :Text;
  value @14 :Text;
  cause @15 :Text;
}

struct Member @0xf6d8b152a304c97e {
  node @0 :Text;
  configured @1 :Bool;
  here @2 :UInt8;
  hasSince @3 :Bool;
  since @4 :Int64;
  evidence @5 :Text $max(Command.maxNote);
  session @6 :UInt64;
  boot @7 :UInt64;
  notProbed @8 :UInt32;
  witness @9 :Bool;
  light @10 :Bool;
  runsIn @11 :Text;
  unprovable @12 :Bool;
  rests @13 :Bool;
  shutOut @14 :Bool;
  cutFrom @15 :Text;
  givenUp @16 :Bool;
  alwaysFence @17 :Bool;
  bootIsDead @18 :Bool;
  site @19 :Text $max(Config.maxName);
  restricted @20 :Bool;
}

struct Voter @0x87e9c263b415da8f {
  node @0 :Text;
  standing @1 :UInt8;
}

struct Holder @0x98fad374c526eb90 {
  resource @0 :Text;
  ordinal @1 :UInt32;
  node @2 :Text;
  phase @3 :UInt8;
  role @4 :UInt8;
  exitCode @5 :Int32;
  hasOpen @6 :Bool;
  open @7 :UInt8;
  unready @8 :Bool;
  pairFailover @9 :Bool;
  observed @10 :Bool;
  standsIn @11 :Bool;
}

struct Failure @0xa90be485d637fca1 {
  resource @0 :Text;
  node @1 :Text;
  count @2 :UInt32;
  last @3 :Int64;
  exitCode @4 :Int32;
  note @5 :Text $max(Command.maxNote);
  failedStarts @6 :UInt32;
  failedPromotes @7 :UInt32;
  operation @8 :Text;
}

struct Attempt @0xba1cf596e7480db2 {
  target @0 :Text;
  executor @1 :Text;
  openedAt @2 :Int64;
  note @3 :Text $max(Command.maxNote);
  failed @4 :Bool;
  age @5 :Int64;
  failures @6 :UInt32;
  lastError @7 :Text;
  device @8 :Text;
}

struct Directive @0xcb2d06a7f8591ec3 {
  kind @0 :UInt8;
  subject @1 :Text;
  role @2 :UInt8;
  to @3 :Text;
  owner @4 :Text;
  note @5 :Text;
  hasExpiry @6 :Bool;
  expires @7 :Int64;
  left @8 :Int64 = -1;      # nanoseconds; -1: not told
  ticket @9 :Text;
  node @10 :Text;
  restart @11 :Command.RestartProgress;
  rolling @12 :Command.RollingProgress;
  hasRestart @13 :Bool;
  hasRolling @14 :Bool;
  origin @15 :Command.DirectiveOrigin;
  otherClaims @16 :List(Directive);
  version @17 :UInt64;
  age @18 :Int64 = -1;      # nanoseconds; -1: unknown
  mayBeOlder @19 :Bool;
  effect @20 :UInt8;
}

struct Calendar @0xc5d3500bdb3fd390 {
  node @0 :Text;
  ahead @1 :Int64;          # nanoseconds
}

struct Placement @0xc1a6e8d73f9b2045 {
  node @0 :Text;
  ordinal @1 :UInt32;
  role @2 :UInt8;
}

struct Service @0xd2b7f9e8409c3156 {
  resource @0 :Text;
  group @1 :Text;
  cloned @2 :Bool;
  wanted @3 :UInt8;
  managed @4 :Bool;
  assigned @5 :UInt64;
  places @6 :List(Placement);
  now @7 :UInt8;
  promotable @8 :Bool;
  hasAgain @9 :Bool;
  again @10 :Int64;
  tooMany @11 :Bool;
  needsResource @12 :Text;
  needsNode @13 :Text; # unused
  pairFailover @14 :Bool;
  unserved @15 :Bool;
  hasStandInOverride @16 :Bool;
  standInOverride @17 :Bool;
  hasCause @18 :Bool;
  cause @19 :Parts.ResourceCause;
}

struct Wait @0xe3c80af951ad4267 {
  resource @0 :Text;
  ordinal @1 :UInt32;
  node @2 :Text;
  why @3 :Text;
  what @4 :Text;
  blockingNode @5 :Text;
  blockingResource @6 :Text;
}

struct Overdue @0xf4d91b0a62be5378 {
  resource @0 :Text;
  ordinal @1 :UInt32;
  node @2 :Text;
  action @3 :UInt8;
  act @4 :UInt64;
  since @5 :Int64;
  timeout @6 :Int64;        # nanoseconds
  reachable @7 :Bool;
  age @8 :Int64;
}

struct Proof @0x85ea2c1b73cf6489 {
  node @0 :Text;
  boot @1 :UInt64;
  here @2 :Bool;
  attempt @3 :Bool;
  devices @4 :List(Text);
  lastFailure @5 :Text;
  held @6 :List(Text);
  more @7 :UInt32;
  leftOver @8 :Bool;
  spared @9 :Text;
  hasObstacle @10 :Bool;
  obstacle @11 :Finding;
}

struct Cluster @0xdc3e17b8096a2fd4 {
  name @0 :Text;
  lineage @1 :Data;
  level @2 :UInt32;
  index @3 :UInt64;
  now @4 :Int64;
  configuration @5 :UInt64;
  fencing @6 :UInt8;
  members @7 :List(Member);
  voters @8 :List(Voter);
  holders @9 :List(Holder);
  failures @10 :List(Failure);
  attempts @11 :List(Attempt);
  directives @12 :List(Directive);
  leftOut @13 :UInt64;
  halted @14 :Text;
  services @15 :List(Service);
  waits @16 :List(Wait);
  overdue @17 :List(Overdue);
  proofs @18 :List(Proof);
  tolerate @19 :Int64; # nanoseconds, like all durations
  restartGrace @20 :Int64;
  bootGrace @21 :Int64;
  lateMargin @22 :Int64;
  findings @23 :List(Finding);
  calendars @24 :List(Calendar);
  hasSurvival @25 :Bool;
  survival @26 :Survival;
  hasNoQuorum @27 :Bool;
  noQuorum @28 :UInt8;
  newerDirectives @29 :List(Directive); # only read: version 0.4.0 sends the kinds after `shutdown` here
  operations @30 :List(Data);
  failsOverByLease @31 :Bool;
  outages @32 :List(Data);
  syncSets @33 :List(Data);
}

struct Finding @0xb6f04d1e93a8c572 {
  severity @0 :UInt8;
  what @1 :Text;
  wayOut @2 :Text;
  kind @3 :Text;
  node @4 :Text;
  resource @5 :Text;
  device @6 :Text;
  name @7 :Text;
  nodes @8 :List(Text);
  resources @9 :List(Text);
  moreResources @10 :UInt32;
  hasAction @11 :Bool;
  action @12 :UInt8;
  count @13 :UInt32;
  votesNeeded @14 :UInt32;
  votesTotal @15 :UInt32;
  hasExitCode @16 :Bool;
  exitCode @17 :Int32;
  result @18 :Text;
  hasTime @19 :Bool;
  time @20 :Int64;
  cause @21 :Text;
  impact @22 :Text;
  nextCommand @23 :Text;
}

struct Link @0xed4f28c91a7b30e5 {
  peer @0 :Text;
  datagrams @1 :Bool;
  stream @2 :Bool;
}

struct Refused @0xfe5039da2b8c41f6 {
  why @0 :Text;
  count @1 :UInt64;
  lastFrom @2 :Text;
  lastWho @3 :Text;
  last @4 :Int64;
  age @5 :Int64;
  kind @6 :UInt8;
}

struct Status @0x8f614aeb3c9d5207 {
  node @0 :Text;
  session @1 :UInt64;       # 0: none
  belongs @2 :Bool;
  cluster @3 :Cluster;
  part @4 :UInt8;
  leader @5 :Text;
  chosen @6 :UInt64;
  newestKnown @7 :UInt64;
  snapshot @8 :UInt64;
  links @9 :List(Link);
  refused @10 :List(Refused);
  keptOut @11 :Text;
  fenceTroubles @12 :List(Text);
  resourceAgents @13 :List(Text); # folders
  fenceAgents @14 :List(Text);
  historyTrouble @15 :Text;
  findings @16 :List(Finding);
  noAgentCommands @17 :Text; # why there are none
  isUnled @18 :Bool;
  unled @19 :Int64;
  unproved @20 :List(Text);
  hasHealth @21 :Bool;
  health @22 :Health;
  hasLastFailover @23 :Bool;
  lastFailover @24 :FailoverSummary;
  hasSettling @25 :Bool;
  settling @26 :Parts.SettleAnswer;
  hasTally @27 :Bool;
  tally @28 :Parts.FailureTally;
}

struct Problem @0xd7a3c91e5b48f026 {
  cause @0 :Finding;
  consequences @1 :List(Finding);
  urgency @2 :UInt8;
}

struct Health @0xe81b6f24c0d95a37 {
  problems @0 :List(Problem);
  fencing @1 :Text;
}

struct FailoverSummary @0xf92c70a5d1e6b348 {
  node @0 :Text;
  began @1 :Int64;
  ended @2 :Int64;
  over @3 :Bool;
  recovered @4 :UInt32;
  notRecovered @5 :UInt32;
  resource @6 :Text;
  outage @7 :UInt64;
}

struct ActorList @0xa0725bfc4dae6318 {
  actors @0 :List(ActorLine);
  leftOut @1 :UInt64;
}

struct Score @0xb81d5f4ea6f297bc {
  rule @0 :Text;
  value @1 :Int32;
}

struct NodeScore @0xc92e605fb703a8cd {
  node @0 :Text;
  use @1 :Text;
  out @2 :Bool;
  total @3 :Int32;
  failedStarts @4 :UInt32;
  chosen @5 :Bool;
  parts @6 :List(Score);
}

struct Explanation @0xda3f7160c814b9de {
  subject @0 :Text;
  now @1 :List(Text);
  chain @2 :List(Event);
  forgotten @3 :List(UInt64);
  longer @4 :Bool;
  placement @5 :List(Text);
  nodes @6 :List(NodeScore);
  waits @7 :List(Wait);
  others @8 :List(Text);
  unled @9 :Bool;
  asOf @10 :Int64;
  outputs @11 :List(Output);
  hasCause @12 :Bool;
  cause @13 :Parts.ResourceCause;
}

struct Change @0xeb408271d925caef {
  kind @0 :UInt8;
  subject @1 :Text;
  details @2 :List(Text);
  restarts @3 :Bool;
  reloads @4 :Bool;
}

struct Step @0xfc519382ea36dbf0 {
  wave @0 :UInt32;
  kind @1 :Text;
  resource @2 :Text;
  node @3 :Text;
  what @4 :Text;
  because @5 :Text;
  action @6 :Text;
}

struct Plan @0x8d62a493fb47ec01 {
  version @0 :UInt64;
  refused @1 :Text;
  fencing @2 :UInt8;
  changes @3 :List(Change);
  steps @4 :List(Step);
  waits @5 :List(Wait);
  others @6 :List(Text);
  leftOut @7 :UInt64;
  cut @8 :Bool;
  unled @9 :Bool;
  asOf @10 :Int64;
  after @11 :List(Running);
  leaderless @12 :Bool;
  hasObstacle @13 :Bool;
  obstacle @14 :Obstacle;
  watchdogWait @15 :Int64 = -1;
  selfFencing @16 :List(Text);
  deferredStops @17 :List(Text);
  lastSbdDisks @18 :List(Text);
  deadAddresses @19 :List(DeadAddress);
  failsOverByLease @20 :Bool;
  unserved @21 :List(Text); # unused
  tried @22 :List(TriedChange);
  conflicts @23 :List(RuleConflict);
  servedAlone @24 :List(Text); # unused
  pairAddresses @25 :List(Text);
  hasEffects @26 :Bool;
  effects @27 :Parts.LossEffects;
}

struct RuleConflict @0xe81b42b75d1ca923 {
  resource @0 :Text;
  role @1 :UInt8;
  rules @2 :List(Text);
}

struct TriedChange {
  index @0 :UInt64;
  refused @1 :UInt8;
  conflicts @2 :List(Text);
  unchanged @3 :Bool;
  warnings @4 :List(Data); # each is an ExplainedCause of operation.capnp
  hasAwaited @5 :Bool;
  awaited @6 :Parts.SettleQuestion;
}

struct Obstacle @0xd1f3a6c48be20759 {
  kind @0 :Text;
  node @1 :Text;
  device @2 :Text;
  directiveSubject @3 :Text;
  lost @4 :List(Text);
  resources @5 :List(Text);
  more @6 :UInt32;
  lostSites @7 :List(Text);
}

struct Survival @0xa94c07e5d2b8f163 {
  toleratedLosses @0 :UInt32;
  hasObstacle @1 :Bool;
  obstacle @2 :Obstacle;
  sites @3 :List(SiteSurvival) $maxItems(Config.maxNodes);
  unmeasured @4 :List(Text);
  pairAddresses @5 :List(Text);
  unmeasuredTurn @6 :Int64;
}

struct SiteSurvival @0xb6e41d7a93c25f08 {
  site @0 :Text $max(Config.maxName);
  hasObstacle @1 :Bool;
  obstacle @2 :Obstacle;
}

struct DeadAddress @0xe27b59d0c6a3418f {
  node @0 :Text;
  network @1 :UInt32;
}

struct Running @0xeda63e22f083141a {
  resource @0 :Text;
  node @1 :Text;
  role @2 :UInt8;
}

struct Configuration @0x9b73b5a40c58fd12 {
  version @0 :UInt64;
  packed @1 :Data;          # a Cluster of config.capnp, as the flat form of a large one would be no answer
  hasApplied @2 :Bool;
  applied @3 :Event;
  past @4 :Bool;
  restored @5 :Command.RestoredState;
  hasOrigin @6 :Bool;
  origin @7 :Version;
}

struct Passed @0xca529f6b0a64aeca {
  number @0 :UInt64;
  from @1 :Text;
  what @2 :Text;
  age @3 :Int64;            # nanoseconds, like all durations
}

struct Path @0xfb7ca657525afe87 {
  from @0 :Text;
  to @1 :Text;
  datagrams @2 :Bool;
  stream @3 :Bool;
  roundTrip @4 :Int64 = -1; # -1: none
  sent @5 :UInt32;
  lost @6 :UInt32;
}

struct Output @0xebd95e988de58776 {
  node @0 :Text;
  resource @1 :Text;
  ordinal @2 :UInt32;
  call @3 :Text;
  age @4 :Int64;
  exitCode @5 :Int32;
  text @6 :Text;
}

struct Device @0xf4d1f46c959854c8 {
  node @0 :Text;
  device @1 :Text;
  targets @2 :List(Text);
  health @3 :UInt8;         # 0: not known, 1: good, 2: not
  trouble @4 :Text;
  rehearsed @5 :Int64 = -1; # -1: never
  at @6 :Text;
}

struct DebugStart @0xc81d5e7a30f4b962 {
  resource @0 :Text;
  node @1 :Text;
  trace @2 :Bool;
}

struct StandInOverride {
  resource @0 :Text;
  serves @1 :Bool;
  dryRun @2 :Bool;
}

struct CheckLine @0xe27b90c4d15a6f38 {
  kind @0 :UInt8;
  result @1 :UInt8;
  item @2 :Text;
  detail @3 :Text;
  target @4 :Text;
  missingDependency @5 :Text;
  hasExitCode @6 :Bool;
  exitCode @7 :Int32;
  output @8 :Text;
}

struct BuildLine {
  node @0 :Text;
  build @1 :Text;
}

struct NodeFacts @0xa70531a31345dc82 {
  silent @0 :List(Text) $maxItems(Config.maxNodes);
  actors @1 :List(ActorLine);
  passed @2 :List(Passed);
  paths @3 :List(Path);
  outputs @4 :List(Output);
  devices @5 :List(Device);
  leftOut @6 :UInt64;
  checks @7 :List(CheckLine);
  checkPending @8 :Bool;
  builds @9 :List(BuildLine) $maxItems(Config.maxNodes);
}

struct Version @0xdfe54da9fa58ef6f {
  version @0 :UInt64;
  hasAt @1 :Bool;
  at @2 :Int64;
  node @3 :Text $max(Config.maxName);
  user @4 :Text;
  note @5 :Text $max(Command.maxNote);
  inForce @6 :Bool;
  changes @7 :List(Change);
}

struct Answer @0xb1836c0d5ebf7429 {
  union {
    failed @0 :Text;
    formed @1 :Data;        # the lineage
    ordered :group {
      index @2 :UInt64;
      refused @3 :UInt8;
    }
    actors @4 :ActorList;
    events @5 :List(Event);
    status @6 :Status;
    explanation @7 :Explanation;
    plan @8 :Plan;
    attribute :group {
      hasValue @9 :Bool;
      value @10 :Text;
    }
    noted @11 :Void;
    attributes :group {
      items @12 :List(Command.AttributeItem);
      leftOut @13 :UInt64;
    }
    config @14 :Configuration;
    waiting :group {
      unled @15 :Int64;     # nanoseconds
      left @16 :Int64;
    }
    nodeFacts @17 :NodeFacts;
    versions :group {
      versions @18 :List(Version);
      changesLeftOut @19 :UInt64;
    }
    evacuations @20 :List(Command.Evacuation);
    backup @21 :BackupData;
    tokens @22 :List(TokenLine);
    operations @25 :OperationList;
    operationPreview @26 :OperationPreview;
    outages @33 :OutageList;
  }
  hasSearchedFrom @23 :Bool; # of history
  searchedFrom @24 :Int64;
  cause @27 :Parts.RefusalCause; # of failed
  conflicts @28 :List(Text);     # of ordered
  hasReplaced @29 :Bool;
  replaced @30 :UInt64;
  unchanged @31 :Bool;           # of ordered
  warnings @32 :List(Data);      # of ordered; each is an ExplainedCause of operation.capnp
  hasAwaited @34 :Bool;          # of ordered
  awaited @35 :Parts.SettleQuestion;
}
