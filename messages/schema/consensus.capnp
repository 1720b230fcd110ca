# What replicas of the log say to each other: messages/consensus.hpp tells what each means. Numbers of slots, rounds and
# journals are plain 64-bit values, ages are nanoseconds.
@0xc1f0b6d2a97e4385;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::consensus");

struct Ballot @0x9b1c5d7e30a2f481 {
  round @0 :UInt64; # and above it, from bit 40 on, the era
  proposer @1 :UInt64;
}

struct Voter @0xd1a6f03b85e92c47 {
  node @0 :Text;
  journal @1 :UInt64;
}

struct Contact @0xa2d84f6b1c905e37 {
  node @0 :Text;
  age @1 :UInt64;
}

struct Batch @0xf5738c1e6a40b29d {
  commands @0 :List(Data);
  elects @1 :List(Voter);
}

struct AcceptedValue @0x8e6a2b9f4c17d053 {
  slot @0 :UInt64;
  number @1 :Ballot;
  value @2 :Batch;
}

struct PreVote @0xd9473a05e8c26bf1 {
  attempt @0 :UInt64;
  chosen @1 :UInt64;
  round @2 :UInt64;
  lasting @3 :Bool;
  replaying @4 :Bool; # no question: it answers a tick while the sender replays its journal
}

struct PreVoteAnswer @0xb06e91d8572c4fa3 {
  attempt @0 :UInt64;
  granted @1 :Bool;
  promised @2 :Ballot;
  chosen @3 :UInt64;
  leader @4 :Text;
  contacts @5 :List(Contact);
  round @6 :UInt64;
  sharedFrom @7 :UInt64; # 0: not stated
}

struct Prepare @0xe37f5a1b8d06c294 {
  number @0 :Ballot;
  first @1 :UInt64;
  chosen @2 :UInt64;
  round @3 :UInt64;
  half @4 :List(UInt64);
}

struct Promise @0x94c8e2073fb5a16d {
  number @0 :Ballot;
  first @1 :UInt64;
  chosen @2 :UInt64;
  more @3 :Bool;
  accepted @4 :List(AcceptedValue);
}

struct Accept @0xcb5d90f7a1e3482f {
  number @0 :Ballot;
  slot @1 :UInt64;
  chosen @2 :UInt64;
  value @3 :Batch;
}

struct Accepted @0xf81a6c3e4b7d9052 {
  number @0 :Ballot;
  slot @1 :UInt64;
}

struct Refusal @0xad02f7c4913b68e5 {
  promised @0 :Ballot;
  chosen @1 :UInt64;
}

struct StalledNode @0xc47e19b3d05a86f2 {
  node @0 :Text;
  cause @1 :UInt8;
}

struct ProgressReport @0xa83d5f0c72e941b6 {
  blocked @0 :Bool;
  diskSlow @1 :Bool;
  cause @2 :UInt8;
  withdrawn @3 :Bool;
  excludes @4 :UInt8;
  unheardMs @5 :UInt32; # 0: not stated
}

struct Tick @0x87d3b0a65e2c1f49 {
  number @0 :Ballot;
  chosen @1 :UInt64;
  silent @2 :List(Contact);
  mute @3 :List(Text);
  stalled @4 :List(StalledNode);
  replaying @5 :List(Text); # stalled too, but older daemons refuse an unknown cause
}

struct CompactTick {
  tick @0 :Tick;
  roster @1 :UInt64;
  bits @2 :Data;
  indexes @3 :List(UInt16);
  agesMs @4 :List(UInt32); # one for each of the indexes
}

struct Ack @0xde94160b7ca8f253 {
  number @0 :Ballot;
  applied @1 :UInt64;
  wards @2 :List(Contact);
  cannotVote @3 :Bool;
  calendar @4 :Int64; # milliseconds since 1970; 0: not told
}

struct Learn @0x9a7e4cf2085db136 {
  first @0 :UInt64;
}

struct Learned @0xb5c1296d0fe84a73 {
  first @0 :UInt64;
  chosen @1 :UInt64;
  values @2 :List(Batch);
}

struct SnapshotAsk @0xe6b8035f9d1a7c42 {
  slot @0 :UInt64;
  offset @1 :UInt64;
}

struct SnapshotChunk @0x8c4f71ea2b6d90f5 {
  slot @0 :UInt64;
  size @1 :UInt64;
  offset @2 :UInt64;
  data @3 :Data;
  era @4 :UInt32;
  voters @5 :List(Voter);
}

struct LogSummary @0xc3d1a7e45b9f2086 {
  applied @0 :UInt64;
  milestoneIndex @1 :UInt64;
  milestoneFingerprint @2 :UInt64;
  session @3 :UInt64;
  boot @4 :Data;
  bootIsRunning @5 :Bool;
  soleVoter @6 :Bool;
  chosen @7 :UInt64;
  era @8 :UInt32;
}

struct ForkNotice @0xe8524f06a1c7d93b {
  receiver @0 :UInt64;
  canLead @1 :Bool;
  offer @2 :UInt64;
  accepted @3 :UInt64;
  hasLastChange @4 :Bool;
  lastChangeIndex @5 :UInt64;
  lastChangeFingerprint @6 :UInt64;
  keepsLog @7 :Bool;
}

struct Message @0xf27b6a90d38e14c5 {
  sender @0 :UInt64;
  body :union {
    preVote @1 :PreVote;
    preVoteAnswer @2 :PreVoteAnswer;
    prepare @3 :Prepare;
    promise @4 :Promise;
    accept @5 :Accept;
    accepted @6 :Accepted;
    refusal @7 :Refusal;
    tick @8 :Tick;
    ack @9 :Ack;
    learn @10 :Learn;
    learned @11 :Learned;
    snapshotAsk @12 :SnapshotAsk;
    snapshotChunk @13 :SnapshotChunk;
    forkNotice @14 :ForkNotice; # only to a peer that has sent a summary
    compactTick @17 :CompactTick; # from level 10 on
  }
  summary @15 :LogSummary;
  progress @16 :ProgressReport;
}
