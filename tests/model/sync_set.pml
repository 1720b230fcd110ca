/* Promotion by position: a promoted node has every confirmed commit.
 *
 * The cluster keeps the record of the synchronous set, and promotes by the answers of `position`. The agent is of the
 * weakest kind that obeys the rules. Any connected replica acknowledges a commit. The primary requests all instances or
 * itself alone, and stops waiting for replicas only in a call that shows it alone. A restarted replica loses what it has
 * not applied. An old primary keeps commits that nobody received, until it is rewound.
 *
 * Sets of nodes and sets of commits are bit masks. Commits are numbered in the order of their creation, and a position
 * is the number of commits in a copy, so diverged copies can have equal positions. Instead of a generation, each call
 * and each request has a flag that says whether its generation is still the current one.
 */
#ifndef N
#define N 3
#endif
#ifndef COMMITS
#define COMMITS 2    /* at most 3 */
#endif
#ifndef PROMOTIONS
#define PROMOTIONS 2 /* after that of node 0, with which the search begins */
#endif
#ifndef REQUESTS
#define REQUESTS 1   /* in flight at the same time */
#endif

#define nothing 0
#define keeps_set 1            /* a promotion does not make the winner the only member */
#define too_few_answers 2      /* two members may be unheard */
#define not_the_highest 3      /* any member that has answered may be promoted */
#define no_compare_and_set 4   /* a request of an earlier generation is accepted */
#define shows_undecided_set 5  /* a call sees the members while a request of its node is undecided */
#define start_adds_nobody 6    /* a starting instance does not become a member */
#define answers_after_restart 7 /* a restarted replica answers before it has synchronized */
#define asks_too_early 8       /* `position` is called while the primary may still run */
#define keeps_answers 9        /* an answer counts for a later promotion */
#define diverged_answers 10    /* an instance answers although it has not followed this promotion */
#define ignores_primary_ahead 11 /* one replica is unheard, and the last primary has answered with more */
#ifndef PLANT
#define PLANT nothing
#endif

#define ALL ((1 << N) - 1)
#define BIT(i) (1 << (i))
#define HAS(set, i) (((set) & BIT(i)) != 0)
#define COUNT(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1) + ((set) >> 3 & 1))
#define LOWEST(set) ((set) & -(set))

/* The replicated record. */
byte last_primary = 0;
byte members = ALL;
byte instances = ALL;
byte answer[N];        /* position + 1; 0: unheard */
bool may_be_promoted = true; /* the last primary is not yet known to be demoted, stopped or fenced */
byte promotions;

/* The servers. */
bool serving = true;   /* the last primary accepts commits */
bool waits = true;     /* for an acknowledgement, before it confirms a commit */
byte received[N];
byte applied[N];       /* survives a restart */
byte connected = ALL & ~1;
byte followed = ALL;   /* the current promotion */
byte restarted;        /* and not synchronized since */
byte commits;
byte confirmed;

/* The running monitor of the primary, and what its environment shows. */
bool in_call;
bool call_is_current;
bool call_shows_alone;
byte call_instances;

/* Requests in flight. They outlive the instance that made them. */
byte requested[REQUESTS]; /* the members; 0: the slot is free */
byte requester[REQUESTS];
bool is_current[REQUESTS];

hidden byte k, unheard, beaten;

#define PRIMARY_LOG received[last_primary]
#define MISSING(i) (PRIMARY_LOG & ~received[i])
#define IS_PREFIX(i) ((received[i] & ~PRIMARY_LOG) == 0 && (MISSING(i) == 0 || LOWEST(MISSING(i)) > received[i]))
#define IS_REPLICA(i) (HAS(instances, i) && i != last_primary)

inline next_generation() {
  call_is_current = false;
  for (k : 0 .. REQUESTS - 1) { is_current[k] = false }
}

inline end_call() {
  in_call = false; call_is_current = false; call_shows_alone = false; call_instances = 0
}

inline stop_serving() {
  serving = false; waits = false; connected = 0;
  end_call()
}

/* A replica may have applied any part of what it has received. */
inline end_process(i) {
  if
  :: i == last_primary -> stop_serving()
  :: else ->
    do
    :: received[i] != applied[i] -> applied[i] = applied[i] | LOWEST(received[i] & ~applied[i])
    :: break
    od;
    received[i] = applied[i];
    connected = connected & ~BIT(i);
    restarted = restarted | BIT(i)
  fi
}

inline primary_is_gone() {
  stop_serving();
  may_be_promoted = false;
  next_generation()
}

/* Sets `unheard` and `beaten` for a candidate. */
inline compare_answers(i) {
  unheard = 0; beaten = false;
  for (k : 0 .. N - 1) {
    if
    :: HAS(members, k) && answer[k] == 0 -> unheard++
    :: HAS(members, k) && answer[k] > answer[i] && k == last_primary ->
      unheard = unheard + (PLANT != ignores_primary_ahead)
    :: HAS(members, k) && answer[k] > answer[i] && k != last_primary -> beaten = (PLANT != not_the_highest)
    :: else
    fi
  }
}

inline promote(i) {
  printf("n%d is promoted with the commits %d; confirmed are %d\n", i, received[i], confirmed);
  assert((confirmed & ~received[i]) == 0);
  promotions++;
  last_primary = i; may_be_promoted = true;
  members = (PLANT == keeps_set -> members : BIT(i));
  for (k : 0 .. N - 1) { answer[k] = (PLANT == keeps_answers -> answer[k] : 0) }
  next_generation();
  applied[i] = received[i]; followed = BIT(i); restarted = restarted & ~BIT(i);
  serving = true; waits = false
}

