/* Who goes on when exactly half of the voters is left: elections, reconfiguration, reboots and proofs of death.
 *
 * What was said stays readable, also for a later boot of whoever reads it, and to read is to receive. So each message may
 * be late, come twice, or never; a cut link is the last of these. A shot lands at any time after it was sent, and does
 * what a loss of power does, which may come at any time as well: a late shot, or two nodes that shoot each other, are
 * losses of power, and need no state of their own.
 *
 * What happens in one step here may take longer in life, where that can only break something off:
 * - the voters of an ordinary ballot promise it together;
 * - a half makes its notes together, when it reads the first proof. Earlier notes are broken sooner.
 * A voter that excludes its stalled or deaf peer only loses messages, so that needs no step either.
 * A leader has one slot open at a time, so there are no holes.
 *
 * With -DWITNESS and N = 3, n2 is a witness that the others have voted out. Its log still has three voters. It runs nothing
 * and is never fenced, so its absence is only a loss of messages. The search begins when n1 has given up its vote too.
 *
 * With -DDEPARTURES, one election may leave a single voter: three become one, or the only voter passes its vote on. A node
 * may lose its vote at any moment, so the search covers every rule for when it does.
 *
 * check.py sets the sizes, and plants a mistake with -DPLANT=name.
 */
#ifndef N
#define N 2 /* nodes; all vote at first, and all have joined */
#endif
#ifndef SLOTS
#define SLOTS 4
#endif
#ifndef BOOTS
#define BOOTS 2 /* of each machine */
#endif
#ifndef ERAS
#define ERAS 3
#endif
#ifndef ROUNDS
#define ROUNDS 2 /* ballots of each node in each era */
#endif

#define no_standing 1         /* who has just booted takes part in an even split */
#define old_proof 2           /* nobody minds that the dead have spoken since */
#define proof_before_answer 3 /* nor that they spoke between the proof and the campaign */
#define forget_accepted 4     /* the half elects itself without a look at what it has accepted */
#define start_before_disk 5   /* services start when the election is proposed */
#define less_than_half 6
#define proof_for_some 7      /* one of the others is not proved dead */
#define silence_is_proof 8
#define wiped_votes 9         /* a journal that was lost votes on under its old name */
#define notes_outlive 10      /* a round goes on after a daemon has died, and has forgotten whom it had heard */
#define BROKEN 128
#define one_accepts 11        /* the election does not wait for the whole half */
#define half_goes_on 12       /* the half decides other things before it has elected itself */
#define leads_on 13           /* who promises a higher ballot goes on leading by its own */
#define shoots_at_once 14     /* who has just booted shoots */
#define confirms_while_alone 15 /* a voter that is campaigning alone confirms its rebooted peer */
#define confirms_old_log 16     /* a rebooted voter is confirmed without the slots that its peer has decided alone */
#define confirmation_outlives 17 /* a confirmation survives the next boot */
#define takeover_is_wrong 18     /* no mistake: shows that n1 can reboot, vote again and take over without the witness */
#define new_voters_decide 19     /* an election counts as chosen when the new voters have accepted it */
#define nothing 0
#ifndef PLANT
#define PLANT nothing
#endif

#ifdef WITNESS
#define IS_WITNESS(node) ((node) == 2)
#define HAS_REJOINED (joined[known * N + 1] > 0) /* the witness stays down at least until n1 has rebooted */
#define MAY_RESIGN false /* that precedes the search */
#else
#define IS_WITNESS(node) false
#define HAS_REJOINED true
#ifdef DEPARTURES
#define MAY_RESIGN false /* DEPARTURE replaces it */
#else
#define MAY_RESIGN true
#endif
#endif

#if defined(DEPARTURES) && N == 3
/* The three voters compete for one slot, with one ballot each. */
#define IS_SEARCHED(node) (chosen[node] == 0 || COUNT(VOTERS(node)) == 1)
#define LAST_ROUND 0
#else
#define IS_SEARCHED(node) true
#define LAST_ROUND (ROUNDS - 1)
#endif

#define SET(node) (1 << (node))
#define IN(node, set) ((set) >> (node) & 1)
#define COUNT(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1) + ((set) >> 3 & 1))
#define BALLOT(era, round, node) (((era) * ROUNDS + (round)) * N + (node))
#define ERA_OF(ballot) ((ballot) / (ROUNDS * N))
#define BALLOTS (ERAS * ROUNDS * N)
#define AT(ballot, slot) ((ballot) * (SLOTS + 1) + (slot))

