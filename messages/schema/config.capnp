# The configuration. Each struct mirrors one of messages/config/config.hpp, which explains the fields:
# same order, same types, same defaults (see messages/binding/binding.hpp). Durations are nanoseconds.
# Append only. Never change a default or lower a limit, because stored data depends on them.
@0xc5d0b6f1a37e4d28;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::config");

using import "limits.capnp".min;
using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using import "limits.capnp".sorted;

const maxNodes :Int64 = 1024;
const maxAddresses :Int64 = 8;
const maxAttributes :Int64 = 64;
const maxAmounts :Int64 = 16;
const maxChoices :Int64 = 32;
const maxResources :Int64 = 20000;
const maxGroups :Int64 = 20000;
const maxConstraints :Int64 = 50000;
const maxDevices :Int64 = 512;
const maxParameters :Int64 = 256;
const maxMonitors :Int64 = 16;
const maxInstances :Int64 = 128;
const maxName :Int64 = 63;
const maxText :Int64 = 65536;
const maxFailures :Int64 = 1000;
const maxTimeouts :Int64 = 100;
const maxUrl :Int64 = 2048;
const maxCheckArguments :Int64 = 64;
const maxDepth :Int64 = 255;
const maxFenceLevel :Int64 = 9;
const maxFenceRetries :Int64 = 20;
const maxAlerts :Int64 = 32;
const maxRecipients :Int64 = 16;
const maxGranted :Int64 = 64;
const maxUserOrGroup :Int64 = 256;
const maxEnumerants :Int64 = 256;
const minScore :Int64 = -1000000;
const maxScore :Int64 = 1000000;
const longestMigration :Int64 = 14400000000000; # 4 hours
const longestShutdownLock :Int64 = 604800000000000; # 7 days
const lastTargetRole :Int64 = 2; # only a colocation can name the role `unpromoted`

enum Role { stopped @0; started @1; promoted @2; unpromoted @3; }
enum Action { start @0; stop @1; promote @2; demote @3; }
enum Consequence { usual @0; ignore @1; block @2; stop @3; standby @4; fence @5; demote @6; }
enum ProofKind { power @0; reboot @1; storage @2; watchdog @3; operatorWord @4; assumed @5; }
enum TwicePolicy { keep @0; restart @1; stop @2; block @3; }
enum TicketLoss { stop @0; freeze @1; fence @2; }
enum OrderKind { mandatory @0; optional @1; serial @2; }
enum AlertEvent { node @0; fencing @1; resource @2; attribute @3; }
enum AlertSeverity { info @0; warning @1; critical @2; }
enum AlertFormat { json @0; slack @1; }
enum Right { standby @0; maintenance @1; move @2; start @3; cleanup @4; fence @5; attributes @6; values @7; }
enum FencingPolicy { devices @0; none @1; off @2; }
enum NoQuorumPolicy { stop @0; freeze @1; }
enum MassLossPolicy { wait @0; fence @1; }
enum RemovalPolicy { stop @0; release @1; }
enum PlacementPolicy { spread @0; balanced @1; packed @2; }

struct Parameter {
  name @0 :Text $min(1) $max(.maxName);
  value @1 :Text $max(.maxText);
  secret @2 :Text $max(.maxText); # the name of the secret that holds the value
}

struct Amount {
  kind @0 :Text $max(.maxName);
  amount @1 :Int32 $min(0);
}

struct Address {
  host @0 :Text $min(1) $max(45); # INET6_ADDRSTRLEN without the NUL
  port @1 :UInt16 $min(1);
}

struct Node {
  name @0 :Text $min(1) $max(.maxName);
  key @1 :Data;
  addresses @2 :List(Address) $maxItems(.maxAddresses);
  voter :union { unset @3 :Void; value @4 :Bool; }
  attributes @5 :List(Parameter) $maxItems(.maxAttributes);
  witness @6 :Bool;
  light @7 :Bool;
  runsIn @8 :Text $max(.maxName);
  capacity @9 :List(Amount) $maxItems(.maxAmounts);
  alwaysFence @10 :Bool;
  optIn @11 :Bool;
  evacuate @12 :Bool;
  site @13 :Text $max(.maxName);
  restricted @14 :Bool;
}

