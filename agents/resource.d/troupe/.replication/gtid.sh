# shellcheck shell=sh
# MariaDB's GTID positions: lists of DOMAIN-SERVER-SEQUENCE, separated by commas. The empty list is before everything.

# gtid_covers A B: whether A has reached B in each of B's domains.
gtid_covers() (
  IFS=,
  for wanted in $2; do
    for held in $1; do
      [ "${held%%-*}" != "${wanted%%-*}" ] || [ "${held##*-}" -lt "${wanted##*-}" ] || continue 2
    done
    return 1
  done
)

# gtid_contains HISTORY POSITION: whether the position is part of a history, which has each server's last GTID.
gtid_contains() (
  IFS=,
  for wanted in $2; do
    for held in $1; do
      [ "${held%-*}" != "${wanted%-*}" ] || [ "${held##*-}" -lt "${wanted##*-}" ] || continue 2
    done
    return 1
  done
)

# Prints the later GTID of each domain in two positions. The first position wins a tie.
gtid_merge() (
  IFS=, merged=
  for first in $1; do
    for second in $2; do
      [ "${first%%-*}" != "${second%%-*}" ] || [ "${first##*-}" -ge "${second##*-}" ] || first=$second
    done
    merged=$merged,$first
  done
  for second in $2; do
    case $merged in *",${second%%-*}-"*) ;; *) merged=$merged,$second ;; esac
  done
  echo "${merged#,}"
)

# Prints the sum over all domains. It grows with each transaction of a binary log, so it orders that log's readers.
gtid_sum() (
  IFS=, sum=0
  for held in $1; do sum=$((sum + ${held##*-})); done
  echo "$sum"
)
