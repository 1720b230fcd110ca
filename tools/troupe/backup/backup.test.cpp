#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/rebase.hpp"
#include "conf/keys.hpp"
#include "conf/sealed.hpp"
#include "messages/types/digest.hpp"
#include "tools/troupe/backup/merge.hpp"

#include <doctest/doctest.h>

namespace troupe::backup::test {

using kind = command::directive_kind;
const stamp now{std::chrono::hours{1000}};

command::attribute_item attribute(const char* name, const char* value) {
  return {node_name{"n1"}, command::lifetime::forever, name, value};
}

contents sample() {
  public_key key;
  key.bytes[0] = std::byte{1};
  conf::diagnostics found;
  auto c = conf::parse_cluster_file("[cluster]\nname = 'c'\n[node.n1]\naddresses = ['10.0.0.1:5410']\nkey = '" +
                                        conf::text_of(key) + "'\n[resource.db]\nagent = 'ocf:heartbeat:Dummy'\n",
                                    found);
  REQUIRE_MESSAGE(c, found.text("sample"));
  contents out{now, *c};
  out.of_operators.directives = {
      {.kind = kind::target_role, .subject = "db", .role = config::role::started},
      {.kind = kind::ban, .subject = "db", .note = "\x1b", .expires = now, .node = node_name{"n1"}}};
  out.of_operators.attributes = {attribute("rack", "1")};
  out.of_agents = {attribute("master-db", "100"), attribute("data-status", "LATEST")};
  out.granted_tickets = {"site"};
  out.secrets = {{"db", {"sealed"}}};
  return out;
}

TEST_CASE("backup: the file holds everything, and any truncation or changed byte is detected") {
  const auto text = file_text(sample());
  CHECK(parse_file(text).value() == sample());
  for (std::size_t at = 0; at < text.size(); ++at) {
    auto changed = text;
    changed[at] ^= 1;
    REQUIRE_FALSE(parse_file(changed));
    REQUIRE(parse_file(text.substr(0, at)).has_value() == (at + 1 == text.size())); // only the last newline is missing
  }
}

TEST_CASE("backup: an encrypted file shows nothing, and only its key opens it") {
  const auto seed = digest_of({view_of("reader")});
  const conf::identity reader(seed);
  const auto text = encrypted_file_text(sample(), "the key", {reader.public_key()});
  for (const auto* word : {"Dummy", "10.0.0.1", "rack", "the key"}) CHECK(text.find(word) == std::string::npos);
  const auto by_reader = [&](const sealed_secrets& key, const std::string&) -> result<std::string> {
    return conf::open_sealed(reader, key.begin()->first, key.begin()->second.at(0)).value();
  };
  CHECK(parse_file(text, by_reader).value() == sample());
  CHECK_FALSE(parse_file(text, [](const auto&, const auto&) { return result<std::string>("another key"); }));
  CHECK_FALSE(parse_file(text));
}

TEST_CASE("restore: other machines get the resources only in maintenance, which a repeated restore keeps") {
  const auto saved = sample();
  console::backup_data live{.configuration = empty_cluster(saved.configuration)};
  CHECK_FALSE(merge(saved, live, {}, now)->awaits_old_machines);
  live.configuration.nodes[0].key.bytes[0] = std::byte{2};
  CHECK_FALSE(merge(saved, live, {.same_lineage = true}, now)->awaits_old_machines);
  const auto first = merge(saved, live, {}, now).value();
  REQUIRE(first.set.back().kind == kind::maintenance);
  live.configuration = first.configuration;
  CHECK_FALSE(merge(saved, live, {}, now)->awaits_old_machines); // an operator has ended it
  live.of_operators.directives = {{.kind = kind::standby, .subject = "spare"}};
  CHECK(merge(saved, live, {.exact = true}, now)->awaits_old_machines); // the end of a request can start resources
  live.of_operators.directives = first.set;
  CHECK(merge(saved, live, {.exact = true}, now)->lifted.empty());
}

TEST_CASE("backup: another encoding, other line ends and surrounding blank lines change nothing") {
  const auto text = file_text(sample());
  std::string windows, wide = "\xFF\xFE";
  for (const char c : text) windows += c == '\n' ? "\r\n" : std::string(1, c);
  for (const char c : windows) wide += std::string{c, '\0'};
  for (auto saved : {windows, windows.substr(0, windows.size() - 1), "\xEF\xBB\xBF" + text, wide, "\n" + text + "\n"}) {
    CHECK(parse_file(saved).value() == sample());
    CHECK(check_start(saved.substr(0, 41)));
    CHECK_FALSE(check_start("PGDMP" + saved));
    saved[saved.size() / 2] ^= 1;
    CHECK_FALSE(parse_file(saved));
  }
}

TEST_CASE("backup: deep nesting is refused, and brackets in a text are no nesting") {
  const auto body = R"({"directives": )" + std::string(200'000, '[') + std::string(200'000, ']') + ", \"salt\": 0}\n";
  const auto read = parse_file("troupe-backup 1 " + to_hex(digest_of({view_of(body)})) + "\n" + body);
  REQUIRE_FALSE(read);
  CHECK(read.error().text.ends_with("nested too deeply"));
  auto saved = sample();
  saved.of_operators.directives[0].note = "\"" + std::string(100, '[') + "\\";
  CHECK(parse_file(file_text(saved)).value() == saved);
}

TEST_CASE("restore: a newer stop stays unless the restore is exact; expired directives and tickets do not return") {
  const auto saved = sample();
  console::backup_data live{.configuration = saved.configuration};
  live.of_operators.directives = {{.kind = kind::target_role, .subject = "db"},
                                  {.kind = kind::standby, .subject = "n1"}};
  const auto careful = merge(saved, live, {}, now).value();
  CHECK(careful.kept == live.of_operators.directives);
  CHECK(careful.set.empty());
  CHECK(careful.expired.size() == 1);
  CHECK(careful.tickets == saved.granted_tickets);
  const auto exact = merge(saved, live, {.exact = true}, now).value();
  CHECK(exact.set.at(0).role == config::role::started);
  CHECK(exact.lifted.at(0).kind == kind::standby);
}

TEST_CASE("restore: the replication state of a running resource is not rolled back") {
  const auto saved = sample();
  const console::backup_data live{.configuration = saved.configuration,
                                  .of_agents = {attribute("data-status", "DISCONNECT")}};
  CHECK(merge(saved, live, {.exact = true}, now)->attributes == saved.of_operators.attributes);
  CHECK(merge(saved, {.configuration = empty_cluster(saved.configuration)}, {}, now)->attributes.size() == 3);
}

TEST_CASE("restore: a measured power-off time does not become a shorter time by hand") {
  const auto restores = [](const char* time, bool measured) {
    auto saved = sample();
    saved.of_operators.attributes = saved.of_agents = {};
    auto& attributes = measured ? saved.of_agents : saved.of_operators.attributes;
    attributes = {attribute("slowest-off", time)};
    return !merge(saved, {.configuration = empty_cluster(saved.configuration)}, {}, now)->attributes.empty();
  };
  CHECK_FALSE(restores("2s", true));
  CHECK(restores("45s", true));
  CHECK(restores("2s", false));
}

TEST_CASE("restore: it neither lifts a restriction nor trusts a removed node again") {
  auto saved = sample();
  console::backup_data live{.configuration = saved.configuration};
  config::node other{.name = node_name{"x"},
                     .key = {},
                     .addresses = {{"10.0.0.2", 5410}},
                     .voter = {},
                     .attributes = {},
                     .light = true};
  other.key.bytes[0] = std::byte{2};
  saved.configuration.nodes.push_back(other);
  CHECK_FALSE(merge(saved, live, {}, now));
  CHECK(merge(saved, live, {.add_nodes = true}, now));
  other.restricted = true;
  other.key.bytes[0] = std::byte{3};
  live.configuration.nodes.push_back(other);
  CHECK(merge(saved, live, {}, now).value().configuration.nodes.back() == other);
}

config::cluster configuration(const std::string& of_cluster, const std::string& sections) {
  std::string text = "[cluster]\nname = 'c'\n" + of_cluster + "\n";
  for (const char number : {'1', '2'}) {
    public_key key;
    key.bytes[0] = static_cast<std::byte>(number);
    text += std::string("[node.n") + number + "]\naddresses = ['10.0.0." + number + ":5410']\nkey = '" +
            conf::text_of(key) + "'\n";
  }
  conf::diagnostics found;
  auto c = conf::parse_cluster_file(text + sections, found);
  REQUIRE_MESSAGE(c, found.text("sample"));
  return *c;
}

const std::string db = "[resource.db]\nagent = 'ocf:heartbeat:Dummy'\nparams = { password = { secret = 'db' } }\n";
const std::string restricted = "light = true\nrestricted = true\n";

std::string device(const std::string& name, const std::string& keys) {
  return "[fence." + name + "]\nagent = 'fence_dummy'\n" + keys + "\n";
}

config::cluster restored(const config::cluster& saved, const config::cluster& live, bool exact = false) {
  auto merged = merge({now, saved}, {.configuration = live}, {.exact = exact}, now);
  REQUIRE_MESSAGE(merged, merged.error().text);
  return merged->configuration;
}

TEST_CASE("restore: no newer protection is undone") {
  const auto both = device("pdu", "targets = ['n1', 'n2']"), rights = std::string("[access]\nfence = ['al']\n");
  const std::vector<std::pair<std::string, std::string>> saved_and_live{
      {restricted + db, restricted + "opt-in = true\n" + db},
      {db + both, "always-fence = true\n" + db + both},
      {db, "witness = true\n" + db},
      {restricted + db, restricted + db + "[[location]]\nresource = 'db'\nnode = 'n2'\nscore = '-infinity'\n"},
      {db + device("pdu", "targets = ['n1']"), db + both},
      {db + both, db + device("pdu", "targets = ['n1', 'n2']\nplugs = { n2 = '7' }")},
      {db + both, db + device("bmc", "targets = ['n1', 'n2']")},
      {db + rights, db},
      {db, db + "[[ticket]]\nname = 'site'\nresource = 'db'\n"},
      {"[resource.db]\nagent = 'ocf:heartbeat:Dummy'\nparams = { password = 'plain' }\n", db}};
  for (const auto& each : saved_and_live) {
    CAPTURE(each.second);
    const auto live = configuration("", each.second);
    CHECK(conf::changed_keys(live, restored(configuration("", each.first), live)) == std::vector<std::string>{});
  }
  const auto fenced = configuration("", db + both);
  CHECK(restored(configuration("fencing = 'off'", db), fenced) == fenced);
  CHECK(restored(configuration("fencing = 'off'", db), fenced, true) == fenced);
}

TEST_CASE("restore: what was removed comes back, and an empty cluster gets the whole backup") {
  const auto saved = configuration("", db + device("pdu", "targets = ['n1', 'n2']") + "[access]\nfence = ['al']\n");
  CHECK(restored(saved, empty_cluster(saved)) == saved);
  CHECK(restored(saved, configuration("", db + "[access]\nfence = ['al', 'bo']\n")) == saved);
  CHECK(restored(saved, configuration("", db + device("bmc", "targets = ['n1', 'n2']")), true) == saved);
  const auto unfenced = configuration("fencing = 'off'", db);
  CHECK(restored(unfenced, empty_cluster(unfenced)) == unfenced);
}

} // namespace troupe::backup::test
