#!/usr/bin/python
"""Ansible module: fails unless every resource reaches its target state, and warns of the other problems."""
import json

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]


def main() -> None:
    module = AnsibleModule({"timeout": {"type": "int", "required": True}})
    status, out, err = module.run_command(["troupe", "wait", "--timeout", str(module.params["timeout"]), "--json"])
    result = json.loads(out or "{}")
    for each in result.get("incidents", []):
        module.warn(each["text"])
    for each in json.loads(module.run_command(["troupe", "status", "--json"])[1] or "{}").get("findings", []):
        if each["caused_by"] is None and each["urgency"] in ("critical", "warning"):
            module.warn(each["what"])
    if status != 0:
        module.fail_json(msg=f"The configuration is active, but not all resources run: {result.get('error', err)}")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
