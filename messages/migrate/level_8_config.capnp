# The configuration up to level 8. Frozen: see level_8.hpp.
@0xa8f3c61d92e7405b;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::level_8_config");

enum Role { stopped @0; started @1; promoted @2; unpromoted @3; }
enum ProofKind { power @0; reboot @1; storage @2; watchdog @3; operatorWord @4; assumed @5; }
enum Action { start @0; stop @1; promote @2; demote @3; }
enum OrderKind { mandatory @0; optional @1; serial @2; }
enum FencingPolicy { devices @0; none @1; off @2; }
enum NoQuorumPolicy { stop @0; freeze @1; }
enum MassLossPolicy { wait @0; fence @1; }
enum Vote { automatic @0; no @1; yes @2; witness @3; light @4; }

# From level 8 on, pairs whose names begin with "~" say what a node, a resource or the cluster has no field for
# (config_more.hpp): a new field would change the digest of every configuration.
struct Pair {
  name @0 :Text;
  value @1 :Text;
}

struct Address {
  host @0 :Text;
  port @1 :UInt16;
}

struct Node {
  name @0 :Text;
  key @1 :Data;
  addresses @2 :List(Address);
  vote @3 :Vote;
  attributes @4 :List(Pair);
}

struct Monitor {
  interval @0 :Int64;
  timeout @1 :Int64;
  onlyIn :union {
    anyRole @2 :Void;
    role @3 :Role;
  }
  # The next three lie where tolerateFailures was alone until level 8: at most 1000, so that its upper half was 0. Its own
  # upper four bits say what follows when the monitor fails (config::consequence).
  tolerateFailures @4 :UInt16;
  depth @5 :UInt8;
  timeouts @6 :UInt8; # tolerated, and 1 more; 0: not said
}

struct Clone {
  max @0 :UInt32; # 0: one per node
  nodeMax @1 :UInt32;
  interleave @2 :Bool;
  ordered @3 :Bool;
  notify @4 :Bool;
}

struct Promotable {
  max @0 :UInt32;
  nodeMax @1 :UInt32;
}

struct Resource {
  name @0 :Text;
  standard @1 :Text;
  provider @2 :Text;
  type @3 :Text;
  params @4 :List(Pair);
  startTimeout @5 :Int64;
  stopTimeout @6 :Int64;
  promoteTimeout @7 :Int64;
  demoteTimeout @8 :Int64;
  monitors @9 :List(Monitor);
  clone @10 :Clone;           # absent: no clone
  promotable @11 :Promotable; # absent: not promotable
  target @12 :Role;
  managed @13 :Bool;
  priority @14 :Int32;
  stickiness :union {
    ofCluster @15 :Void;
    own @16 :Int32;
  }
  failureThreshold @17 :UInt32;
  failureTimeout @18 :Int64; # 0: never forgotten
  accepts @19 :List(ProofKind);
  hasPromotionScore @20 :Bool; # of an instance whose agent has said none
  promotionScore @21 :Int32;
  migrate @23 :UInt8; # minutes; 0: it does not move while it runs
  onFail @22 :UInt16; # three bits for each action, the lowest for a start: what follows when it fails
}

struct Group {
  name @0 :Text; # with ":" behind it: a numbered clone
  members @1 :List(Text);
  clone @2 :Clone; # absent: no clone
}

struct Location {
  what @0 :Text;
  node @1 :Text; # or "?", the attribute that has the score, if one has, "?", and the condition: no node's name begins so
  weight @2 :Int32;
  promoted @3 :Bool;
  unsought @4 :Bool; # look = false
}

struct Colocation {
  what @0 :Text; # and "?" and the attribute by which it goes, if it does
  whatRole :union {
    any @1 :Void;
    role @2 :Role;
  }
  with @3 :Text;
  withRole :union {
    any @4 :Void;
    role @5 :Role;
  }
  weight @6 :Int32;
  hasInfluence @7 :Bool;
  influence @8 :Bool;
}

struct Order {
  first @0 :Text; # and after a "|" each that does as well
  firstAction @1 :Action;
  then @2 :Text;
  thenAction @3 :Action;
  kind @4 :OrderKind;
  symmetrical @5 :Bool;
  atLeast @6 :UInt8;
}

# Also an alert, from level 8 on: a list of its own in Cluster would change the digest of every cluster that has none. Its
# agent is "alert", and its one target "!alert", which no node can be: so a program that knows no alerts finds it unsound.
# `plugs` has what it is, by name. So do users' rights: one of agent "access" and target "!access", whose `params` say who
# has each of them, with colons between. And one of agent "more" and target "!more" has the cluster's further pairs.
struct FenceDevice {
  name @0 :Text;
  agent @1 :Text;
  targets @2 :List(Text);
  plugs @3 :List(Pair);
  params @4 :List(Pair);
  reboot @5 :Bool;
  level @6 :UInt32;
  retries @7 :UInt32;
  timeout @8 :Int64;
  budget @9 :Int64;
}

struct Cluster {
  name @0 :Text;
  tolerate @1 :Int64;
  restartGrace @2 :Int64;
  bootGrace @3 :Int64;
  lateMargin @4 :Int64;
  noQuorum @5 :NoQuorumPolicy;
  massLoss @6 :MassLossPolicy;
  fencing @7 :FencingPolicy;
  stickiness @8 :Int32;
  nodes @9 :List(Node);
  resources @10 :List(Resource);
  groups @11 :List(Group);
  locations @12 :List(Location);
  colocations @13 :List(Colocation);
  orders @14 :List(Order);
  devices @15 :List(FenceDevice);
}
