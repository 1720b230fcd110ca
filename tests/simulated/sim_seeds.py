"""Basic runs of the simulator that must be clean, and each planted bug at a seed that finds it.

A seed that ever failed stays here for good. sim_default_seeds.py has the default runs.
"""
import re
import subprocess
import warnings

import pytest

from project import SIM

# Few, and always the same: fresh ones are for `tools/sweep`.
SHORT = [("1", shape) for shape in ("2", "3", "3+witness", "4+always-even", "5")]
# One draw alone: (seed, nodes, draw).
ASKED_FOR = [(str(seed), nodes, draw) for seed in range(2, 6)
             for nodes, draw in (("5", "guests"), ("3", "capacity"), ("3", "convoys"), ("3", "shutdown-lock"),
                                 ("2", "long-stall"), ("2", "disk-freezes"), ("3", "raise-level"),
                                 ("3", "hard-placement"), ("3", "failing-calls"), ("2", "slow-devices"),
                                 ("3", "slow-boots"), ("5", "sites"),
                                 ("2", "forked-snapshot"), ("3", "forked-snapshot"), ("3", "recover"),
                                 ("2", "kept-fork"), ("3", "early-snapshot"), ("3", "second-founding"),
                                 ("3", "removed-seed"), ("5", "removed-seed"),
                                 ("3", "only-watchdogs"), ("3", "sbd"), ("3", "migration-lands"),
                                 ("3", "swapped-plugs"), ("3", "only-addresses"), ("5", "only-addresses"),
                                 ("3", "addresses"), ("3", "removals"))]
