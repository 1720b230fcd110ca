# shellcheck shell=sh disable=SC2034,SC2154
# Starts and queries a MariaDB server.

remote_timeout=2 # seconds for a query of another node's server
# Milliseconds. A commit must never be confirmed because its wait has timed out. 32-bit servers reduce it to the second.
endless_wait=315360000000 min_wait=4294967295

# run_client SECONDS USER PASSWORD STATEMENTS OPTION...
# Each statement returns at most one row. Sets f_COLUMN for each column, or else `error`.
run_client() {
  limit=$1 account=$2 password=$3 statements="SET sql_mode = '', autocommit = 1, max_statement_time = 0; $4"
  shift 4
  if ! answer=$(printf 'DELIMITER //\n%s//\n' "$statements" | MYSQL_PWD=$password timeout --foreground "$limit" \
    "$OCF_RESKEY_client_binary" --no-defaults --batch --user="$account" "$@" 2>&1); then
    # The client also repeats the statement, which may contain the password.
    error=$(printf '%s\n' "$answer" | grep -m 1 '^ERROR') || error="no answer within $limit s"
    return 1
  fi
  [ -z "$answer" ] || parse_fields "$(printf '%s\n' "$answer" | awk -F '\t' '
    !columns && /^[A-Za-z_]+(\t|$)/ { columns = split($0, names, FS); next }
    columns { for (i = 1; i <= columns; i++) print names[i] ":" $i; columns = 0 }')"
}

# sql STATEMENTS [SECONDS]
sql() {
  run_client "${2:-$local_timeout}" "$OCF_RESKEY_replication_user" "$OCF_RESKEY_replication_passwd" "$1" \
    --socket="$OCF_RESKEY_socket"
}

# must PURPOSE STATEMENTS
must() { sql "$2" || fail "$OCF_ERR_GENERIC" "cannot $1: $error"; }

status_of() { printf "MAX(IF(variable_name = '%s', variable_value, NULL))" "$1"; }

# Sets `position` to what the server has applied or written, and the fields below.
read_server() {
  f_Master_Host='' f_Slave_IO_Running=No f_Slave_SQL_Running=No f_Gtid_IO_Pos='' f_Last_IO_Errno=0 f_Last_SQL_Errno=0
  sql "SELECT @@read_only NOT IN ('0', 'OFF') AS read_only, @@log_bin AND @@log_slave_updates AS logs,
      @@sync_binlog = 1 AND @@innodb_flush_log_at_trx_commit IN (1, 3) AND @@gtid_strict_mode AS durable,
      @@rpl_semi_sync_master_enabled AND @@rpl_semi_sync_master_wait_no_slave
        AND @@rpl_semi_sync_master_timeout >= $min_wait AND @@rpl_semi_sync_master_wait_point = 'AFTER_SYNC'
        AND $(status_of Rpl_semi_sync_master_status) = 'ON' AS waits,
      $(status_of Rpl_semi_sync_master_clients) AS clients, $(status_of Rpl_semi_sync_master_wait_sessions) AS waiting,
      $(status_of Rpl_semi_sync_master_yes_tx) AS acknowledged, $(status_of Rpl_semi_sync_master_no_tx) AS skipped,
      $(status_of Rpl_semi_sync_slave_status) AS acknowledges,
      SUM(IF(variable_name IN ('Com_start_slave', 'Com_start_all_slaves', 'Com_change_master'), variable_value, 0))
        AS starts
    FROM information_schema.global_status;
    SELECT @@gtid_binlog_pos AS logged, @@gtid_slave_pos AS applied, @@gtid_binlog_state AS history;
    SELECT IFNULL(MAX(IF(command = 'Slave_IO', id, NULL)), '') AS receiver,
      IFNULL(MAX(IF(command = 'Slave_SQL', id, NULL)), '') AS applier,
      SUM(info <=> 'STOP SLAVE') AS stopping FROM information_schema.processlist;
    SHOW SLAVE STATUS" || return 1
  position=$(gtid_merge "$f_logged" "$f_applied")
}

must_read_server() { read_server || fail "$OCF_ERR_GENERIC" "cannot query the server: $error"; }