/* What a slot may hold. */
#define START(node) (32 + (node)) /* the service, on the boot that has joined last */
#define JOIN(node, its_boot) (64 + (node) * 8 + (its_boot))
#define ELECT(set) (128 + (set))

/* The log as far as anybody knows it to be chosen, and what it means up to each slot. A node's own log is a prefix. */
byte known;
byte log[SLOTS + 1];
byte era[SLOTS + 1];
byte voters[SLOTS + 1];
byte holder[SLOTS + 1];       /* of the service: node + 1 */
byte holders_boot[SLOTS + 1];
byte joined[(SLOTS + 1) * N]; /* the boot that each node has joined with */

/* The machines. */
byte on;                      /* a set of nodes */
byte runs;                    /* where the service is */
byte boot[N];

/* On disk. */
byte chosen[N];               /* the length of the prefix that the node knows to be chosen */
byte promised[N];             /* a ballot */
byte value[BALLOTS * (SLOTS + 1)]; /* what the ballot's owner has proposed there */
byte votes[BALLOTS * (SLOTS + 1)]; /* who has accepted it */
byte alone_up_to[N];          /* the highest slot that it has accepted as a half. A new daemon assumes its whole log */

/* In memory. */
byte confirmed[N];            /* + 1: the era in which the other of two voters has given it standing */
byte seen[N];                 /* the ballot that this voter had promised then */
byte ballot[N];               /* + 1: by which the node leads, or wants to */
byte told[N];                 /* who has promised that */
bool leads[N];                /* and it has proposed something new */
byte half[N];                 /* who may decide by it alone; mostly nobody. Before there is a ballot, a proof is sought */
byte dead[N];                 /* who was off since the half has made its notes */

hidden byte b, c, k, m, v, w;

#define VOTERS(node) voters[chosen[node]]
#define ERA(node) era[chosen[node]]
#define UP(node) IN(node, on)
#define VOTES(node) IN(node, VOTERS(node))
#define OPEN(node) AT(ballot[node] - 1, chosen[node] + 1)
#define OTHERS(node) (VOTERS(node) & ~half[node])
#define MAJORITY(node, set) (2 * COUNT((set) & VOTERS(node)) > COUNT(VOTERS(node)))
#define ENOUGH(node, set) (half[node] && ((set) & half[node]) == half[node] || MAJORITY(node, set))
#define IS_HALF(node, set) (((set) & VOTERS(node)) == (set) && \
                            (PLANT == less_than_half -> COUNT(set) == (COUNT(VOTERS(node)) - 1) / 2 \
                                                      : 2 * COUNT(set) == COUNT(VOTERS(node))))
#define JOINED(node) (joined[chosen[node] * N + node] == boot[node])
#define STANDS(node) (JOINED(node) || confirmed[node] == ERA(node) + 1)
#define SIDE(node) (half[node] -> half[node] : VOTERS(node))
#define TOP(node) (seen[node] > promised[node] -> seen[node] : promised[node])
#define HAS_BALLOT(node) (TOP(node) < BALLOT(ERA(node), LAST_ROUND, node))
#define NEXT(node) (TOP(node) < BALLOT(ERA(node), 0, node) -> BALLOT(ERA(node), 0, node) : \
                    BALLOT(ERA(node), 1 + (TOP(node) - BALLOT(ERA(node), 0, node)) / N, node))
#define PROMISES(node, asker) (VOTES(node) && ERA(node) == ERA(asker) && promised[node] < NEXT(asker))
/* This note stands between the node and its promise. */
#define NOTED(node, asker) (IN(node, half[asker]) && !IN(node, told[asker]))

inline follow(x) { ballot[x] = 0; told[x] = 0; half[x] = 0; dead[x] = 0; leads[x] = false }

/* x receives something from y. That ends what a half has begun whose note x has made, if y is not of that half. */
inline hear(x, y) {
  k = 0;
  do
  :: k < N ->
    if
    :: NOTED(x, k) && IN(y, OTHERS(k)) && PLANT != old_proof && !(PLANT == proof_before_answer && !ballot[k]) ->
      if :: PLANT == notes_outlive -> dead[k] = dead[k] | BROKEN :: else -> follow(k) fi
    :: else
    fi;
    k++
  :: else -> break
  od;
  skip
}

