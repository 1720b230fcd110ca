# shellcheck shell=sh disable=SC2034,SC2154
# Shared by the agents that promote by position. Each defines `pid_file`, `process_names` and `data_directory`.

OCF_SUCCESS=0 OCF_ERR_GENERIC=1 OCF_ERR_UNIMPLEMENTED=3 OCF_ERR_INSTALLED=5 OCF_ERR_CONFIGURED=6 OCF_NOT_RUNNING=7
OCF_RUNNING_PROMOTED=8

alone_after=10 # seconds without a replica, after which the primary asks to be the only member
stop_reserve=5 # seconds of the stop timeout that are left for SIGKILL

# A query of this node's server outlasts the action, so that the cluster sees a hang as a timeout. Only a demotion and a
# stop give up earlier, to kill the server.
action_timeout=$((${OCF_RESKEY_CRM_meta_timeout:-20000} / 1000))
case $1 in demote | stop) local_timeout=6 ;; *) local_timeout=$((action_timeout + 2)) ;; esac

node=$OCF_RESKEY_CRM_meta_on_node
state_file=${HA_RSCTMP:-/run/resource-agents}/troupe-replication-${OCF_RESOURCE_INSTANCE%:*}

fail() {
  printf '%s%s\n' "${OCF_EXIT_REASON_PREFIX:-ocf-exit-reason:}" "$2" >&2
  exit "$1"
}

require_by_position() {
  [ -n "${TROUPE_PROMOTION+set}" ] ||
    fail $OCF_ERR_CONFIGURED "this agent promotes by position: set \`promotable = { by-position = true }\`"
}

# parameter NAME TYPE DEFAULT RELOADABLE DESCRIPTION
parameter() {
  cat <<XML
<parameter name="$1" reloadable="$4">
<longdesc lang="en">$5</longdesc>
<shortdesc lang="en">${5%%.*}</shortdesc>
<content type="$2" default="$3"/>
</parameter>
XML
}

# Ends the metadata of an agent that extends the one in $1.
actions() {
  cat <<XML
<actions>
<action name="start" timeout="120s"/>
<action name="stop" timeout="120s"/>
<action name="monitor" role="Promoted" timeout="10s" interval="2s" depth="0"/>
<action name="monitor" role="Unpromoted" timeout="30s" interval="3s" depth="0"/>
<action name="promote" timeout="120s"/>
<action name="demote" timeout="60s"/>
<action name="position" timeout="120s"/>
<action name="reload-agent" timeout="20s"/>
<action name="validate-all" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
<special tag="extends">$1</special>
</resource-agent>
XML
}

# Time

# Sets `now`, in hundredths of a second since the boot.
read_clock() {
  read -r now _ </proc/uptime
  now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

read_clock
began=$now

# is_within SECONDS SINCE
is_within() {
  read_clock
  [ $((now - $2)) -lt $(($1 * 100)) ]
}

# Whether more than this many seconds of the action's timeout are left.
has_time() { is_within $((action_timeout - $1)) "$began"; }

# The server's process

# Sets `parent`, and `process` to an identity that no later process has. Fails if the pid is not that of a live server.
identify() {
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  command_name=${stat#*(}
  case " $process_names " in *" ${command_name%)*} "*) ;; *) return 1 ;; esac
  # shellcheck disable=SC2086
  set -- "$1" ${stat##*) }
  process=$1/${21} parent=$3
  [ "$2" != Z ]
}

# Sets `pid` and `process`.
find_server() {
  pid=
  { read -r pid <"$pid_file"; } 2>/dev/null
  [ -n "$pid" ] && identify "$pid"
}

kill_server() {
  rm -f "$pid_file" # otherwise the mysqld_safe of an adopted server would restart it
  kill -KILL "$pid" 2>/dev/null
  while identify "$pid"; do sleep 0.05; done
}

# The signal is repeated, because Redis ignores it while it writes its first append-only file.
terminate_server() {
  signalled=0
  while identify "$pid" && has_time $stop_reserve; do
    is_within 2 "$signalled" || { kill -TERM "$pid" 2>/dev/null; signalled=$now; }
    sleep 0.05
  done
  ! identify "$pid" || kill_server
  rm -f "$pid_file"
}

# Turns lines NAME:VALUE into variables f_NAME.
parse_fields() {
  while IFS=: read -r field value; do
    case $field in '' | *[!A-Za-z0-9_]*) ;; *) eval "f_$field=\$value" ;; esac
  done <<FIELDS
