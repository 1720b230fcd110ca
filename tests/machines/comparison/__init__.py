"""The parts of keepalived_comparison.py.

    scenario.py       a site and its events, as data
    generator.py      draws a scenario from a seed
    vrrp.py           predicts Keepalived's states, to avoid ties and to know when Keepalived has settled
    configuration.py  writes keepalived.conf
    machines.py       applies events to lab machines, and observes them
    products.py       runs a scenario on Keepalived or on its import
    differences.py    compares two steps
    accepted.py       the differences that the manual names
"""
