#include "tools/web/routes.hpp"

#include "tools/web/api_response.hpp"
#include "tools/web/request.hpp"
#include "tools/web/route_command.hpp"
#include "tools/web/slots.hpp"

#include <doctest/doctest.h>

namespace troupe::web_routes_test {

using namespace std::chrono_literals;

// The command line, or the error.
std::string line_of(std::string_view path, std::string_view query, std::string_view body = "") {
  const auto* r = web::find_route(path);
  REQUIRE(r != nullptr);
  const auto words = web::command_line_of(*r, {path, query, body}, "s");
  if (!words) return words.error().text;
  std::string out;
  for (const auto& word : words->words) out += (out.empty() ? "" : "|") + word;
  return out;
}

TEST_CASE("a client's words are arguments after -- or values of fixed options") {
  CHECK(line_of("/v1/commands/standby", "", R"({"arguments": ["n2"], "reason": "--yes x", "dry_run": true})") ==
        "standby|--json|--socket=s|--wait=10s|--dry-run|--reason=--yes x|--|n2");
  CHECK(line_of("/v1/operations/7", "") == "operation|--json|--socket=s|--wait=10s|--timeout=20s|--|wait|7");
  CHECK(line_of("/v1/outages", "name=db&since=2h&name=n1") ==
        "history|--json|--socket=s|--wait=10s|--outages|--since=2h|--|db|n1");
  CHECK(line_of("/v1/history", "since=2027-01-31T14:00:00.250Z").ends_with("|--since=2027-01-31T14:00:00.250Z"));
  CHECK(line_of("/v1/history", "since=--all").starts_with("parameter `since`: use an age"));
  CHECK(line_of("/v1/commands/stop", "", R"({"arguments": ["db"]})") ==
        "stop|--json|--socket=s|--wait=10s|--no-settle|--|db");
  CHECK(line_of("/v1/commands/stop", "", R"({"arguments": ["cl:0"], "settle": true})") ==
        "stop|--json|--socket=s|--wait=10s|--settle|--timeout=600s|--|cl:0");
  CHECK(line_of("/v1/commands/stop", "", R"({"arguments": ["db"], "settle": true, "dry_run": true})") ==
        "stop|--json|--socket=s|--wait=10s|--dry-run|--|db");
  for (const auto* name : {"cl:", "cl:x", ":0", "-x:0", "cl:0:1"})
    CHECK(line_of("/v1/wait", std::string("name=") + name).starts_with("parameter `name`: "));
  CHECK(line_of("/v1/why/--help", "").starts_with("the end of the path: a name must start"));
  CHECK(line_of("/v1/history", "until=1h") == "unknown parameter; use `name`, `since`, `last`");
  CHECK(line_of("/v1/resources", "") == "resource|--json|--socket=s|--wait=10s|--|list");
  CHECK(line_of("/v1/resources/db", "") == "resource|--json|--socket=s|--wait=10s|--|show|db");
  CHECK(line_of("/v1/commands/ban", "", R"({"arguments": ["db"], "expires": "2h"})").ends_with("|--expires=2h|--|db"));
  CHECK(line_of("/v1/commands/ban", "", R"({"arguments": ["db"], "expires": 60})").starts_with("`expires` must be"));
  CHECK(line_of("/v1/commands/unban", "", R"({"arguments": ["db"], "expires": "2h"})").contains("cannot expire"));
  CHECK(web::find_route("/v1/commands/fence") == nullptr);
}

TEST_CASE("the kind of a refusal selects the HTTP status") {
  const auto status = [](const char* output) { return web::response_to_output(output).status; };
  CHECK(status(R"({"health": "critical"})") == 200);
  CHECK(status("[]") == 200);
  CHECK(status(R"({"error": "x", "kind": "still-running"})") == 202);
  CHECK(status(R"({"error": "x", "kind": "not-settled", "result": "timeout"})") == 202);
  CHECK(status(R"({"error": "x", "kind": "not-settled", "result": "blocked"})") == 409);
  CHECK(status(R"({"error": "x", "kind": "not-settled", "result": "unreachable"})") == 503);
  CHECK(status(R"({"error": "x", "kind": "invalid-token", "result": "timeout"})") == 401);
  CHECK(status(R"({"error": "x", "kind": "of-a-later-version"})") == 409);
  CHECK(status(R"({"health": )") == 503);
}

TEST_CASE("only the Bearer scheme carries a token") {
  CHECK(web::bearer_token_of("Bearer abc") == "abc");
  CHECK(web::bearer_token_of("bearer   abc ") == "abc");
  for (const auto* none : {"", "Bearer", "Bearer  ", "Basic abc", "abc"}) CHECK(web::bearer_token_of(none).empty());
}

TEST_CASE("a slot is free again when its holder ends") {
  web::slots one(1, 1);
  auto held = one.take(0ms);
  CHECK(held != nullptr);
  CHECK(one.take(1ms) == nullptr);
  held.reset();
  CHECK(one.take(0ms) != nullptr);
}

} // namespace troupe::web_routes_test
