"""What Nova's records say about one instance.

Only the migration record tells the outcome of an evacuation. The destination starts the guest and clears the task
state first. It records the new host any time later, and until then Nova would accept a second request."""
from typing import List, NamedTuple, Optional

from nova_api import NovaError, Record
from request_log import Request

SUCCEEDED = ("done", "completed")  # `completed` after the source's nova-compute has restarted
FAILED = ("error", "failed")  # in the conductor, and on the destination
NO_STATE, RUNNING, SHUT_DOWN = 0, 1, 4  # power states


def task_of(server: Record) -> str:
    return server.get("OS-EXT-STS:task_state") or ""


def fault_of(server: Record) -> str:
    # Nova's message for this fault is only "ClientException". Cinder's answer is in the traceback.
    if "ConflictNovaUsingAttachment" in server.get("fault", {}).get("details", ""):
        return ("Cinder refuses to detach its volume, because Nova sent no valid service token. Configure "
                "[service_user] in nova.conf on all compute nodes, with a user that has the role `service`")
    return str(server.get("fault", {}).get("message", "the rebuild failed. See `openstack server event list`"))


def is_deleted(server: Record) -> bool:
    """The host completes a deletion when it returns."""
    return task_of(server) in ("deleting", "soft-deleting") or server["status"] == "SOFT_DELETED"


def is_migrating(server: Record) -> bool:
    return task_of(server).startswith(("migrating", "resize"))


def open_records(records: List[Record]) -> List[Record]:
    """Those that may be in progress. A later success shows that Nova has dropped an unfinished one."""
    last_success = max((r["id"] for r in records if r["status"] in SUCCEEDED), default=0)
    return [r for r in records if r["status"] not in SUCCEEDED + FAILED and r["id"] > last_success]


class Instance(NamedTuple):
    server: Record
    records: List[Record]  # its evacuations from the fenced host, read before `server`
    request: Optional[Request]


def is_rebuilding(instance: Instance) -> bool:
    """Nova sets the task state before it creates the record, and clears it after it has recorded a failure."""
    return bool(open_records(instance.records)) or task_of(instance.server).startswith("rebuild")


def awaits_destination(instance: Instance) -> bool:
    records = open_records(instance.records)
    return any(r["status"] == "accepted" for r in records) if records else request_is_open(instance)


def request_failed(instance: Instance) -> bool:
    after = instance.request.after if instance.request else None
    return after is not None and any(r["id"] > after and r["status"] in FAILED for r in instance.records)


def request_is_open(instance: Instance) -> bool:
    return instance.request is not None and instance.request.after is not None and not request_failed(instance)


def was_stopped(instance: Instance) -> bool:
    """A failed rebuild replaces the status with ERROR, and can also erase the power state."""
    server = instance.server
    power = server.get("OS-EXT-STS:power_state", RUNNING)
    if server["status"] == "SHUTOFF" or task_of(server) == "powering-off":
        return True
    if server["status"] == "ACTIVE":
        return bool(power == SHUT_DOWN)
    if instance.request:
        return instance.request.stopped
    if power == NO_STATE:
        return not any(r["status"] == "failed" for r in instance.records)
    return bool(power != RUNNING)


def has_vtpm(server: Record) -> bool:
    """The list of instances does not show a vTPM that only the image asks for."""
    return "hw:tpm_version" in server.get("flavor", {}).get("extra_specs", {})


def tie_to_host(server: Record, refusal: NovaError) -> str:
    """What makes Nova refuse every evacuation of the instance, if any. Only the refusal shows ports and shares."""
    if refusal.status == 400 and has_vtpm(server):
        return "a vTPM"
    if "Ports that have accelerators" in str(refusal):
        return "an accelerator port"
    return "a Manila share" if "instances that have shares" in str(refusal) else ""