$1
FIELDS
}

# What is known about the running server, in variables f_NAME for the names in `state_names`. A restart voids all of it.

state_names="mark mark_key intact previous unserved_since"

clear_state() {
  for name in $state_names; do eval "f_$name="; done
}

load_state() {
  clear_state
  saved_state=$(cat "$state_file" 2>/dev/null)
  case $saved_state in "process:$process
"*) parse_fields "$saved_state" ;; esac
}

save_state() {
  state=process:$process
  for name in $state_names; do eval "state=\"\$state
$name:\$f_$name\""; done
  [ "$state" != "$saved_state" ] || return 0
  { mkdir -p "${state_file%/*}" && printf '%s\n' "$state" >"$state_file.new" && mv "$state_file.new" "$state_file"; } ||
    fail $OCF_ERR_GENERIC "cannot write $state_file"
  saved_state=$state
}

# The role in which the data was last written, `primary`, `replica` or `none`. It outlives a power loss.

last_role_is() {
  { read -r last_role <"$data_directory/troupe-role"; } 2>/dev/null && [ "$last_role" = "$1" ]
}

record_role() {
  last_role_is "$1" && return 0
  # The server's user owns the directory, so the name may be a link. noclobber creates a new file or fails.
  role_file=$data_directory/troupe-role
  rm -f "$role_file.new"
  (set -C && echo "$1" >"$role_file.new") && sync "$role_file.new" && mv -T "$role_file.new" "$role_file" &&
    sync "$data_directory"
}

# The record of the cluster

# TROUPE_PRIMARY would not do: it is empty in maintenance.
is_recorded_primary() { [ "$TROUPE_LAST_PRIMARY" = "$node" ]; }

# The cluster promotes the last primary without a comparison, and its replicas would then copy an empty database.
require_own_data() {
  [ ! -e "$data_directory/troupe-role" ] || return 0
  ! is_recorded_primary || fail $OCF_ERR_GENERIC "$node was the last primary, but $data_directory is not the directory \
that it used (troupe-role is missing). Mount or restore that directory, or promote another node"
  record_role none || fail $OCF_ERR_GENERIC "cannot write to $data_directory"
}

# The cluster has no record, for example after a rename. Copies with an unknown history may have diverged.
require_unused_data() {
  last_role_is primary || last_role_is replica || return 0
  fail $OCF_ERR_GENERIC "the server was last a $last_role, and its data cannot be compared without the cluster's record"
}

has_primary_to_follow() {
  [ "${TROUPE_PROMOTION:-0}" != 0 ] && [ -n "$TROUPE_PRIMARY" ] && [ "$TROUPE_PRIMARY" != "$node" ]
}

other_instances() {
  for instance in $TROUPE_INSTANCES; do [ "$instance" = "$node" ] || echo "$instance"; done
}

# The primary's choice of the synchronous set
#
# Any connected replica may acknowledge a commit, so the set is all instances, or the primary alone. The *mark* is a
# position that the primary had while it waited for replicas and the instances were the present ones. Once a replica has
# reached the mark, each confirmed commit is on one of these instances.

# Call it with the primary's present position, while commits wait for a replica.
place_mark() {
  [ "$f_mark_key" != "$TROUPE_GENERATION $TROUPE_INSTANCES" ] || return 0
  f_mark=$1 f_mark_key="$TROUPE_GENERATION $TROUPE_INSTANCES"
}

# A commit may have been confirmed without a replica.
void_mark() { f_mark='' f_mark_key='' f_intact=''; }

# Takes a command that tells whether a replica is connected.
track_replicas() {
  read_clock
  if [ -z "$(other_instances)" ]; then
    f_unserved_since=$((now - alone_after * 100))
  elif "$@"; then
    f_unserved_since=
  else
    : "${f_unserved_since:=$now}"
  fi
}

has_no_replica() { [ -n "$f_unserved_since" ] && ! is_within $alone_after "$f_unserved_since"; }

request_alone() { echo "troupe-sync-set: $node"; }

# Takes a command that tells whether a replica has reached the mark. Until then, a set that is intact stays as recorded.
request_instances() {
  if [ -n "$f_mark_key" ] && "$@"; then
    f_intact=yes
    save_state
    echo "troupe-sync-set: $TROUPE_INSTANCES"
  elif [ -z "$f_intact" ]; then
    request_alone
  fi
}

not_synchronized="the server has not synchronized with the last primary since it started or changed its primary"