/* The daemon of x dies, and its notes with it. */
inline forget(x) {
  seen[x] = 0; k = 0;
  do
  :: k < N -> if :: NOTED(x, k) && PLANT != notes_outlive -> follow(k) :: else fi; k++
  :: else -> break
  od;
  if :: ballot[x] || PLANT != notes_outlive -> follow(x) :: else -> dead[x] = dead[x] & ~BROKEN fi
}

inline start(x) {
  runs = runs | SET(x);
  assert(runs == SET(x)) /* the service never runs twice */
}

/* x learns what its next slot holds. */
inline take(x, what) {
  c = chosen[x] + 1; v = what;
  if
  :: c > known ->
    known = c; log[c] = v;
    era[c] = era[c - 1]; voters[c] = voters[c - 1];
    holder[c] = holder[c - 1]; holders_boot[c] = holders_boot[c - 1];
    k = 0;
    do :: k < N -> joined[c * N + k] = joined[(c - 1) * N + k]; k++ :: else -> break od;
    if
    :: v >= ELECT(0) -> voters[c] = v - ELECT(0); era[c] = era[c] + 1
    :: v >= JOIN(0, 0) && v < ELECT(0) -> joined[c * N + (v - JOIN(0, 0)) / 8] = (v - JOIN(0, 0)) % 8
    :: else -> holder[c] = v - START(0) + 1; holders_boot[c] = joined[c * N + v - START(0)]
    fi
  :: else -> assert(log[c] == v) /* one value for each slot; what was acknowledged stays */
  fi;
  chosen[x] = c;
  if
  :: v >= ELECT(0) -> follow(x) /* a ballot belongs to one era */
  :: v == START(x) && holders_boot[c] == boot[x] && UP(x) -> start(x)
  :: else
  fi;
  tidy(c)
}

/* A slot needs no votes any more when all of its voters know that it is chosen. */
inline tidy(slot) {
#ifndef LATE_MARKS
  k = 0;
  do :: k < N && (chosen[k] >= slot || IS_WITNESS(k) && !IN(k, voters[slot - 1])) -> k++ :: else -> break od;
  if
  :: k == N ->
    k = 0;
    do :: k < BALLOTS -> value[AT(k, slot)] = 0; votes[AT(k, slot)] = 0; k++ :: else -> break od
  :: else
  fi;
#endif
  skip
}

/* x has voted in this ballot. Its older votes on the slot matter only to whoever still counts by an older ballot, and what
 * an older ballot has proposed only to who may still accept it. */
inline forget_older(x, newest, slot) {
  b = BALLOT(ERA_OF(newest), 0, 0);
  do
  :: b < newest ->
    if
    :: value[AT(b, slot)] ->
      k = 0;
      do :: k < N && !(ballot[k] && ballot[k] > b && ballot[k] <= newest) -> k++ :: else -> break od;
      if
      :: k == N ->
        votes[AT(b, slot)] = votes[AT(b, slot)] & ~SET(x); k = 0;
        do :: k < N && (promised[k] > b || !IN(k, voters[slot - 1])) -> k++ :: else -> break od;
        if :: k == N && votes[AT(b, slot)] == 0 -> value[AT(b, slot)] = 0 :: else fi
      :: else
      fi
    :: else
    fi;
    b++
  :: else -> break
  od;
  skip
}

/* Who leads proposes again what may have been chosen before: of what those who promised have accepted, the value of the
 * highest ballot. */
inline recover(x) {
  if
  :: ballot[x] && ENOUGH(x, told[x]) && chosen[x] < SLOTS && value[OPEN(x)] == 0 &&
     !(half[x] && PLANT == forget_accepted) ->
    b = BALLOT(ERA(x), 0, 0);
    do
    :: b < ballot[x] - 1 ->
      if :: votes[AT(b, chosen[x] + 1)] & told[x] -> value[OPEN(x)] = value[AT(b, chosen[x] + 1)] :: else fi;
      b++
    :: else -> break
    od
  :: else
  fi
}

/* x learns all that y knows. */
inline learn(x, y) {
  do :: chosen[x] < chosen[y] -> take(x, log[chosen[x] + 1]) :: else -> break od;
  recover(x)
}

