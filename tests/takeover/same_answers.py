"""Pacemaker's commands and Troupe's get the same calls on the same cluster, before and after `troupe takeover`."""
import difflib
import re
import xml.etree.ElementTree as tree

import pytest

from lab import network
from lab.pacemaker_cluster import TIMEOUT, PacemakerCluster
from project import BIN

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]
TROUPE = "PATH=/usr/libexec/troupe:$PATH; "


def pairs(tag, owner, values):
    items = "".join(f'<nvpair id="{owner}-{tag}-{k}" name="{k}" value="{v}"/>' for k, v in values.items())
    return f'<{tag} id="{owner}-{tag}">{items}</{tag}>'


def primitive(name, content="", agent="Dummy", interval="60s"):
    return (f'<primitive id="{name}" class="ocf" provider="pacemaker" type="{agent}">{content}<operations>'
            f'<op id="{name}-monitor" name="monitor" interval="{interval}" timeout="60s"/></operations></primitive>')


RESOURCES = f"""
<clone id="cl_stack"><group id="stack">{primitive("lower")}{primitive("upper")}</group></clone>
<group id="front">{primitive("address")}{primitive("web", pairs("instance_attributes", "web", {"fake": "HA1"}))}</group>
<clone id="cache-clone">{primitive("cache")}</clone>
<clone id="ms_db">{primitive("db", agent="Stateful")}{pairs("meta_attributes", "ms_db", {"promotable": "true"})}</clone>
{primitive("job", interval="3s")}
{primitive("spare", pairs("meta_attributes", "spare", {"target-role": "Stopped"}))}
"""
CONSTRAINTS = "".join(f'<rsc_location id="{name}-home" rsc="{name}" node="n1" score="1000"/>'
                      for name in ("power", "front", "job", "spare")) + """
<rsc_location id="primary" rsc="ms_db" role="Promoted" node="n1" score="1000"/>
<rsc_ticket id="needs-ticket" rsc="spare" ticket="site"/>
"""
# Asked after each change. /usr/sbin/crm_mon stays Pacemaker's, so it checks the CIB that Troupe writes.
STATE = """crm_mon -1rfA
crm_mon -1
crm_mon -1X --include none,dc,counts,nodes,resources,attributes,failures,bans,tickets
crm_mon -s
cibadmin -Q >/run/cib.xml; CIB_file=/run/cib.xml /usr/sbin/crm_mon -1rfA
crm_resource -W -r front | uniq
crm_resource -W -r ms_db
crm_attribute -N n2 -n maintenance -G -l forever -q -d off
crm_attribute -n maintenance-mode -G -q -d false
crm_standby -G -N n2
crm_failcount -G -r job""".splitlines()
QUESTIONS = """crm_mon -Arf1
crm_mon -1 -n -c -Q
crm_mon -1 --include none,nodes --node n2
crm_mon -1rD --resource web
crm_mon -1rD --node n2
crm_mon --output-as=xml --include none,stack,nodes,resources,failcounts --resource ms_db
crm_mon -1 --include weather
crm_resource
crm_resource --list-raw
crm_resource -r db --locate
crm_resource -r ms_db --locate --output-as=xml
crm_resource -Q -W -r cache-clone
crm_resource -W -r cl_stack
crm_resource -W -r spare
crm_resource -W -r nothing
crm_resource -W
crm_resource -r web -g fake
crm_resource -r web -g unset
crm_resource -r power -g switch
crm_resource -r spare --get-parameter target-role --meta
crm_resource -r ms_db -m -g promotable
crm_resource -r job -M -N n1
crm_resource -r job -B -N n9
crm_resource -r cache-clone -B
cibadmin --local -Q --xpath '//primitive[@type="Dummy"]' --node-path
cibadmin -Q --xpath "//primitive[@id='web']//nvpair[@name='fake']"
cibadmin -Q --xpath "//clone/meta_attributes/nvpair[@name='promotable']/../.." --no-children
cibadmin -Q --xpath //bundle
cibadmin -Q -o resources | grep -c '<primitive'
cibadmin -Q -o nodes
crm_attribute --type crm_config --name cluster-infrastructure -q
crm_attribute -n cluster-name -G --output-as=xml
crm_attribute -n stonith-action -G
crm_attribute -n hana_ha1_site_srHook_B -v SFAIL -t crm_config -s SAPHanaSR
cibadmin -Q --xpath "//cluster_property_set[@id='SAPHanaSR']"
crm_attribute -n hana_ha1_sra -G -t reboot -q
crm_attribute -N n9 -n any -G -d 0
crm_attribute -p db -N n2 -G
crm_attribute -l reboot -G -P ^master
attrd_updater -n master-db -QA
attrd_updater -R
crm_node -n
crm_node -l
crm_node -q
crm_node -p | tr ' ' '\\n'
crmadmin -N -q
crmadmin -S $(crmadmin -D -q) -q
crm_ticket -l
crm_ticket -t site -g
stonith_admin -L
stonith_admin -l n2
stonith_admin --history '*'
stonith_admin --last n2
crm_verify -L""".splitlines()
# The last change restores the first state.
CHANGES = """crm_resource -Q -r front -m -p target-role -v Stopped; crm_resource -r web -m -g target-role
crm_resource -r front -m -d target-role; crm_resource -Q -r cache -m -p target-role -v Stopped
crm_resource -Q -r cache-clone -m -d target-role; crm_resource -Q -r front -M -N n2 -u PT50M -f
crm_resource -r front -U; crm_resource -Q -r ms_db -B --promoted
crm_resource -r ms_db -U; crm_standby -N n2 -v on
crm_standby -N n2 -D; crm_resource -Q -r front -m -p is-managed -v false
crm_resource -Q -r front -m -d is-managed; crm_attribute -N n2 -n maintenance -v on
crm_attribute -N n2 -n maintenance -D; crm_attribute --name maintenance-mode --update true
crm_attribute --name maintenance-mode --delete; crm_resource -Q -r ms_db -m -p maintenance -v true
cibadmin -Q --xpath "//clone[@id='ms_db']/meta_attributes/nvpair[@name='maintenance']"
crm_resource -Q -r ms_db -m -d maintenance; crm_resource --restart -r job >/dev/null
rm /run/Dummy-job.state; until [ $(crm_failcount -G -q -r job) = 1 ]; do sleep 1; done
crm_resource -Q --cleanup -r job >/dev/null""".splitlines()
# Times, node IDs, call numbers, the choice of the DC and the numbers of anonymous instances differ by design.
VARIABLE = (r"\w{3} \w{3} +\d+ [\d:]{8} \d{4}( (by|via) .*)?", r"DC: \w+ \(version [^)]*\)",
            r"^\d+(?= n\d)", r"stack:\d", r"(?<=id=nodes-)\w+",
            r"(?<=returned 'not running').*", r"(?<=current_dc ).*(?= with_quorum)",
            r'\bid="\d+"|\b(is_dc|request|call|last-rc-change|exitreason|exec|queued)="[^"]*"')