struct Agent {
  standard @0 :Text $min(1) $max(.maxName);
  provider @1 :Text $max(.maxName);
  type @2 :Text $min(1) $max(.maxName);
}

struct Monitor {
  interval @0 :Int64 $min(1);
  timeout @1 :Int64 $min(1);
  onlyIn :union { unset @2 :Void; value @3 :Role $max(.lastTargetRole); }
  tolerateFailures @4 :UInt32 $max(.maxFailures);
  depth @5 :UInt32 $max(.maxDepth);
  tolerateTimeouts :union { unset @6 :Void; value @7 :UInt32 $max(.maxTimeouts); }
  onFail @8 :Consequence;
}

struct Clone {
  instances :union { unset @0 :Void; value @1 :UInt32 $min(1) $max(.maxInstances); }
  nodeMax @2 :UInt32 = 1 $max(.maxInstances);
  interleave @3 :Bool;
  ordered @4 :Bool;
  notify @5 :Bool;
}

struct Promotable {
  instances @0 :UInt32 = 1 $max(.maxInstances);
  nodeMax @1 :UInt32 = 1 $max(.maxInstances);
  score :union { unset @2 :Void; value @3 :Int32 $min(.minScore) $max(.maxScore); }
  failureThreshold @4 :UInt32 $max(.maxFailures);
  agentElects @5 :Bool;
  byPosition @6 :Bool;
}

struct InstanceNumber {
  number @0 :UInt32 $max(.maxInstances);
  instances @1 :UInt32 = 1 $min(1) $max(.maxInstances);
  nodeMax @2 :UInt32 = 1 $min(1) $max(.maxInstances);
}

struct OnFail {
  action @0 :Action;
  consequence @1 :Consequence;
}

struct HealthCheck {
  http @0 :Text $max(.maxUrl);
  tcp @1 :Text $max(.maxUrl);
  command @2 :List(Text) $max(.maxText) $maxItems(.maxCheckArguments);
  timeout @3 :Int64 = 10000000000 $min(1);
  onlyIn :union { unset @4 :Void; value @5 :Role $max(.lastTargetRole); }
}

struct Track {
  http @0 :Text $max(.maxUrl);
  tcp @1 :Text $max(.maxUrl);
  command @2 :List(Text) $max(.maxText) $maxItems(.maxCheckArguments);
  interface @3 :Text $max(15);
  interval @4 :Int64 = 1000000000 $min(1);
  timeout @5 :Int64 = 1000000000 $min(1);
  fall @6 :UInt32 = 2 $min(1) $max(.maxFailures);
  rise @7 :UInt32 = 2 $min(1) $max(.maxFailures);
  weight @8 :Int32 $min(.minScore) $max(.maxScore);
  required @9 :Bool;
  nodes @10 :List(Text) $max(.maxName) $maxItems(.maxNodes);
  user @11 :Text $max(.maxUserOrGroup);
}
enum HookState { active @0; backup @1; fault @2; stopped @3; }
struct Hook {
  on @0 :List(HookState) $maxItems(.maxEnumerants);
  command @1 :List(Text) $max(.maxText) $maxItems(.maxCheckArguments);
  timeout @2 :Int64 = 60000000000 $min(1);
  retries @3 :UInt32 $max(100);
  user @4 :Text $max(.maxUserOrGroup);
  nodes @5 :List(Text) $max(.maxName) $maxItems(.maxNodes);
  ignoreExitCode @6 :Bool;
}
struct DrillTest {
  command @0 :List(Text) $max(.maxText) $maxItems(.maxCheckArguments);
  timeout @1 :Int64 = 20000000000 $min(1);
}

