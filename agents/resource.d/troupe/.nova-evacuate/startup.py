"""What the agent's programs need before they begin. The agent also runs on Python 3.6, which SLES 15 has."""
import os
import sys
from typing import NoReturn, Tuple

from nova_api import Nova
from troupe_api import Cluster, ClusterError

OCF_ERR_GENERIC, OCF_ERR_INSTALLED, OCF_ERR_CONFIGURED = 1, 5, 6


def refuse(code: int, reason: str) -> NoReturn:
    print(f"ocf-exit-reason:{reason}", file=sys.stderr)
    sys.exit(code)


def connect(cloud: str) -> Tuple[Nova, Cluster]:
    """Sends no request to OpenStack."""
    try:
        cluster = Cluster()
        cluster.evacuations()
        return Nova(cloud), cluster
    except ImportError:
        reason = "openstacksdk is not installed. Install python3-openstacksdk."
    except ClusterError as error:
        reason = str(error)
    except Exception as error:  # only the first line: a YAML error goes on to quote the file
        reason = f"cannot load cloud {cloud} from {os.environ['OS_CLIENT_CONFIG_FILE']}: " + str(error).split("\n")[0]
    refuse(OCF_ERR_INSTALLED, reason)
