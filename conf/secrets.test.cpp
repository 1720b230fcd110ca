#include "conf/secrets.hpp"

#include "messages/config/secret_reference.hpp"

#include <doctest/doctest.h>

namespace troupe::secrets_test {

config::cluster with_passwords() {
  config::cluster c;
  config::resource db;
  db.params = {{"config", "/etc/db"}, {"password", "hunter2"}, {"pin", "77"}};
  c.resources = {db};
  config::fence_device power;
  power.params = {{"username", "admin"}, {"passwd", "hunter2-and\"more"}};
  c.devices = {power};
  config::alert hook;
  hook.url = "https://bot:s3cr3t!@chat.example/x";
  c.alerts = {hook};
  return c;
}

TEST_CASE("what a configuration calls a password is in no text, however it came there") {
  conf::secrets known;
  known.learn(with_passwords());
  CHECK(known.masked("db said: login with hunter2 failed") == "db said: login with (secret) failed");
  CHECK(known.masked("x = \"hunter2-and\\\"more\"") == "x = \"(secret)\"");
  CHECK(known.masked("x hunter2-and\"more x") == "x (secret) x");
  CHECK(known.masked("POST https://bot:s3cr3t!@chat.example/x") == "POST https://(secret)@chat.example/(secret)");
  CHECK(known.masked("admin reads /etc/db at 17:77, 1771 times") == "admin reads /etc/db at 17:(secret), 1771 times");
}

TEST_CASE("what stands behind the name of a password is masked, whoever wrote it") {
  conf::secrets none;
  CHECK(none.masked("params = { ip = \"a\", password = \"x\\\"y\", plug = 3 }\nnext") ==
        "params = { ip = \"a\", password = (secret), plug = 3 }\nnext");
  CHECK(none.masked("{\"passwd\": \"x\", \"ip\": 1}") == "{\"passwd\": (secret), \"ip\": 1}");
  CHECK(none.masked("  params.snmp-priv-passwd: old one -> new one\nparams.port: 1 -> 2") ==
        "  params.snmp-priv-passwd: (secret)\nparams.port: 1 -> 2");
  CHECK(none.masked("Authorization: Bearer abc\n") == "Authorization: (secret)\n");
  CHECK(none.masked("a password is needed\npassword:\nname = \"n1\"") ==
        "a password is needed\npassword:\nname = \"n1\"");
}

TEST_CASE("a configuration without its passwords is the same otherwise") {
  auto c = conf::without_secrets(with_passwords());
  CHECK(c.resources[0].params ==
        config::parameters{{"config", "/etc/db"}, {"password", "(secret)"}, {"pin", "(secret)"}});
  CHECK(c.devices[0].params == config::parameters{{"username", "admin"}, {"passwd", "(secret)"}});
  auto sealed = with_passwords();
  sealed.resources[0].params["password"] = config::secret_reference("db"); // no secret in itself
  CHECK(conf::without_secrets(sealed).resources[0].params.at("password") == config::secret_reference("db"));
  CHECK(c.alerts[0].url == "https://(secret)@chat.example/(secret)");
}

TEST_CASE("the address of a web hook is its password") {
  config::cluster c;
  auto& hook = c.alerts.emplace_back();
  hook.url = "https://chat.example/services/T01/B02/xyzzy?sig=1";
  hook.params = {{"X-Api-Key", "plugh"}, {"X-Team", "ops"}};
  conf::secrets known;
  known.learn(c);
  CHECK(known.masked("url: " + hook.url + " -> none") == "url: https://chat.example/(secret) -> none");
  auto shown = conf::without_secrets(c).alerts[0];
  CHECK(shown.url == "https://chat.example/(secret)");
  CHECK(shown.params == config::parameters{{"X-Api-Key", "(secret)"}, {"X-Team", "ops"}});
}

TEST_CASE("however short it is; but elsewhere such a word is a word") {
  config::cluster c;
  c.alerts.emplace_back().url = "https://ntfy.example/alerts";
  c.alerts.emplace_back().url = "http://pager.example:81?k=Zx9";
  c.alerts.emplace_back().url = "http://plain.example/";
  conf::secrets known;
  known.learn(c);
  CHECK(known.masked("alerts go to https://ntfy.example/alerts") == "alerts go to https://ntfy.example/(secret)");
  CHECK(known.masked(c.alerts[1].url) == "http://pager.example:81?(secret)");
  auto shown = conf::without_secrets(c).alerts;
  CHECK(shown[0].url == "https://ntfy.example/(secret)");
  CHECK(shown[1].url == "http://pager.example:81?(secret)");
  CHECK(shown[2].url == "http://plain.example/");
}

TEST_CASE("passwords are recognized by name and inside values") {
  for (const char* name :
       {"test_pass", "hexadecimal_kg", "erlang_cookie", "monpassword", "dbpass", "access-key", "key"})
    CHECK_MESSAGE(conf::masked_value(name, "MARK") == conf::mask, name);
  for (const char* value :
       {"username=u,password=a,MARK", "host=h password = 'a MARK'", "--password MARK", "-u root -pMARK",
        "-U admin -P MARK", "-u admin:MARK", "user=u%MARK", "mysql://u:a/b@MARK@host/db", "http://h/?token=MARK",
        "{\"secret\": \"MARK\"}", "-e DB_PASS=MARK"}) {
    auto shown = conf::masked_value("options", value);
    CHECK_MESSAGE(shown.find("MARK") == std::string::npos, shown);
    CHECK(conf::masked_value("options", shown) == shown);
  }
  for (const char* value : {"rw,noatime", "-p 5432", "-p 80:80", "ssh://root@host/", "mode=passive", "bypass=1"})
    CHECK(conf::masked_value("options", value) == value);
  CHECK(conf::masked_value("ssl_key", "/etc/key.pem") == "/etc/key.pem");
}

} // namespace troupe::secrets_test