def xml_lines(element, parent=""):
    line = " ".join([element.tag, *(f'{k}="{v}"' for k, v in element.items()), (element.text or "").strip()])
    yield parent + line
    for child in element:
        yield from xml_lines(child, f'{parent}{element.tag} id="{element.get("id")}"/')


def answer(node, prefix, call):
    """The exit status and the lines of the output. Their order is not compared: Troupe sorts by name."""
    done = node.run(prefix + call)
    text = re.sub(r"(^Status of |<)pacemakerd.*\n", "", done.stdout) if done.returncode == 0 else ""
    lines = xml_lines(tree.fromstring(text)) if text.startswith("<") else text.splitlines()
    return [f"{call}: status {done.returncode}", *sorted(re.sub("|".join(VARIABLE), "_", line) for line in lines)]


def transcript(node, prefix):
    lines = [line for call in STATE + QUESTIONS for line in answer(node, prefix, call)]
    for change in CHANGES:
        lines += answer(node, prefix + "set -e; ", change)
        node.must(f"{prefix}crm_resource --wait -T {TIMEOUT}s")
        lines += [line for call in STATE for line in answer(node, prefix, call)]
    return lines


def test_same_answers_before_and_after_the_takeover():
    if reason := network.check_possible():
        pytest.skip(reason)
    with PacemakerCluster(BIN.parent, ("n1", "n2")) as c:
        c.start(RESOURCES, CONSTRAINTS)
        before = transcript(c["n1"], "")
        c["n1"].must("troupe takeover --yes")
        after = transcript(c["n1"], TROUPE)
        assert after == before, "\n".join(difflib.unified_diff(before, after, "Pacemaker", "Troupe", lineterm=""))
