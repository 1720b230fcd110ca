"""Writes the keepalived.conf of a node."""
from .scenario import SERVICE_LINK, TRACKED_LINK

ADVERT_INTERVAL = 0.5  # seconds
CHECK, RECORD = "/run/node/check", "/run/node/record"  # see machines.py


def block(head, lines):
    return [f"{head} {{", *(f"    {line}" for line in lines), "}"] if lines else []


def track_lines(tracks):
    def lines(are_links):
        return [f"{name} weight {weight}" if weight else name for name, weight in tracks
                if (name == TRACKED_LINK) == are_links]
    return block("track_script", lines(False)) + block("track_interface", lines(True))


def notify_lines(service, kind, name):
    lines = []
    if ("notify", kind, name) in service.notifiers:
        lines.append(f'notify "{RECORD} notify"')
    if ("notify_states", kind, name) in service.notifiers:
        lines += [f'notify_{state.lower()} "{RECORD} notify_states {kind} {name} {state}"'
                  for state in ("MASTER", "BACKUP", "FAULT", "STOP")]
    return lines


def instance_lines(service, instance, node):
    priority = service.priorities[node]
    is_master = service.state_master and priority == max(service.priorities.values())
    return block(f"vrrp_instance {instance.name}", [
        f"state {'MASTER' if is_master else 'BACKUP'}",
        f"interface {SERVICE_LINK}",
        f"virtual_router_id {instance.addresses[0].rpartition('.')[2]}",
        f"priority {priority}",
        f"advert_int {ADVERT_INTERVAL}",
        *([] if service.preempt else ["nopreempt"]),
        *([f"preempt_delay {service.preempt_delay}"] if service.preempt_delay and not service.state_master else []),
        *block("virtual_ipaddress", [f"{ip}/24" for ip in instance.addresses]),
        *([] if service.group_tracks else track_lines(service.tracks)),
        *notify_lines(service, "INSTANCE", instance.name)])


def group_lines(service):
    return block(f"vrrp_sync_group {service.group}", [
        *block("group", [each.name for each in service.instances]),
        *(track_lines(service.tracks) if service.group_tracks else []),
        *notify_lines(service, "GROUP", service.group)])


def configuration(scenario, node):
    # Version 3 allows intervals below a second. The process priority keeps the timers exact on a loaded machine.
    lines = block("global_defs", ["script_user root", "vrrp_version 3", "vrrp_priority -20"])
    for name in sorted({track.name for service in scenario.services for track in service.tracks} - {TRACKED_LINK}):
        lines += block(f"vrrp_script {name}", [f'script "{CHECK} {name}"', "interval 1", "timeout 20"])
    for service in scenario.services:
        lines += group_lines(service) if service.group else []
        for instance in service.instances:
            lines += instance_lines(service, instance, node)
    return "\n".join(lines) + "\n"
