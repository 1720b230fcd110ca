/* Two voters without a leader take turns to fence. They never power each other off.
 *
 * Both count from the time of their last contact, which is time 0. A node may begin late: its daemon has restarted, or
 * its peer is deaf and it has only just noticed. An `off` lands even if its sender has lost power meanwhile.
 *
 * With several fencing levels, a node first waits for a silent device, and so may use the first turn up to FALLBACK late.
 * All later turns begin that much later.
 *
 * A node that finds that it cannot serve gives up its turn at any moment. Its peer does not know that.
 *
 * A node's disk may hang at any moment, unnoticed, and may recover. Each `off` follows a sync that has completed at most
 * SYNC_LASTS before, so a node whose disk has hung for longer does not fence.
 *
 * A restarted daemon without the file `last-contact` is safe only if the fence devices of both nodes return together.
 */
#define TURN 3
#define OFF_TAKES 2
#define PAUSE 2 /* the longest between two readings of the power */
#ifndef FALLBACK
#define FALLBACK 0
#endif
#define WAIT_OUT (PAUSE + FALLBACK + 4 * TURN)
#define LAST_FAULT (DISKS -> 7 : 14)
#define END (DISKS -> 20 : 64)

#define nothing 0
#define restart_forgets 1 /* a restarted daemon counts turns from its own start */
#define deaf_counts_late 2 /* the peer of a deaf node counts turns from the exclusion */
#define no_wait_out 3      /* a daemon without the file does not wait for the other node */
#define same_wait_out 4    /* two such daemons wait equally long */
#define ignores_fallback 5 /* the first turn may be used late, but node 1 does not delay its turns */
#define swaps_turns 6      /* a node that cannot serve takes the turn of its peer instead of a later one */
#define stretches_turn 7   /* the second node begins its first `off` later, because its reading was slow */
#define syncs_once 8       /* the sync of an earlier turn counts */
#define late_sync_fences 9 /* a node whose sync was late sends its `off` as soon as that completes */
#ifndef DISKS
#define DISKS 0 /* 1: disks hang, instead of the other faults of a node */
#endif
#define SYNC_LASTS 1
#ifndef PLANT
#define PLANT nothing
#endif

byte now;
bool together;    /* the devices return at the same time */
bool up[2];
bool has_device[2];
bool knows[2];    /* the time of the last contact */
bool begun[2];    /* its round */
byte origin[2];
byte first[2];    /* its first turn; from turn 2 on, node 0 has the even turns */
byte read_at[2];  /* + 1: when it finds that its device works */
byte lands[2];    /* + 1: when its `off` reaches the other node */
byte hangs[2];    /* + 1: since when its disk hangs */
byte synced[2];   /* + 1: when its last sync completed */
bool missed[2];   /* a turn, for lack of a sync */

#define DELAY(i) (PLANT == ignores_fallback && i == 1 -> 0 : FALLBACK)
#define AGE(i) (now - origin[i] - DELAY(i))
#define HAS_TURN(i) (AGE(i) <= 0 -> first[i] == 0 : \
                     AGE(i) % TURN == 0 && (AGE(i) / TURN == first[i] || AGE(i) / TURN >= 2 && AGE(i) / TURN % 2 == i))
#define IS_LATE(i) (PLANT == stretches_turn && first[i] == 1 && AGE(i) == 2 * TURN - 1)
#define WAITS(i) (PLANT == no_wait_out -> 0 : (PLANT == same_wait_out -> WAIT_OUT : (1 + i) * WAIT_OUT))
#define IS_DUE(i) (up[i] && begun[i] && !lands[i] && read_at[i] && now + 1 >= read_at[i] && \
                   (knows[i] -> HAS_TURN(i) || IS_LATE(i) || PLANT == late_sync_fences && missed[i] \
                             : now + 1 >= read_at[i] + WAITS(i)))
#define HAS_SYNCED(i) (!DISKS || synced[i] && (now + 1 <= synced[i] + SYNC_LASTS || PLANT == syncs_once))

inline device_returns(i) {
  has_device[i] = true;
  if :: read_at[i] = now + 1 :: read_at[i] = now + 2 :: read_at[i] = now + 1 + PAUSE fi
}

inline fault(i) {
  if
  :: !begun[i] ->
    printf("n%d excludes its deaf peer at %d\n", i, now);
    begun[i] = true; origin[i] = (PLANT == deaf_counts_late -> now : 0)
  :: DISKS && !hangs[i] -> printf("n%d: the disk hangs at %d\n", i, now); hangs[i] = now + 1
  :: DISKS && hangs[i] -> hangs[i] = 0
  :: !DISKS && begun[i] && knows[i] && !lands[i] ->
    printf("n%d: the daemon is restarted at %d\n", i, now);
    first[i] = 2 + i; origin[i] = (PLANT == restart_forgets -> now : 0)
  :: !DISKS && begun[i] && together && !has_device[i] && begun[1 - i] ->
    printf("n%d: the daemon is restarted without the file at %d\n", i, now);
    knows[i] = false
  :: !DISKS && begun[i] && first[i] < 2 ->
    printf("n%d gives up its turn at %d\n", i, now);
    first[i] = (PLANT == swaps_turns -> 1 : 2 + i)
  :: !has_device[i] && !together -> device_returns(i)
  :: !has_device[i] && together -> device_returns(0); device_returns(1)
  :: skip
  fi
}

inline act(i) {
  if :: lands[i] == now + 1 -> up[1 - i] = false :: else fi;
  if :: DISKS && !hangs[i] -> synced[i] = now + 1 :: else fi;
  if
  :: IS_DUE(i) && HAS_SYNCED(i) ->
    printf("n%d sends `off` at %d\n", i, now);
    assert(!hangs[i] || now + 1 <= hangs[i] + SYNC_LASTS);
    lands[i] = now + 1 + OFF_TAKES
  :: IS_DUE(i) && !HAS_SYNCED(i) -> missed[i] = (PLANT == late_sync_fences)
  :: else
  fi
}

init {
  atomic {
    up[0] = true; up[1] = true; knows[0] = true; knows[1] = true;
    if :: together = true :: skip fi;
    if :: first[0] = 1 :: first[1] = 1 fi;
    if :: begun[0] = true; begun[1] = true :: begun[0] = true :: begun[1] = true fi
  }
  do
  :: atomic { now < END ->
       if :: now <= LAST_FAULT -> fault(0); fault(1) :: else fi;
       act(0); act(1);
       assert(up[0] || up[1]);
       now++ }
  :: else -> break
  od
}