/* x promises itself the next ballot of its own. */
inline campaign(x) { promised[x] = NEXT(x); ballot[x] = promised[x] + 1; told[x] = SET(x); dead[x] = 0 }

/* x promises y its ballot, and tells all. */
inline promise(x, y) {
  promised[x] = ballot[y] - 1;
  if :: ballot[x] && PLANT != leads_on -> follow(x) :: else fi;
  told[y] = told[y] | SET(x);
  hear(x, y); hear(y, x)
}

/* x has got its value chosen. */
inline judge(x) {
  assert(SIDE(x) != SET(x) || known == chosen[x] || log[chosen[x] + 1] == value[OPEN(x)]); /* who was not the last never
                                                                                            * goes on alone */
  assert(PLANT != takeover_is_wrong || half[x] != SET(1) || boot[1] == 0 || VOTERS(x) != 3 || chosen[N - 1] > 0);
  k = 0;
  do
  :: k < N -> assert(k == x || !leads[x] || !leads[k] || (SIDE(x) & SIDE(k))); k++ /* no two sides vote by themselves */
  :: else -> break
  od
}

/* x leads, and proposes something new. */
inline propose(x, what) {
  printf("n%d proposes %d in slot %d\n", x, what, chosen[x] + 1);
  value[OPEN(x)] = what; leads[x] = true
}
#define MAY_PROPOSE(node) (UP(node) && ballot[node] && ENOUGH(node, told[node]) && chosen[node] < SLOTS && \
                           value[OPEN(node)] == 0)
#define MAY_COMMAND(node) (MAY_PROPOSE(node) && (half[node] == 0 || PLANT == half_goes_on) && IS_SEARCHED(node))

#if N == 2
#define CONFIRMATION(i, j) \
  /* i has not joined since it booted. j answers its pre-vote, and states which slots it may have decided alone. */ \
  :: d_step { i != j && UP(i) && UP(j) && !STANDS(i) && JOINED(j) && COUNT(VOTERS(i)) == 2 && \
       COUNT(VOTERS(j)) == 2 && (!(half[j] && ballot[j]) || PLANT == confirms_while_alone) && \
       (chosen[i] >= alone_up_to[j] || PLANT == confirms_old_log) -> \
     printf("n%d is confirmed by n%d\n", i, j); hear(j, i); hear(i, j); confirmed[i] = ERA(i) + 1; \
     if :: promised[j] > TOP(i) && ERA_OF(promised[j]) <= ERA(i) -> seen[i] = promised[j] :: else fi }
#else
#define CONFIRMATION(i, j)
#endif

#ifdef DEPARTURES
#define DEPARTURE(i, j) \
  /* i leads, and makes j the only voter. */ \
  :: d_step { MAY_COMMAND(i) && VOTERS(i) != SET(j) && joined[chosen[i] * N + j] == boot[j] && ERA(i) + 1 < ERAS -> \
     propose(i, ELECT(SET(j))) }
#else
#define DEPARTURE(i, j)
#endif

