#include "conf/secrets.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::masked_values_test {

std::string masked(std::initializer_list<const char*> values, const std::string& text) {
  secrets known;
  for (const char* value : values) known.learn_value(value);
  return known.masked_values_in(text);
}

TEST_CASE("a password is masked in the forms in which programs quote it") {
  const char* password = R"(it's "a\n$1" <b>&ü/x)";
  for (const char* quoted : {
           R"(it's "a\n$1" <b>&ü/x)",                               // as it is
           R"(it'\''s "a\n$1" <b>&ü/x)",                            // bash -x
           R"(it'"'"'s "a\n$1" <b>&ü/x)",                           // Python's shlex.quote
           R"(it\'s\ \"a\\n\$1\"\ \<b\>\&ü/x)",                     // printf %q
           R"(it\'s "a\\n$1" <b>&\303\274/x)",                      // the same in the C locale
           R"(it\'s "a\\n$1" <b>&\xc3\xbc/x)",                      // Python's repr of bytes
           R"(it's \"a\\n$1\" \u003cb\u003e\u0026\u00fc\/x)",       // JSON
           R"(it''s "a\n$1" <b>&ü/x)",                              // SQL
           R"(it&apos;s &quot;a\\n$1&#34; &lt;b&gt;&amp;&#xfc;/x)", // XML
           "it%27s%20%22a%5Cn%241%22%20%3Cb%3E%26%C3%BC%2Fx",       // a URL
           "it%27s+%22a%5cn%241%22+%3cb%3e%26%c3%bc%2fx",           // its query
           "aXQncyAiYVxuJDEiIDxiPibDvC94",                          // base64
       }) {
    CAPTURE(quoted);
    CHECK(masked({password}, std::string("first\nlogin with ") + quoted + " failed") ==
          "first\nlogin with (secret) failed");
  }
}

TEST_CASE("a password is masked in pieces, and inside a longer base64 text") {
  CHECK(masked({"grün2027"}, R"(ls: 'gr'$'\303\274''n2027': No)") == "ls: '(secret)': No");
  CHECK(masked({"password"}, "YWI6cGFzc3dvcmQ=") == "YWI6(secret)");           // ab:password
  CHECK(masked({"password"}, "YXBwOnBhc3N3b3Jk") == "YXBwOn(secret)");         // app:password
  CHECK(masked({"password"}, "dXNlcjpwYXNzd29yZA==") == "dXNlcjp(secret)A=="); // user:password
}

TEST_CASE("no part of overlapping passwords remains") {
  CHECK(masked({"abcdef", "defghi"}, "<abcdefghi>") == "<(secret)>");
  CHECK(masked({"abcd", "abcdef", "abcdefgh"}, "abcdefg abcde") == "(secret)g (secret)e");
}

TEST_CASE("a short password is masked only as a word") {
  CHECK(masked({"x", "ab"}, "x box ab cab x") == "(secret) box (secret) cab (secret)");
}

TEST_CASE("each long line of a key is masked by itself") {
  CHECK(masked({"BEGIN\nMIIEvQIBADANBgkqhkiG\nEND"}, "bad line MIIEvQIBADANBgkqhkiG") == "bad line (secret)");
}

TEST_CASE("a variable is shown by its name, and its password is masked by itself") {
  secrets known;
  known.learn_variable("https_proxy", "http://svc:p%40ssw0rd@proxy:3128");
  known.learn_variable("ftp_proxy", "svc:hunter2@proxy:3128");
  known.learn_variable("ORACLE_HOME", "/opt/oracle");
  known.learn_variable("DEBUG", "true");
  CHECK(known.masked("via http://svc:p%40ssw0rd@proxy:3128") == "via (value of https_proxy)");
  CHECK(known.masked("p@ssw0rd, hunter2, Basic c3ZjOnBAc3N3MHJk") == "(secret), (secret), Basic (secret)");
  CHECK(known.masked("/opt/oracle/bin is not /opt/oracles: true") ==
        "(value of ORACLE_HOME)/bin is not /opt/oracles: true");
}

TEST_CASE("the name of a resource stays, although it contains a password or looks like the name of one") {
  config::cluster c;
  c.resources.resize(2);
  c.resources[0].name = resource_name{"postgres-main"};
  c.resources[0].params = {{"password", "postgres"}};
  c.resources[1].name = resource_name{"token-server"};
  secrets known;
  known.learn(c);
  CHECK(known.masked("token-server: postgres is wrong for postgres-main.") ==
        "token-server: (secret) is wrong for postgres-main.");
}

} // namespace troupe::conf::masked_values_test
