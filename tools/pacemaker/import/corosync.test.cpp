#include "tools/pacemaker/import/corosync.hpp"

#include "conf/toml/units.hpp"

#include <doctest/doctest.h>

namespace troupe::pacemaker::import_cib::corosync_test {

using namespace std::chrono_literals;

constexpr const char* text = R"(# written by pcs
totem {
    version: 2
    cluster_name: shop
    token: 10000
    interface {
        ringnumber: 0
    }
}

nodelist {
    node {
        ring0_addr: 10.0.0.1
        ring1_addr: fd00::1
        name: n1
        nodeid: 1
    }
    node {
        ring0_addr: n2.example.org
        nodeid: 2
    }
}

quorum {
    provider: corosync_votequorum
    two_node: 1
    device {
        model: net
        net {
            host: 10.0.0.9
            algorithm: ffsplit
        }
    }
}
)";

draft two_nodes() {
  draft d;
  d.cluster.name = "imported";
  for (auto* name : {"n1", "n2"}) {
    config::node n;
    n.name = node_name{name};
    n.addresses = {{"192.0.2.1", 5410}};
    d.cluster.nodes.push_back(n);
  }
  return d;
}

std::string addresses(const config::node& n) {
  std::string out;
  for (auto& a : n.addresses) out += (out.empty() ? "" : " ") + conf::text_of(a);
  return out;
}

TEST_CASE("corosync.conf knows what a CIB does not") {
  auto c = read_corosync(text);
  REQUIRE(c);
  std::vector<cib::node> ids{{"1", "n1", {}, {}, {}, {}}, {"2", "n2", {}, {}, {}, {}}};
  auto d = two_nodes();
  add_corosync(*c, ids, d);
  CHECK(d.cluster.name == "shop");
  CHECK(d.cluster.tolerate == 22s);
  REQUIRE(d.cluster.nodes.size() == 3);
  CHECK(addresses(d.cluster.nodes[0]) == "10.0.0.1:5410 [fd00::1]:5410");
  CHECK(addresses(d.cluster.nodes[1]) == "192.0.2.1:5410"); // a name is no address
  CHECK(d.cluster.nodes[2].witness);
  CHECK(addresses(d.cluster.nodes[2]) == "10.0.0.9:5410");
  REQUIRE(d.notes.size() == 3);
  CHECK(d.notes[1].text == "n2: no IP address in corosync.conf; replace the placeholder with n2.example.org");
  CHECK(!d.notes[1].differs);
  CHECK(d.notes[2].text.starts_with("10.0.0.9: the qdevice host becomes the witness"));

  SUBCASE("a name of the CIB's own stays, and what is said otherwise is noted") {
    auto other = two_nodes();
    other.cluster.name = "mine";
    c->token = 5min;
    c->device_model = "disk";
    c->last_man_standing = c->auto_tie_breaker = true;
    add_corosync(*c, ids, other);
    CHECK(other.cluster.name == "mine");
    CHECK(other.cluster.tolerate == 1min);
    std::string differ;
    for (auto& n : other.notes)
      if (n.differs) differ += n.feature + " ";
    CHECK(differ == "token last_man_standing auto_tie_breaker quorum device ");
  }
}

TEST_CASE("a node with another number of votes than one is told of") {
  auto notes = [](const std::string& votes) {
    auto d = two_nodes();
    add_corosync(read_corosync("nodelist {\nnode {\nname: n1\nquorum_votes: " + votes + "\n}\n}\n").value(), {}, d);
    return std::ranges::count_if(d.notes, [](auto& n) { return n.differs && n.feature == "quorum_votes"; });
  };
  CHECK(notes("1") == 0);
  CHECK(notes("0") == 1);
}

TEST_CASE("what two nodes lose of their quorum is told; rings go by their numbers") {
  auto c = read_corosync("quorum {\ntwo_node: 1\nwait_for_all: 0\n}\nnodelist {\nnode {\nname: n1\n"
                         "ring1_addr: 10.0.1.1\nring0_addr: 10.0.0.1\n}\n}\n");
  REQUIRE(c);
  auto d = two_nodes();
  add_corosync(*c, {}, d);
  CHECK(addresses(d.cluster.nodes[0]) == "10.0.0.1:5410 10.0.1.1:5410");
  std::string differ;
  for (auto& n : d.notes)
    if (n.differs) differ += n.feature + " ";
  CHECK(differ == "two_node wait_for_all ");
}

TEST_CASE("an address or a node that is not taken over is named") {
  auto c = read_corosync("nodelist {\nnode {\nname: n1\nring0_addr: 10.0.0.1\nring1_addr: n1-back\n}\n"
                         "node {\nname: n2\nring0_addr: 10.0.0.2\n}\nnode {\nname: n3\nring0_addr: 10.0.0.3\n}\n}\n");
  auto d = two_nodes();
  add_corosync(c.value(), {}, d);
  REQUIRE(d.notes.size() == 3);
  CHECK(d.notes[1].text.starts_with("n1: n1-back is left out"));
  CHECK(d.notes[2].text.starts_with("n3: in corosync.conf but not in the CIB"));
}

TEST_CASE("two rings by host name are both named") {
  auto d = two_nodes();
  add_corosync(read_corosync("nodelist {\nnode {\nname: n1\nring0_addr: front\nring1_addr: back\n}\n}\n").value(), {},
               d);
  CHECK(d.notes.at(1).differs);
  CHECK(d.notes.at(1).text.ends_with("with front and back"));
}

TEST_CASE("what is no corosync.conf is refused with its line") {
  auto wrong = [](const char* what) {
    auto c = read_corosync(what);
    return c ? std::string{} : c.error().text;
  };
  CHECK(wrong("totem {\n  token 10\n}") == "line 2: expected \"key: value\" or \"section {\": \"token 10\"");
  CHECK(wrong("totem {\ntoken: soon\n}") == "line 2: expected a number of milliseconds: \"token: soon\"");
  CHECK(wrong("totem {\n}\n}\n") == "line 3: unmatched closing brace: \"}\"");
  CHECK(wrong("quorum {\n device {\n }\n") == "line 3: the section \"quorum\" is not closed");
  CHECK(wrong("").starts_with("no totem, nodelist or quorum section"));
}

} // namespace troupe::pacemaker::import_cib::corosync_test
