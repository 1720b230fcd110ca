"""For `troupe drill`: check_hosts.py CLOUD

Checks that this node can log in, and that Nova knows each node with `evacuate = true`. It changes nothing."""
import sys

from host_names import HostNames, check_host
from startup import OCF_ERR_CONFIGURED, OCF_ERR_GENERIC, connect, refuse
from troupe_api import ClusterError


def main(cloud: str) -> None:
    nova, cluster = connect(cloud)
    try:
        nodes, services = cluster.nodes(), nova.services()
        results = [check_host(nova, services, HostNames(nodes, n)) for n in sorted(nodes) if nodes[n]["evacuate"]]
    except ClusterError as error:
        refuse(OCF_ERR_GENERIC, str(error))
    except Exception as error:  # the SDK and its libraries have no common base class
        refuse(OCF_ERR_GENERIC, f"OpenStack API: {' '.join(str(error).split())}")
    problems = [each for each in results if each]
    for each in problems[1:]:
        print(each, file=sys.stderr)
    if problems:
        refuse(OCF_ERR_CONFIGURED, problems[0])


if __name__ == "__main__":
    main(*sys.argv[1:])
