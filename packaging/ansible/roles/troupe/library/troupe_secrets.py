#!/usr/bin/python
"""Ansible module: sets the secrets whose value has changed, or that a node lacks.

The cluster never returns a value. So a hash of the last value is kept on this node, readable only by root.
"""
import hashlib
import json
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]

RECORD = Path("/var/lib/troupe-ansible/secrets.json")
HASH_ROUNDS = 200_000


def main() -> None:
    module = AnsibleModule({"names": {"type": "list", "elements": "str", "required": True},
                            "contents": {"type": "list", "elements": "raw", "required": True, "no_log": True}},
                           supports_check_mode=True)
    secrets = dict(zip(module.params["names"], module.params["contents"]))
    for name, value in secrets.items():
        if not isinstance(value, str) or "\n" in value.rstrip("\n"):
            module.fail_json(msg=f"Secret {name} is invalid. Set it to a quoted string of one line.")
    status = json.loads(module.run_command(["troupe", "status", "--json"])[1] or "{}")
    if not status.get("cluster"):
        module.fail_json(msg="Cannot read the state of the cluster. Run `troupe status` on this node.")
    lacking = {each["name"] for each in status["findings"] if each["kind"] in ("secret-not-set", "secret-unreadable")}
    hashes = json.loads(RECORD.read_text()) if RECORD.exists() else {}
    changed = []
    for name, value in secrets.items():
        salt = f"{status['cluster']['lineage']}/{name}"
        digest = hashlib.pbkdf2_hmac("sha256", value.encode(), salt.encode(), HASH_ROUNDS).hex()
        if hashes.get(name) == digest and name not in lacking:
            continue
        changed.append(name)
        if not module.check_mode:
            module.run_command(["troupe", "secret", "set", name], data=value, check_rc=True)
            hashes[name] = digest
            RECORD.parent.mkdir(mode=0o700, exist_ok=True)
            RECORD.with_suffix(".new").write_text(json.dumps(hashes))
            RECORD.with_suffix(".new").replace(RECORD)
    module.exit_json(changed=bool(changed), names=changed)


if __name__ == "__main__":
    main()