# read_remote NODE [STATEMENTS TO RUN BEFORE]: sets `remote_position` and the fields below. It needs no privilege.
read_remote() {
  run_client $remote_timeout "$OCF_RESKEY_replication_user" "$OCF_RESKEY_replication_passwd" "$2
    SELECT @@read_only NOT IN ('0', 'OFF') AS remote_read_only, @@gtid_binlog_pos AS remote_logged,
      @@gtid_slave_pos AS remote_applied, @@gtid_binlog_state AS remote_history,
      $(status_of Rpl_semi_sync_slave_status) AS remote_acknowledges FROM information_schema.global_status" \
    --protocol=tcp --host="$1" --port="$OCF_RESKEY_replication_port" || return 1
  remote_position=$(gtid_merge "$f_remote_logged" "$f_remote_applied")
}

durable_settings="sync_binlog = 1, innodb_flush_log_at_trx_commit = 1, gtid_strict_mode = ON"

require_binary_log() {
  [ "$f_logs" = 1 ] || fail "$OCF_ERR_CONFIGURED" \
    "the server does not log all changes: set log_bin and log_slave_updates in $OCF_RESKEY_config"
}

# The pid file appears only after the crash recovery.
starting_server() { pgrep -n -u "$OCF_RESKEY_user" -f -- "--pid-file=$pid_file( |\$)"; }

# launch OPTIONS: fails if the server ends before it answers.
launch() {
  # mysqld_safe would restart a crashed primary with the options of a replica, which discard confirmed commits.
  case $OCF_RESKEY_binary in *safe*) set -- "$1 --no-auto-restart" ;; esac
  rm -f "$pid_file"
  $SU - "$OCF_RESKEY_user" -s /bin/sh -c "exec $OCF_RESKEY_binary --defaults-file=$OCF_RESKEY_config \
    --pid-file=$pid_file --socket=$OCF_RESKEY_socket --datadir=$data_directory --log-error=$OCF_RESKEY_log \
    $OCF_RESKEY_additional_parameters --read-only --skip-slave-start --log-slave-updates --sync-binlog=1 \
    --innodb-flush-log-at-trx-commit=1 --gtid-strict-mode --rpl-semi-sync-master-enabled \
    --rpl-semi-sync-master-wait-no-slave --rpl-semi-sync-master-wait-point=AFTER_SYNC \
    --rpl-semi-sync-master-timeout=$endless_wait $1" </dev/null >/dev/null 2>&1 &
  launcher=$! misses=0
  until find_server && read_server; do
    case $error in 'ERROR 1045'* | 'ERROR 1698'* | 'ERROR 1227'*)
      fail "$OCF_ERR_CONFIGURED" "replication_user is refused: $error" ;;
    esac
    # A process has no command line for a moment while it executes a program, so one miss proves nothing.
    if kill -0 $launcher 2>/dev/null || starting_server >/dev/null; then misses=0; else misses=$((misses + 1)); fi
    [ $misses -lt 3 ] || return 1
    sleep 0.1
  done
}

# The mysqld_safe of an adopted server would restart it after a crash, without the options above.
end_supervisor() {
  find_server && read -r supervisor <"/proc/$parent/comm" || return 0
  case $supervisor in mysqld_safe | mariadbd-safe) kill -KILL "$parent" ;; esac
}

# A crashed primary may have logged commits that no replica has received. With these options, the crash recovery
# removes each commit that InnoDB has not finished. That includes the last confirmed ones, so another node must be known
# to have them. Since 10.11.9 the first option selects this recovery, and before that the second.
start_server() {
  mysql_common_prepare_dirs
  if [ -n "$TROUPE_LAST_PRIMARY" ] && [ "$TROUPE_LAST_PRIMARY" != "$node" ] && last_role_is primary; then
    # This recovery refuses to run if a change that cannot be rolled back follows such a commit.
    launch "--init-rpl-role=SLAVE --rpl-semi-sync-slave-enabled=1" && return 0
  fi
  launch "--init-rpl-role=MASTER --rpl-semi-sync-slave-enabled=0" ||
    fail "$OCF_ERR_GENERIC" "the server ended during its start: see $OCF_RESKEY_log"
}
