// Shell scripts that stop a cluster manager's systemd units and leave the services running.
#pragma once

#include <string>

namespace troupe::cli::takeover {

// In start order.
inline constexpr const char* pacemaker_units = "corosync corosync-qdevice corosync-notifyd pacemaker crm_mon";

// Processes that agents started are in the manager's cgroup. The shipped units spare them, but a drop-in may not.
inline std::string stop_unit_script(const std::string& unit) {
  return "unit=" + unit + R"sh(.service
kill_mode() { systemctl show --value --property=KillMode $unit; }
if [ "$(kill_mode)" != process ]; then
  mkdir -p /run/systemd/system/$unit.d
  printf '[Service]\nKillMode=process\n' >/run/systemd/system/$unit.d/zzz-takeover.conf
  systemctl daemon-reload
  [ "$(kill_mode)" = process ] || { echo "stopping $unit would kill resources. Set KillMode=process" >&2; exit 1; }
fi
systemctl stop $unit)sh";
}

// Prints the other active units that systemd would stop together with `units`.
inline std::string dependent_units_script(const std::string& units) {
  return "units='" + units + R"sh('
for unit in $(systemctl show --value --property=RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo $units); do
  case " $units " in *" ${unit%.service} "*) continue ;; esac
  if systemctl --quiet is-active "$unit"; then echo "$unit"; fi
done | sort -u)sh";
}

// Each manager gives the units that it starts a drop-in, which turns Restart= off and delays the unit's stop at system
// shutdown. It removes only its own file, so the files are renamed for the new manager.
inline std::string transfer_drop_ins_script(bool to_troupe) {
  return std::string(to_troupe ? "old=50-pacemaker new=zz-troupe manager=trouped"
                               : "old=zz-troupe new=50-pacemaker manager=pacemaker") +
         R"sh(
for file in /run/systemd/system/*.d/$old.conf; do
  [ -e "$file" ] || continue
  sed -i "/^#/d; /^Description=/d; s/^Before=.*/Before=$manager.service/" "$file"
  mv "$file" "${file%/*}/$new.conf"
done
systemctl daemon-reload)sh";
}

} // namespace troupe::cli::takeover
