# shellcheck shell=sh disable=SC2034,SC2154
# A MariaDB primary: its promotion and demotion, and whether its commits wait for a replica.

# The counts of commits with and without an acknowledgement, at the previous monitor.
state_names="$state_names acknowledged_before skipped_before"

# Only a restart of semi-synchronous replication ends the state that follows a timeout.
enforce_waiting() {
  must "make commits wait for a replica" "SET GLOBAL rpl_semi_sync_master_timeout = $endless_wait,
      rpl_semi_sync_master_wait_no_slave = ON, rpl_semi_sync_master_wait_point = AFTER_SYNC;
    BEGIN NOT ATOMIC
      IF (SELECT $(status_of Rpl_semi_sync_master_status) FROM information_schema.global_status) = 'OFF' THEN
        SET GLOBAL rpl_semi_sync_master_enabled = OFF;
        SET GLOBAL rpl_semi_sync_master_enabled = ON;
      END IF;
    END"
}

wants_to_be_alone() { [ "$OCF_RESKEY_min_copies" = 1 ] && has_no_replica; }

may_stop_waiting() { wants_to_be_alone && [ "$TROUPE_SYNC_SET" = "$node" ]; }

stop_waiting() { must "continue without a replica" "SET GLOBAL rpl_semi_sync_master_enabled = OFF"; }

promote() {
  [ "$f_read_only" = 1 ] || return 0
  require_binary_log
  apply_relay_log # a server that cannot apply it has not answered, and is promoted by the operator's choice
  must "end replication" "STOP SLAVE; RESET SLAVE ALL; SET GLOBAL $durable_settings"
  clear_state
  track_replicas false
  save_state
  record_role primary || fail "$OCF_ERR_GENERIC" "cannot write to $data_directory"
  if may_stop_waiting; then stop_waiting; else enforce_waiting; fi
  must "allow writes" "SET GLOBAL read_only = OFF"
}

# Prints "NODE POSITION" for each replica that is connected. All are asked at once, so dead hosts cost one timeout.
ask_replicas() {
  for replica in $(other_instances); do
    (read_remote "$replica" "$1" && [ "$f_remote_acknowledges" = ON ] && echo "$replica $remote_position") &
  done
  wait
}

# Prints the lags. Sets `has_current`, and `positions` with a comma before each, so that an empty one is a word too.
survey_replicas() {
  present=$position has_current='' positions=''
  replicas=$(ask_replicas "DO MASTER_GTID_WAIT('$present', 0.2);")
  [ -n "$replicas" ] || return 0
  sql "SELECT CONCAT(@@gtid_binlog_state, ',', @@gtid_slave_pos) AS history" || return 0
  while read -r replica reached; do
    gtid_contains "$f_history" "$reached" || continue
    positions="$positions ,$reached"
    if gtid_covers "$reached" "${f_previous:-$present}"; then
      has_current=yes
      echo "troupe-lag: $replica 0 transactions"
    else
      lag=$(($(gtid_sum "$(gtid_merge "$present" "$reached")") - $(gtid_sum "$reached")))
      echo "troupe-lag: $replica $lag transactions"
    fi
  done <<REPLICAS
$replicas
REPLICAS
}

has_reached_mark() {
  for reached in $positions; do ! gtid_covers "${reached#,}" "$f_mark" || return 0; done
  return 1
}

# The server counts a dead connection for minutes, so a commit that is stuck overrules the count. Once commits no longer
# wait, a replica must catch up first; otherwise it would block them again.
is_served() {
  [ "$f_clients" -gt 0 ] || return 1
  if [ "$f_waits" = 1 ]; then
    [ "$f_waiting" = 0 ] || [ "$f_acknowledged" != "$f_acknowledged_before" ]
  else
    [ -n "$has_current" ]
  fi
}

monitor_primary() {
  require_binary_log
  record_role primary
  if ! is_recorded_primary; then
    request_alone
    return
  fi
  [ "$f_durable" = 1 ] || must "restore the settings" "SET GLOBAL $durable_settings"
  { [ "$f_waits" = 1 ] && [ "$f_skipped" = "$f_skipped_before" ]; } || void_mark
  [ "$f_waits" != 1 ] || place_mark "$position"
  survey_replicas
  track_replicas is_served
  f_previous=$position f_acknowledged_before=$f_acknowledged f_skipped_before=$f_skipped
  save_state
  if wants_to_be_alone; then
    request_alone
    ! may_stop_waiting || stop_waiting
  else
    [ "$f_waits" = 1 ] || enforce_waiting
    request_instances has_reached_mark
  fi
}

# KILL releases a commit that waits for a replica, and all commits of its group are then confirmed. So sessions are only
# killed while no commit is in progress.
end_sessions() {
  sql "SET lock_wait_timeout = 3; BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT;
    BEGIN NOT ATOMIC
      DECLARE CONTINUE HANDLER FOR 1094 BEGIN END;
      FOR client IN (SELECT id FROM information_schema.processlist WHERE id != CONNECTION_ID()
          AND user != 'system user' AND command NOT IN ('Binlog Dump', 'Daemon')) DO
        KILL client.id;
      END FOR;
    END;
    BACKUP STAGE END"
}

# read_only waits for running statements and commits.
set_read_only() { sql "SET lock_wait_timeout = $1; SET GLOBAL read_only = ON" $(($1 + 2)); }

stop_writes() { set_read_only 1 || { end_sessions && set_read_only 5; }; }

# A shutdown would also release the waiting commits. After SIGKILL they stay unconfirmed, and can be rolled back.
demote() {
  if ! stop_writes; then
    kill_server
    fail "$OCF_ERR_GENERIC" "the server was killed, because its writes did not end: $error"
  fi
  must_read_server
  ask_replicas "DO MASTER_GTID_WAIT('$position', 1.5);" >/dev/null
}
