# shellcheck shell=sh disable=SC2034,SC2154
# A Redis primary. It never waits for a replica itself: a write is confirmed when the client's WAIT says so.

max_silence=5   # seconds after which a replica no longer counts as connected; each reports its offset once a second
request_size=37 # bytes of the request for a replica's offset, which its answer does not include

promote() {
  [ "$f_role" != master ] || return 0
  disconnect
  clear_state
  f_following=$TROUPE_PROMOTION
  save_state
  record_role primary || fail "$OCF_ERR_GENERIC" "cannot write to $data_directory"
  must "allow writes" "REPLICAOF NO ONE"
}

# Prints "NODE OFFSET" for each instance that is connected. A dead connection may still be listed beside its successor.
connected_replicas() {
  printf '%s\n' "$replicas" | awk -F '[=,]' -v instances=" $TROUPE_INSTANCES " -v max_silence=$max_silence '
    index(instances, " " $2 " ") && $6 == "online" && $10 <= max_silence { offsets[$2] = $8 }
    END { for (name in offsets) print name, offsets[name] }'
}

# Prints the number of connected replicas that have reached this offset, and that have not.
count_replicas() {
  connected_replicas | awk -v wanted="$1" '{ count[$2 >= wanted]++ } END { print count[1] + 0, count[0] + 0 }'
}

all_have_reached() { case $(count_replicas "$1") in *" 0") ;; *) return 1 ;; esac }

one_has_reached() { case $(count_replicas "$1") in "0 "*) return 1 ;; esac }

# WAIT asks the replicas for their offsets, but only after a replicated command. PUBLISH is one that changes no data.
refresh_offsets() {
  redis "PUBLISH troupe:lag ''
WAIT $(connected_replicas | wc -l) 200"
}

monitor_primary() {
  enforce_settings
  record_role primary
  if ! is_recorded_primary; then
    request_alone
    return
  fi
  present=$f_master_repl_offset
  place_mark "$present"
  all_have_reached "$present" || { refresh_offsets; must_read_server; }
  connected_replicas | while read -r replica offset; do
    [ -z "$offset" ] || echo "troupe-lag: $replica $((offset >= ${f_previous:-$present} ? 0 : present - offset)) bytes"
  done
  track_replicas one_has_reached 0
  f_previous=$present f_following=$TROUPE_PROMOTION f_foreign=
  save_state
  if has_no_replica; then request_alone; else request_instances one_has_reached "$f_mark"; fi
}

# The pause ends by itself if this action is killed. Clients that wait for a replica get an error.
make_read_only() {
  read_server || return 1
  [ "$f_role" = master ] || return 0
  refresh_offsets # during the pause, the offsets come only once a second
  redis "CLIENT PAUSE 10000 WRITE" || return 1
  read_clock
  paused=$now
  while read_server && ! all_have_reached $((f_master_repl_offset - request_size)) && is_within 2 "$paused"; do
    sleep 0.05
  done
  redis "REPLICAOF $nowhere
CLIENT UNPAUSE"
}

demote() {
  make_read_only && return 0
  kill_server
  fail "$OCF_ERR_GENERIC" "the server was killed, because its writes did not end: $error"
}
