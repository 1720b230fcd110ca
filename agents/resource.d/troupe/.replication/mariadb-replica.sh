# shellcheck shell=sh disable=SC2034,SC2154
# A MariaDB replica: it follows the primary, and knows whether it still has all that it has acknowledged.
#
# An acknowledged commit may be only in the relay log. MariaDB discards that log at a restart, at CHANGE MASTER, and
# when a replication thread starts while both are stopped. After each of these, the agent notes the primary's position.
#   following  the promotion that the replica follows
#   needed     the position that it must have applied to answer
#   threads    its two threads and the count of their starts, when the relay log was last known to be whole
#   sealed     set once `position` has disconnected it. `needed` then includes all that it has acknowledged
state_names="$state_names following needed threads sealed"

diverged() {
  fail "$OCF_ERR_GENERIC" "the server has diverged from the primary: $1. Save what you need of its data, copy the \
primary's data to $node, and run \`troupe cleanup ${OCF_RESOURCE_INSTANCE%:*}\`"
}

is_following() { [ "$f_following" = "$TROUPE_PROMOTION" ] && [ "$f_Master_Host" = "$TROUPE_LAST_PRIMARY" ]; }

note_threads() { f_threads="io=$f_receiver sql=$f_applier starts=$f_starts "; }

has_kept_relay_log() {
  case $f_threads in *"io=${f_receiver:-none} "* | *"sql=${f_applier:-none} "* | *"starts=$f_starts "*) return 0 ;; esac
  return 1
}

has_local_changes() { ! gtid_covers "$f_applied,$f_Gtid_IO_Pos" "$f_logged"; }

# The ending thread tries to reach the primary, until a timeout if that is dead. So KILL begins the stop, and the signal
# of STOP SLAVE interrupts that attempt.
stop_receiving() {
  [ -z "$f_receiver" ] || sql "BEGIN NOT ATOMIC
    DECLARE EXIT HANDLER FOR 1094 BEGIN END;
    KILL $f_receiver;
    DO SLEEP(0.05);
  END; STOP SLAVE IO_THREAD"
}

# Succeeds if the primary answers, and is still writable. That it does not is a matter for its own monitor.
read_primary() {
  read_remote "$TROUPE_PRIMARY" && { [ "$f_remote_read_only" = 0 ]; return; }
  case $error in 'ERROR 1045'* | 'ERROR 1130'*)
    fail "$OCF_ERR_GENERIC" "the primary $TROUPE_PRIMARY refuses replication_user: $error" ;;
  esac
  return 1
}

