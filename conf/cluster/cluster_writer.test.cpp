#include "conf/cluster/cluster_writer.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/file.hpp"

#include <doctest/doctest.h>

#include <filesystem>

namespace troupe::conf::cluster_writer_test {

using namespace cluster_text;

const abilities all{.standards = {"ocf", "systemd"}, .promotable = true, .notify = true, .many_on_a_node = true};

config::cluster read(const std::string& text) {
  diagnostics d;
  auto c = parse_cluster_file(text, d, all);
  REQUIRE_MESSAGE(c.has_value(), d.text("f") << "\n" << text);
  return *c;
}

std::string written(const config::cluster& c) {
  return toml_text(sections_of(c));
}

TEST_CASE("every example is read, written and read again: equal values, and nothing to complain of") {
  for (auto name :
       {"address.toml", "cluster.toml", "control-plane.toml", "redis.toml", "sites.toml", "storage-pair.toml"}) {
    INFO(name);
    auto c = read(read_file(std::filesystem::path("conf/examples") / name, max_file).value().text);
    auto text = written(c);
    diagnostics d;
    CHECK(parse_cluster_file(text, d) == c);
    CHECK(d.text(name) == "");
    CHECK(written(read(text)) == text);
  }
}

// Each value differs from its default; `fencing` has a case of its own, as it excludes devices.
const std::string everything = R"([cluster]
name = "c"
tolerate = "500ms"
restart-grace = "1s"
boot-grace = "5m"
late-margin = "3s"
no-quorum = "freeze"
mass-loss = "fence"
stickiness = "infinity"

[node.n1]
key = ")" + key1 + R"("
addresses = ["10.0.0.1:5410", "[fd00::1]:5410"]
voter = true

[node.n2]
key = ")" + key2 + R"("
addresses = ["10.0.0.2:5410"]
voter = false
attributes = { site = "berlin" }

[node.n3]
key = ")" + key3 + R"("
addresses = ["10.0.0.3:5410"]
witness = true

[group.g]
members = ["z", "a"]
clone = { max = 2, node-max = 2, interleave = true, ordered = true, notify = true }

[resource.z]
agent = "systemd:z"
monitor = { interval = "10s", timeout = "20s" }

[resource.a]
agent = "ocf:heartbeat:Dummy"
params = { "a.b" = "say \"\\\" \u0007\n\té" }
monitor = { interval = "10s", timeout = "20s" }

[resource.db]
agent = "ocf:heartbeat:pgsql"
monitor = [{ interval = "10s", timeout = "5s", tolerate-failures = 2 }, { interval = "11s", timeout = "20s", tolerate-timeouts = 0, depth = 10, on-fail = "standby", role = "promoted" }]
start = { timeout = "1s", on-fail = "stop" }
stop = { timeout = "2s" }
promote = { timeout = "3s" }
demote = { timeout = "4s" }
clone = {}
promotable = { max = 2, node-max = 2, score = -3 }
target = "started"
managed = false
priority = -5
stickiness = 7
failure-threshold = 3
failure-timeout = "10m"
accepts = ["power", "operator"]

[resource.vm]
agent = "ocf:heartbeat:VirtualDomain"
monitor = { interval = "10s", timeout = "20s" }
migrate = { timeout = "7m" }

[fence.x]
agent = "fence_ipmilan"
targets = ["n1", "n2"]
plugs = { n1 = "4" }
params = { ip = "10.0.9.1", password = { secret = "ipmi" } }
action = "off"
level = 2
retries = 0
timeout = "5s"
budget = "15s"

[alert.mail]
program = "/usr/share/pacemaker/alerts/alert_smtp.sh"
recipients = ["me@example.com", "you@example.com"]
events = ["node", "attribute"]
params = { email_client = "mailx" }
timestamp-format = "%H:%M"
timeout = "1m"

[alert.web]
url = "https://example.com/hook"

[access]
standby = ["%ops", "alice"]
fence = ["alice"]

[[location]]
resource = "g"
node = "n2"
score = "-infinity"

[[location]]
resource = { promoted = "db" }
where = "pingd > 0 or hour in 9-17"
score = { attribute = "pingd" }

[[ticket]]
name = "t"
resource = "g"

[[ticket]]
name = "t"
resource = { promoted = "db" }
on-loss = "fence"

[[colocation]]
resource = { started = "db" }
with = "g"
score = -5

[[colocation]]
resource = "g"
with = { promoted = "db" }

[[order]]
first = { promote = "db" }
then = { start = "g" }

[[order]]
first = { stop = "g" }
then = { demote = "db" }
kind = "optional"
symmetrical = false
)";

TEST_CASE("everything that a cluster.toml may say is written as it was") {
  CHECK(written(read(everything)) == everything);
}

TEST_CASE("what goes without saying is left out, and comes back") {
  auto c = read(with_rest(dummy("d")));
  auto text = written(c);
  CHECK(text.find("accepts") == std::string::npos);
  CHECK(text.find("budget") == std::string::npos);
  CHECK(read(text) == c);
}

TEST_CASE("fencing that is off is written, and with it a resource that does not accept what it gives") {
  auto off = head + "fencing = \"off\"\n" + nodes;
  auto c = read(dummy("a") + dummy("b", "accepts = [\"power\", \"reboot\", \"operator\"]\n") + off);
  auto text = written(c);
  CHECK(text.find("fencing = \"off\"") != std::string::npos);
  CHECK(text.find("accepts = ") == text.rfind("accepts = ")); // of b alone
  CHECK(read(text) == c);
}

} // namespace troupe::conf::cluster_writer_test
