#include "conf/cluster/rebase.hpp"

#include "conf/cluster/active_nodes.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/reloads.hpp"
#include "conf/keys.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::rebase_test {

using names = std::vector<std::string>;

std::string node(const std::string& name, int number) {
  public_key key;
  key.bytes[0] = static_cast<std::byte>(number);
  return "[node." + name + "]\naddresses = ['10.0.0." + std::to_string(number) + ":5410']\nkey = '" + text_of(key) +
         "'\n";
}

config::cluster with(const std::string& sections) {
  diagnostics found;
  auto c = parse_cluster_file("[cluster]\nname = 'c'\n" + node("n1", 1) + sections, found);
  REQUIRE_MESSAGE(c, found.text("sample"));
  return *c;
}

std::string resource(const std::string& name, const std::string& keys = "") {
  return "[resource." + name + "]\nagent = 'ocf:heartbeat:Dummy'\n" + keys + "\n";
}

std::string group(const std::string& members) {
  return "[group.g]\nmembers = [" + members + "]\n";
}

std::string prefers(const std::string& name, int score) {
  return "[[location]]\nresource = '" + name + "'\nnode = 'n1'\nscore = " + std::to_string(score) + "\n";
}

void check_merge(const std::string& basis, const std::string& wanted, const std::string& active,
                 const std::string& expected) {
  const auto merged = rebase(with(basis), with(wanted), with(active));
  CHECK(merged.conflicts == names{});
  CHECK(changed_keys(with(expected), merged.configuration) == names{});
}

names conflicts(const std::string& basis, const std::string& wanted, const std::string& active) {
  return rebase(with(basis), with(wanted), with(active)).conflicts;
}

const auto a = resource("a"), b = resource("b"), c = resource("c");

TEST_CASE("rebase: independent changes are all kept") {
  const std::string device = "[fence.f]\nagent = 'fence_dummy'\ntargets = ['n1']\n";
  check_merge(a, a + b, a + c, a + b + c);
  check_merge(a + b, a, a + b + c, a + c);
  check_merge(a, a + device, a + node("n2", 2), a + device + node("n2", 2));
  check_merge(a, resource("a", "params = { x = '1' }"), resource("a", "params = { y = '2' }\npriority = 3"),
              resource("a", "params = { x = '1', y = '2' }\npriority = 3"));
  check_merge(a + b + prefers("a", 1), b, a + b + prefers("a", 1) + prefers("b", 2), b + prefers("b", 2));
  check_merge(a, a, a + b, a + b);
}

TEST_CASE("rebase: resources join and leave a group independently") {
  check_merge(a + group("'a'"), a + b + group("'a', 'b'"), a + c + group("'a', 'c'"),
              a + b + c + group("'a', 'c', 'b'"));
  check_merge(a + group("'a'"), a + b + group("'b', 'a'"), a + c + group("'a', 'c'"),
              a + b + c + group("'b', 'a', 'c'"));
  check_merge("", a + group("'a'"), b + group("'b'"), a + b + group("'b', 'a'"));
  check_merge(a + b + group("'a', 'b'"), a + group("'a'"), b + group("'b'"), "");
}

TEST_CASE("rebase: a change whose basis has changed names the difference") {
  const auto one = resource("a", "priority = 1"), two = resource("a", "priority = 2");
  CHECK(conflicts(a, one, two) == names{"resource.a.priority"});
  CHECK(conflicts("", a, a) == names{"resource.a"});
  CHECK(conflicts(a, one, "") == names{"resource.a"});
  CHECK(conflicts(a, "", one) == names{"resource.a"});
  CHECK(conflicts(a, one, "[resource.a]\nagent = 'ocf:heartbeat:Delay'\n") == names{"resource.a"});
  CHECK(conflicts(a + b, a, a + b + prefers("b", 1)) == names{"location"});
  CHECK(conflicts(a + prefers("a", 1), a + prefers("a", 2), a + prefers("a", 3)) == names{"location"});
  CHECK(conflicts(a + prefers("a", 1), a, a + prefers("a", 3)) == names{"location"});
  CHECK(conflicts(a + b + c + group("'a', 'b', 'c'"), a + b + c + group("'a', 'b'"), a + b + c + group("'a', 'c'")) ==
        names{"group.g.members"});
  const auto grown = a + b + group("'a', 'b'"), cloned = a + group("'a'") + "clone = {}\n";
  CHECK(conflicts(a + group("'a'"), grown, cloned) == names{"group.g"});
  CHECK(conflicts(a + group("'a'"), cloned, grown) == names{"group.g"});
}

TEST_CASE("reloads: only a change of reloadable parameters needs no restart") {
  const auto active = with(resource("a", "params = { x = '1' }") + resource("b", "params = { y = '1' }") + c);
  const auto next = with(resource("a", "params = { x = '2' }") + resource("b", "params = { y = '2' }") + c);
  const auto agent = active.resources.front().agent;
  CHECK(agents_that_may_reload(active, next) == std::set{agent});
  CHECK(agents_that_may_reload(active, active).empty());
  CHECK(reloadable_resources(active, next, {}).empty());
  agent_traits traits;
  traits.reloadable[agent] = {"x"};
  CHECK(reloadable_resources(active, next, traits) == std::vector{resource_name{"a"}});
}

TEST_CASE("reloads: an agent takes over only from the agent that it extends") {
  const auto active = with(resource("a", "params = { x = '1' }"));
  auto next = active;
  auto& changed = next.resources.front();
  changed.agent.provider = "troupe";
  agent_traits traits;
  CHECK(agents_that_may_reload(active, next) == std::set{changed.agent});
  CHECK(reloadable_resources(active, next, traits).empty());
  traits.extends[changed.agent] = "ocf:heartbeat:" + changed.agent.type;
  CHECK(reloadable_resources(active, next, traits) == std::vector{resource_name{"a"}});
  CHECK(reloadable_resources(next, active, traits).empty());
  changed.params.clear();
  CHECK(reloadable_resources(active, next, traits).empty());
}

TEST_CASE("active nodes: a file is completed with the nodes and the keys that it omits") {
  diagnostics found;
  auto root = parse("node = { n1 = { attributes = { rack = '1' } } }\n[cluster]\nname = 'c'\n", found).value();
  auto active = with(node("n2", 2) + "light = true\n");
  active.nodes.front().opt_in = true;
  active.nodes.front().attributes = {{"old", "1"}};
  add_active_nodes(root, active);
  const auto read = read_cluster_tree(root, {}, found);
  CHECK(found.good());
  CHECK(changed_keys(active, read) == names{"node.n1.attributes.old", "node.n1.attributes.rack"});
}

} // namespace troupe::conf::rebase_test