inline cluster_step(i) {
  if
  :: !HAS(instances, i) ->
    printf("n%d starts\n", i);
    instances = instances | BIT(i);
    answer[i] = (PLANT == keeps_answers -> answer[i] : 0);
    if
    :: COUNT(members) > 1 && PLANT != start_adds_nobody -> members = members | BIT(i)
    :: COUNT(members) == 1 || PLANT == start_adds_nobody
    :: !may_be_promoted /* it cannot acknowledge anything before the next promotion, so both choices are safe */
    fi;
    next_generation()
  :: HAS(instances, i) ->
    printf("n%d is stopped or fenced\n", i);
    end_process(i);
    instances = instances & ~BIT(i);
    may_be_promoted = may_be_promoted && i != last_primary;
    next_generation()
  :: i == last_primary && may_be_promoted ->
    printf("n%d is demoted\n", i);
    primary_is_gone()
  :: HAS(instances, i) && (!may_be_promoted || PLANT == asks_too_early) &&
     (HAS(followed, i) || PLANT == diverged_answers) && (!HAS(restarted, i) || PLANT == answers_after_restart) ->
    printf("n%d answers with position %d\n", i, COUNT(received[i]));
    connected = connected & ~BIT(i);
    applied[i] = received[i];
    answer[i] = COUNT(received[i]) + 1
  :: HAS(instances, i) && !may_be_promoted && promotions < PROMOTIONS ->
    d_step {
      compare_answers(i);
      if
      :: i == last_primary ||
         HAS(members, i) && answer[i] != 0 && !beaten && unheard <= (PLANT == too_few_answers -> 2 : 1) -> promote(i)
      :: else
      fi
    }
  fi
}

inline server_step(i) {
  if
  :: HAS(instances, i) ->
    printf("n%d crashes and restarts\n", i);
    end_process(i)
  :: serving && i == last_primary && commits < COMMITS ->
    printf("n%d writes the commit %d, and waits: %d\n", i, BIT(commits), waits);
    received[i] = received[i] | BIT(commits); applied[i] = received[i];
    confirmed = (waits -> confirmed : confirmed | BIT(commits));
    commits++
  :: serving && IS_REPLICA(i) && !HAS(connected, i) && IS_PREFIX(i) ->
    printf("n%d follows n%d\n", i, last_primary);
    connected = connected | BIT(i); followed = followed | BIT(i)
  :: serving && IS_REPLICA(i) && !IS_PREFIX(i) ->
    printf("n%d has diverged, and is emptied\n", i);
    received[i] = 0; applied[i] = 0; restarted = restarted | BIT(i)
  :: HAS(connected, i) && MISSING(i) != 0 ->
    printf("n%d acknowledges the commit %d\n", i, LOWEST(MISSING(i)));
    confirmed = confirmed | LOWEST(MISSING(i));
    received[i] = received[i] | LOWEST(MISSING(i))
  :: HAS(connected, i) && MISSING(i) == 0 && HAS(restarted, i) ->
    printf("n%d has synchronized\n", i);
    restarted = restarted & ~BIT(i)
  fi
}

inline request(slot, set) {
  printf("n%d requests the members %d\n", last_primary, set);
  requested[slot] = set; requester[slot] = last_primary; is_current[slot] = call_is_current;
  end_call()
}

/* The primary's monitor, and the fate of the request in one slot. `i` is the replica that the monitor finds complete. */
inline request_step(i, slot) {
  if
  :: serving && !in_call ->
    d_step {
      in_call = true; call_is_current = true; call_instances = instances;
      call_shows_alone = (members == BIT(last_primary));
      for (k : 0 .. REQUESTS - 1) {
        call_shows_alone = call_shows_alone &&
                           (requested[k] == 0 || requester[k] != last_primary || PLANT == shows_undecided_set)
      }
      printf("n%d begins a monitor that shows it alone: %d\n", last_primary, call_shows_alone)
    }
  :: in_call && call_shows_alone ->
    printf("n%d stops waiting for replicas\n", last_primary);
    waits = false; confirmed = confirmed | PRIMARY_LOG;
    end_call()
  :: in_call && requested[slot] == 0 -> request(slot, BIT(last_primary))
  :: in_call && requested[slot] == 0 && HAS(call_instances, i) && HAS(connected, i) && MISSING(i) == 0 ->
    waits = true;
    request(slot, call_instances)
  :: in_call -> end_call()
  :: requested[slot] != 0 ->
    if
    :: is_current[slot] || PLANT == no_compare_and_set ->
      printf("n%d: the members become %d\n", requester[slot], requested[slot]);
      if
      :: members != requested[slot] -> members = requested[slot]; next_generation()
      :: else
      fi
    :: printf("n%d: the request for the members %d fails\n", requester[slot], requested[slot])
    fi;
    requested[slot] = 0; requester[slot] = 0; is_current[slot] = false
  fi
}

active proctype cluster() {
  byte node, slot;
end:
  do
  :: atomic {
      do :: node < N - 1 -> node++ :: break od;
      do :: slot < REQUESTS - 1 -> slot++ :: break od;
      if
      :: cluster_step(node)
      :: server_step(node)
      :: request_step(node, slot)
      fi;
      node = 0; slot = 0
    }
  od
}