ASKED_FOR += [(str(seed), "3", "operations") for seed in range(2, 7)]  # each begins with another kind
# Seeds that once failed, the nodes (with a "+" and what is drawn as well), and the bug that they found.
ONCE_FAILED = [
    ("1009", "3", "the only voter was fenced while the voter that it had just fenced was still off"),
    ("101004071", "3", "a lost executor was fenced while its own off was still on its way to an online voter"),
    ("8", "3+migration-lands", "a migration from a lost node counted as a new start (the judge's error)"),
    ("8", "3+console", "a witness read agent metadata to check a change (the judge's error)"),
    ("1032", "3", "a backlog was sent again as a whole until nothing else got through"),
    ("8", "5", "a flipped bit in the file genesis was believed"),
    ("24", "5", "a full disk left a gap in the journal, and a voter was lost to it"),
    ("99", "5", "the same, by way of a snapshot that could not be written"),
    ("138", "5", "the same, three times"),
    ("4", "5", "lanes of the front desk were never given back"),
    ("32", "5", "whether dependents were restarted hung on what came first, the loss of their support or its return"),
    ("124", "5", "what a voter accepted in one step was more than a segment of its journal holds"),
    ("251", "5", "who waited for the stop of one that need not stop any more was not looked at again"),
    ("1795819451000", "3", "streams stayed stuck after a partition had healed, and a leader stepped down for it"),
    ("256", "5", "a plan's two clocks advanced one at a time"),
    ("98027", "3", "who caught up on the log began a fencing that the log's next line had closed"),
    ("110131", "3", "who was to fence had been fenced, and a plan let its target act meanwhile"),
    ("130034", "3", "grants came later than they were asked for again, and nobody was elected while the network was slow"),
    ("128", "5", "who was suspected beyond the brake and then led stayed suspected: nobody judges the leader"),
    ("98023", "3", "a node whose disk was full counted as a vote (the judge's error)"),
    ("1006", "5", "a leader took itself for unheard when others were elected to vote"),
    ("1066", "5", "who asked for a session while its last word was on its way never got one"),
    ("5049", "3", "what others merely disliked left a resource a node where nothing could be with it"),
    ("5483", "3", "what was ordered behind a clone was restarted because an instance was demoted"),
    ("5849", "3", "what was written to a slow disk last was late after the fault, too (the judge's error)"),
    ("1027", "3", "a node whose disk was full took long to leave, and counted as a vote (the judge's error)"),
    ("41000020", "3", "nobody reads the log while its only voter is dead (the judge's error)"),
    ("41000129", "3", "races with a fence attempt, minutes apart, were taken for a bug of the planner"),
    ("41000291", "3", "a start that was reported stuck had its turn for ever (the judge's error)"),
    ("41000093", "3", "a daemon ended before its journal had the maintenance, and the next one stopped what was in it"),
    ("41000481", "3", "what could move while it runs was stopped, because what it needs was only about to start"),
    ("52000718", "4", "losses had stalled a stream, and no silence showed it"),
    ("52000978", "3", "a plan went on to stop things on a node that a look had just condemned"),
    ("52001096", "3", "who caught up asked a dead node three times"),
    ("56000497", "3", "a start overtook the end of its round of notices"),
    ("56001037", "3", "a node was lost in the moment in which it detached"),
    ("56001150", "3", "a notice went with a daemon that was away for 50 ms"),
    ("57000239", "3", "a detached node was elected, and shot for its silence"),
    ("58000092", "4", "a lone node that had heard a leader for a moment never stopped the rest"),
    ("58001294", "4", "two that must be apart were started on one node at once"),
    ("58001318", "3", "nobody was promoted after a start during which the promotion had been taken away"),
    ("59000467", "2", "a daemon that ended without a leader had not written down what it had read"),
    ("61000481", "2", "an act was chosen long after it was planned, in a maintenance that had begun since"),
    ("63000063", "2", "who waited to migrate was not looked at again when that had become vain"),
    ("1798229095", "2", "of two nodes in maintenance, who had fenced the other one by order waited for ever"),
    ("1798229082", "2", "a role that was lost before any monitor had seen it (the judge's error)"),
    ("1798229071", "2", "nobody is demoted while a shot may still land on his node (the judge's error)"),
    ("64000975", "4", "a fencing whose order had been taken back passed for a revival, and nothing ended it"),
    ("64001429", "4", "a lone node's agent was missing, so no stop began (the judge's error)"),
    ("64001668", "2", "an instance that a system had started was found just after all were told of the gone"),
    ("64100763", "5", "after tolerate was raised a watchdog was fed too seldom"),
    ("64400128", "5", "a fenced instance started again in an old round, before the others were told that it had gone"),
    ("64500088", "5", "a stray group's first member was stopped just as the second one was found"),
    ("65100376", "4", "a role that was lost before any monitor had seen it, and then a death (the judge's error)"),
    ("65100451", "2", "a lone node whose stop hung for a minute had no time left to join (the judge's error)"),
    ("65100747", "3+witness", "an off that landed late had each next boot shot, too"),
    ("65100964", "2", "nothing is done on a node while its fencing goes on (the judge's error)"),
    ("65200440", "2", "who joins anew is fenced from the first level on (the judge's error)"),
    ("65300641", "2", "who has booted alone knows nothing of a maintenance that its log lacks (the judge's error)"),
    ("71000878", "2", "an executor joined anew while its off went on, and the target's gate did not wait for that"),
    ("72001951", "3+witness", "the same"),
    ("65301141", "3+witness", "under many cleanups glances never came to the last names"),
    ("65301517", "5", "an on waited behind a long off of another node, and was dropped"),
    ("65101087", "2", "who was told of one stop was owed the end of an earlier one (the judge's error)"),
    ("65401113", "5", "behind a dependent that could not be stopped, the order of two reports decided on a restart"),
    ("65402709", "4", "a node that a starting instance opens was taken for a change of mind (the judge's error)"),
    ("65402998", "2", "a place stood while nobody led (the judge's error)"),
    ("66000569", "3+witness", "a loss was judged by a tolerate that came a moment later (the judge's error)"),
    ("66103158", "2", "an instance that was gone already was owed the end of a stop (the judge's error)"),
    ("66105431", "2", "an agent that was missing on its node was to have heard a notice (the judge's error)"),
    ("66107156", "4", "a stop that said 0 and left a process behind was taken for done (the judge's error)"),
    ("66200420", "5", "what the system had started was laid to an earlier act (the judge's error)"),
    ("66200970", "3", "a judge looked between a lone node's slow demote and its stop"),
    ("66201814", "3", "a judge believed a role on a node that had joined and not yet looked"),
    ("66200682", "5", "an off outlived the daemon that had left, and its own timeout"),
    ("67101621", "2", "the simulated network lost what was sent again after a loss had ended"),
    ("67101765", "3+witness", "a judge did not wait for an off that hung"),
    ("67102541", "3+witness", "a judge held a paused machine to the timeout of its call"),
    ("67200215", "2", "a stray instance waited for a dependent whose stop failed (the judge's error)"),
    ("67201565", "2", "a node whose goodbye came as its power went was to be found lost (the judge's error)"),
    ("67202203", "4", "each stop that was tried again gave an ordered fencing back to its first executor"),
    ("67300097", "2", "a primary that was to be stopped waited for a slow dependent (the judge's error)"),
    ("67302248", "3+witness", "late-margin was counted from a reading after the off (the judge's error)"),
    ("67302359", "4", "a stray instance waited for a dependent that was slow to start (the judge's error)"),
    ("84000057", "4+always-even", "no monitor runs beside a stop from before a maintenance (the judge's error)"),
    ("84000304", "4+always-even", "a service that stayed where it was broke up a convoy of migrations"),
    ("84000706", "4+always-even", "a lone node was to heed an order that it had never read (the judge's error)"),
    ("84000801", "4+always-even", "a stray instance waited for a later member of its group (the judge's error)"),
    ("84001392", "4+always-even", "a round of notices waited for one that hung from before (the judge's error)"),
    ("84001922", "4+always-even", "a lone node did not join again while one of its stops hung"),
    ("84002722", "4+always-even", "a probe was reported and asked for again in one slot, and never made"),
    ("85000229", "2", "nothing is done on a node after its fencing was taken back (the judge's error)"),
    ("85000938", "2", "a service that had already moved broke up a convoy of migrations"),
    ("86001840", "3+witness", "a service died between a demotion and its report (the judge's error)"),
    ("86002225", "3+witness", "only a witness could have reached the devices (the judge's error)"),
    ("88000264", "2", "a lone node that caught up stopped a service between two maintenances"),
    ("92000030", "3+witness", "what could move while it runs was stopped, because what it needs had to start anew"),
    ("96000381", "2", "a node was made one of two voters as it died (the judge's error)"),
    ("96001893", "2", "a migration was given up while what it waited for was getting on"),
    ("96002571", "2", "half of the voters seeks no proof in maintenance (the judge's error)"),
    ("96102975", "3+witness", "a migration was given up because another one was under way"),
    ("97100688", "2", "commands lay behind a slow disk, and the cluster's time was taken for late (the judge's error)"),
    ("97200543", "3+witness", "while acts took all places of a node, nobody looked at a service that had died"),
    ("98100204", "2", "the last command from behind a slow disk came when that was well again (the judge's error)"),
    ("98300317", "4+always-even", "a service in maintenance broke up the convoy of those before it"),
    ("98301372", "4+always-even", "a word of an old journal gave up the vote of the new one: a half needed no proof"),
    ("98301444", "4+always-even", "the same"),
    ("98201610", "3+witness", "a slow stop after migrate_to did not count as work (the judge's error)"),
    ("98301575", "4+always-even", "whether a dependent was restarted hung on how soon a migration ended"),
    ("98101866", "2", "a daemon that was killed just before its election had no restart-grace"),
    ("99100616", "2", "what a daemon read after its last word was to be in its journal (the judge's error)"),
    ("99601198", "4+always-even", "the next daemon was to switch on whom a dead one had shot (the judge's error)"),
    ("99601270", "4+always-even", "in a circle of colocations a mere wish kept apart two that must be together"),
    ("99601442", "4+always-even", "what died waited for a later member's failed stop (the judge's error)"),
    ("99401909", "2", "a probe that nobody wanted any more counted for the next one, which was never made"),
    ("99402359", "2", "after a broken migration both nodes stopped at once, and the source's stop was a migrate_to"),
    ("99503120", "3+witness", "a notice waited behind all acts of its node, and its instance's monitor behind it"),
    ("99403185", "2", "a daemon that was slow to leave stayed away beyond the end of the run (the simulator's error)"),
    ("99421358", "2", "nothing is promoted on a node whose fencing is under way (the judge's error)"),
    ("71", "5", "a voter that paused was fenced together with an online one, and they were the majority"),
    ("880022", "3+storage", "a search for strays without a leader was taken for a probe (the judge's error)"),
    ("880035", "3+storage", "the same"),
    ("880040", "3+storage", "the same"),
    ("99422943", "2", "a lost role waited for the slow stop after a dependent's migrate_to (the judge's error)"),
]
# The seed at which each planted bug was last found, with the nodes and the theme that the catalogue names for it. What
# is said or drawn differently moves it: then it is sought again, and named, so that it can be written here.
PLANTED = {
    "stand-after-boot": "1",
    "swap-turns-at-restart": "6",
    "forget-operator-changes": "2",
    "ignore-certificates": "2",
    "found-without-asking": "1",
    "trust-seeds": "1",
    "silence-is-proof": "2",
    "keep-old-proof": "1",
    "erase-other-claims": "1",
    "keep-removed-requests": "1",
    "keep-older-requests": "1",
    "forget-stops": "1",
    "half-goes-on": "55",
    "answer-before-sync": "1",
    "count-minority": "5",
    "skip-phase-one-values": "8",
    "let-refetched-voter-vote": "4",
    "choose-any-ballot": "8",
    "ignore-failed-sync": "5",
    "own-clock-in-apply": "1",
    "trust-calendar": "7",
    "skip-fence-wait": "1",
    "session-for-boot": "11",
    "free-by-deadline": "2",
    "withdraw-frees": "2",
    "skip-boot-probes": "2",
    "skip-probe": "7",
    "demote-frees": "2",
    "accept-below-promise": "4",
    "acts-from-log": "5",
    "monitor-frees": "36",
    "needless-fence": "3",
    "ignore-orders": "2",
    "failed-is-off": "1",
    "ring-while-waiting": "1",
    "forget-promise": "43",
    "tell-first-finding": "27",
    "proof-by-name": "1",
    "no-late-margin": "2",
    "forget-failures": "1",
    "keep-attributes": "1",
    "ignore-stalls": "1",
    "stop-during-stall": "6",
    "trust-one-way-link": "2",
    "trust-deaf-peer": "6",
    "wait-for-stalled-peer": "1",
    "tell-nobody": "2",
    "full-size-segments": "4",
    "redial-blocked-address": "1",
    "ignore-seed-addresses": "3",
    "ignore-watchdog-close": "1",
    "trust-any-watchdog": "1",
    "ignore-nowayout": "1",
    "disarm-under-lease": "1",
    "stop-voids-lease": "1",
    "disarm-during-migration": "1",
    "lease-with-two-voters": "1",
    "trust-missing-sbd": "1",
    "ignore-dampening": "1",
    "ignore-replacements": "1",
    "lost-is-probed": "1",
    "new-is-probed": "1",
    "unprobed-is-stopped": "1",
    "trust-late-nodes": "1",
    "wait-for-any-dependent": "1",
    "trust-lease": "56",
    "storage-for-death": "23",
    "forget-shut-out": "8",
    "let-in-unasked": "8",
    "skip-boot-wait": "1",
    "merge-forks": "3",
    "ignore-recovery": "1",
    "fence-each-other": "1",
    "retry-out-of-turn": "1",
    "keep-executor": "1",
    "wait-out-silence": "1",
    "hurry-last-resort": "1",
    "deny-sent-off": "1",
    "trust-untested-plug": "1",
    "stop-before-proof": "4",
    "keep-single-voter": "2",
    "keep-needed-vote": "1",
    "keep-first-turn": "3",
    "skip-power-cycle": "2",
    "trust-wrong-plug": "125",
    "trust-swapped-plug": "2",
    "distrust-idle-supply": "10",
    "forget-lost-starts": "1",
    "one-proof-for-all": "37",
    "watchdog-for-death": "1",
    "witness-looks": "2",
}
# What a plant needs in a basic run.
DRAW_OF = {"skip-boot-wait": "restored-snapshot", "merge-forks": "forked-snapshot", "ignore-recovery": "recover",
           "fence-each-other": "failing-stops", "retry-out-of-turn": "fence-outage", "skip-power-cycle": "power-only",
           "storage-for-death": "storage", "forget-shut-out": "storage", "let-in-unasked": "storage",
           "full-size-segments": "mtu-black-hole", "redial-blocked-address": "two-networks",
           "proof-by-name": "late-confirmation", "stand-after-boot": "fence-outage",
           "ignore-stalls": "stalled-node", "stop-during-stall": "disk-freezes", "trust-one-way-link": "one-way-links",
           "trust-deaf-peer": "deaf-peer", "wait-for-stalled-peer": "reboot-beside-stall",
           "ignore-seed-addresses": "renumbering",
           "ignore-replacements": "renames", "lost-is-probed": "moved-by-hand", "unprobed-is-stopped": "adoption",
           "new-is-probed": "new-node",
           "trust-late-nodes": "late-node", "wait-for-any-dependent": "slow-dependent",
           "ignore-watchdog-close": "watchdog-close",
           "trust-any-watchdog": "watchdog-no-magic-close",
           "ignore-nowayout": "watchdog-nowayout",
           "disarm-under-lease": "watchdog-shutdown",
           "stop-voids-lease": "watchdog-stop",
           "disarm-during-migration": "watchdog-migration",
           "lease-with-two-voters": "watchdog-survivor",
           "trust-missing-sbd": "sbd-missing",
           "swap-turns-at-restart": "restart-during-cut", "forget-operator-changes": "kept-fork",
           "ignore-certificates": "early-snapshot", "found-without-asking": "second-founding",
           "trust-seeds": "removed-seed",
           "forget-lost-starts": "crashing-start",
           "trust-wrong-plug": "wrong-plug", "trust-swapped-plug": "swapped-plugs",
           "distrust-idle-supply": "one-supply", "keep-executor": "silent-devices",
           "wait-out-silence": "silent-devices", "hurry-last-resort": "last-resort",
           "deny-sent-off": "failed-fence-test", "trust-untested-plug": "tested-plugs",
           "stop-before-proof": "fence-outage", "keep-single-voter": "witness-down", "failed-is-off": "isolation",
           "keep-needed-vote": "shutdowns-in-turn", "keep-first-turn": "unfit-survivor",
           "ignore-dampening": "dampening",
           "erase-other-claims": "claims", "keep-removed-requests": "claims",
           "keep-older-requests": "group-requests", "forget-stops": "group-requests",
           "watchdog-for-death": "only-watchdogs"}

