"""An operator who types what `troupe status` tells him to."""
import re
from typing import Any


def follow(status: str, chosen: Any) -> str | None:
    """Where he is asked which node leads. None: he is not."""
    orders = re.findall(r"`troupe (attribute set NODE [^`]*)`", " ".join(status.split()))
    for order in orders:
        chosen.order(*order.replace("NODE", chosen.name).split())
    return "say who leads" if orders else None