#define WOULD(node, j) (node >= N || node == i || node == j || !IN(node, VOTERS(i)) || PROMISES(node % N, i))
/* What node i does with node j, or alone where j is i. */
#define WITH(j) \
  /* All but j promise i an ordinary ballot; two can spare nobody. */ \
  :: d_step { UP(i) && ballot[i] == 0 && VOTES(i) && HAS_BALLOT(i) && (COUNT(VOTERS(i)) > 2) == (i != j) && \
       (j == i || VOTES(j)) && WOULD(0, j) && WOULD(1, j) && WOULD(2, j) && WOULD(3, j) -> \
     follow(i); campaign(i); printf("n%d is elected by %d without n%d, ballot %d\n", i, VOTERS(i), j, promised[i]); m = 0; \
     do \
     :: m < N -> if :: m != i && (m != j) && IN(m, VOTERS(i)) -> promise(m, i); learn(i, m) :: else fi; m++ \
     :: else -> break \
     od; \
     recover(i) } \
  /* i and j hear no leader, are half of the voters, and have read that others are off. */ \
  :: d_step { UP(i) && UP(j) && half[i] == 0 && ballot[i] == 0 && ballot[j] == 0 && IS_HALF(i, SET(i) | SET(j)) && \
       ERA(i) == ERA(j) && (STANDS(i) && STANDS(j) || PLANT == no_standing) && HAS_BALLOT(i) && \
       (VOTERS(i) & ~(SET(i) | SET(j) | (PLANT == silence_is_proof || PLANT == proof_for_some -> 0 : on))) -> \
     printf("n%d and n%d have read that others are off\n", i, j); \
     half[i] = SET(i) | SET(j); dead[i] = (PLANT == silence_is_proof -> OTHERS(i) : OTHERS(i) & ~on) } \
  /* i shoots j. What that does is in the power that j loses, then or later. */ \
  :: d_step { UP(i) && i != j && IN(j, VOTERS(i)) && (JOINED(i) || PLANT == shoots_at_once) -> \
     assert(joined[known * N + i] == boot[i]) } /* who has just booted shoots nobody */ \
  CONFIRMATION(i, j) \
  DEPARTURE(i, j) \
  /* i learns from j. */ \
  :: d_step { i != j && UP(i) && chosen[i] < chosen[j] && (!IS_WITNESS(i) || HAS_REJOINED) -> \
     printf("n%d learns from n%d\n", i, j); hear(i, j); learn(i, j) } \
  /* i leads, and lets j join, */ \
  :: d_step { MAY_COMMAND(i) && UP(j) && joined[chosen[i] * N + j] != boot[j] -> \
     hear(i, j); propose(i, JOIN(j, boot[j])) } \
  /* starts the service there, */ \
  :: d_step { MAY_COMMAND(i) && UP(j) && !IS_WITNESS(j) && joined[chosen[i] * N + j] == boot[j] && \
       (!UP(holder[chosen[i]] - 1) || boot[holder[chosen[i]] - 1] != holders_boot[chosen[i]]) -> \
     propose(i, START(j)) } \
  /* or has it elected. */ \
  :: d_step { MAY_COMMAND(i) && (!IS_WITNESS(j) || chosen[j] > 0) && !IN(j, VOTERS(i)) && joined[chosen[i] * N + j] == boot[j] && ERA(i) + 1 < ERAS -> \
     propose(i, ELECT(VOTERS(i) | SET(j))) } \
  /* or has it lose its vote. */ \
  :: d_step { MAY_COMMAND(i) && MAY_RESIGN && IN(j, VOTERS(i)) && COUNT(VOTERS(i)) > 1 && ERA(i) + 1 < ERAS -> \
     propose(i, ELECT(VOTERS(i) & ~SET(j))) }

#define PROVED(node) (dead[node] == OTHERS(node) || \
                      PLANT == proof_for_some && COUNT(OTHERS(node) & ~dead[node]) == 1)
#define PROMISE(j) \
  :: d_step { UP(i) && ballot[j] && i != j && NOTED(i, j) && PROMISES(i, j) -> \
     printf("n%d promises n%d ballot %d\n", i, j, ballot[j] - 1); promise(i, j); learn(j, i) }

/* i accepts what this ballot proposes. */
#define ACCEPT(its) \
  :: d_step { UP(i) && VOTES(i) && chosen[i] < SLOTS && its >= promised[i] && \
       value[AT(its, chosen[i] + 1)] && !IN(i, votes[AT(its, chosen[i] + 1)]) -> \
     votes[AT(its, chosen[i] + 1)] = votes[AT(its, chosen[i] + 1)] | SET(i); \
     if :: N == 2 && half[i] && ballot[i] == its + 1 && alone_up_to[i] <= chosen[i] -> alone_up_to[i] = chosen[i] + 1 \
        :: else fi; \
     promised[i] = its; printf("n%d accepts %d in slot %d, ballot %d\n", i, value[AT(its, chosen[i] + 1)], chosen[i] + 1, its); \
     if :: ballot[i] && ballot[i] != its + 1 && PLANT != leads_on -> follow(i) :: else fi; \
     forget_older(i, its, chosen[i] + 1); hear(i, (its) % N) }

