"""An operator who types what `troupe status` tells him to."""
import re
from typing import Any


def follow(status: str, chosen: Any) -> str | None:
    """Where he is asked which node leads. None: he is not."""
    orders = re.findall(r"`troupe (attribute set NODE [^`]*)`", " ".join(status.split()))
    for order in orders:
        chosen.order(*order.replace("NODE", chosen.name).split())
    return "say who leads" if orders else None


def asks_back(status: str, node: Any) -> bool:
    """He is told to end its standby, or else data may be lost."""
    said = " ".join(status.split())
    return re.search(rf"`troupe unstandby {node.name}`[^;]*; or, if what is only there may be lost", said) is not None
