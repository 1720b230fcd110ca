# shellcheck shell=sh disable=SC2034,SC2154
# A Redis replica: it follows the primary, and knows whether its offset is one of that primary.
#
# A running server loses nothing that it has acknowledged. A restarted one forgets its offset, and gets all data again.
#   following  the promotion that the replica follows
#   foreign    its replication ID from before that promotion, until it is seen connected
state_names="$state_names following foreign"

# Prints the host and the port at which the server of a node is reached.
address_of() {
  tunnel=$(echo ";$OCF_RESKEY_tunnel_port_map" | tr -d ' ' | sed -n "s/.*;$1:\([0-9]*\).*/\1/p")
  if [ -n "$tunnel" ]; then echo "$OCF_RESKEY_tunnel_host $tunnel"; else echo "$1 $OCF_RESKEY_port"; fi
}

is_replica_of() { [ "$f_master_host $f_master_port" = "$1" ]; }

# A full synchronization replaces the data. Unless that came from a primary, it may be the only copy of some writes.
save_own_data() {
  ! last_role_is replica || return 0
  saved=$data_directory/$f_appenddirname.saved
  # shellcheck disable=SC2016
  [ -n "$is_empty" ] || runuser -u "$OCF_RESKEY_user" -- sh -c 'rm -rf "$2" && cp -al "$1" "$2" && sync "$2"' \
    sh "$data_directory/$f_appenddirname" "$saved" || fail "$OCF_ERR_GENERIC" "cannot save the data in $saved"
  record_role replica || fail "$OCF_ERR_GENERIC" "cannot write to $data_directory"
}

# It disconnects first, because a link to the same host may be a dead one of an earlier promotion. The primary lists a
# replica under the name that it announces.
follow() {
  must "disconnect" "REPLICAOF $nowhere"
  must_read_server
  save_own_data
  clear_state
  f_following=$TROUPE_PROMOTION f_foreign=$f_master_replid
  save_state
  must "follow $TROUPE_PRIMARY" "CONFIG SET replica-announce-ip $node
REPLICAOF $1"
}

monitor_replica() {
  require_own_data
  ! is_loading || return 0
  enforce_settings
  has_primary_to_follow || return 0
  primary=$(address_of "$TROUPE_PRIMARY")
  if [ "$f_following" != "$TROUPE_PROMOTION" ] || ! is_replica_of "$primary"; then
    follow "$primary"
  elif [ "$f_master_link_status" = up ]; then
    f_foreign=
    save_state
  fi
}

# After a full synchronization, the data is only in memory until the append-only file has been rewritten.
is_durable() {
  [ "$f_aof_enabled $f_aof_rewrite_in_progress $f_aof_rewrite_scheduled $f_aof_last_write_status" = "1 0 0 ok" ]
}

# await WHAT COMMAND...: rereads the server until the command succeeds.
await() {
  what=$1
  shift
  until "$@"; do
    has_time 2 || fail "$OCF_ERR_GENERIC" "the server has not finished $what"
    sleep 0.05
    must_read_server
  done
}

is_loaded() { ! is_loading; }

disconnect() {
  await "loading its data" is_loaded
  enforce_settings
  must "disconnect" "REPLICAOF $nowhere"
  must_read_server
  await "writing its append-only file" is_durable
}

# A failed full synchronization leaves the old ID and offset with other data. The two offsets then differ.
knows_offset() { [ "$f_slave_repl_offset" = "$f_master_repl_offset" ]; }

report_position() {
  [ "$f_role" != master ] || fail "$OCF_ERR_GENERIC" "the server is writable"
  if ! is_replica_of "$nowhere" && ! is_replica_of "$(address_of "$TROUPE_LAST_PRIMARY")"; then
    clear_state
    save_state
  fi
  disconnect
  if [ "$TROUPE_PROMOTION" = 0 ] && [ -n "$is_empty" ]; then
    echo "troupe-position: 0"
    return
  fi
  ! knows_offset || echo "troupe-position: $f_master_repl_offset"
  if [ "$TROUPE_PROMOTION" = 0 ]; then
    require_unused_data
    fail "$OCF_ERR_GENERIC" "the server's data cannot be compared with that of others"
  fi
  { [ "$f_following" = "$TROUPE_PROMOTION" ] && [ "$f_master_replid" != "$f_foreign" ] && knows_offset; } ||
    fail "$OCF_ERR_GENERIC" "$not_synchronized"
}
