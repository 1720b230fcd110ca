# Parts of console.capnp that messages/binding converts. Each struct mirrors one in messages/console. Append only.
@0xd7a41c93e5b08f26;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::console_parts");

using import "limits.capnp".max;
using import "limits.capnp".maxItems;
using Config = import "config.capnp";

const maxText :Int64 = 4096;
const maxRows :Int64 = 65536;

# refusal_cause.hpp
struct RefusalCause {
  struct Subject {
    key @0 :Text $max(Config.maxName);
    value @1 :Text $max(.maxText);
  }
  kind @0 :Text $max(Config.maxName);
  subjects @1 :List(Subject) $maxItems(16);
}

# resource_cause.hpp
struct ResourceCause {
  kind @0 :Text $max(Config.maxName);
  resource @1 :Text $max(.maxText);
  node @2 :Text $max(.maxText);
  what @3 :Text $max(.maxText);
  nextCommand @4 :Text $max(.maxText);
}

enum Fate { down @0; moves @1; restarts @2; reduced @3; }

struct Effect {
  resource @0 :Text $max(.maxText);
  is @1 :Fate;
  to @2 :List(Text) $max(.maxText) $maxItems(.maxRows);
  wasOnLostNode @3 :Bool;
  standsIn @4 :Bool;
}

struct LossEffects {
  harmed @0 :List(Effect) $maxItems(.maxRows);
  unharmed @1 :UInt32;
  why @2 :Text $max(.maxText);
}

# requests.hpp
struct ReviewTerms {
  isIncomplete @0 :Bool;
  withBaseline @1 :Bool;
}

# settling.hpp
enum SettleResult { reached @0; pending @1; blocked @2; timeout @3; unreachable @4; }
enum SettleScope { named @0; existing @1; all @2; idle @3; }
enum EarlierState { running @0; stopped @1; demoted @2; busy @3; blocked @4; }
enum DirectiveKind {
  standby @0; maintenance @1; targetRole @2; move @3; fence @4; shutdown @5; ban @6; restart @7; rolling @8;
}

struct SettleVerdict {
  kind @0 :SettleResult;
  reason @1 :Text $max(.maxText);
  patience @2 :Int64;
}

struct AwaitedRequest {
  kind @0 :DirectiveKind;
  subject @1 :Text $max(.maxText);
  lifted @2 :Bool;
  role @3 :Config.Role;
  to @4 :Text $max(.maxText);
  node @5 :Text $max(.maxText);
}

struct EarlierResource {
  resource @0 :Text $max(Config.maxName);
  state @1 :EarlierState;
  onNamedNode @2 :Bool;
}

struct FailureCount {
  resource @0 :Text $max(Config.maxName);
  node @1 :Text $max(Config.maxName);
  count @2 :UInt32;
}

struct FailedAction {
  resource @0 :Text $max(Config.maxName);
  node @1 :Text $max(Config.maxName);
  promotion @2 :Bool;
  last @3 :Int64;
  count @4 :UInt32;
}

struct FailedFencing {
  node @0 :Text $max(Config.maxName);
  count @1 :UInt32;
}

struct FailureTally {
  actions @0 :List(FailedAction) $maxItems(.maxRows);
  earlierFencing @1 :List(FailedFencing) $maxItems(.maxRows);
}

struct SettleBaseline {
  resources @0 :List(EarlierResource) $maxItems(.maxRows);
  failures @1 :List(FailureCount) $maxItems(.maxRows);
}

struct SettleQuestion {
  scope @0 :SettleScope;
  names @1 :List(Text) $max(.maxText) $maxItems(262144);
  requests @2 :List(AwaitedRequest) $maxItems(.maxRows);
  mayStop @3 :List(Text) $max(Config.maxName) $maxItems(.maxRows);
  afterChange @4 :Bool;
  before @5 :List(EarlierResource) $maxItems(.maxRows);
  knownFailures @6 :List(FailureCount) $maxItems(.maxRows);
  silent @7 :List(Text) $max(Config.maxName) $maxItems(Config.maxNodes);
  withBaseline @8 :Bool;
}

struct SettleAnswer {
  verdict @0 :SettleVerdict;
  baseline @1 :SettleBaseline;
}

# site_confirmation.hpp
struct ConfirmedNode {
  node @0 :Text $max(Config.maxName);
  boot @1 :UInt64;
  session @2 :UInt64;
}

struct SiteConfirmation {
  nodes @0 :List(ConfirmedNode) $maxItems(Config.maxNodes);
  dryRun @1 :Bool;
  round @2 :UInt32;
}