OPERATION_PLANTS = {
    "drain-every-node": "36",
    "succeed-at-once": "7",
    "refuse-afterwards": "7",
    "crashed-is-patched": "6",
    "ignore-deadlines": "12",
    "keep-claims": "5",
    "pin-after-switchover": "5",
    "ticket-fences-others": "9",
}
PLANTED.update(OPERATION_PLANTS)
DRAW_OF.update(dict.fromkeys(OPERATION_PLANTS, "operations"))

ADDRESS_PLANTS = {
    "lapse-early": "5",
    "lease-without-grants": "3",
    "keep-freed-address": "5",
    "gate-in-maintenance": "18",
    "never-lapse": "2",
    "never-confirm-expiry": "2",
    "lease-needs-all-voters": "3",
    "skip-announcements": "1",
    "ignore-tracks": "5",
    "ignore-neighbours": "1",
    "ignore-duplicate-address": "9",
    "leave-address-removed": "9",
    "stop-address-without-quorum": "12",
}
PLANTED.update(ADDRESS_PLANTS)
DRAW_OF.update(dict.fromkeys(ADDRESS_PLANTS, "only-addresses"))

PAIR_PLANTS = {"never-stand-in": "1", "stand-in-unasked": "3", "never-yield": "1"}
PLANTED.update(PAIR_PLANTS)
DRAW_OF.update(dict.fromkeys(PAIR_PLANTS, "plain-pair"))