proctype node(byte i) {
end:
  do
  /* The power of its machine goes. */
  :: d_step { UP(i) && !IS_WITNESS(i) ->
       printf("n%d loses power\n", i);
       if :: PLANT != confirmation_outlives -> confirmed[i] = 0 :: else fi;
       forget(i); on = on & ~SET(i); runs = runs & ~SET(i); k = 0;
       do :: k < N -> if :: !ballot[k] && IN(i, OTHERS(k)) && half[k] -> dead[k] = dead[k] | SET(i) :: else fi; k++
          :: else -> break
       od;
       skip }
  /* It boots. */
  :: d_step { !UP(i) && boot[i] + 1 < BOOTS ->
       printf("n%d boots\n", i);
       boot[i] = boot[i] + 1; on = on | SET(i);
       if
       :: PLANT == wiped_votes ->
         promised[i] = 0; chosen[i] = 0; m = 0;
         do :: m < BALLOTS * (SLOTS + 1) -> votes[m] = votes[m] & ~SET(i); m++ :: else -> break od
       :: else
       fi }
  /* Its daemon dies, and another one begins. */
  :: d_step { UP(i) -> printf("n%d: the daemon is restarted\n", i); forget(i); confirmed[i] = 0 }
#ifdef LATE_MARKS
  /* The mark of what is chosen is written later than the slots, but before a promise to another era. It is lost
   * only with the daemon, and so is a confirmation. */
  :: d_step { UP(i) && chosen[i] && ERA_OF(promised[i]) <= era[chosen[i] - 1] ->
       printf("n%d: the daemon is restarted, and has lost the mark of slot %d\n", i, chosen[i]);
       forget(i); confirmed[i] = 0; chosen[i] = chosen[i] - 1 }
#endif
  /* All others are proved dead: it asks its half for an election. */
  :: d_step { UP(i) && half[i] && !ballot[i] && PROVED(i) && HAS_BALLOT(i) ->
       campaign(i); printf("n%d: all others are proved dead, ballot %d\n", i, promised[i]); recover(i) }
  /* The half elects itself. */
  :: d_step { MAY_PROPOSE(i) && half[i] && ERA(i) + 1 < ERAS ->
       propose(i, ELECT(half[i]));
       if :: PLANT == start_before_disk -> start(i) :: else fi }
  /* It has been told that its value is accepted. */
  :: d_step { UP(i) && ballot[i] && chosen[i] < SLOTS && value[OPEN(i)] &&
       (ENOUGH(i, votes[OPEN(i)]) || PLANT == one_accepts && half[i] && votes[OPEN(i)] ||
        PLANT == new_voters_decide && value[OPEN(i)] == ELECT(votes[OPEN(i)])) ->
       printf("n%d: slot %d is chosen\n", i, chosen[i] + 1); m = 0;
       do :: m < N -> if :: m != i && IN(m, votes[OPEN(i)]) -> hear(i, m) :: else fi; m++ :: else -> break od;
       judge(i); take(i, value[OPEN(i)]); recover(i) }
  ACCEPT(BALLOT(ERA(i), 0, 0))
  ACCEPT(BALLOT(ERA(i), 0, 1))
  ACCEPT(BALLOT(ERA(i), 1, 0))
  ACCEPT(BALLOT(ERA(i), 1, 1))
  WITH(0)
  WITH(1)
#if N > 2
  ACCEPT(BALLOT(ERA(i), 0, 2))
  ACCEPT(BALLOT(ERA(i), 1, 2))
  WITH(2)
  PROMISE(0)
  PROMISE(1)
  PROMISE(2)
#endif
#if N > 3
  ACCEPT(BALLOT(ERA(i), 0, 3))
  ACCEPT(BALLOT(ERA(i), 1, 3))
  WITH(3)
  PROMISE(3)
#endif
  od
}

init {
  atomic {
    on = SET(N) - 1; voters[0] = on;
    holder[0] = N; runs = SET(N - 1);
    ballot[0] = 1; told[0] = on; leads[0] = true;
#ifdef WITNESS
    d_step {
      holder[0] = 1; runs = SET(0);
      value[OPEN(0)] = ELECT(3); votes[OPEN(0)] = 3;
      take(0, ELECT(3)); take(1, ELECT(3));
      campaign(0); promise(1, 0);
      value[OPEN(0)] = ELECT(1); votes[OPEN(0)] = 3;
      take(0, ELECT(1)) /* n1 has accepted that, and may never learn that it is chosen */
    }
#endif
    k = 0;
    run node(0); run node(1);
#if N > 2
    run node(2);
#endif
#if N > 3
    run node(3);
#endif
  }
}
