# shellcheck shell=sh disable=SC2034,SC2154
# Starts and queries a Redis server.

# The primary of a replica that has none. A host name would block the server in the resolver.
nowhere="127.0.0.1 0"
durable_settings="appendonly yes appendfsync always no-appendfsync-on-rewrite no replica-read-only yes"

# password_lines FILE DEPTH: the values of `requirepass` in a file and in those that it includes, with their quotes.
password_lines() (
  [ -r "$1" ] && [ "$2" -gt 0 ] || return 0
  grep -iE '^[[:space:]]*(requirepass|include)[[:space:]]' "$1" | while read -r key value; do
    case $key in
    [iI]*) value=${value#[\"\']} && for file in ${value%[\"\']}; do password_lines "$file" $(($2 - 1)); done ;;
    *) printf '%s\n' "$value" ;;
    esac
  done
)

# redis COMMANDS: sets `answer`, or else `error`. The client reads quotes as the server does in its configuration.
redis() {
  : "${password=$(password_lines "$OCF_RESKEY_config" 4 | tail -n 1)}"
  case $password in '' | '""' | "''") login='' ;; *) login="AUTH $password" ;; esac
  answer=$(printf '%s\n' "$login" "$1" |
    timeout --foreground "$local_timeout" "$OCF_RESKEY_client_bin" -s "$socket" 2>&1 && echo finished)
  answer=$(printf '%s\n' "$answer" | tr -d '\r')
  ! error=$(printf '%s\n' "$answer" |
    grep -E -m 1 '^(ERR|Error|NOAUTH|NOPERM|WRONGPASS|BUSY|LOADING|MISCONF|Could not)') || return 1
  error="no answer within $local_timeout s"
  [ "${answer%finished}" != "$answer" ]
}

# must PURPOSE COMMANDS
must() { redis "$2" || fail "$OCF_ERR_GENERIC" "cannot $1: $error"; }

# Sets the fields of INFO, `replicas`, `is_empty`, `data_directory` and the settings below.
read_server() {
  f_role='' f_master_host='' f_master_port='' f_master_link_status='' f_slave_repl_offset=''
  redis "INFO replication persistence keyspace
CONFIG GET dir appenddirname appendfsync no-appendfsync-on-rewrite replica-read-only" || return 1
  parse_fields "$(printf '%s\n' "$answer" | awk '
    setting { gsub("-", "_", setting); print setting ":" $0; setting = ""; next }
    /^(dir|appenddirname|appendfsync|no-appendfsync-on-rewrite|replica-read-only)$/ { setting = $0 }
    /^(role|master_|slave_|loading|async_loading|aof_)/')"
  replicas=$(printf '%s\n' "$answer" | grep '^slave[0-9]*:')
  data_directory=$f_dir
  case $answer in *:keys=*) is_empty='' ;; *) is_empty=yes ;; esac
  error="it does not report its role"
  [ -n "$f_role" ]
}

must_read_server() { read_server || fail "$OCF_ERR_GENERIC" "cannot query the server: $error"; }

is_loading() { [ "$f_loading" = 1 ] || [ "$f_async_loading" = 1 ]; }

enforce_settings() {
  [ "$f_aof_enabled $f_appendfsync $f_no_appendfsync_on_rewrite $f_replica_read_only" = "1 always no yes" ] ||
    must "restore the settings" "CONFIG SET $durable_settings"
}

# The server writes its pid file only after it has become a daemon.
starting_server() { pgrep -u "$OCF_RESKEY_user" -x "$process_names" >/dev/null; }

start_server() {
  { mkdir -p "$OCF_RESKEY_rundir" && chown "$OCF_RESKEY_user" "$OCF_RESKEY_rundir"; } ||
    fail "$OCF_ERR_GENERIC" "cannot create $OCF_RESKEY_rundir"
  ! command -v restorecon >/dev/null || restorecon -R "$OCF_RESKEY_rundir"
  rm -f "$pid_file"
  # `--appendonly yes` is left out: a server that has only a snapshot would start empty.
  # shellcheck disable=SC2086
  output=$(cd "$OCF_RESKEY_rundir" && runuser -u "$OCF_RESKEY_user" -- "$OCF_RESKEY_bin" "$OCF_RESKEY_config" \
    --daemonize yes --unixsocket "$socket" --pidfile "$pid_file" --replicaof $nowhere --replica-read-only yes \
    --appendfsync always --no-appendfsync-on-rewrite no 2>&1 </dev/null) ||
    fail "$OCF_ERR_GENERIC" "the server did not start: $(printf '%s\n' "$output" | tail -n 1)"
  until find_server && read_server && ! is_loading; do
    case $error in NOAUTH* | WRONGPASS* | NOPERM* | ERR*)
      fail "$OCF_ERR_CONFIGURED" "cannot query the server: $error" ;;
    esac
    if [ -n "$pid" ]; then identify "$pid"; else is_within 10 "$began" && starting_server; fi ||
      fail "$OCF_ERR_GENERIC" "the server ended during its start: see its log file"
    sleep 0.05
  done
  [ "$f_aof_enabled" = 1 ] || fail "$OCF_ERR_CONFIGURED" "the server has no append-only file: start it by hand, run \
\`CONFIG SET appendonly yes\`, stop it, and set \`appendonly yes\` in $OCF_RESKEY_config"
}
