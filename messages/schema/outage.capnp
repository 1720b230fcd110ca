# See messages/outages/outage.hpp. Append only.
@0xe83b5a1c94d7026f;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::outage");

using Config = import "config.capnp";
using import "limits.capnp".max;
using import "limits.capnp".maxItems;

enum CauseKind {
  nodeLost @0;
  daemonLost @1;
  nodeRebooted @2;
  nodeFenced @3;
  leaseExpired @4;
  noQuorum @5;
  resourceFailed @6;
  foundStopped @7;
  unitRestarted @8;
  addressUnfit @9;
  standby @10;
  nodeShutdown @11;
  clusterShutdown @12;
  move @13;
  restart @14;
  switchover @15;
  configuration @16;
  maintenance @17;
  placement @18;
  firstStart @19;
  nodeUnfit @20;
}

struct Cause {
  kind @0 :CauseKind;
  node @1 :Text $max(255);
  resource @2 :Text $max(255);
  error @3 :Text $max(2048);
  user @4 :Text $max(2048);
  request @5 :UInt64;
}

enum Uncertainty {
  none @0;
  notFenced @1;
  servedUntilFenced @2;
  estimatedBegin @3;
}

enum StepKind {
  silence @0;
  fencing @1;
  leaseExpiry @2;
  reboot @3;
  failure @4;
  action @5;
}

enum StepResult {
  inProgress @0;
  done @1;
  failed @2;
  rejoined @3;
  interrupted @4;
}

struct Step {
  kind @0 :StepKind;
  node @1 :Text $max(255);
  resource @2 :Text $max(255);
  action @3 :Config.Action;
  from @4 :Int64;
  to @5 :Int64;
  result @6 :StepResult;
  proof @7 :Config.ProofKind;
  failures @8 :UInt32;
  error @9 :Text $max(2048);
}

enum ServiceState {
  unwanted @0;
  serving @1;
  down @2;
}

struct AffectedResource {
  resource @0 :Text $max(255);
  from @1 :Text $max(255);
  to @2 :Text $max(255);
  is @3 :ServiceState = down;
}

enum AlertState {
  none @0;
  nodeLoss @1;
  raised @2;
  deferred @3;
}

struct Period {
  from @0 :Int64;
  to @1 :Int64;
}

struct Downtime {
  possible @0 :List(Period) $maxItems(16);
  certain @1 :List(Period) $maxItems(16);
}

struct Record {
  id @0 :UInt64;
  entry @1 :UInt64;
  why @2 :Cause;
  otherNodes @3 :List(Text) $max(255) $maxItems(8);
  hasOtherCauses @4 :Bool;
  doubt @5 :Uncertainty;
  began @6 :Int64;
  changed @7 :Int64;
  downtime @8 :Int64;
  relapses @9 :UInt32;
  longestUptime @10 :Int64;
  resources @11 :List(AffectedResource) $maxItems(16);
  affected @12 :UInt32;
  down @13 :UInt32;
  givenUp @14 :UInt32;
  moved @15 :Bool;
  hasFailures @16 :Bool;
  steps @17 :List(Step) $maxItems(40);
  omittedSteps @18 :UInt32;
  alert @19 :AlertState;
  opened @20 :Int64;
  openedAt @21 :Int64;
  activeAt @22 :Int64;
  dueAt @23 :Int64;
  uncertain @24 :Int64;
  beginRange @25 :Int64;
  counted @26 :Downtime;
  continuedIn @27 :UInt64;
}

struct Account {
  what @0 :Record;
  asOf @1 :Int64;
}

struct Totals {
  count @0 :UInt64;
  downtime @1 :Int64;
}

struct Term {
  node @0 :Text $max(255);
  from @1 :Int64;
  until @2 :Int64;
  latestUntil @3 :Int64;
}

struct Availability {
  resource @0 :Text $max(255);
  is @1 :ServiceState;
  node @2 :Text $max(255);
  asPrimary @3 :Bool;
  since @4 :Int64;
  outage @5 :UInt64;
  unplanned @6 :Totals;
  planned @7 :Totals;
  terms @8 :List(Term) $maxItems(4096);
  passed @9 :List(UInt64) $maxItems(64);
  subject @10 :Text $max(255);
  correction @11 :Int64;
  uncertain @12 :Int64;
}

struct SteadyClock {
  skipped @0 :Int64;
  ahead @1 :Int64;
  credit @2 :Int64;
  lastStep @3 :Int64;
}

struct Absence {
  node @0 :Text $max(255);
  from @1 :Int64;
  to @2 :Int64;
  entry @3 :UInt64;
  aloneFrom @4 :Int64;
  ofCluster @5 :Bool;
  isEstimated @6 :Bool;
  isGuess @7 :Bool;
}

struct QuorumGap {
  entry @0 :UInt64;
  endedAt @1 :Int64;
  length @2 :Int64;
  uncounted @3 :Int64;
  isEstimated @4 :Bool;
}

enum NoticeKind {
  began @0;
  overdue @1;
  ended @2;
  passed @3;
}

struct Notice {
  kind @0 :NoticeKind;
  about @1 :Account;
}

struct Recovery {
  resource @0 :Text $max(255);
  fromFailedStop @1 :Bool;
  inOutage @2 :Bool;
}

struct News {
  notices @0 :List(Notice) $maxItems(1024);
  recoveries @1 :List(Recovery) $maxItems(4096);
  nodeReturned @2 :Bool;
  leaseExpired @3 :Bool;
}

# See messages/outages/availability_log.hpp.
enum SpellKind {
  unplanned @0;
  planned @1;
  stopped @2;
}

struct Spell {
  from @0 :Int64;
  to @1 :Int64;
  kind @2 :SpellKind;
  isCertain @3 :Bool;
  outage @4 :UInt64;
}

struct DayTotals {
  day @0 :Int64;
  unplanned @1 :Int64;
  planned @2 :Int64;
  stopped @3 :Int64;
  uncertain @4 :Int64;
  outages @5 :UInt32;
  longest @6 :Int64;
}

struct AvailabilityLog {
  subject @0 :Text $max(255);
  coveredFrom @1 :Int64;
  stoppedSince @2 :Int64;
  spells @3 :List(Spell) $maxItems(48);
  days @4 :List(DayTotals) $maxItems(1024);
  summedUntil @5 :Int64;
  summedOutage @6 :UInt64;
  summedDay @7 :Int64;
  summedLength @8 :Int64;
}

struct AvailabilityLine {
  subject @0 :Text $max(255);
  from @1 :Int64;
  to @2 :Int64;
  sum @3 :DayTotals;
  days @4 :List(DayTotals) $maxItems(1024);
}