quoted() { printf "'%s'" "$(printf '%s' "$1" | sed "s/[\\\\']/\\\\&/g")"; }

# If it cannot finish, the next monitor continues. STOP SLAVE waits for the statement that is being applied.
follow() {
  [ "$f_stopping" = 0 ] && read_primary || return 0
  clear_state
  save_state
  { stop_receiving && sql "STOP SLAVE" 3 && read_primary; } || return 0
  must_read_server
  gtid_contains "$f_remote_history,$f_remote_applied" "$position" ||
    diverged "it is at GTID $position, which $TROUPE_PRIMARY does not have"
  record_role replica || fail "$OCF_ERR_GENERIC" "cannot write to $data_directory"
  must "follow $TROUPE_PRIMARY" "SET GLOBAL $durable_settings, rpl_semi_sync_master_enabled = OFF,
      rpl_semi_sync_slave_enabled = ON, rpl_semi_sync_slave_kill_conn_timeout = 1;
    SET GLOBAL gtid_slave_pos = '$position';
    CHANGE MASTER TO master_host = '$TROUPE_PRIMARY', master_port = $OCF_RESKEY_replication_port,
      master_user = $(quoted "$OCF_RESKEY_replication_user"),
      master_password = $(quoted "$OCF_RESKEY_replication_passwd"), master_use_gtid = slave_pos,
      master_connect_retry = 1;
    START SLAVE"
  must_read_server
  f_following=$TROUPE_PROMOTION f_needed=$remote_position
  note_threads
  save_state
}

check_replication() {
  if has_local_changes; then
    problem="it has local changes up to GTID $f_logged"
  elif [ "$f_Slave_SQL_Running" = No ] && [ "$f_Last_SQL_Errno" != 0 ]; then
    problem="it cannot apply a change (error $f_Last_SQL_Errno in $OCF_RESKEY_log)"
  elif [ "$f_Slave_IO_Running" = No ] && [ "$f_Last_IO_Errno" != 0 ] && read_primary; then
    [ "$f_Last_IO_Errno" = 1236 ] || fail "$OCF_ERR_GENERIC" "replication has stopped: $f_Last_IO_Error"
    problem="the binary logs of $TROUPE_PRIMARY do not continue from GTID $position"
  else
    return 0
  fi
  stop_receiving
  diverged "$problem"
}

# Threads that an administrator or a backup has stopped stay stopped.
monitor_replica() {
  has_primary_to_follow || return 0
  if ! is_following || [ -n "$f_sealed" ] || [ "$f_Slave_IO_Running $f_acknowledges" = "Yes OFF" ]; then
    follow
    return
  fi
  check_replication
  if ! has_kept_relay_log; then
    read_primary || return 0
    f_needed=$remote_position
  fi
  note_threads
  save_state
  [ "$f_durable" = 1 ] || must "restore the settings" "SET GLOBAL $durable_settings"
}

# A replica that fails at its first changes shall fail its start, so that it is not restarted again and again.
join_primary() {
  has_primary_to_follow || return 0
  follow
  is_following || return 0
  sql "DO MASTER_GTID_WAIT('$f_needed', 1)"
  must_read_server
  check_replication
}

resume_applying() {
  [ "$f_Slave_SQL_Running" = No ] || return 0
  if [ "$f_Slave_IO_Running" != No ]; then
    sql "START SLAVE SQL_THREAD"
  elif ! gtid_covers "$position" "$received"; then
    # Only without GTIDs does a stopped replica keep its relay log.
    sql "CHANGE MASTER TO master_use_gtid = no, relay_log_file = '$f_Relay_Log_File', relay_log_pos = $f_Relay_Log_Pos;
      START SLAVE SQL_THREAD"
  fi
}

# Disconnects, and applies all that was received. Returns 1 if a change cannot be applied.
apply_relay_log() {
  [ -n "$f_Master_Host" ] || return 0
  received=$f_Gtid_IO_Pos
  resume_applying
  stop_receiving || fail "$OCF_ERR_GENERIC" "cannot disconnect from $f_Master_Host: $error"
  while must_read_server; do
    received=$(gtid_merge "$f_Gtid_IO_Pos" "$received")
    ! gtid_covers "$position" "$received" || return 0
    [ "$f_Slave_SQL_Running" = Yes ] || return 1
    has_time 2 || fail "$OCF_ERR_GENERIC" "the server is still applying its relay log: at GTID $position of $received"
    sql "DO MASTER_GTID_WAIT('$received', 0.5)"
  done
}

report_position() {
  [ "$f_read_only" = 1 ] || fail "$OCF_ERR_GENERIC" "the server is writable"
  if is_following && [ -z "$f_sealed" ] && has_kept_relay_log; then
    f_needed=$(gtid_merge "$f_Gtid_IO_Pos" "$f_needed") f_sealed=yes
    save_state
  fi
  received=
  apply_relay_log
  all_applied=$?
  # InnoDB leaves its last commits to the recovery from the binary log, which may also remove them.
  must "flush the logs" "FLUSH LOCAL ENGINE LOGS"
  if last_role_is replica && ! gtid_covers "$f_applied,$received" "$f_logged"; then
    diverged "it has local changes up to GTID $f_logged"
  fi
  echo "troupe-position: $(gtid_sum "$position")"
  [ "$TROUPE_LAST_PRIMARY" != "$node" ] || return 0
  [ $all_applied = 0 ] || diverged "it cannot apply its relay log (error $f_Last_SQL_Errno in $OCF_RESKEY_log)"
  if [ "$TROUPE_PROMOTION" = 0 ]; then
    require_unused_data
    return 0
  fi
  { is_following && [ -n "$f_sealed" ]; } || fail "$OCF_ERR_GENERIC" "$not_synchronized"
  gtid_covers "$position" "$f_needed" || fail "$OCF_ERR_GENERIC" "$not_synchronized"
}