struct Resource {
  name @0 :Text $min(1) $max(.maxName);
  agent @1 :Agent;
  params @2 :List(Parameter) $maxItems(.maxParameters);
  startTimeout @3 :Int64 $min(0); # 0: the limit of the systemd unit
  stopTimeout @4 :Int64 $min(0);
  promoteTimeout @5 :Int64 $min(1);
  demoteTimeout @6 :Int64 $min(1);
  monitors @7 :List(Monitor) $maxItems(.maxMonitors);
  clone @8 :Clone;
  promotable @9 :Promotable;
  target @10 :Role = started $max(.lastTargetRole);
  managed @11 :Bool = true;
  priority @12 :Int32 $min(.minScore) $max(.maxScore);
  stickiness :union { unset @13 :Void; value @14 :Int32 $min(.minScore) $max(.maxScore); }
  failureThreshold @15 :UInt32 $max(.maxFailures);
  failureTimeout :union { unset @16 :Void; value @17 :Int64 $min(1); }
  accepts @18 :List(ProofKind) $maxItems(.maxEnumerants);
  onFail @19 :List(OnFail) $maxItems(.maxEnumerants);
  migrate @20 :Int64 $min(0) $max(.longestMigration);
  uses @21 :List(Amount) $maxItems(.maxAmounts);
  onTwice :union { unset @22 :Void; value @23 :TwicePolicy; }
  anyHealth @24 :Bool;
  critical @25 :Bool = true;
  numbered @26 :InstanceNumber;
  check @27 :HealthCheck;
  cloneId @28 :Text $max(.maxName);
  shared @29 :List(Text) $min(1) $max(.maxName) $maxItems(.maxParameters);
  tracks @30 :List(Track) $maxItems(16);
  drill @31 :DrillTest;
  monitored @32 :Bool = true;
  pairFailover @33 :Bool;
  ignoreArp @34 :Bool;
  hooks @35 :List(Hook) $maxItems(16);
  failbackDelay @36 :Int64 $min(0);
}

struct Group {
  name @0 :Text $min(1) $max(.maxName);
  members @1 :List(Text) $min(1) $max(.maxName) $maxItems(.maxResources);
  clone @2 :Clone;
  numbered @3 :Bool;
  cloneId @4 :Text $max(.maxName);
}

struct Location {
  what @0 :Text $min(1) $max(.maxName);
  node @1 :Text $max(.maxName);
  weight @2 :Int32 $min(.minScore) $max(.maxScore);
  where @3 :Text $max(.maxText); # a condition, as its author wrote it
  scoreOf @4 :Text $max(.maxText);
  promoted @5 :Bool;
  look @6 :Bool = true;
}

struct Ticket {
  name @0 :Text $min(1) $max(.maxName);
  what @1 :Text $min(1) $max(.maxName);
  promoted @2 :Bool;
  onLoss @3 :TicketLoss;
  locationsAfter @4 :UInt32 $max(.maxConstraints);
}

struct Colocation {
  what @0 :Text $min(1) $max(.maxName);
  whatRole :union { unset @1 :Void; value @2 :Role; }
  with @3 :Text $min(1) $max(.maxName);
  withRole :union { unset @4 :Void; value @5 :Role; }
  weight @6 :Int32 = 1000000 $min(.minScore) $max(.maxScore);
  by @7 :Text $max(.maxName);
  influence :union { unset @8 :Void; value @9 :Bool; }
}

struct Order {
  first @0 :Text $min(1) $max(.maxName);
  firstAction @1 :Action;
  then @2 :Text $min(1) $max(.maxName);
  thenAction @3 :Action;
  kind @4 :OrderKind;
  symmetrical @5 :Bool = true;
  orFirst @6 :List(Text) $min(1) $max(.maxName) $maxItems(.maxChoices);
  atLeast @7 :UInt32 $max(.maxInstances);
}

struct Plug {
  node @0 :Text $min(1) $max(.maxName);
  plug @1 :Text $max(.maxText);
}

