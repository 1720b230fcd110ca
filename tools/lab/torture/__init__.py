"""The parts of tools/torture.

    world.py      the cluster under test, and what really runs     judges.py     compare claims with the agents' log
    faults.py     faults of machines, disks, agents and devices    links.py      partial network faults
    commands.py   the operator's commands, and their effects       recovery.py   the way back to a healthy cluster
    rounds.py     draws all of these, and calls the judges
"""