SHORT_PLANTS = ("skip-fence-wait", "silence-is-proof", "needless-fence", "ignore-orders", "watchdog-for-death")


def run(*arguments):
    done = subprocess.run([SIM, *arguments], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def assert_clean(seed, shape, *more):
    nodes, *draws = shape.split("+")
    code, out = run("run", "--basic", "--seed", seed, "--nodes", nodes, *(f"--also={draw}" for draw in draws), *more)
    assert code == 0, out


@pytest.fixture(scope="module")
def catalogue():
    """{plant: (invariant, nodes, theme)} of the plants that have hints."""
    rows = [re.match(r"(\S+) +(I\d+) +(\d+) nodes, (\S+) ", line) for line in run("--list-plants")[1].splitlines()]
    return {row[1]: row.groups()[1:] for row in rows if row}


@pytest.mark.parametrize("seed, shape", SHORT)
def test_seed(seed, shape):
    assert_clean(seed, shape)


@pytest.mark.parametrize("seed, nodes, draw", [
    pytest.param(*row, marks=() if row[0] == "2" else pytest.mark.slow) for row in ASKED_FOR])
def test_draw(seed, nodes, draw):
    assert_clean(seed, f"{nodes}+{draw}")


@pytest.mark.slow
@pytest.mark.parametrize("seed, shape, bug", ONCE_FAILED, ids=[f"{seed}-{shape}" for seed, shape, _ in ONCE_FAILED])
def test_regression(seed, shape, bug):
    print(f"This seed once found: {bug}")
    assert_clean(seed, shape)


def test_every_plant_has_a_seed(catalogue):
    assert set(catalogue) == set(PLANTED)


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("name", [
    pytest.param(name, marks=() if name in SHORT_PLANTS else pytest.mark.slow) for name in PLANTED])
def test_plant(name, catalogue):
    """The plant violates its invariant within 200 seeds, and the same seed is clean without it."""
    invariant, nodes, theme = catalogue[name]
    seed = PLANTED[name]
    code, out = run("run", "--seed", seed, "--plant", name)
    if f"VIOLATED {invariant}:" not in out:
        code, out = run("sweep", "--seeds", "1..200", "--plant", name)
        if found := re.findall(r"^seed (\d+) FAILED", out, re.MULTILINE):
            seed = found[-1]  # the earlier ones violated other invariants
            warnings.warn(f"{name} has moved to seed {seed}: update PLANTED")
    assert code == 1 and f"VIOLATED {invariant}:" in out, out
    shape = f"{nodes}+{DRAW_OF[name]}" if name in DRAW_OF else nodes
    assert_clean(seed, shape, *(() if theme == "-" else ("--theme", theme)))


@pytest.mark.slow
def test_a_booted_node_that_starts_alone_is_found():
    """The judge of who was the last shares its plant with others, which object first at most seeds."""
    options = ("--plant", "stand-after-boot", "--no-hints", "--basic", "--nodes", "2", "--theme", "machines")
    assert any("and was not the last" in run("run", "--seed", str(seed), *options)[1] for seed in range(4, 104))