struct FenceDevice {
  name @0 :Text $min(1) $max(.maxName);
  agent @1 :Text $min(1) $max(.maxName);
  targets @2 :List(Text) $min(1) $max(.maxName) $maxItems(.maxNodes);
  plugs @3 :List(Plug) $maxItems(.maxNodes);
  params @4 :List(Parameter) $maxItems(.maxParameters);
  reboot @5 :Bool = true;
  level @6 :UInt32 = 1 $max(.maxFenceLevel);
  retries @7 :UInt32 = 2 $max(.maxFenceRetries);
  timeout @8 :Int64 $min(1);
  budget @9 :Int64 $min(1);
  proves @10 :ProofKind;
  site @11 :Text $max(.maxName);
  sharedPlugs @12 :Bool;
  lastResort @13 :Bool;
}

struct Alert {
  name @0 :Text $min(1) $max(.maxName);
  program @1 :Text $max(.maxText);
  url @2 :Text $max(.maxText);
  recipients @3 :List(Text) $max(.maxText) $maxItems(.maxRecipients);
  events @4 :List(AlertEvent) $maxItems(.maxEnumerants);
  params @5 :List(Parameter) $maxItems(.maxParameters);
  timestampFormat @6 :Text $max(.maxText);
  timeout @7 :Int64 $min(1);
  minSeverity @8 :AlertSeverity;
  foldRepeats @9 :Int64 $min(0);
  caFile @10 :Text $max(.maxText);
  proxy @11 :Text $max(.maxText);
  format @12 :AlertFormat;
  user @13 :Text $max(.maxUserOrGroup);
}

struct Grant {
  right @0 :Right;
  users @1 :List(Text) $min(1) $max(.maxUserOrGroup) $maxItems(.maxGranted) $sorted;
}

struct HealthScores {
  red @0 :Int32 = -1000000 $min(.minScore) $max(.maxScore);
  yellow @1 :Int32 $min(.minScore) $max(.maxScore);
  green @2 :Int32 $min(.minScore) $max(.maxScore);
  base @3 :Int32 $min(.minScore) $max(.maxScore);
}

struct Cluster {
  name @0 :Text $min(1) $max(.maxName);
  tolerate @1 :Int64 = 2000000000 $min(1);
  restartGrace @2 :Int64 = 5000000000 $min(1);
  bootGrace @3 :Int64 = 120000000000 $min(1);
  lateMargin @4 :Int64 = 10000000000 $min(1);
  noQuorum @5 :NoQuorumPolicy;
  massLoss @6 :MassLossPolicy;
  fencing @7 :FencingPolicy = none;
  stickiness @8 :Int32 = 1 $min(.minScore) $max(.maxScore);
  nodes @9 :List(Node) $maxItems(.maxNodes) $sorted;
  resources @10 :List(Resource) $maxItems(.maxResources) $sorted;
  groups @11 :List(Group) $maxItems(.maxGroups) $sorted;
  locations @12 :List(Location) $maxItems(.maxConstraints);
  colocations @13 :List(Colocation) $maxItems(.maxConstraints);
  orders @14 :List(Order) $maxItems(.maxConstraints);
  devices @15 :List(FenceDevice) $maxItems(.maxDevices) $sorted;
  alerts @16 :List(Alert) $maxItems(.maxAlerts) $sorted;
  access @17 :List(Grant) $maxItems(.maxEnumerants);
  placement @18 :PlacementPolicy;
  health @19 :HealthScores;
  shutdownLock :union { unset @20 :Void; value @21 :Int64 $min(1) $max(.longestShutdownLock); }
  onRemoval @22 :RemovalPolicy;
  tickets @23 :List(Ticket) $maxItems(.maxConstraints);
  attributes @24 :List(Parameter) $maxItems(.maxParameters);
  maxOperations @25 :UInt32 = 512 $min(4) $max(4096);
}
